import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import type { Relabel, RunInfo } from '../../../shared/results/runs/run';
import { messageOf } from '../../../shared/basics/errors';
import { MOST_COMPARED } from '../../../shared/results/runs/comparison';
import { searchRuns } from '../../../shared/results/runs/search';
import { textOfFile } from '../../../shared/basics/decodeText';
import { turns } from '../../basics/turns';
import { useLabStore } from '../cluster/labStore';
import { measurementOf, type Measurement } from '../measurement/measurement';
import { useDeletions } from '../view/deletions';
import { useToastStore } from '../view/toastStore';
import { usePinStore } from './pinStore';
import { sortedRuns, type SortOrder } from './sorting';
import { importInWords } from './importWords';

/** Interval for polling the progress of loading a run, ms. */
const ASK_MS = 250;

/** URL path segment that precedes the IDs of compared runs. */
const COMPARED = 'compare';

export const useRunsStore = defineStore('runs', () => {
  const lab = useLabStore();
  const pins = usePinStore();
  const toasts = useToastStore();
  const all = shallowRef<readonly RunInfo[] | null>(null);
  const problem = shallowRef<string | null>(null);
  const query = ref('');
  const order = ref<SortOrder>({ by: 'started', descending: true });
  /** IDs of the runs chosen for comparison, in the order of choice; the first is the baseline. */
  const chosen = ref<readonly string[]>([]);

  /** The run that is loading slowly and the fraction loaded so far (0 to 1), or null. */
  const opening = shallowRef<{ readonly info: RunInfo; readonly share: number } | null>(null);
  const opened = shallowRef<{ readonly info: RunInfo; readonly run: Measurement } | null>(null);
  /** IDs of the runs being compared, baseline first, or null if no comparison is open. */
  const compared = ref<readonly string[] | null>(null);
  /** Path segments for the window's URL that identify the open run or comparison. */
  const shown = computed<readonly string[]>(() => {
    if (opened.value !== null) return [opened.value.info.runId];
    return compared.value === null ? [] : [COMPARED, ...compared.value];
  });

  const found = computed(() => sortedRuns(searchRuns(all.value ?? [], query.value), order.value));
  const tags = computed(() => tagsOf(all.value ?? []));

  const nextListing = turns();
  /** Number of stored changes of labels. A list that was read during such a change may have the old labels. */
  let relabels = 0;

  async function list(): Promise<void> {
    const turn = nextListing();
    const relabelsBefore = relabels;
    try {
      const runs = await lab.lab().listRuns();
      if (relabels !== relabelsBefore) {
        await list();
        return;
      }
      if (!turn.accept()) return;
      problem.value = null;
      all.value = runs;
      void pins.follow(runs);
      chosen.value = chosen.value.filter((runId) => runs.some((run) => run.runId === runId));
    } catch (error) {
      // Keep an already loaded list. While disconnected, a banner explains the failure, so no toast is needed.
      if (all.value === null) problem.value = messageOf(error);
      else if (lab.connection.kind === 'connected') toasts.problem(messageOf(error));
    }
  }

  function choose(runId: string, on: boolean): void {
    if (on && chosen.value.length >= MOST_COMPARED) {
      toasts.problem(`You can compare up to ${MOST_COMPARED} runs at once.`);
      return;
    }
    chosen.value = on ? [...chosen.value, runId] : chosen.value.filter((one) => one !== runId);
  }

  const nextOpening = turns();

  /** Loads and opens a run, publishing the progress of a slow load in `opening`. */
  async function open(info: RunInfo): Promise<void> {
    const turn = nextOpening();
    let isLoading = true;
    const asking = setInterval(() => {
      void lab
        .lab()
        .readSoFar(info.runId)
        .then((share) => {
          if (turn.isLatest() && isLoading && share !== null)
            opening.value = { info, share: Math.min(1, share) };
        })
        .catch(() => undefined);
    }, ASK_MS);
    const found = await lab.attempt(async (api) => {
      const run = measurementOf(await api.loadRun(info.runId));
      if (run === null)
        throw new Error(`${info.name} has no trials: it was stopped before the first one ended.`);
      if (turn.isLatest()) opened.value = { info, run };
    });
    clearInterval(asking);
    isLoading = false;
    if (turn.isLatest()) opening.value = null;
    // Refresh the list on failure, because the run may have been deleted outside this window.
    if (!found) await list();
  }

  function close(): void {
    nextOpening();
    opening.value = opened.value = compared.value = null;
  }

  /** Opens the run or comparison named by URL path segments. For a missing run, shows a message and the list. */
  async function show(what: readonly string[]): Promise<void> {
    if (what.length > 0 && what.join() === shown.value.join()) return;
    close();
    const [first, ...others] = what;
    if (first === undefined) return;
    if (first === COMPARED) {
      compared.value = others;
      return;
    }
    const turn = nextOpening();
    if (all.value === null) await list();
    if (!turn.isLatest()) return;
    const info = all.value?.find(({ runId }) => runId === first);
    if (info !== undefined) await open(info);
    else if (all.value !== null) toasts.problem(`The run ${first} no longer exists.`);
  }

  async function relabel(change: Relabel): Promise<void> {
    await lab.attempt(async (api) => {
      const info = await api.relabelRun(change);
      relabels += 1;
      all.value = (all.value ?? []).map((run) => (run.runId === info.runId ? info : run));
      void pins.follow(all.value);
    });
  }

  const tellDeleted = useDeletions('run', (undoTokens) => void restore(undoTokens));

  async function restore(undoTokens: readonly string[]): Promise<void> {
    for (const undoToken of undoTokens) await lab.attempt((api) => api.restoreRun(undoToken));
    await list();
  }

  async function remove({ runId, name }: RunInfo): Promise<void> {
    await lab.attempt(async (api) => {
      const { undoToken } = await api.deleteRun(runId);
      await list();
      tellDeleted(name, undoToken);
    });
  }

  async function importFiles(files: readonly File[]): Promise<void> {
    for (const file of files) {
      try {
        const infos = await lab
          .lab()
          .importRun({ fileName: file.name, text: await textOfFile(file, 'windowImport') });
        toasts.done(importInWords(infos));
      } catch (error) {
        toasts.problem(`${file.name}: ${messageOf(error)}`);
      }
    }
    await list();
  }

  return {
    all,
    problem,
    query,
    order,
    chosen,
    opening,
    opened,
    compared,
    shown,
    found,
    tags,
    list,
    choose,
    open,
    close,
    show,
    relabel,
    remove,
    importFiles,
  };
});

/** Returns all tags of the runs in alphabetical order, each with its number of runs. */
function tagsOf(runs: readonly RunInfo[]): readonly { readonly tag: string; readonly runs: number }[] {
  const having = new Map<string, number>();
  for (const tag of runs.flatMap((run) => run.tags)) having.set(tag, (having.get(tag) ?? 0) + 1);
  return [...having.keys()].sort().map((tag) => ({ tag, runs: having.get(tag) ?? 0 }));
}
