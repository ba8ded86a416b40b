import { nextTick, onScopeDispose, reactive, ref, watch } from 'vue';
import { typingFields, type TypingField } from '../../state/view/typedText';

/**
 * The text of a field, which follows `saved` except while the field has the focus. Bind `text` with `v-model`, and
 * `focus` and `blur` to the events of the same names.
 *
 * @param take applies an edited text. The field then shows `saved` again, unless `take` returns false.
 * @param problem returns why the present text is invalid, or '' if it is valid
 */
export function useFieldText(
  saved: () => string,
  take: (text: string) => unknown,
  problem = (): string => '',
) {
  const text = ref(saved());
  const hasFocus = ref(false);
  /** The text without the user's edits. `saved` may have moved on, and must not be overwritten with this. */
  let unedited = text.value;

  function revert(): void {
    text.value = unedited = saved();
  }
  watch(saved, () => {
    if (!hasFocus.value || saved() === text.value) revert();
  });

  function apply(): void {
    if (text.value !== unedited && take(text.value) === false) return;
    const taken = (unedited = text.value);
    // The owner may store the text in another form, or refuse it.
    void nextTick(() => {
      if (text.value === taken) revert();
    });
  }

  function blur({ target }: FocusEvent): void {
    // A field stays active while the user is in another window, and a half-typed value must wait for the rest.
    if (target === document.activeElement && text.value !== unedited) return;
    hasFocus.value = false;
    apply();
  }

  const field: TypingField = { isEdited: () => hasFocus.value && text.value !== unedited, problem, apply };
  typingFields.add(field);
  onScopeDispose(() => typingFields.delete(field));

  return reactive({ text, hasFocus, revert, apply, blur, focus: () => (hasFocus.value = true) });
}
