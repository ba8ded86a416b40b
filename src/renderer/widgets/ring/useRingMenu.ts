import { shallowRef, type ShallowRef } from 'vue';
import type { NodeId } from '../../../shared/basics/ids';
import type { MenuSubject } from './ringMenu';

/** Manages the node or link whose menu is open. */
export function useRingMenu(stage: Readonly<ShallowRef<HTMLElement | null>>) {
  const subject = shallowRef<MenuSubject | null>(null);

  function openNode(node: NodeId): void {
    subject.value = { kind: 'node', node };
  }

  function openLink(a: NodeId, b: NodeId): void {
    subject.value = { kind: 'link', a, b };
  }

  /** Closes the menu and, if it belonged to a node, returns focus to that node. */
  function close(): void {
    const closed = subject.value;
    subject.value = null;
    if (closed?.kind === 'node')
      stage.value?.querySelector<SVGGElement>(`[data-node="${closed.node}"]`)?.focus();
  }

  return { subject, openNode, openLink, close };
}
