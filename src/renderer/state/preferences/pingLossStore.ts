import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import { percent } from '../../../shared/basics/format';
import { same } from '../../../shared/basics/same';
import type { WindowPreferences } from '../../../shared/contract/preferences';
import type { DelayFile } from '../../../shared/delays/delayFile';
import {
  filesOfLinks,
  filesWith,
  lossInWords,
  lossOf,
  worstOf,
  type NamedFile,
} from '../../../shared/delays/linkFiles';
import { placesFor, type LinkedServers } from '../../../shared/delays/places';
import { useToastStore } from '../view/toastStore';
import { usePreferencesStore } from './preferencesStore';

/** Enough for every pair of seven sites. */
const MOST_FILES = 24;
/** A loss is rounded by less than this on its way through a field in percent. */
const ROUNDING = 1e-10;

type Form = 'live' | 'sweep' | 'link';
type Network = LinkedServers & { readonly loss: number };

/** Store that makes a form's loss follow the ping files of its links, unless the user states another. */
export const usePingLossStore = defineStore('pingLoss', () => {
  const toasts = useToastStore();
  const lossy = shallowRef<NonNullable<WindowPreferences['lossyFiles']>>([]);
  usePreferencesStore().bind('lossyFiles', lossy);
  /** The files, with or without loss, that were loaded since links were last edited. */
  const fresh: NamedFile[] = [];
  const typed = new Map<Form, number | null>();
  /** The losses of files that a later one with the same samples has replaced. */
  const replaced: number[] = [];

  function keep(name: string, { delay, facts }: DelayFile): void {
    const file = { name, delay, facts };
    const twins = filesWith(lossy.value, [delay]);
    replaced.push(...twins.map((twin) => lossOf([twin])));
    const others = lossy.value.filter((one) => !twins.includes(one));
    lossy.value = lossOf([file]) > 0 ? [...others, file].slice(-MOST_FILES) : others;
    fresh.push(file);
  }

  function isStated(form: Form, loss: number, usual: number): boolean {
    const unstated = [usual, ...replaced, ...lossy.value.map((file) => lossOf([file]))];
    return typed.get(form) === loss || unstated.every((one) => Math.abs(one - loss) > ROUNDING);
  }

  /**
   * Applies an edit of a form's links or size together with the loss that follows from it, and says which that is.
   *
   * @param apply is called again with only the files' loss if the user then prefers it to a stated one
   * @param usual the loss without any file
   */
  function edit<Change extends Partial<LinkedServers>>(
    form: Form,
    before: Network,
    change: Change,
    apply: (change: Change | { loss: number }) => void,
    usual = 0,
  ): void {
    const after = { ...before, ...change };
    const loaded = inUse(fresh.splice(0), after);
    const kept = inUse(lossy.value, after);
    const files = [...kept, ...loaded];
    const measured = worstOf(files).loss;
    const loss = measured ?? usual;
    if (loaded.length === 0 && same(kept, inUse(lossy.value, before))) apply(change);
    else if (!isStated(form, before.loss, usual)) {
      apply({ ...change, loss });
      const sentence = lossInWords(files, loss, form === 'link' ? 'this link' : undefined);
      if (sentence !== null || loss !== before.loss)
        toasts.done(sentence ?? `Loss is now ${percent(loss)}, to match the new delays.`);
    } else {
      apply(change);
      if (measured === undefined || loss === before.loss) return;
      const run = (): void => {
        typed.delete(form);
        apply({ loss });
      };
      toasts.done(
        lossInWords(files, before.loss) ??
          `The stated loss of ${percent(before.loss)} applies, although no ping was lost.`,
        // A click on a toast would close the link's dialog.
        form === 'link' ? null : { label: `Use ${percent(loss)}`, run },
      );
    }
  }

  /** Records the percentage that the user typed, which tells a stated 0 from the default. Null forgets it. */
  function state(form: Form, lossPercent: number | null): void {
    typed.set(form, lossPercent === null ? null : lossPercent / 100);
  }

  return { keep, edit, state };
});

function inUse(files: readonly NamedFile[], { nodes, latency, places }: LinkedServers): NamedFile[] {
  return filesOfLinks(files, { latency, places: places && placesFor(places, nodes) });
}
