import { shallowRef } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import type { Deletion } from '../../../shared/results/trash';
import { count, plural } from '../../basics/format';
import { useToastStore } from './toastStore';

interface Named {
  readonly id: string;
  readonly name: string;
}

interface Stored {
  readonly remove: (id: string) => Promise<Deletion>;
  readonly restore: (undoToken: string) => Promise<void>;
  readonly erase: (id: string) => Promise<void>;
  /** Reads the list again after a change. */
  readonly refresh: (goneIds: readonly string[]) => Promise<void>;
}

/** Number of results between updates of the progress. A smaller deletion shows none. */
const PROGRESS_STEP = 50;

/**
 * Deletes runs or sweeps, and shows a toast with Undo. Deletions made while the toast is visible are merged into it, so
 * that one Undo restores them all.
 */
export function useDeletions(kind: 'run' | 'sweep', stored: Stored) {
  const toasts = useToastStore();
  /** A text such as "150 of 900 deleted" during a large change, or else null. */
  const progress = shallowRef<string | null>(null);
  let shown: { readonly toast: number; readonly undoTokens: readonly string[] } | null = null;

  /** Continues after a failure, and reports all failures in one message. Returns the items that succeeded. */
  async function forEach<T>(
    all: readonly T[],
    verb: string,
    work: (one: T) => Promise<unknown>,
  ): Promise<T[]> {
    const done: T[] = [];
    let problem: string | undefined;
    for (const [at, one] of all.entries()) {
      if (all.length > PROGRESS_STEP && at % PROGRESS_STEP === 0)
        progress.value = `${count(done.length)} of ${count(all.length)} ${verb}`;
      try {
        await work(one);
        done.push(one);
      } catch (error) {
        problem ??= messageOf(error);
      }
    }
    progress.value = null;
    const failed = all.length === 1 ? '' : `${plural(all.length - done.length, kind)} could not be ${verb}. `;
    if (problem !== undefined) toasts.problem(`${failed}${problem}`);
    return done;
  }

  const inWords = ([first, ...others]: readonly Named[]): string =>
    first !== undefined && others.length === 0 ? first.name : plural(others.length + 1, kind);

  async function restore(undoTokens: readonly string[]): Promise<void> {
    await forEach(undoTokens, 'restored', stored.restore);
    await stored.refresh([]);
  }

  async function erase(results: readonly Named[]): Promise<void> {
    const erased = await forEach(results, 'erased', ({ id }) => stored.erase(id));
    await stored.refresh(erased.map(({ id }) => id));
    if (erased.length > 0) toasts.done(`${inWords(erased)} erased`);
  }

  function offerUndo(deleted: readonly (Named & Deletion)[]): void {
    const before = shown !== null && toasts.isShown(shown.toast) ? shown : null;
    if (before !== null) toasts.dismiss(before.toast);
    const undoTokens = [
      ...(before?.undoTokens ?? []),
      ...deleted.flatMap(({ undoToken }) => undoToken ?? []),
    ];
    const what = before === null ? inWords(deleted) : plural(undoTokens.length, kind);
    const [kept, ...alsoKept] = deleted.flatMap(({ keptFolder }) => keptFolder ?? []);
    const more = alsoKept.length === 0 ? '' : ` and ${plural(alsoKept.length, 'other folder')}`;
    const text = `${what} deleted${kept === undefined ? '' : `. Your own files stay in ${kept}${more}.`}`;
    const isLarge = undoTokens.length > PROGRESS_STEP;
    const toast = toasts.undoable(text, () => void restore(undoTokens), isLarge);
    // The toast of a large deletion stays, so undoing a much later deletion must not include it.
    shown = isLarge ? null : { toast, undoTokens };
  }

  async function remove(results: readonly Named[]): Promise<void> {
    const deleted: (Named & Deletion)[] = [];
    const withoutRoom: Named[] = [];
    await forEach(results, 'deleted', async (result) => {
      const deletion = await stored.remove(result.id);
      (deletion.undoToken === null ? withoutRoom : deleted).push({ ...result, ...deletion });
    });
    await stored.refresh(deleted.map(({ id }) => id));
    if (deleted.length > 0) offerUndo(deleted);
    if (withoutRoom.length === 0) return;
    toasts.failure(`The disk is too full to move ${inWords(withoutRoom)} to the trash.`, {
      label: 'Erase permanently',
      run: () => void erase(withoutRoom),
    });
  }

  return { remove, progress };
}
