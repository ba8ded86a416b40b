import type { Distribution } from '../../../shared/delays/distribution';
import type { MeasurementRequest } from '../../../shared/contract/measurement';
import {
  DEFAULT_OBSERVE_MS,
  DEFAULT_OUTAGE_MS,
  whyNotFast,
  type CrashMode,
  type Experiment,
} from '../../../shared/experiment/experiment';
import { KIND_TRAITS, KIND_WORDS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { plural } from '../../../shared/basics/format';
import type { Proportion } from '../../../shared/basics/estimates';
import { majorityOf } from '../../../shared/basics/ids';
import type { OwnConditions } from '../../../shared/experiment/ownConditions';
import { participants, whyNoLeader } from '../../../shared/experiment/participants';
import {
  halfWidthInWords,
  DEFAULT_MAX_TRIALS,
  DEFAULT_MIN_TRIALS,
  type Precision,
  type PrecisionOf,
} from '../../../shared/experiment/precision';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import type { WindowPreferences } from '../../../shared/contract/preferences';
import { hasClients } from '../../../shared/cluster/load';
import { TRIALS_TO_DECIDE } from '../../../shared/results/target';
import { same } from '../../basics/same';

/** When a measurement ends: after a number of trials, once a result is precise enough, or as `QUICK_MS` says. */
export type Until = 'quick' | 'trials' | PrecisionOf;

/** The precision that confirms a range without a target. The minimum of trials bounds the p99 downtime. */
const TO_CONFIRM = { halfWidth: 0.01, minTrials: 1000 };
/** A fast measurement ends by default at that precision, or after this time, ms. */
const QUICK_MS = 30_000;
export const QUICK_IN_WORDS = '± 1 point or 30 s';

/** What to measure. The numbers of the other kinds are kept for changing back. */
export interface MeasurementOptions {
  kind: ExperimentKind;
  until: Until;
  trials: number;
  /** With any end but a number of trials. */
  mostTrials: number;
  /** Of the split-vote rate's interval. */
  halfWidth: number;
  /** Of a quantile's interval. */
  halfWidthMs: number;
  crash: CrashMode;
  /** Fast mode, wherever it is possible: see `asMeasured`. */
  fast: boolean;
  /** Whether fast mode flushes the writes of durability `fsync`, instead of charging a write time. */
  flush: boolean;
  outageMs: number;
  observeMs: number;
  /** Null: random. */
  seed: number | null;
  /** What a durable write takes at least; absent: as long as the disk needs. */
  persist?: Distribution;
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

/** Version 0.1.0 had no fast mode, and stored its default seed of 1 as if the user had chosen it. */
export function restoredOptions({
  fast,
  flush = false,
  ...stored
}: NonNullable<WindowPreferences['measurement']>): MeasurementOptions {
  if (fast !== undefined) return { ...stored, fast, flush };
  return { ...stored, fast: true, flush, seed: stored.seed === 1 ? null : stored.seed };
}

/**
 * The options that apply to a cluster of this system. Where fast mode is impossible, `quick` becomes the number of trials.
 * @param system undefined: the built-in nodes
 */
export function asMeasured(
  options: MeasurementOptions,
  system: MeasuredSystem | undefined,
): MeasurementOptions {
  const fast =
    options.fast && whyNotFast({ ...options, system, engine: 'processes', concurrency: 'auto' }) === null;
  return { ...options, fast, until: options.until === 'quick' && !fast ? 'trials' : options.until };
}

/** What one asks the lab for: only what the kind has. @param options from `asMeasured` */
export function requestOf(options: MeasurementOptions): MeasurementRequest {
  const { kind, until, trials, mostTrials, crash, outageMs, observeMs, seed, persist } = options;
  const { outage, observes } = KIND_TRAITS[kind];
  const precision = precisionOf(options);
  return {
    kind,
    ...(precision === null ? { trials } : { trials: mostTrials, precision }),
    crash: kind === 'leader-crash' ? crash : 'kill',
    ...modeOf(options),
    ...(until === 'quick' && { trials: DEFAULT_MAX_TRIALS, timeLimitMs: QUICK_MS }),
    ...(seed !== null && { seed }),
    ...(persist === undefined ? {} : { environment: { persist } }),
    ...(outage ? { outageMs } : {}),
    ...(observes ? { observeMs } : {}),
  };
}

function modeOf({ fast, flush }: MeasurementOptions): Pick<MeasurementRequest, 'fast' | 'flush'> {
  return fast ? { fast, ...(flush && { flush }) } : {};
}

/** How trials are measured, as the window names it. Trials of different methods are never pooled. */
export function methodOf(
  { crash, fast, cluster, concurrency }: Pick<Experiment, 'crash' | 'fast' | 'cluster' | 'concurrency'>,
  flush = true,
): string {
  if (fast !== true) return concurrency === 1 ? crash : `${crash}, parallel clusters`;
  return flush && cluster.durability === 'fsync' ? 'fast, flushed' : 'fast, no flush';
}

/** The options that say what a trial of this experiment does. */
export function taskOf({ kind, crash, outageMs, observeMs }: Experiment): Partial<MeasurementOptions> {
  return {
    kind,
    ...(kind === 'leader-crash' && { crash }),
    ...(outageMs !== null && { outageMs }),
    ...(observeMs !== null && { observeMs }),
  };
}

/** Whether trials with these options do the same as the experiment's. */
export function isTask(experiment: Experiment, options: MeasurementOptions): boolean {
  return same({ ...options, ...taskOf(experiment) }, options);
}

/** Null if a number of trials is the end, or without elections to be precise about. */
export function precisionOf({ kind, until, halfWidth, halfWidthMs }: MeasurementOptions): Precision | null {
  if (until === 'trials' || !KIND_TRAITS[kind].elects) return null;
  const minTrials = DEFAULT_MIN_TRIALS;
  if (until === 'quick') return TO_CONFIRM;
  return until === 'split' ? { halfWidth, minTrials } : { downtime: until, halfWidthMs, minTrials };
}

/** What to measure, in words: "100 leader crashes", "leader crashes to ± 2.0%". */
export function taskInWords(options: MeasurementOptions): string {
  const { trial } = KIND_WORDS[options.kind];
  const precision = precisionOf(options);
  if (options.until === 'quick') return `${trial[1]} until ${QUICK_IN_WORDS}`;
  return precision === null
    ? plural(options.trials, ...trial)
    : `${trial[1]} to ${halfWidthInWords(precision)}`;
}

/** Why a cluster cannot be measured so, or null. */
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

/** Why a cluster with these faults could not elect a leader after a crash, and what to do; null if it could. */
export function whyNoSurvival(nodes: number, own: OwnConditions): string | null {
  if (nodes < 3)
    return `A cluster of ${plural(nodes, 'node')} cannot survive a crash: no majority is left. Use at least 3 nodes.`;
  const taking = participants(nodes, own).length;
  if (taking > majorityOf(nodes)) return null;
  const state =
    taking === 0
      ? 'has no connected majority'
      : `cannot survive a crash: only ${taking} of ${nodes} nodes take part`;
  return `This cluster ${state}. Restart nodes (R) or heal the network (H).`;
}

/**
 * Leader crashes until a target is decided, with a random seed.
 *
 * @param options from `asMeasured`
 * @param earlier the split votes of the runs that the new one adds to
 */
export function requestToDecide(
  options: MeasurementOptions,
  rate: number,
  earlier: Proportion | undefined,
): MeasurementRequest {
  return {
    kind: 'leader-crash',
    trials: TRIALS_TO_DECIDE.max,
    target: { rate, splits: earlier?.successes ?? 0, trials: earlier?.n ?? 0 },
    crash: options.crash,
    ...modeOf(options),
  };
}

/** Leader crashes until `isConfirmed` holds, with a random seed. @param options from `asMeasured` */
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
