import type { ObjectDirective } from 'vue';

/**
 * Selects an input's text on the click that focuses it, so that typing replaces the value. A further click places the
 * caret, and a drag keeps the part that it selected.
 */
export const vSelectOnFirstClick: ObjectDirective<HTMLInputElement> = {
  mounted(input) {
    /** Null for a click on the input's label, which arrives without a mousedown. */
    let press: 'first' | 'further' | null = null;
    input.addEventListener('mousedown', () => {
      press = document.activeElement === input ? 'further' : 'first';
      if (press === 'further') return;
      // A selection outlasts the focus, and a press inside it would drag its text instead of selecting anew.
      // Chromium keeps that selection in the document, and Firefox in the input.
      getSelection()?.removeAllRanges();
      input.setSelectionRange(0, 0);
    });
    input.addEventListener('blur', () => (press = null));
    input.addEventListener('click', () => {
      if (press === null || (press === 'first' && input.selectionStart === input.selectionEnd))
        input.select();
    });
  },
};
