<script setup lang="ts">
import { computed, reactive, watch } from 'vue';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { useLabStore } from '../../state/cluster/labStore';
import NumberField from '../ui/NumberField.vue';
import { enterMinimum, whyNotMaximum } from '../ui/rangeEdits';
import { numberLimits } from '../ui/settingField';
import OwnConditionsDialog from './OwnConditionsDialog.vue';

/** Dialog that overrides one node's election timeout range. A shorter range makes it the likely next leader. */
const props = defineProps<{ node: NodeId | null }>();
const emit = defineEmits<{ close: [] }>();

const lab = useLabStore();
const range = reactive({ minMs: 150, maxMs: 300 });
const letter = computed(() => (props.node === null ? '' : nodeLetter(props.node)));
const hint = computed(() =>
  lab.running?.settings.checkQuorum
    ? 'lower its maximum, and with CheckQuorum keep the minimum'
    : 'shorten its timeouts',
);

watch(
  () => props.node,
  (node) => {
    const cluster = lab.running;
    if (node === null || cluster === null) return;
    const own = cluster.nodes.find((candidate) => candidate.id === node)?.ownRange;
    range.minMs = own?.minMs ?? cluster.settings.electionTimeoutMinMs;
    range.maxMs = own?.maxMs ?? cluster.settings.electionTimeoutMaxMs;
  },
);

function apply(own: boolean): void {
  const { node } = props;
  if (node === null) return;
  emit('close');
  void lab.act({
    type: 'nodeTimeout',
    node,
    range: own ? { ...range } : null,
  });
}
</script>

<template>
  <OwnConditionsDialog
    :open="node !== null"
    :title="`Election timeout of ${letter}`"
    :about="`Overrides the timeout range for ${letter} only. To make it the likely next leader, ${hint}.`"
    @close="emit('close')"
    @own="apply(true)"
    @usual="apply(false)"
  >
    <NumberField
      :model-value="range.minMs"
      v-bind="numberLimits('electionTimeoutMin')"
      label="From"
      full-name="Minimum timeout"
      :step="5"
      :tip="`The minimum election timeout for ${letter}.`"
      @update:model-value="Object.assign(range, enterMinimum(range, $event))"
    />
    <NumberField
      v-model="range.maxMs"
      v-bind="numberLimits('electionTimeoutMax')"
      label="To"
      full-name="Maximum timeout"
      :refusal="(ms) => whyNotMaximum(range.minMs, ms)"
      :step="5"
      :tip="`The maximum election timeout for ${letter}.`"
    />
  </OwnConditionsDialog>
</template>
