<script setup lang="ts">
import { shallowRef, watch } from 'vue';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { useLabStore } from '../../state/cluster/labStore';
import { useToastStore } from '../../state/view/toastStore';
import { useViewStore } from '../../state/view/viewStore';
import LinkDialog from './LinkDialog.vue';
import NodeTimeoutDialog from './NodeTimeoutDialog.vue';
import RingMenu from './RingMenu.vue';
import type { MenuChoice, MenuSubject } from './ringMenu';
import SlowDiskDialog from './SlowDiskDialog.vue';
import WipeDiskDialog from './WipeDiskDialog.vue';

defineProps<{
  cluster: ClusterSnapshot;
  subject: MenuSubject | null;
  ring: HTMLElement | null;
  blocked: string | null;
}>();
const emit = defineEmits<{ close: [] }>();

const lab = useLabStore();
const toasts = useToastStore();
const view = useViewStore();
const timeoutOf = shallowRef<NodeId | null>(null);
const diskOf = shallowRef<NodeId | null>(null);
const wiped = shallowRef<NodeId | null>(null);
const conditionsOf = shallowRef<{ readonly from: NodeId; readonly to: NodeId } | null>(null);

/** Removes a node from the cluster and offers Undo. The node's disk is kept, so it can be added again. */
async function remove(node: NodeId): Promise<void> {
  if (!(await lab.act({ type: 'remove', node }))) return;
  // Without a majority the removal stays pending, so wait until the node has left before reporting it.
  const isGone = (): boolean => lab.running?.nodes.every(({ id }) => id !== node) ?? false;
  if (!isGone()) await new Promise((resolve) => watch(isGone, resolve, { once: true }));
  toasts.undoableWhile(isGone, `${nodeLetter(node)} was removed from the cluster.`, () => {
    void lab.act({ type: 'add', node });
  });
}

function choose(choice: MenuChoice): void {
  switch (choice.kind) {
    case 'act':
      void lab.act(choice.action);
      break;
    case 'nodeTimeout':
      timeoutOf.value = choice.node;
      break;
    case 'slowDisk':
      diskOf.value = choice.node;
      break;
    case 'wipeDisk':
      wiped.value = choice.node;
      break;
    case 'remove':
      void remove(choice.node);
      break;
    case 'linkConditions':
      conditionsOf.value = { from: choice.from, to: choice.to };
      break;
  }
}
</script>

<template>
  <RingMenu
    :subject="subject"
    :ring="ring"
    :cluster="cluster"
    :pause-unavailable="lab.hello?.pauseUnavailable ?? null"
    :blocked="blocked"
    @choose="choose"
    @inspect="view.selectedNode = $event"
    @close="emit('close')"
  />
  <NodeTimeoutDialog :node="timeoutOf" @close="timeoutOf = null" />
  <SlowDiskDialog :node="diskOf" @close="diskOf = null" />
  <WipeDiskDialog :node="wiped" @close="wiped = null" />
  <LinkDialog :link="conditionsOf" @close="conditionsOf = null" />
</template>
