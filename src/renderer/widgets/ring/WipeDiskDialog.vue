<script setup lang="ts">
import { computed } from 'vue';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { useLabStore } from '../../state/cluster/labStore';
import UiDialog from '../ui/UiDialog.vue';

const props = defineProps<{ node: NodeId | null }>();
const emit = defineEmits<{ close: [] }>();

const lab = useLabStore();
const letter = computed(() => (props.node === null ? '' : nodeLetter(props.node)));

function wipe(): void {
  const { node } = props;
  if (node === null) return;
  emit('close');
  void lab.act({ type: 'wipe', node });
}
</script>

<template>
  <UiDialog
    :open="node !== null"
    :title="`Wipe the disk of ${letter}?`"
    :about="`${letter} is killed and restarted with an empty disk. It loses its term, vote and log, which breaks Raft’s durability assumption (§5.1): it may vote twice in a term, and committed entries may be lost. This cannot be undone. Its log is replicated again with the next commands, or by the next leader.`"
    @update:open="(open) => !open && emit('close')"
  >
    <footer>
      <button type="button" class="button" @click="emit('close')">Cancel</button>
      <button type="button" class="button wipe" @click="wipe()">Wipe disk</button>
    </footer>
  </UiDialog>
</template>

<style scoped>
footer {
  padding-top: 10px;
}

.wipe {
  border-color: var(--bad);
  color: var(--bad);
}
</style>
