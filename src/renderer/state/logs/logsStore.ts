import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import type { LogIndex } from '../../../shared/basics/ids';
import { useLabStore } from '../cluster/labStore';
import { useMomentStore } from '../cluster/momentStore';
import { firstInView, type EntryPlace } from './logWindow';
import { covers, lastIndexOf, reconstructLogs, type ShownLogs } from './pastLogs';

/** Fields that an action can go to. */
export type FocusedField = 'client' | 'goTo';

/** Which entries of the logs are in view, and which of them is selected. */
export const useLogsStore = defineStore('logs', () => {
  const lab = useLabStore();
  const moment = useMomentStore();
  /** The first entry in view; null follows the newest. */
  const wanted = ref<LogIndex | null>(null);
  const columns = ref(0);
  const selected = shallowRef<EntryPlace | null>(null);
  /** The selected entry's card is open. */
  const opened = ref(false);
  /** The field that is to have the focus as soon as it is there. */
  const focused = ref<FocusedField | null>(null);
  /** It followed the newest entries before the card was opened. */
  let resumes = false;

  // The next cluster has other logs.
  lab.onFrame(({ cluster }) => {
    if (cluster !== null) return;
    wanted.value = selected.value = null;
    opened.value = resumes = false;
  });

  /** The cluster of a paused view, where the entries in view were not watched at that moment; else null. */
  const unrecorded = computed(() => {
    if (!lab.viewPaused) return null;
    const { logs: recorded, latest } = lab.view;
    if (recorded === null) return latest;
    return covers(recorded, firstInView(wanted.value, recorded.lastIndex, columns.value), columns.value)
      ? null
      : latest;
  });
  const history = computed(() => moment.walk?.frames.map(({ view }) => view.latest) ?? []);
  /** The mark "will be replaced" foretells later steps, so it would give away a question that is still to come. */
  const hidesFate = computed(
    () =>
      lab.scenario?.takenOver === false &&
      lab.scenario.steps.some(({ state, predict }) => state === 'ahead' && predict !== undefined),
  );
  const logs = computed((): ShownLogs | null => {
    const all =
      unrecorded.value === null
        ? lab.view.logs
        : reconstructLogs(unrecorded.value, lab.presentLogs, history.value);
    if (all === null || !hidesFate.value) return all;
    return { ...all, nodes: all.nodes.map((log) => ({ ...log, replacedFrom: null })) };
  });
  /** The first entry that the lab is asked for; null: the newest. */
  const watchedFrom = computed(() =>
    unrecorded.value === null
      ? wanted.value
      : firstInView(wanted.value, lastIndexOf(unrecorded.value), columns.value),
  );
  const following = computed(() => wanted.value === null);

  /** Not reactive to each frame unless its reader is. */
  function first(): LogIndex {
    return logs.value === null ? 1 : firstInView(wanted.value, logs.value.lastIndex, columns.value);
  }

  /** Moves so many entries on, or back; at the end of the log it follows the newest again. */
  function scrollBy(entries: number): void {
    scrollTo(first() + entries);
  }

  function scrollTo(index: LogIndex): void {
    const last = logs.value?.lastIndex ?? 0;
    wanted.value = index + columns.value > last ? null : Math.max(1, index);
  }

  function follow(): void {
    wanted.value = null;
  }

  /** Keeps the entries that are in view now, whatever comes after them. */
  function stay(): void {
    wanted.value = first();
  }

  /**
   * Brings an entry to the middle, or near the end of the logs where it is, and stays there whatever comes after it. Selects
   * it in the log that is selected, or in the first that has it.
   */
  function goTo(index: LogIndex): void {
    const holder = logs.value?.nodes.find(({ lastIndex }) => lastIndex >= index);
    const node = selected.value?.node ?? holder?.id;
    if (node !== undefined) selected.value = { node, index };
    const last = Math.max(index, logs.value?.lastIndex ?? 0);
    wanted.value = Math.max(1, Math.min(index - Math.floor(columns.value / 2), last - columns.value + 1));
  }

  function inView(index: LogIndex): boolean {
    return index >= first() && index < first() + columns.value;
  }

  /** Selects the entry so many places on, in the log so many further down; infinitely many lead to an end. */
  function move(byEntries: number, byLogs: number): void {
    const view = logs.value;
    if (view === null || view.lastIndex === 0) return;
    const ids = view.nodes.map(({ id }) => id);
    const before = selected.value ?? {
      node: ids[0] ?? 1,
      index: Math.min(view.lastIndex, first() + columns.value),
    };
    const index = Math.min(view.lastIndex, Math.max(1, before.index + byEntries));
    const node = ids[Math.min(ids.length - 1, Math.max(0, ids.indexOf(before.node) + byLogs))] ?? before.node;
    selected.value = { node, index };
    if (byEntries === Infinity) follow();
    else if (index < first()) scrollTo(index);
    else if (!inView(index)) scrollTo(index - columns.value + 1);
  }

  /** Opens an entry's card, and the logs stay where they are meanwhile. Beside a log that ended before, goes to its end. */
  function open(place: EntryPlace): void {
    const end = logs.value?.nodes.find(({ id }) => id === place.node)?.lastIndex ?? 0;
    if (end > 0 && end < first()) {
      selected.value = { node: place.node, index: end };
      goTo(end);
      return;
    }
    if (!opened.value) resumes = following.value;
    if (!lab.viewPaused) stay();
    selected.value = place;
    opened.value = true;
  }

  function close(): void {
    opened.value = false;
    if (resumes) follow();
    resumes = false;
  }

  return {
    wanted,
    columns,
    selected,
    opened,
    focused,
    logs,
    watchedFrom,
    following,
    first,
    scrollBy,
    scrollTo,
    follow,
    stay,
    goTo,
    inView,
    move,
    open,
    close,
  };
});
