import type { MeasurementRequest } from '../../../shared/contract/measurement';
import { durabilityOf } from '../../../shared/experiment/chargedWrites';
import { whyNotFast } from '../../../shared/experiment/contradictions';
import type { Experiment } from '../../../shared/experiment/experiment';
import { DEFAULT_OBSERVE_MS, DEFAULT_OUTAGE_MS, type CrashMode } from '../../../shared/experiment/fields';
import { KIND_TRAITS, KIND_WORDS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { duration, plural } from '../../../shared/basics/format';
import type { Proportion } from '../../../shared/basics/estimates';
import { majorityOf } from '../../../shared/basics/ids';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { repairAdvice } from '../cluster/repairAdvice';
import { ownConditionsOf, type OwnConditions } from '../../../shared/experiment/ownConditions';
import {
  irreplaceableLeaders,
  participants,
  possibleLeaders,
  whyNoLeader,
} from '../../../shared/experiment/participants';
import {
  halfWidthInWords,
  DEFAULT_MAX_TRIALS,
  DEFAULT_MIN_TRIALS,
  type Precision,
  type PrecisionOf,
} from '../../../shared/experiment/precision';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import { hasClients } from '../../../shared/cluster/load';
import { TRIALS_TO_DECIDE } from '../../../shared/results/target';
import { timeLimitMs } from '../../../shared/results/timeLimits';
import { taskOf } from '../../../shared/pools/method';
import type { Result } from '../../../shared/pools/result';
import { beyondSetup, experimentOf, type Setup } from '../../../shared/pools/setup';
import { same } from '../../../shared/basics/same';

/** Stop rule of a measurement: a trial count, a precision, or `quick` (a default precision with a time limit). */
export type Until = 'quick' | 'trials' | PrecisionOf;

/** Precision that confirms a timeout range if there is no target. `minTrials` is enough to bound the p99 downtime. */
const TO_CONFIRM = { halfWidth: 0.01, minTrials: 1000 };

/** Returns the time limit of a `quick` measurement, ms. It ends earlier if it reaches the `TO_CONFIRM` precision. */
const quickMs = (setup: Setup): number => timeLimitMs(true, [experimentOf(setup)]);

export const quickInWords = (setup: Setup): string => `± 1 point or ${duration(quickMs(setup), 'coarse')}`;

/** The measurement form's options. Values that the selected kind does not use are kept for switching back. */
export interface MeasurementOptions {
  kind: ExperimentKind;
  until: Until;
  trials: number;
  /** Maximum number of trials when the measurement stops on a precision. */
  mostTrials: number;
  /** Target half-width of the split-vote rate's confidence interval, as a fraction. */
  halfWidth: number;
  /** Target half-width of a downtime quantile's confidence interval, ms. */
  halfWidthMs: number;
  crash: CrashMode;
  /** Whether to use fast mode where it is possible; see `asMeasured`. */
  fast: boolean;
  /** Whether fast mode really flushes writes with durability `fsync`, instead of only charging the write time. */
  flush: boolean;
  outageMs: number;
  observeMs: number;
  /** Seed of the measurement, or null for a random one. */
  seed: number | null;
}

export const DEFAULT_OPTIONS: Readonly<MeasurementOptions> = {
  kind: 'leader-crash',
  until: 'quick',
  trials: 100,
  mostTrials: 5000,
  halfWidth: 0.02,
  halfWidthMs: 5,
  crash: 'kill',
  fast: true,
  flush: false,
  outageMs: DEFAULT_OUTAGE_MS,
  observeMs: DEFAULT_OBSERVE_MS,
  seed: null,
};

/**
 * Returns the effective options for a system: if fast mode is impossible, it is turned off and `quick` becomes
 * `trials`.
 *
 * @param system undefined for the built-in nodes
 */
export function asMeasured(
  options: MeasurementOptions,
  system: MeasuredSystem | undefined,
): MeasurementOptions {
  const fast =
    options.fast && whyNotFast({ ...options, system, engine: 'processes', concurrency: 'auto' }) === null;
  return { ...options, fast, until: options.until === 'quick' && !fast ? 'trials' : options.until };
}

/** Builds a measurement request, ignoring options that do not apply to the kind. @param options from `asMeasured` */
export function requestOf(options: MeasurementOptions, setup: Setup): MeasurementRequest {
  const { kind, until, trials, mostTrials, crash, outageMs, observeMs, seed } = options;
  const { outage, observes } = KIND_TRAITS[kind];
  const precision = precisionOf(options);
  return {
    kind,
    ...(precision === null ? { trials } : { trials: mostTrials, precision }),
    crash: kind === 'leader-crash' ? crash : 'kill',
    ...modeOf(options),
    ...(until === 'quick' && { trials: DEFAULT_MAX_TRIALS, timeLimitMs: quickMs(setup) }),
    ...(seed !== null && { seed }),
    ...(outage ? { outageMs } : {}),
    ...(observes ? { observeMs } : {}),
  };
}

export function modeOf({ fast, flush }: MeasurementOptions): Pick<MeasurementRequest, 'fast' | 'flush'> {
  return fast ? { fast, ...(flush && { flush }) } : {};
}

/** Returns the options with which Live would measure as an experiment did. Those that had no effect are left out. */
export function methodOptionsOf(experiment: Experiment): Partial<Pick<MeasurementOptions, 'fast' | 'flush'>> {
  const { engine, fast, cluster } = experiment;
  if (engine === 'simulation' || whyNotFast({ ...experiment, concurrency: 'auto' }) !== null) return {};
  if (fast !== true) return { fast: false };
  return { fast, ...(cluster.durability === 'fsync' && { flush: durabilityOf(experiment) === 'fsync' }) };
}

function isTask(experiment: Experiment, options: MeasurementOptions): boolean {
  return same({ ...options, ...taskOf(experiment) }, options);
}

/**
 * Whether a result matches the measurement options. Extra settings (`beyondSetup`) exclude it unless it is selected.
 */
export function isShown(
  { id, experiment }: Result,
  options: MeasurementOptions,
  selectedId: string | null,
): boolean {
  return isTask(experiment, options) && (id === selectedId || beyondSetup(experiment).length === 0);
}

/** Returns the precision at which to stop, or null if the run stops on a trial count or its kind has no elections. */
export function precisionOf({ kind, until, halfWidth, halfWidthMs }: MeasurementOptions): Precision | null {
  if (until === 'trials' || !KIND_TRAITS[kind].elects) return null;
  const minTrials = DEFAULT_MIN_TRIALS;
  if (until === 'quick') return TO_CONFIRM;
  return until === 'split' ? { halfWidth, minTrials } : { downtime: until, halfWidthMs, minTrials };
}

/** Describes the measurement that the options request: "100 leader crashes", "leader crashes to ± 2.0%". */
export function taskInWords(options: MeasurementOptions, setup: Setup): string {
  const { trial } = KIND_WORDS[options.kind];
  const precision = precisionOf(options);
  if (options.until === 'quick') return `${trial[1]} until ${quickInWords(setup)}`;
  return precision === null
    ? plural(options.trials, ...trial)
    : `${trial[1]} to ${halfWidthInWords(precision)}`;
}

/** Returns the reason why this kind of experiment cannot run on the cluster, or null if it can. */
export function unfit(
  { kind }: Pick<MeasurementOptions, 'kind'>,
  cluster: Pick<ClusterSettings, 'nodes' | 'loss' | 'clientLoadPerSecond' | 'clients'>,
): string | null {
  if (cluster.nodes < 3 && KIND_TRAITS[kind].struck)
    return 'With fewer than three nodes, a crash leaves no majority. Measure cold starts or a steady cluster instead.';
  if (kind === 'workload' && !hasClients(cluster))
    return 'A workload needs clients: set a client load first.';
  return whyNoLeader(kind, cluster);
}

/**
 * Why a cluster with these faults could not elect a leader after a crash; null if it could.
 *
 * @param live the cluster that has the faults, for advice on undoing them. `own` does not tell a pause from a crash.
 */
export function whyNoSurvival(
  nodes: number,
  own: OwnConditions,
  live: ClusterSnapshot | null = null,
): string | null {
  if (nodes < 3)
    return `A cluster of ${plural(nodes, 'node')} cannot survive a crash: no majority is left. Use at least 3 nodes.`;
  const danger = dangerOf(nodes, own);
  if (danger === null || live === null) return danger;
  const advice = repairAdvice(live, (repaired) => dangerOf(nodes, ownConditionsOf(repaired)) === null);
  return `${danger} ${advice}`.trimEnd();
}

/** Says how faults keep a cluster from having a leader, now or after a crash; null if they do not. */
export function dangerOf(nodes: number, own: OwnConditions): string | null {
  const taking = participants(nodes, own).length;
  if (taking === 0) return 'No node reaches a majority, so the cluster cannot elect a leader or commit.';
  if (taking === majorityOf(nodes))
    return `The cluster cannot survive a crash: only ${taking} of ${nodes} nodes take part.`;
  const fatal = irreplaceableLeaders(nodes, own).length;
  if (fatal === 0) return null;
  return fatal === possibleLeaders(nodes, own).length
    ? 'The cluster cannot survive a crash: without the leader, no node reaches a majority.'
    : 'The cluster may not survive a crash: every majority depends on one node.';
}

/**
 * Builds a request that measures leader crashes, with a random seed, until the target `rate` is met or missed.
 *
 * @param options from `asMeasured`
 * @param earlier split-vote counts of earlier runs that the new run continues
 */
export function requestToDecide(
  options: MeasurementOptions,
  rate: number,
  earlier: Proportion | undefined,
): MeasurementRequest {
  return {
    kind: 'leader-crash',
    trials: TRIALS_TO_DECIDE.max,
    target: { rate, splits: earlier?.successes ?? 0, trials: earlier?.n ?? 0, unknown: earlier?.unknown },
    crash: options.crash,
    ...modeOf(options),
  };
}

/** Builds a request that measures leader crashes until `isConfirmed` holds. @param options from `asMeasured` */
export function requestToConfirm(options: MeasurementOptions): MeasurementRequest {
  return {
    kind: 'leader-crash',
    trials: DEFAULT_MAX_TRIALS,
    precision: TO_CONFIRM,
    crash: options.crash,
    ...modeOf(options),
  };
}

export function isConfirmed({ n, low, high }: Proportion): boolean {
  return n >= TO_CONFIRM.minTrials && (high - low) / 2 <= TO_CONFIRM.halfWidth;
}
