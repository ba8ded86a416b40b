import { rangeInWords } from '../basics/format';
import type { ClusterSettings } from '../cluster/settings';
import { medianOf } from '../delays/delayTail';
import { predictedWrite } from '../experiment/chargedWrites';
import { timeoutsOf } from '../predict/timeouts';
import { measuredFigures, type JudgedRange } from '../predict/measuredRanges';
import type { ColourName } from '../figures/look';
import { doubtOn } from '../predict/doubtfulTrials';
import type { Forecast } from '../predict/forecast';
import { USUAL_GOALS } from '../predict/goals';
import { judgedByGoals } from '../predict/measuredGoals';
import type { Risks, Stability } from '../predict/stability';
import type { RunSummary } from '../results/runStatistics';
import type { Verdict } from '../verdict/verdict';
import { designKey, designOf } from './design';
import { differencesOf } from './designNames';
import { wayOf, type Pool } from './pool';
import type { Result } from './result';

type Figures = Pick<
  RunSummary,
  'trials' | 'unfinished' | 'clean' | 'capped' | 'splitVoteRate' | 'downtimeIntervals' | 'wins'
> & {
  readonly downtimeMs: Pick<RunSummary['downtimeMs'], 'p50' | 'p99'>;
};

/** A row's place in the verdict on the measured ranges. */
export type Standing = 'best' | 'tied' | 'loses';

export interface RangeRow {
  readonly id: string;
  readonly label: string;
  /** Phrases for the settings, other than the range and heartbeat, that tell the row from the others. */
  readonly differences?: readonly string[];
  /** A shorter form of `differences`, for a table that stands beside the current settings. */
  readonly briefDifferences?: readonly string[];
  /** The heartbeat and the method, where they differ; may be empty. */
  readonly detail: string;
  /** The part of `detail` that says how a range was measured; may be empty. */
  readonly way?: string;
  /** Undefined for a row that stands for a run rather than a design. */
  readonly settings?: ClusterSettings;
  readonly isCurrent?: boolean;
  /** Whether this is the one design that the lab advises, by measurement or else by prediction. */
  readonly isRecommended?: boolean | undefined;
  /** The gain and the cost of an offered change, as a sentence. Undefined for other rows. */
  readonly offer?: string | undefined;
  /** Whether the row ties with others, but the measurements confirm that it is the one to use. */
  readonly isConfirmed?: boolean;
  /** Whether the row is still gaining trials. */
  readonly isRunning?: boolean;
  /** Trials of earlier runs that a running row gains when it ends. */
  readonly earlierTrials?: number | undefined;
  readonly standing?: Standing | undefined;
  /** Why the row's trials cannot be trusted, with a remedy. */
  readonly doubt?: string | undefined;
  /** Whether the row meets all of the user's goals. Undefined if no verdict has judged it. */
  readonly meetsGoals?: boolean | undefined;
  readonly stability?: Stability | undefined;
  /** Whether a verdict found the range unstable, for a row without `stability`. */
  readonly isUnstable?: boolean | undefined;
  readonly forecast?: Forecast | undefined;
  /** The colour of the row's range in charts. */
  readonly colour?: ColourName | undefined;
  /** The row's measured results, or null for a current, recommended or offered design that has no trials yet. */
  readonly measured:
    | (Pick<Result, 'of' | 'name' | 'startedAt' | 'imported' | 'experiment'> & {
        readonly unknownSettings?: readonly string[] | undefined;
        readonly summary: Figures;
        readonly parts: readonly Pick<Result, 'id' | 'of'>[];
      })
    | null;
}

/** Returns a row's whole name: "150–300 ms, PreVote". */
export function rowName({ label, differences = [] }: RangeRow): string {
  return [label, ...differences].join(', ');
}

/** Like `rowName`, with the heartbeat if only that tells the row from another. */
export function rowNameAmong(rows: readonly RangeRow[], row: RangeRow): string {
  const [name, heartbeatMs] = [rowName(row), row.settings?.heartbeatMs];
  const hasTwin = rows.some(
    (other) => rowName(other) === name && other.settings?.heartbeatMs !== heartbeatMs,
  );
  return hasTwin && heartbeatMs !== undefined ? `${name}, heartbeat ${heartbeatMs} ms` : name;
}

/** Returns a row's place in the verdict as a word, such as "best"; '' if it has none. */
export function meritOf(row: RangeRow, rows: readonly RangeRow[]): string {
  const { standing, isRecommended, isCurrent, isConfirmed, meetsGoals } = row;
  if (rows.some((one) => one.isConfirmed)) return isConfirmed === true ? 'confirmed' : '';
  if (standing === 'tied') return 'option';
  if (standing === 'best') return standing;
  if (!isRecommended || isCurrent || rows.some((one) => one.standing !== undefined)) return '';
  return meetsGoals === false ? 'nearest' : 'recommended';
}

/** Builds a row for each pool and each unmeasured design, in an order that does not depend on the current design. */
export function rangeRows(
  pools: readonly Pool[],
  unmeasured: readonly ClusterSettings[] = [],
): (RangeRow & { readonly settings: ClusterSettings; readonly measured: Pool | null })[] {
  const all = [
    ...unmeasured.map((settings) => ({ settings, pool: null })),
    ...pools.map((pool) => ({ settings: designOf(pool), pool })),
  ].sort((a, b) => byDesign(a.settings, b.settings));
  const differences = differencesOf(
    all.map(({ settings, pool }) => ({ settings, experiment: pool?.experiment })),
  );
  const hasOneHeartbeat = new Set(all.map(({ settings }) => settings.heartbeatMs)).size === 1;
  const isWayObvious =
    new Set(pools.map(wayOf)).size === 1 &&
    pools.every(({ elsewhere, experiment }) => elsewhere === null && experiment.engine === 'processes');
  return all.map(({ settings, pool }, at) => {
    const way = pool === null || isWayObvious ? '' : wayOf(pool);
    return {
      id: pool?.id ?? designKey(settings),
      label: rangeInWords(timeoutsOf(settings)),
      differences: differences[at] ?? [],
      detail: [!hasOneHeartbeat && `heartbeat ${settings.heartbeatMs} ms`, way].filter(Boolean).join(', '),
      way,
      settings,
      measured: pool,
      doubt: pool === null ? undefined : doubtOn(pool),
    };
  });
}

const SORTED_BY: readonly ((design: ClusterSettings) => number | boolean)[] = [
  ({ nodes }) => nodes,
  (design) => -medianOf(predictedWrite(design)),
  ({ blockingWrites }) => blockingWrites !== true,
  ({ preVote }) => preVote,
  ({ checkQuorum }) => checkQuorum,
  ({ electionTimeoutMinMs }) => electionTimeoutMinMs,
  ({ electionTimeoutMaxMs }) => electionTimeoutMaxMs,
  ({ heartbeatMs }) => heartbeatMs,
];

function byDesign(a: ClusterSettings, b: ClusterSettings): number {
  return SORTED_BY.map((valueOf) => Number(valueOf(a)) - Number(valueOf(b))).find((gap) => gap !== 0) ?? 0;
}

/**
 * Returns the pools that have the most common method and machine, since others cannot be compared with them.
 *
 * @param candidates pools that differ only in their software and method, newest first
 * @param isOwn selects the pools that a new measurement would join. They are preferred if they can be compared.
 */
export function comparablePools(
  candidates: readonly Pool[],
  isOwn: (pool: Pool) => boolean = () => false,
): readonly Pool[] {
  const own = candidates.filter(isOwn);
  const [common = []] = candidates
    .map((pool) => candidates.filter((other) => wayOf(other) === wayOf(pool)))
    .sort((a, b) => b.length - a.length);
  return own.length >= Math.min(2, common.length) ? own : common;
}

export function judgedRange(
  result: Pick<Result, 'id' | 'experiment' | 'summary'>,
  { risk, hardship, traits, remedy, isFragile, predictedP99Ms, forGoal }: Risks,
  goals = USUAL_GOALS,
): JudgedRange {
  const { id, experiment, summary } = result;
  const range = {
    id,
    timeouts: timeoutsOf(experiment.cluster),
    risk,
    hardship,
    traits,
    remedy,
    isFragile,
    predictedP99Ms,
    forGoal,
    doubt: doubtOn(result),
    ...measuredFigures(summary),
  };
  return judgedByGoals(range, summary.splitVoteRate, experiment.cluster.nodes, goals);
}

/** Returns a row's marks in a verdict. One that is in doubt marks no row. */
export function marksIn(
  verdict: Verdict | null,
  id: string,
): Pick<RangeRow, 'standing' | 'isRecommended' | 'isConfirmed'> {
  if (verdict === null || verdict.doubts.length > 0) return { isRecommended: false };
  const [best, losers] = [verdict.best.map((range) => range.id), verdict.losers.map(({ range }) => range.id)];
  const isRecommended = verdict.winner?.id === id;
  return {
    standing: standingAmong(best, losers, id),
    isRecommended,
    isConfirmed: isRecommended && verdict.reason.kind === 'confirmed',
  };
}

export function standingAmong(
  best: readonly string[],
  losers: readonly string[],
  id: string,
): Standing | undefined {
  if (best.includes(id)) return best.length === 1 ? 'best' : 'tied';
  return losers.includes(id) ? 'loses' : undefined;
}
