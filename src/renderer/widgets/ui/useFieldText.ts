import { nextTick, onScopeDispose, reactive, ref, watch } from 'vue';
import { typingFields, type TypingField } from '../../state/view/typedText';

/**
 * The text of a field, which follows `saved` except while the field has the focus. Bind `text` with `v-model`, and
 * `focus` and `blur` to the events of the same names. Invalid text stays until it is corrected or reverted.
 *
 * @param take applies an edited text. The field then shows `saved` again, unless `take` returns false.
 * @param problemOf returns why a text is invalid, or '' if it is valid
 */
export function useFieldText(
  saved: () => string,
  take: (text: string) => unknown,
  problemOf: (text: string) => string = () => '',
) {
  const text = ref(saved());
  const hasFocus = ref(false);
  /** The text without the user's edits. `saved` may have moved on, and must not be overwritten with this. */
  const unedited = ref(text.value);
  const isEdited = (): boolean => text.value !== unedited.value;
  const problem = (): string => (isEdited() ? problemOf(text.value) : '');

  function revert(): void {
    text.value = unedited.value = saved();
  }
  watch(saved, () => {
    if (!hasFocus.value || saved() === text.value) revert();
  });

  function apply(): void {
    if (isEdited() && (problem() !== '' || take(text.value) === false)) return;
    const taken = (unedited.value = text.value);
    // The owner may store the text in another form, or refuse it.
    void nextTick(() => {
      if (text.value === taken) revert();
    });
  }

  // A change of another field can make the text valid, as a lower minimum does for a maximum.
  watch(
    problem,
    (now) => {
      if (now === '' && isEdited() && !hasFocus.value) apply();
    },
    { flush: 'post' },
  );

  function blur({ target }: FocusEvent): void {
    // A field stays active while the user is in another window, and a half-typed value must wait for the rest.
    if (target === document.activeElement && isEdited()) return;
    hasFocus.value = false;
    apply();
  }

  const field: TypingField = { isTyping: () => hasFocus.value && isEdited(), problem, apply };
  typingFields.add(field);
  onScopeDispose(() => typingFields.delete(field));

  return reactive({ text, hasFocus, problem, revert, apply, blur, focus: () => (hasFocus.value = true) });
}
