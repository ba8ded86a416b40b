import { cached } from '../../shared/basics/cache';
import { canonical } from '../../shared/basics/same';
import { SearchIndex } from '../../shared/basics/search';
import { SerialQueue } from '../../shared/basics/serialQueue';
import { asRun } from '../../shared/experiment/chargedWrites';
import type { Experiment } from '../../shared/experiment/experiment';
import { withJudged } from '../../shared/experiment/liveSettings';
import { stretchOf } from '../../shared/experiment/stretching';
import { methodOf, taskOf } from '../../shared/pools/method';
import { hasTrials, isMeasuredRun } from '../../shared/pools/result';
import { clusterKey } from '../../shared/pools/design';
import { beyondSetup, setupKey, setupOf } from '../../shared/pools/setup';
import {
  listNames,
  MOST_RUNS_PER_ROW,
  type ClusterRun,
  type ClusterRunsRequest,
  type ListedRun,
  type ListNames,
  type RunListing,
  type RunSearch,
} from '../../shared/results/runs/listing';
import { hasUnknownSettings, type RunHead, type RunInfo } from '../../shared/results/runs/run';
import { asksForResults, textsOfRun } from '../../shared/results/runs/search';
import { figuresOf, needsFigures, sortedRuns } from '../../shared/results/runs/sorting';

export interface RunSource {
  /**
   * Reads all runs, newest first. An unchanged run may be the same object as before. Two experiments share their
   * `cluster` object only if they differ at most in seed and name.
   */
  heads(): Promise<readonly RunHead[]>;
  /** Resolves to null if the run is gone or cannot be read. */
  infoOf(runId: string): Promise<RunInfo | null>;
  /** Maps over what may be thousands of runs. */
  map<T, R>(all: readonly T[], work: (one: T) => R | Promise<R>): Promise<R[]>;
}

/** Answers a window's questions about stored runs, as of the last `list`. Reads a run's results only on demand. */
export class RunCatalog {
  readonly #reads = new SerialQueue();
  #heads: Promise<readonly RunHead[]> = Promise.resolve([]);
  /** Whether `#heads` is a read that has not begun yet, which further callers can share. */
  #isQueued = false;

  readonly #infoOf = perRun(({ runId }) => this.source.infoOf(runId));
  readonly #figuresOf = perRun(async ({ runId }) => figuresOf(await this.source.infoOf(runId)));
  readonly #clusterOf = perSettings((experiment) => clusterKey(setupOf(experiment)));
  readonly #rowOf = perSettings(rowKey);
  readonly #names = new WeakMap<readonly RunHead[], ListNames>();
  readonly #indexes = {
    settings: new WeakMap<readonly RunHead[], Promise<SearchIndex<RunHead>>>(),
    results: new WeakMap<readonly RunHead[], Promise<SearchIndex<RunHead>>>(),
  };

  constructor(private readonly source: RunSource) {}

  /** Reads the folder again. @throws LabError `io` */
  async list(): Promise<RunListing> {
    const read = () => {
      this.#isQueued = false;
      return this.source.heads();
    };
    if (!this.#isQueued) this.#heads = this.#reads.run(read);
    this.#isQueued = true;
    const heads = await this.#heads;
    return {
      runIds: heads.map(({ runId }) => runId),
      shared: this.#namesOf(heads).shared,
      tags: tagsOf(heads),
      pinned: heads.flatMap(({ pinned, runId, name }) => (pinned ? { runId, name } : [])),
      clusters: [...new Set(await this.source.map(heads.filter(isMeasuredRun), this.#clusterOf))],
    };
  }

  async find({ query, order }: RunSearch): Promise<string[]> {
    const heads = await this.#heads;
    // The index is begun when the list opens, so that it is ready for the first key. A search reports its failure.
    const index = this.#indexFor(query, heads);
    index.catch(() => undefined);
    const matching = query === '' ? heads : (await index).find(query);
    const found = await this.source.map(matching, async (head) => ({
      head,
      figures: needsFigures(order.by) ? await this.#figuresOf(head) : null,
    }));
    return sortedRuns(found, order).map(({ runId }) => runId);
  }

  async describe(runIds: readonly string[]): Promise<ListedRun[]> {
    const { labels } = this.#namesOf(await this.#heads);
    const infos = await this.source.map(runIds, (runId) => this.source.infoOf(runId));
    // The settings of a run that has lost them are placeholders.
    const labelOf = ({ runId, damage }: RunInfo): string =>
      damage?.settings === 'lost' ? '' : (labels.get(runId)?.join(', ') ?? '');
    return infos.flatMap((info) => (info === null ? [] : { ...info, label: labelOf(info) }));
  }

  async ofCluster({ cluster, selectedId }: ClusterRunsRequest): Promise<ClusterRun[]> {
    const rows = new Map<string, { readonly runs: RunInfo[]; olderRuns: number }>();
    await this.source.map(await this.#heads, async (head) => {
      if (!isMeasuredRun(head) || this.#clusterOf(head) !== cluster) return;
      const key = [this.#rowOf(head), head.origin?.machine, head.origin?.system].join();
      const row = rows.get(key) ?? { runs: [], olderRuns: 0 };
      rows.set(key, row);
      if (row.runs.length >= MOST_RUNS_PER_ROW && head.runId !== selectedId) {
        row.olderRuns += 1;
        return;
      }
      const info = await this.#infoOf(head);
      if (info !== null && hasTrials(info)) row.runs.push(info);
    });
    return [...rows.values()].flatMap(({ runs, olderRuns }) =>
      runs.map((run, at) => (at === 0 ? { ...run, olderRuns } : run)),
    );
  }

  #indexFor(query: string, heads: readonly RunHead[]): Promise<SearchIndex<RunHead>> {
    const depth = asksForResults(query) ? 'results' : 'settings';
    return cached(this.#indexes[depth], heads, async () => {
      const { labels } = this.#namesOf(heads);
      const index = new SearchIndex<RunHead>();
      await this.source.map(heads, async (head) => {
        // Only its damage tells whether a run with unknown settings has lost them all.
        const info = depth === 'results' || hasUnknownSettings(head) ? await this.#infoOf(head) : null;
        index.add(head, textsOfRun(info ?? head, labels.get(head.runId)));
      });
      return index;
    });
  }

  #namesOf(heads: readonly RunHead[]): ListNames {
    return cached(this.#names, heads, () => listNames(heads));
  }
}

/** Equal for experiments whose runs `poolsOf` would put into one row, as far as the settings alone tell. */
function rowKey(stored: Experiment): string {
  // Live judges every run by its own stalls and write rate.
  const experiment = { ...stored, environment: withJudged(stored.environment, {}) };
  return canonical([
    setupKey(setupOf(asRun(experiment))),
    beyondSetup(experiment),
    taskOf(experiment),
    methodOf(experiment),
    stretchOf(experiment).factor,
  ]);
}

/** Caches a value for as long as the run is unchanged. */
function perRun<T>(
  compute: (head: RunHead) => T,
  keyOf = (head: RunHead): object => head,
): (head: RunHead) => T {
  const known = new WeakMap<object, T>();
  return (head) => cached(known, keyOf(head), () => compute(head));
}

function perSettings<T>(compute: (experiment: Experiment) => T): (head: RunHead) => T {
  return perRun(
    ({ experiment }) => compute(experiment),
    ({ experiment }) => experiment.cluster,
  );
}

function tagsOf(heads: readonly RunHead[]): RunListing['tags'] {
  const having = new Map<string, number>();
  for (const tag of heads.flatMap(({ tags }) => tags)) having.set(tag, (having.get(tag) ?? 0) + 1);
  return [...having.keys()].sort().map((tag) => ({ tag, runs: having.get(tag) ?? 0 }));
}
