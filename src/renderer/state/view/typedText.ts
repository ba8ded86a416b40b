/** A field that holds back its text until the user leaves the field. */
export interface TypingField {
  readonly isEdited: () => boolean;
  /** Returns why the text cannot be applied, or '' if it can. */
  readonly problem: () => string;
  readonly apply: () => void;
}

/** The mounted fields. Neither a shortcut nor the application menu takes the focus from one, which would apply it. */
export const typingFields = new Set<TypingField>();

/** Applies what was typed. Invalid text stays in its field, and `problem` says why; otherwise `problem` is null. */
export function applyTypedText(): { readonly isApplied: boolean; readonly problem: string | null } {
  const edited = [...typingFields].filter((field) => field.isEdited());
  const valid = edited.filter((field) => field.problem() === '');
  const problem = edited.find((field) => !valid.includes(field))?.problem() ?? null;
  for (const field of valid) field.apply();
  return { isApplied: valid.length > 0, problem };
}
