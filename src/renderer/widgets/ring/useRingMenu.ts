import { shallowRef, type ShallowRef } from 'vue';
import type { NodeId } from '../../../shared/basics/ids';
import { useViewStore } from '../../state/view/viewStore';
import { zoomOf } from '../ui/useSize';
import type { RingLayout } from './layout';
import type { MenuSubject } from './ringMenu';

/** Manages the ring's context menu: its node or link, and its position at the pointer or beside the focused node. */
export function useRingMenu(stage: Readonly<ShallowRef<HTMLElement | null>>, layout: () => RingLayout) {
  const view = useViewStore();
  const subject = shallowRef<MenuSubject | null>(null);

  function openNode(node: NodeId, { clientX: x, clientY: y }: MouseEvent): void {
    view.selectedNode = node;
    subject.value = { kind: 'node', node, x, y };
  }

  function openNodeByKey(node: NodeId): void {
    const box = stage.value?.getBoundingClientRect();
    const { places, radius } = layout();
    const place = places.find(({ id }) => id === node);
    if (box === undefined || place === undefined) return;
    view.selectedNode = node;
    const zoom = zoomOf(stage.value);
    subject.value = {
      kind: 'node',
      node,
      x: box.left + zoom * (place.x + radius),
      y: box.top + zoom * place.y,
    };
  }

  function openLink(a: NodeId, b: NodeId, { clientX: x, clientY: y }: MouseEvent): void {
    subject.value = { kind: 'link', a, b, x, y };
  }

  /** Closes the menu and, if it belonged to a node, returns focus to that node. */
  function close(): void {
    const closed = subject.value;
    subject.value = null;
    if (closed?.kind === 'node')
      stage.value?.querySelector<SVGGElement>(`[data-node="${closed.node}"]`)?.focus();
  }

  return { subject, openNode, openNodeByKey, openLink, close };
}
