import { watch, type ShallowRef } from 'vue';
import { useSize } from './useSize';

/** A text that would need smaller type than this share of the usual size ends in an ellipsis instead. */
const SMALLEST_SCALE = 0.68;

/**
 * Keeps the whole text of an input in view. If it is too long, the box gets `data-tight`, which hides the unit, and
 * if that is not enough, smaller type.
 *
 * @param box the input's parent, whose size must not depend on its content
 */
export function useFitting(box: Readonly<ShallowRef<HTMLElement | null>>, text: () => string): void {
  function fit(): void {
    const input = box.value?.querySelector('input');
    if (!box.value || !input) return;
    const overflows = (): boolean => input.scrollWidth > input.clientWidth;
    input.style.removeProperty('font-size');
    delete box.value.dataset['tight'];
    if (!overflows()) return;
    box.value.dataset['tight'] = '';
    for (let scale = 0.96; overflows() && scale >= SMALLEST_SCALE; scale -= 0.04)
      input.style.fontSize = `${scale}em`;
    if (overflows()) input.style.removeProperty('font-size');
  }
  watch([text, useSize(box)], fit, { flush: 'post' });
}
