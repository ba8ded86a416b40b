import { plural } from '../../basics/format';
import { useToastStore } from './toastStore';

/**
 * Shows a toast with Undo for each deletion. Deletions made while the toast is visible are merged into it, so that one
 * Undo restores them all.
 *
 * @param what singular noun for the deleted items, such as "run"
 * @param restore restores the items with these undo tokens
 * @returns a function to call with the name and undo token of each deleted item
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
