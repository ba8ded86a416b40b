<script setup lang="ts">
import { computed } from 'vue';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { nodeLetter } from '../../../shared/basics/ids';
import { dragAction } from './ringMenu';
import type { LinkDrag } from './useLinkDrag';

/** Hint shown while dragging from one node to another, describing what the drop will do to their link. */
const props = defineProps<{
  cluster: ClusterSnapshot;
  drag: LinkDrag | null;
  /** Reason why links cannot be cut now, or null if they can. */
  blocked: string | null;
}>();

const ofDrag = computed(() => {
  if (props.drag === null) return null;
  if (props.blocked !== null) return props.blocked;
  const { from, over, oneWay } = props.drag;
  if (over === null) return 'Drop on another node to cut or restore their link. Shift: this direction only.';
  const { type } = dragAction(props.cluster, from, over, oneWay);
  return `${type === 'cut' ? 'Cut' : 'Restore'} ${nodeLetter(from)} ${oneWay ? '→' : '↔'} ${nodeLetter(over)}`;
});
</script>

<template>
  <p v-if="ofDrag !== null" class="hint">{{ ofDrag }}</p>
</template>

<style scoped>
.hint {
  position: absolute;
  bottom: 10px;
  left: 50%;
  padding: 3px 11px;
  border-radius: 12px;
  background: var(--accent-soft);
  color: var(--accent);
  font-weight: 520;
  font-size: var(--size-small);
  width: max-content;
  max-width: 94%;
  text-align: center;
  transform: translateX(-50%);
  pointer-events: none;
}
</style>
