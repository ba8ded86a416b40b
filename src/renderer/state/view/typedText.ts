/** A field that holds back its text until the user leaves the field, and for as long as the text is invalid. */
export interface TypingField {
  readonly isTyping: () => boolean;
  /** Returns why the entered text cannot be applied, or '' if there is no such text. */
  readonly problem: () => string;
  readonly apply: () => void;
}

/** The mounted fields. Neither a shortcut nor the application menu takes the focus from one, which would apply it. */
export const typingFields = new Set<TypingField>();

/** Applies what was typed. Invalid text stays in its field, and `problem` says why; otherwise `problem` is null. */
export function applyTypedText(): { readonly isApplied: boolean; readonly problem: string | null } {
  const valid = [...typingFields].filter((field) => field.isTyping() && field.problem() === '');
  const problem = [...typingFields].map((field) => field.problem()).find((text) => text !== '') ?? null;
  for (const field of valid) field.apply();
  return { isApplied: valid.length > 0, problem };
}

/** Handles a popover's `interactOutside`, which removes its fields before they lose the focus. */
export function leavePopover(event: Event): void {
  const { problem } = applyTypedText();
  if (problem !== null && document.querySelector('.floating [aria-invalid="true"]')) event.preventDefault();
}
