import { computed, onScopeDispose, ref, watch, type ComputedRef, type ShallowRef } from 'vue';

/**
 * Returns a style that keeps an element from shrinking when a shorter text replaces its own. The height is the one from
 * before `isHeld` turned true, and is given up when the window is resized.
 */
export function useHeldHeight(
  element: Readonly<ShallowRef<HTMLElement | null>>,
  isHeld: () => boolean,
): ComputedRef<{ readonly minHeight?: string }> {
  const heightPx = ref(0);
  const release = (): void => {
    heightPx.value = 0;
  };
  // A watcher runs before the component renders, so the element still has its earlier text.
  watch(isHeld, (holds) => {
    heightPx.value = holds && element.value ? parseFloat(getComputedStyle(element.value).height) : 0;
  });
  window.addEventListener('resize', release);
  onScopeDispose(() => {
    window.removeEventListener('resize', release);
  });
  return computed(() => (heightPx.value > 0 ? { minHeight: `${heightPx.value}px` } : {}));
}
