import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch, watchEffect } from 'vue';
import type { ListedRun, RunListing, RunSearch } from '../../../shared/results/runs/listing';
import type { SortOrder } from '../../../shared/results/runs/sorting';
import { keepLoaded } from '../../basics/keepLoaded';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { useViewStore } from '../view/viewStore';
import { useRunsStore } from './runsStore';

/** Rows loaded on either side of the drawn ones, so that scrolling finds them ready. */
const AHEAD = 40;

interface Wanted {
  readonly listing: RunListing;
  readonly search: RunSearch;
  readonly rows: readonly number[];
}

interface Loaded extends Omit<Wanted, 'rows'> {
  readonly runIds: readonly string[];
  readonly infos: ReadonlyMap<string, ListedRun | undefined>;
}

/** Store for the table of the Runs screen. The lab searches and sorts, and describes only the rows near the view. */
export const useRunTableStore = defineStore('runTable', () => {
  const lab = useLabStore();
  const view = useViewStore();
  const runs = useRunsStore();

  const query = ref('');
  const order = shallowRef<SortOrder>({ by: 'started', descending: true });
  const search = computed(() => ({ query: query.value.trim(), order: order.value }));
  /** Indexes in `found` of the rows that are drawn. */
  const drawnRows = shallowRef<readonly number[]>([0]);
  /** The list's scroll position, which is kept while a run is open. */
  const scrolledPx = ref(0);

  const loaded = shallowRef<Loaded | null>(null);
  /** The search that `found` answers. */
  const answered = computed(() => loaded.value?.search);
  const loadedIds = computed(() => loaded.value?.runIds);
  /** IDs of the matching runs in order, or null until the lab has answered. */
  const found = computed(() => loadedIds.value?.filter(runs.isListed) ?? null);
  const infoOf = (runId: string) => loaded.value?.infos.get(runId);

  async function load({ listing, search, rows }: Wanted): Promise<void> {
    const last = loaded.value;
    const current = last?.listing === listing ? last : null;
    const runIds = current?.search === search ? current.runIds : await lab.lab().findRuns(search);
    const near = new Set(
      // A new search is shown from its first row.
      (last?.search === search ? rows : [0]).flatMap((row) =>
        runIds.slice(Math.max(0, Math.min(row, runIds.length) - AHEAD), row + AHEAD),
      ),
    );
    const infos = new Map([...near].map((runId) => [runId, current?.infos.get(runId)]));
    const missing = [...near].filter((runId) => current?.infos.has(runId) !== true);
    const read = missing.length === 0 ? [] : await lab.lab().describeRuns(missing);
    for (const info of read) infos.set(info.runId, share(last?.infos.get(info.runId), info));
    loaded.value = { listing, search, runIds, infos };
    // A run was removed outside this window.
    if (current !== null && read.length < missing.length) void runs.list();
  }

  keepLoaded(
    () =>
      view.screen === 'runs' && runs.listing !== null
        ? { listing: runs.listing, search: search.value, rows: drawnRows.value }
        : null,
    (wanted) => load(wanted).catch(runs.reportFailure),
  );
  // Outdated rows would move under the pointer just after the user returns to the list.
  watchEffect(() => {
    if (view.screen !== 'runs' && loaded.value?.listing !== runs.listing) loaded.value = null;
  });
  watch(answered, () => (scrolledPx.value = 0), { flush: 'sync' });

  /** IDs of the selected runs, in the order of choice. The first is the baseline of a comparison. */
  const chosen = shallowRef<ReadonlySet<string>>(new Set());
  /** The selected runs that the search shows. The others stay selected for a comparison, and are never deleted. */
  const chosenShown = computed(() => found.value?.filter((runId) => chosen.value.has(runId)) ?? []);
  let lastChosen = '';
  watch(
    () => runs.listing,
    () => (chosen.value = new Set([...chosen.value].filter(runs.isListed))),
  );

  /** Selects or deselects a run, and with `asRange` also the rows between that run and the previous one. */
  function toggle(runId: string, asRange: boolean): void {
    const rows = found.value ?? [];
    const [from, to] = [rows.indexOf(lastChosen), rows.indexOf(runId)];
    const runIds = asRange && from !== -1 ? rows.slice(Math.min(from, to), Math.max(from, to) + 1) : [runId];
    const next = new Set(chosen.value);
    for (const id of runIds) {
      if (chosen.value.has(runId)) next.delete(id);
      else next.add(id);
    }
    chosen.value = next;
    lastChosen = runId;
  }

  /** Clears the selection or, if none of it is shown, selects the matching runs instead. */
  function toggleAll(): void {
    chosen.value = new Set(chosenShown.value.length === 0 ? found.value : []);
  }

  return {
    query,
    order,
    answered,
    isSearching: computed(() => answered.value !== search.value),
    drawnRows,
    scrolledPx,
    found,
    infoOf,
    chosen,
    chosenShown,
    toggle,
    toggleAll,
  };
});
