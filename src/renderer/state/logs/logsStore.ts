import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import type { LogIndex } from '../../../shared/basics/ids';
import { useLabStore } from '../cluster/labStore';
import { useMomentStore } from '../cluster/momentStore';
import { firstInView, type EntryPlace } from './logWindow';
import { covers, lastIndexOf, reconstructLogs, type ShownLogs } from './pastLogs';

export type FocusedField = 'client' | 'goTo';

export const useLogsStore = defineStore('logs', () => {
  const lab = useLabStore();
  const moment = useMomentStore();
  /** Index of the first visible entry, or null to follow the newest entries. */
  const wanted = ref<LogIndex | null>(null);
  const columns = ref(0);
  const selected = shallowRef<EntryPlace | null>(null);
  const opened = ref(false);
  /** Input field to focus as soon as it is mounted, or null. */
  const focused = ref<FocusedField | null>(null);
  /** Whether to resume following the newest entries when the detail card closes. */
  let resumes = false;

  // Reset the scroll position and selection when the cluster stops, because the next one has different logs.
  lab.onFrame(({ cluster }) => {
    if (cluster !== null) return;
    wanted.value = selected.value = null;
    opened.value = resumes = false;
  });

  /** The paused view's cluster snapshot if the visible log entries were not recorded at that moment; otherwise null. */
  const unrecorded = computed(() => {
    if (!lab.viewPaused) return null;
    const { logs: recorded, latest } = lab.view;
    if (recorded === null) return latest;
    return covers(recorded, firstInView(wanted.value, recorded.lastIndex, columns.value), columns.value)
      ? null
      : latest;
  });
  const history = computed(() => moment.walk?.frames.map(({ view }) => view.latest) ?? []);
  /** Whether to hide the "will be replaced" mark, which would give away the answer to an upcoming scenario question. */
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
  /** First log index to request from the lab, or null for the newest entries. */
  const watchedFrom = computed(() =>
    unrecorded.value === null
      ? wanted.value
      : firstInView(wanted.value, lastIndexOf(unrecorded.value), columns.value),
  );
  const following = computed(() => wanted.value === null);

  /** Returns the first visible log index. A function, because a computed would update subscribers with each frame. */
  function first(): LogIndex {
    return logs.value === null ? 1 : firstInView(wanted.value, logs.value.lastIndex, columns.value);
  }

  /** Scrolls by this many entries (negative for back). Reaching the end of the log resumes following it. */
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

  function stay(): void {
    wanted.value = first();
  }

  /**
   * Centres an entry as far as the log's end allows, and stops following. Selects it in the selected node's log, or
   * else in the first log that has it.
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

  /** Moves the selection by `byEntries` columns and `byLogs` rows, scrolling as needed. ±Infinity moves to an end. */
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

  /**
   * Opens an entry's detail card and stops scrolling. If that node's log ends before the view, jumps to its end
   * instead.
   */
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
