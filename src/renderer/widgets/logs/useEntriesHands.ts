import type { ComputedRef, ShallowRef } from 'vue';
import { useLogsStore } from '../../state/logs/logsStore';
import { placeAt, type LogsLayout } from './logsLayout';

/** Pointer movement below this distance counts as a click rather than a drag, px. */
const CLICK_PX = 4;

type Element<E extends HTMLElement> = Readonly<ShallowRef<E | null>>;

export function useEntriesHands(
  entries: Element<HTMLElement>,
  scroller: Element<HTMLElement>,
  layout: ComputedRef<LogsLayout>,
) {
  const store = useLogsStore();

  /** Drag state: the pointer's starting x and the first visible log index at that time. Null unless pressed. */
  let held: { readonly x: number; readonly first: number; moved: boolean } | null = null;

  function grasp(event: PointerEvent): void {
    if (event.button !== 0) return;
    held = { x: event.clientX, first: store.first(), moved: false };
    entries.value?.setPointerCapture(event.pointerId);
  }

  function drag(event: PointerEvent): void {
    if (held === null) return;
    const byPx = held.x - event.clientX;
    held.moved ||= Math.abs(byPx) >= CLICK_PX;
    if (held.moved) store.scrollTo(held.first + Math.round(byPx / layout.value.columnPx));
  }

  function release(event: PointerEvent): void {
    const clicked = held !== null && !held.moved;
    held = null;
    const { logs } = store;
    if (!clicked || logs === null) return;
    const place = placeAt(layout.value, logs, store.first(), event.offsetX, event.offsetY);
    if (place !== null) store.open(place);
  }

  function letGo(): void {
    held = null;
  }

  /** Wheel movement not yet applied to the scroll position, as a fraction of an entry. */
  let turned = 0;

  function turn(event: WheelEvent): void {
    const element = scroller.value;
    const sideways = event.deltaX !== 0 || event.shiftKey;
    const overflows = element !== null && element.scrollHeight > element.clientHeight + 1;
    // If the rows overflow vertically, leave vertical wheel events to native scrolling.
    if (overflows && !sideways) return;
    event.preventDefault();
    turned += (event.deltaX || event.deltaY) / layout.value.columnPx;
    const whole = Math.trunc(turned);
    turned -= whole;
    if (whole !== 0) store.scrollBy(whole);
  }

  function press(event: KeyboardEvent): void {
    if (event.metaKey || event.ctrlKey || event.altKey || !pressed(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** Handles a key press in the log view, and returns whether the key was handled. */
  function pressed(key: string): boolean {
    const page = Math.max(1, layout.value.columns - 1);
    const steps: Readonly<Record<string, readonly [entries: number, logs: number]>> = {
      ArrowLeft: [-1, 0],
      ArrowRight: [1, 0],
      ArrowUp: [0, -1],
      ArrowDown: [0, 1],
      PageUp: [-page, 0],
      PageDown: [page, 0],
      Home: [-Infinity, 0],
      End: [Infinity, 0],
    };
    const step = steps[key];
    if (step !== undefined) {
      store.move(...step);
      reveal();
      return true;
    }
    if (store.selected === null) return false;
    if (key === 'Escape') store.selected = null;
    else if (key === 'Enter') store.open(store.selected);
    else return false;
    return true;
  }

  /** Scrolls vertically so that the selected node's row is visible. */
  function reveal(): void {
    const row = store.logs?.nodes.findIndex(({ id }) => id === store.selected?.node) ?? -1;
    const element = scroller.value;
    if (row < 0 || element === null) return;
    const top = row * layout.value.rowPx;
    const lowest = top + layout.value.rowPx - element.clientHeight;
    element.scrollTop = Math.min(top, Math.max(lowest, element.scrollTop));
  }

  return { grasp, drag, release, letGo, turn, press };
}
