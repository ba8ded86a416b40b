<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue';
import type { Distribution } from '../../../shared/delays/distribution';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { useLabStore } from '../../state/cluster/labStore';
import DistributionField from '../ui/DistributionField.vue';
import OwnConditionsDialog from './OwnConditionsDialog.vue';

/** Dialog that sets a minimum durable write time for one node, which delays its votes, campaigns and appends. */
const props = defineProps<{ node: NodeId | null }>();
const emit = defineEmits<{ close: [] }>();

/** Default write delay, slow enough that a candidate with such a disk rarely wins against other candidates. */
const SUGGESTED: Distribution = { kind: 'fixed', ms: 20 };

const lab = useLabStore();
const delay = shallowRef<Distribution>(SUGGESTED);
const letter = computed(() => (props.node === null ? '' : nodeLetter(props.node)));

watch(
  () => props.node,
  (node) => {
    if (node === null) return;
    const own = lab.running?.nodes.find((candidate) => candidate.id === node)?.ownPersist;
    delay.value = own ?? SUGGESTED;
  },
);

function apply(own: Distribution | null): void {
  const { node } = props;
  if (node === null) return;
  emit('close');
  void lab.act({ type: 'slowDisk', node, delay: own });
}
</script>

<template>
  <OwnConditionsDialog
    :open="node !== null"
    :title="`Disk of ${letter}`"
    :about="`Node ${letter} must persist its state before it starts an election, votes or acknowledges an entry (§5.1). Each write takes at least this long, even after a restart.`"
    @close="emit('close')"
    @own="apply(delay)"
    @usual="apply(null)"
  >
    <DistributionField
      v-model="delay"
      label="Write latency"
      tip="Minimum time per durable write. 0 adds no delay to the real disk."
    />
  </OwnConditionsDialog>
</template>
