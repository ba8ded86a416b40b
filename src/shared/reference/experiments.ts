import { serverIds } from '../basics/ids';
import { DEFAULT_SETTINGS } from '../cluster/settings';
import { IDEAL, type Environment } from '../experiment/environment';
import { experimentSchema, type Experiment } from '../experiment/experiment';
import type { Engine } from '../experiment/fields';
import type { Tested } from '../settings/columns';
import type { Figure16Line } from './figure16';
import type { Figure16Comparison, ThesisWanComparison } from './reference';

/** This file builds the experiments that reproduce published results. */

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

/**
 * Builds the wide-area election simulation of Ongaro's thesis (Consensus: Bridging Theory and Practice, 2014, chapter
 * 9): five servers, `failed` of them down, one-way latency uniform in 30–40 ms, timeouts of 300–600 ms that all start
 * together, and no disk. The thesis reports the time to elect a leader over 10,000 elections.
 */
export function thesisWanExperiment(failed: number, elections: number, seed: number): Experiment {
  return experimentSchema.parse({
    kind: 'cold-start',
    name: `thesis-wan ${failed} failed`,
    engine: 'simulation',
    cluster: {
      ...DEFAULT_SETTINGS,
      electionTimeoutMinMs: 300,
      electionTimeoutMaxMs: 600,
      heartbeatMs: 150,
      latency: { kind: 'uniform', minMs: 30, maxMs: 40 },
    },
    conditions: { down: serverIds(failed) },
    trials: elections,
    seed,
    trialCapMs: 3_600_000,
  });
}

/** The seed is not among the settings that a chart or a table names. */
const ANY_SEED = 1;

export function figure16Source({
  line,
  engine,
  trials,
}: Figure16Comparison): Tested & { readonly trials: number } {
  return { experiment: figure16Experiment(line, { engine, trials, seed: ANY_SEED }), trials };
}

export function thesisWanSource({
  failed,
  elections,
}: ThesisWanComparison): Tested & { readonly trials: number } {
  return { experiment: thesisWanExperiment(failed, elections, ANY_SEED), trials: elections };
}
