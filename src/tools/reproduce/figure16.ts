import { QUANTILES, type Figure16Line, type Quantile } from '../../shared/reference/figure16';
import {
  FIGURE_16_TRIALS,
  figure16Tolerance,
  type Figure16Comparison,
  type Figure16Differences,
  type Figure16Tolerance,
} from '../../shared/reference/reference';
import { verdictOf } from '../../shared/reference/verdict';
import { IDEAL, type Environment } from '../../shared/experiment/environment';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import type { Engine } from '../../shared/experiment/fields';
import { DEFAULT_SETTINGS } from '../../shared/cluster/settings';
import { shareAtOrBelow } from '../../lab/statistics/ecdf';
import { quantile, quantileInterval } from '../../shared/basics/quantile';
import type { SortedSamples } from '../../lab/statistics/sortedSamples';

/**
 * The hardware behind the Raft paper's Figure 16, estimated by fitting all ten lines together: 0.4 ms one-way latency,
 * writes uniform in 0–7.4 ms (as from disk rotation), and timers up to 0.06 ms late. The 150–150 ms line is sensitive
 * to timer noise, because its servers all have the same timeout.
 */
const FIGURE_16_ENVIRONMENT: Environment = {
  ...IDEAL,
  ownLatency: { kind: 'fixed', ms: 0.4 },
  persist: { kind: 'uniform', minMs: 0, maxMs: 7.4 },
  timerNoise: { kind: 'uniform', minMs: 0, maxMs: 0.06 },
  extraEntries: [3, 3, 2, 1, 0],
};

/** Trial limit for Figure 16's line with a fixed timeout, as in the paper. Each trial takes about half a minute. */
const TRIALS_WITHOUT_RANDOMNESS = 100;

export interface Figure16Options {
  readonly engine: Engine;
  readonly trials: number;
  readonly seed: number;
  /** Number of real clusters, or simulation threads, to run in parallel. */
  readonly concurrency?: Experiment['concurrency'];
}

/**
 * Builds the experiment for one line of the Raft paper's Figure 16 (Ongaro & Ousterhout, extended version, §9.3). The
 * leader of five servers sends a simultaneous heartbeat, then crashes at a random point in its heartbeat interval (half
 * the minimum timeout). The four survivors have logs of different lengths, so two of them cannot win.
 *
 * Real nodes use the fitted latency and write times, with durability `os` so that the machine's disk adds no time.
 * Their timer noise is the machine's own.
 */
export function figure16Experiment(
  { minMs, maxMs }: Figure16Line,
  { engine, trials, seed, concurrency = 'auto' }: Figure16Options,
): Experiment {
  const { ownLatency, persist, extraEntries } = FIGURE_16_ENVIRONMENT;
  const settings = {
    ...DEFAULT_SETTINGS,
    electionTimeoutMinMs: minMs,
    electionTimeoutMaxMs: maxMs,
    heartbeatMs: minMs / 2,
  };
  return experimentSchema.parse({
    name: `figure-16 ${minMs}-${maxMs}`,
    engine,
    cluster: engine === 'simulation' ? settings : { ...settings, latency: ownLatency, durability: 'os' },
    trials: minMs === maxMs ? Math.min(trials, TRIALS_WITHOUT_RANDOMNESS) : trials,
    concurrency,
    seed,
    trialCapMs: 3_600_000,
    environment: engine === 'simulation' ? FIGURE_16_ENVIRONMENT : { ...IDEAL, persist, extraEntries },
  });
}

/** Quantiles compared with the published ones. Minimum and maximum are omitted: they depend on the number of trials. */
const INNER_QUANTILES = ['p5', 'p10', 'p25', 'p50', 'p75', 'p90', 'p95', 'p99'] as const;

export interface LineDowntimes {
  /** Downtimes of all trials that recovered. Must not be empty. */
  readonly all: SortedSamples;
  /** Downtimes of the clean trials (no late timer, write or message); null in a simulation, where all are clean. */
  readonly clean: SortedSamples | null;
}

export function compareWithFigure16(line: Figure16Line, { all, clean }: LineDowntimes): Figure16Comparison {
  const at = (name: Quantile): number => quantile(all, QUANTILES[name]) ?? Number.NaN;
  const differences = differencesFrom(line, all);
  const { medianDifference, distance } = differences;
  const tolerance = figure16Tolerance(line);
  const engine = clean === null ? 'simulation' : 'processes';
  return {
    line,
    engine,
    trials: all.size,
    ours: {
      min: at('min'),
      p5: at('p5'),
      p10: at('p10'),
      p25: at('p25'),
      p50: at('p50'),
      p75: at('p75'),
      p90: at('p90'),
      p95: at('p95'),
      p99: at('p99'),
      max: at('max'),
      mean: all.mean ?? Number.NaN,
    },
    ...differences,
    verdict:
      tolerance &&
      verdictOf({
        engine,
        hasEnoughTrials: all.size >= FIGURE_16_TRIALS,
        isNear: Math.abs(medianDifference) <= tolerance.median && distance <= tolerance.distance,
        isApart: isApart(line, all, tolerance),
      }),
    clean:
      clean === null
        ? null
        : { trials: clean.size, differences: clean.size > 0 ? differencesFrom(line, clean) : null },
  };
}

function differencesFrom(line: Figure16Line, downtimesMs: SortedSamples): Figure16Differences {
  const apart = (name: Quantile): number =>
    Math.abs((shareAtOrBelow(downtimesMs, line.published[name]) ?? 0) - QUANTILES[name]);
  return {
    medianDifference: (quantile(downtimesMs, QUANTILES.p50) ?? Number.NaN) / line.published.p50 - 1,
    distance: Math.max(...INNER_QUANTILES.map(apart)),
  };
}

/** Whether an exact 95% confidence interval puts the median, or the CDF at a published quantile, out of tolerance. */
function isApart(
  { published }: Figure16Line,
  downtimesMs: SortedSamples,
  { median, distance }: Figure16Tolerance,
): boolean {
  const isAbove = (p: number, ms: number): boolean =>
    p > 0 && (quantileInterval(downtimesMs, p).low ?? -Infinity) > ms;
  const isBelow = (p: number, ms: number): boolean =>
    p < 1 && (quantileInterval(downtimesMs, p).high ?? Infinity) < ms;
  return (
    isAbove(QUANTILES.p50, published.p50 * (1 + median)) ||
    isBelow(QUANTILES.p50, published.p50 * (1 - median)) ||
    // The CDF at x is below p exactly if the p-quantile is above x.
    INNER_QUANTILES.some(
      (name) =>
        isAbove(QUANTILES[name] - distance, published[name]) ||
        isBelow(QUANTILES[name] + distance, published[name]),
    )
  );
}
