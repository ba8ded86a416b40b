import { onBeforeUnmount, onMounted, shallowRef, type ShallowRef } from 'vue';

interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * The size of an element's border box in whole pixels, kept up to date; 0 × 0 until it is known. Whatever is drawn from
 * this size must not change it. The content box would not do, because a scrollbar that the drawing causes shrinks it.
 */
export function useSize(element: Readonly<ShallowRef<HTMLElement | null>>): Readonly<ShallowRef<Size>> {
  const size = shallowRef<Size>({ width: 0, height: 0 });
  const observer = new ResizeObserver(([entry]) => {
    const box = entry?.borderBoxSize[0];
    if (box !== undefined)
      size.value = { width: Math.floor(box.inlineSize), height: Math.floor(box.blockSize) };
  });
  onMounted(() => {
    if (element.value !== null) observer.observe(element.value, { box: 'border-box' });
  });
  onBeforeUnmount(() => {
    observer.disconnect();
  });
  return size;
}

/** The window's inner height, px. It changes before any `useSize` is measured, so it may choose a layout. */
export function useWindowHeight(): Readonly<ShallowRef<number>> {
  const height = shallowRef(window.innerHeight);
  const update = () => (height.value = window.innerHeight);
  window.addEventListener('resize', update);
  onBeforeUnmount(() => {
    window.removeEventListener('resize', update);
  });
  return height;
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
