import type { Experiment } from '../experiment/experiment';
import { KIND_TRAITS, leaderReturns, type ExperimentKind } from '../experiment/experimentKinds';
import type { Proportion } from '../basics/estimates';
import { count, duration, plural, rate, UNKNOWN } from '../basics/format';
import type { RunSummary, SpuriousStatistics } from './runStatistics';
import { SPURIOUS_CAUSE_IN_WORDS, SPURIOUS_CAUSES } from './trialRecord';
import { hasClients, loadInWords } from '../cluster/load';

/**
 * This file defines the metrics of runs and sweep cells. The terminal, the window, reports, sweep maps and cells.csv
 * all read its table. A new metric needs an entry there, and its value in `RunSummary` unless that has it already. Its
 * columns must come last in cells.csv (`trailingColumns` in lab/sweep/cellsCsv.ts), or they move the released ones.
 */

export interface Reading {
  readonly value: number;
  /** Bounds of the 95% confidence interval. A bound is null if it is unknown. */
  readonly low: number | null;
  readonly high: number | null;
  readonly proportion?: Proportion;
  /** For calculated spurious elections, how long stalls were measured, ms. Undefined if stalls are only assumed. */
  readonly stallsObservedMs?: number;
  readonly areStallsStated?: true;
}

interface Subject {
  readonly kind: ExperimentKind;
  readonly clients: boolean;
  readonly hasFailure: boolean;
}

interface Definition {
  readonly id: string;
  /** Short label for toggles and column headings. */
  readonly short: string;
  readonly name: string;
  readonly about: string;
  readonly unit: 'share' | 'ms' | 'count' | 'perHour' | 'perDay' | 'perSecond';
  /** The metric's column names in cells.csv: the value, then optionally its confidence bounds. */
  readonly columns: readonly [value: string, low?: string, high?: string];
  /** Whether lower or higher values are better. Null if neither is always better. */
  readonly better: 'less' | 'more' | null;
  readonly isOf: (subject: Subject) => boolean;
  /** Extracts the metric from a run summary. Returns null if it is unknown. */
  readonly read: (summary: RunSummary) => Reading | null;
  /** Returns extra name and value rows, shown if `read` returns a value. */
  readonly details?: (summary: RunSummary, experiment: Experiment) => readonly Detail[];
}

export type Detail = readonly [name: string, words: string];

const observed = ({ kind }: Subject): boolean => KIND_TRAITS[kind].observes;
const elects = ({ kind }: Subject): boolean => KIND_TRAITS[kind].elects;
const rejoins = ({ kind }: Subject): boolean => kind === 'rejoin-after-partition';
const timed = (subject: Subject): boolean => !observed(subject);
const served = ({ clients }: Subject): boolean => clients;
const commits = (subject: Subject): boolean => served(subject) && observed(subject);

const ofProportion = (proportion: Proportion): Reading | null => {
  const { value, low, high } = proportion;
  return value === null ? null : { value, low, high, proportion };
};

const alone = (value: number | null | undefined): Reading | null =>
  value === null || value === undefined ? null : { value, low: null, high: null };

const TABLE = [
  {
    id: 'spurious',
    short: 'Spurious',
    name: 'spurious-election rate',
    about: 'Elections against a leader that is alive and connected to a majority, per hour of observation.',
    unit: 'perHour',
    columns: ['spurious_per_hour', 'spurious_per_hour_low', 'spurious_per_hour_high'],
    better: 'less',
    isOf: (subject) => observed(subject) && !subject.hasFailure,
    read: ({ spurious }) => spurious?.perHour ?? null,
    details: spuriousDetails,
  },
  {
    id: 'inflation',
    short: 'Inflation',
    name: 'term inflation',
    about: 'Mean number of terms by which the isolated server was ahead of the leader when it rejoined.',
    unit: 'count',
    columns: ['term_inflation_mean'],
    better: 'less',
    isOf: rejoins,
    read: ({ rejoin }) => alone(rejoin?.termInflation.mean),
    details: inflationDetails,
  },
  {
    id: 'deposed',
    short: 'Deposed',
    name: 'leaders deposed',
    about: 'Fraction of rejoins that forced the leader to step down.',
    unit: 'share',
    columns: ['leader_deposed_rate'],
    better: 'less',
    isOf: rejoins,
    read: ({ rejoin }) => (rejoin === undefined ? null : ofProportion(rejoin.leaderDeposed)),
  },
  {
    id: 'replaced',
    short: 'Replaced',
    name: 'leaders replaced',
    about: 'Fraction of trials in which the paused or isolated leader was replaced.',
    unit: 'share',
    columns: ['leader_replaced_rate'],
    better: null,
    isOf: ({ kind }) => leaderReturns(kind),
    read: ({ oldLeader }) => (oldLeader === undefined ? null : ofProportion(oldLeader.replaced)),
    details: ({ oldLeader }) =>
      oldLeader?.reelected ? [['re-elected instead', plural(oldLeader.reelected, 'time')]] : [],
  },
  {
    id: 'split',
    short: 'Split votes',
    name: 'split-vote rate',
    about: 'Fraction of trials with at least one split vote.',
    unit: 'share',
    columns: ['split_vote_rate', 'split_vote_rate_low', 'split_vote_rate_high'],
    better: 'less',
    isOf: elects,
    read: ({ splitVoteRate }) => ofProportion(splitVoteRate),
  },
  {
    id: 'firstSplit',
    short: 'First-term splits',
    name: 'first-term split rate',
    about: 'Fraction of trials with a split vote in the first term. This is the rate that theory predicts.',
    unit: 'share',
    columns: ['first_term_split_rate', 'first_term_split_rate_low', 'first_term_split_rate_high'],
    better: 'less',
    isOf: elects,
    read: ({ firstTermSplitRate }) => ofProportion(firstTermSplitRate),
  },
  {
    id: 'p50',
    short: 'p50',
    name: 'median downtime',
    about: 'Half of the trials recovered within this time.',
    unit: 'ms',
    columns: ['downtime_p50_ms'],
    better: 'less',
    isOf: timed,
    read: (summary) => ofQuantile(summary, 'p50'),
  },
  {
    id: 'p99',
    short: 'p99',
    name: 'p99 downtime',
    about: '99% of the trials recovered within this time.',
    unit: 'ms',
    columns: ['downtime_p99_ms'],
    better: 'less',
    isOf: timed,
    read: (summary) => ofQuantile(summary, 'p99'),
  },
  {
    id: 'mean',
    short: 'Mean',
    name: 'mean downtime',
    about: 'Mean time per trial without a leader that exchanges messages with a majority of followers.',
    unit: 'ms',
    columns: ['downtime_mean_ms'],
    better: 'less',
    isOf: () => true,
    read: ({ downtimeMs }) => alone(downtimeMs.mean),
  },
  {
    id: 'terms',
    short: 'Terms',
    name: 'terms used',
    about: 'Mean number of terms per election; the minimum is 1.',
    unit: 'count',
    columns: ['terms_used_mean'],
    better: 'less',
    isOf: elects,
    read: ({ termsUsed }) => alone(termsUsed.mean),
  },
  {
    id: 'calculatedSpurious',
    short: 'Expected spurious elections',
    name: 'calculated spurious elections',
    about:
      'Expected elections against a leader that is alive and connected to a majority: the cost of short timeouts. Not counted in trials, but calculated from the settings, the stated or assumed stalls and write rate, and any stalls that real nodes measured during the sweep.',
    unit: 'perDay',
    columns: ['calculated_spurious_per_day'],
    better: 'less',
    isOf: elects,
    read: ({ calculatedSpuriousPerDay, stallsObservedMs, areStallsStated }) => {
      const reading = alone(calculatedSpuriousPerDay);
      const measured = stallsObservedMs === undefined ? {} : { stallsObservedMs };
      return reading && { ...reading, ...measured, ...(areStallsStated && { areStallsStated }) };
    },
  },
  {
    id: 'clientP50',
    short: 'Clients p50',
    name: 'median client downtime',
    about: 'Longest time without an acknowledged command, median over all trials.',
    unit: 'ms',
    columns: ['client_downtime_p50_ms'],
    better: 'less',
    isOf: served,
    read: ({ clients }) => alone(clients?.downtimeMs.p50),
  },
  {
    id: 'clientP99',
    short: 'Clients p99',
    name: 'p99 client downtime',
    about: 'Longest time without an acknowledged command, 99th percentile over all trials.',
    unit: 'ms',
    columns: ['client_downtime_p99_ms'],
    better: 'less',
    isOf: served,
    read: ({ clients }) => alone(clients?.downtimeMs.p99),
  },
  {
    id: 'withoutCommits',
    short: 'Without commits',
    name: 'time without commits',
    about: 'Share of the observation time that outages took, mean over all trials.',
    unit: 'share',
    columns: ['share_without_commits'],
    better: 'less',
    isOf: ({ hasFailure }) => hasFailure,
    read: ({ availability }) => alone(availability?.shareWithoutCommits),
  },
  {
    id: 'throughput',
    short: 'Throughput',
    name: 'throughput',
    about: 'Acknowledged commands per second.',
    unit: 'perSecond',
    columns: ['commands_per_second'],
    better: 'more',
    isOf: commits,
    read: ({ clients }) => alone(clients?.commandsPerSecond),
    details: throughputDetails,
  },
  {
    id: 'commitP50',
    short: 'Commit p50',
    name: 'median commit latency',
    about: 'Median time from a command’s scheduled start to its acknowledgement.',
    unit: 'ms',
    columns: ['commit_p50_ms'],
    better: 'less',
    isOf: commits,
    read: ({ clients }) => alone(clients?.commitP50Ms),
  },
  {
    id: 'commitP99',
    short: 'Commit p99',
    name: 'p99 commit latency',
    about: '99th percentile of the time from a command’s scheduled start to its acknowledgement.',
    unit: 'ms',
    columns: ['commit_p99_ms'],
    better: 'less',
    isOf: commits,
    read: ({ clients }) => alone(clients?.commitP99Ms),
  },
] as const satisfies readonly Definition[];

export type MetricId = (typeof TABLE)[number]['id'];

export interface Metric extends Definition {
  readonly id: MetricId;
}

export const METRICS: readonly Metric[] = TABLE;

function ofQuantile({ downtimeMs, downtimeIntervals }: RunSummary, which: 'p50' | 'p99'): Reading | null {
  const value = downtimeMs[which];
  return value === null ? null : { value, ...downtimeIntervals[which] };
}

function spuriousDetails({ spurious }: RunSummary): Detail[] {
  if (spurious === undefined) return [];
  const { causes } = spurious;
  return [
    ['counted', countedElections(spurious)],
    ...[...SPURIOUS_CAUSES, 'unknown' as const]
      .filter((cause) => causes[cause] > 0)
      .map((cause): Detail => [`cause: ${SPURIOUS_CAUSE_IN_WORDS[cause]}`, count(causes[cause])]),
  ];
}

/** Formats the number of spurious elections and the observation time: "8 in 50.0 s". */
export function countedElections({ elections, observedMs }: SpuriousStatistics): string {
  return `${count(elections)} in ${duration(observedMs)}`;
}

function inflationDetails({ rejoin }: RunSummary): Detail[] {
  if (rejoin === undefined) return [];
  const { inflated, termInflation } = rejoin;
  return [
    ['at most', termInflation.max === null ? UNKNOWN : count(termInflation.max)],
    ['with a higher term', rate(inflated)],
  ];
}

function throughputDetails({ clients }: RunSummary, { cluster }: Experiment): Detail[] {
  const acknowledged = clients?.acknowledged ?? null;
  return [
    ['offered', cluster.clients ? loadInWords(cluster) : `${count(cluster.clientLoadPerSecond)} per second`],
    ['acknowledged', acknowledged === null ? UNKNOWN : count(acknowledged)],
  ];
}

/** Returns the metrics that apply to any of the experiment kinds. Every kind has at least one. */
export function metricsOfKinds(
  kinds: readonly ExperimentKind[],
  clients: boolean,
  hasFailure = false,
): readonly Metric[] {
  return METRICS.filter(({ isOf }) => kinds.some((kind) => isOf({ kind, clients, hasFailure })));
}

export function metricsOfRun({ kind, cluster, failure }: Experiment): readonly Metric[] {
  return metricsOfKinds([kind], hasClients(cluster), failure !== undefined);
}

/**
 * Metrics that need no extra summary row: every summary shows elections and downtime, and `calculatedSpurious` applies
 * only to sweep cells.
 */
const IN_EVERY_SUMMARY: ReadonlySet<MetricId> = new Set([
  'split',
  'firstSplit',
  'p50',
  'p99',
  'mean',
  'terms',
  'calculatedSpurious',
]);

/** Returns an experiment's metrics other than the standard election and downtime metrics. */
export function furtherMetricsOf(experiment: Experiment): readonly Metric[] {
  return metricsOfRun(experiment).filter(({ id }) => !IN_EVERY_SUMMARY.has(id));
}

const HEADLINES: Readonly<Record<ExperimentKind, readonly [MetricId, ...MetricId[]]>> = {
  'leader-crash': ['split', 'p50', 'p99', 'calculatedSpurious'],
  'cold-start': ['split', 'p50', 'p99'],
  'leader-partition': ['split', 'p50', 'p99', 'replaced'],
  'leader-pause': ['replaced', 'split', 'p50', 'p99'],
  'leader-removal': ['p50', 'p99', 'split'],
  'rejoin-after-partition': ['inflation', 'deposed', 'p99'],
  steady: ['spurious', 'mean'],
  workload: ['commitP99', 'commitP50', 'clientP99', 'throughput'],
};

const HEADLINES_OF_FAILURE: readonly MetricId[] = ['clientP50', 'withoutCommits'];

/** Returns the most important metrics for an experiment kind, in order, limited to those in `among`. */
export function headlinesOfKind(kind: ExperimentKind, among: readonly Metric[]): readonly Metric[] {
  const hasFailure = among.some(({ id }) => id === 'withoutCommits');
  return (hasFailure ? HEADLINES_OF_FAILURE : HEADLINES[kind]).flatMap((id) =>
    among.filter((metric) => metric.id === id),
  );
}

/** Returns the metric with this id from `among`, or the first metric if there is no match. */
export function metricOf(id: MetricId, among: readonly Metric[]): Metric {
  const found = among.find((metric) => metric.id === id) ?? among[0];
  if (found === undefined) throw new RangeError('there are no metrics');
  return found;
}
