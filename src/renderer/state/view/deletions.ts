import { plural } from '../../basics/format';
import { useToastStore } from './toastStore';

/**
 * Shows a toast with Undo for each deletion. Further deletions share a toast that is still shown: it stays longer, and
 * its Undo restores them all.
 *
 * @param what the word for one of them: "run"
 * @param restore restores what was deleted with these undo tokens
 * @returns a function that takes the name and the undo token of each deletion
 */
export function useDeletions(
  what: string,
  restore: (undoTokens: readonly string[]) => void,
): (name: string, undoToken: string) => void {
  const toasts = useToastStore();
  let shown: { readonly toast: number; readonly undoTokens: readonly string[] } | null = null;
  return (name, undoToken) => {
    const before = shown !== null && toasts.isShown(shown.toast) ? shown : null;
    if (before !== null) toasts.dismiss(before.toast);
    const undoTokens = [...(before?.undoTokens ?? []), undoToken];
    const words = before === null ? name : plural(undoTokens.length, what);
    const toast = toasts.undoable(`${words} deleted`, () => {
      restore(undoTokens);
    });
    shown = { toast, undoTokens };
  };
}
