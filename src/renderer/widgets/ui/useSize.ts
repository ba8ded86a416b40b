import { onBeforeUnmount, onMounted, shallowRef, type ShallowRef } from 'vue';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The inner size of an element in whole pixels, kept up to date; 0 × 0 until it is known. */
export function useSize(element: Readonly<ShallowRef<HTMLElement | null>>): Readonly<ShallowRef<Size>> {
  const size = shallowRef<Size>({ width: 0, height: 0 });
  const observer = new ResizeObserver(([entry]) => {
    if (entry === undefined) return;
    const { width, height } = entry.contentRect;
    size.value = { width: Math.floor(width), height: Math.floor(height) };
  });
  onMounted(() => {
    if (element.value !== null) observer.observe(element.value);
  });
  onBeforeUnmount(() => {
    observer.disconnect();
  });
  return size;
}

/** Returns the window's pixels per pixel of an element, which exceed 1 in an enlarged panel. */
export function zoomOf(element: Element | null): number {
  return element?.currentCSSZoom ?? 1;
}

/** Returns the pointer's position in an element's own pixels. */
export function pointIn(element: Element | null, { clientX, clientY }: MouseEvent): { x: number; y: number } {
  const { left = 0, top = 0 } = element?.getBoundingClientRect() ?? {};
  return { x: (clientX - left) / zoomOf(element), y: (clientY - top) / zoomOf(element) };
}
