import { computed, shallowRef, type Ref } from 'vue';
import { panned, zoomed, type Viewport } from './viewport';

interface Axis {
  readonly all: () => Viewport;
  /** Returns the current scale in pixels per millisecond. */
  readonly scale: () => number;
  /** The time at a pointer's `clientX`, ms. */
  readonly msAt: (clientX: number) => number;
}

/** Returns handlers that pan a timeline by dragging or horizontal scrolling, and zoom it with the wheel. */
export function usePanning(view: Ref<Viewport>, { all, scale, msAt }: Axis) {
  const start = shallowRef<{ readonly x: number; readonly view: Viewport } | null>(null);
  const dragging = computed(() => start.value !== null);

  function wheel(event: WheelEvent): void {
    event.preventDefault();
    const { deltaX, deltaY, clientX } = event;
    view.value =
      Math.abs(deltaX) > Math.abs(deltaY)
        ? panned(view.value, deltaX / scale(), all())
        : zoomed(view.value, Math.exp(deltaY * 0.0016), msAt(clientX), all());
  }

  function press({ button, clientX }: PointerEvent): void {
    if (button === 0) start.value = { x: clientX, view: view.value };
  }

  function drag({ clientX }: PointerEvent): void {
    const { value: from } = start;
    if (from !== null) view.value = panned(from.view, (from.x - clientX) / scale(), all());
  }

  function release(): void {
    start.value = null;
  }

  return { dragging, wheel, press, drag, release };
}
