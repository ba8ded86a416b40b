<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue';
import { NO_DELAY, type Distribution } from '../../../shared/delays/distribution';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { useLabStore } from '../../state/cluster/labStore';
import { usePingLossStore } from '../../state/preferences/pingLossStore';
import DistributionField from '../ui/DistributionField.vue';
import NumberField from '../ui/NumberField.vue';
import SegmentedField from '../ui/SegmentedField.vue';
import {
  directionOf,
  linkValues,
  ownCondition,
  percentOf,
  sameValues,
  type Direction,
  type LinkValues,
} from './linkOwn';
import OwnConditionsDialog from './OwnConditionsDialog.vue';

const props = defineProps<{ link: { readonly from: NodeId; readonly to: NodeId } | null }>();
const emit = defineEmits<{ close: [] }>();

const lab = useLabStore();
const pingLoss = usePingLossStore();
const direction = ref<Direction>('both');
const values = reactive<{ lossPercent: number; delay: Distribution; duplicatePercent: number }>({
  lossPercent: 0,
  delay: NO_DELAY,
  duplicatePercent: 0,
});
let shown: LinkValues | null = null;
const names = computed(() =>
  props.link === null ? ['', ''] : [nodeLetter(props.link.from), nodeLetter(props.link.to)],
);
const directions = computed(() => {
  const [a, b] = names.value;
  return [
    { value: 'forth' as const, name: `${a} → ${b}` },
    { value: 'back' as const, name: `${b} → ${a}` },
    { value: 'both' as const, name: 'both' },
  ];
});

watch(
  () => props.link,
  (link) => {
    const cluster = lab.running;
    if (link !== null && cluster !== null) show(directionOf(cluster, link.from, link.to));
  },
);

function show(wanted: Direction): void {
  const { link } = props;
  const cluster = lab.running;
  direction.value = wanted;
  if (link === null || cluster === null) return;
  const [from, to] = wanted === 'back' ? [link.to, link.from] : [link.from, link.to];
  shown = linkValues(cluster, from, to);
  Object.assign(values, shown);
  pingLoss.state('link', null);
}

function editDelay(latency: Distribution): void {
  const before = { nodes: 2, latency: values.delay, loss: values.lossPercent / 100 };
  values.delay = latency;
  pingLoss.edit(
    'link',
    before,
    { latency },
    (change) => {
      if ('loss' in change) values.lossPercent = percentOf(change.loss);
    },
    lab.running?.settings.loss,
  );
}

/** Switches the link direction being edited. Keeps any edited values; otherwise loads that direction's values. */
function turn(wanted: Direction): void {
  if (shown === null || sameValues(values, shown)) show(wanted);
  else direction.value = wanted;
}

async function apply(own: boolean): Promise<void> {
  const { link } = props;
  const cluster = lab.running;
  if (link === null || cluster === null) return;
  const { from: a, to: b } = link;
  const forth = { from: a, to: b };
  const back = { from: b, to: a };
  const ways = { forth: [forth], back: [back], both: [forth, back] }[direction.value];
  emit('close');
  for (const way of ways) {
    const wanted = own ? ownCondition(cluster, way, values) : { loss: null, delay: null, duplicate: null };
    await lab.act({ type: 'condition', ...way, ...wanted });
  }
}
</script>

<template>
  <OwnConditionsDialog
    :open="link !== null"
    :title="`Link ${names[0]} – ${names[1]}`"
    about="Overrides the cluster-wide network conditions for this link. Applies to every datagram from now on."
    @close="emit('close')"
    @own="apply(true)"
    @usual="apply(false)"
  >
    <SegmentedField
      class="full-row"
      label="Direction"
      :model-value="direction"
      :options="directions"
      @update:model-value="turn"
    />
    <NumberField
      v-model="values.lossPercent"
      label="Loss"
      unit="%"
      :min="0"
      :max="100"
      :step="1"
      tip="The percentage of datagrams dropped on this link."
      @enter="pingLoss.state('link', $event)"
    />
    <DistributionField
      :model-value="values.delay"
      label="Latency"
      one-way
      tip="Added to every datagram on this link."
      @update:model-value="editDelay"
    />
    <NumberField
      v-model="values.duplicatePercent"
      label="Duplicated"
      unit="%"
      :min="0"
      :max="100"
      :step="1"
      tip="The percentage of datagrams delivered twice on this link."
    />
  </OwnConditionsDialog>
</template>
