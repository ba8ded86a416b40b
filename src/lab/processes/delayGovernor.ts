import { performance } from 'node:perf_hooks';
import { plural } from '../../shared/basics/format';
import { contaminationThresholdMs, slowWriteMs } from '../../shared/cluster/contamination';
import { COUNTED_ACTION_MS } from '../../shared/cluster/control/hosted';
import { mostPerSecond } from '../../shared/cluster/load';
import type { Experiment } from '../../shared/experiment/experiment';
import { rateWithDelay } from '../../shared/predict/addedDelay';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { Governor } from './concurrency';

/** Hosts that have just started are slow, because their code is not optimised yet. */
const FIRST_CLUSTERS = 12;
const FIRST_NODES = 60;
/** Small clusters without flushes start in this number if their links absorb the cold code's lateness. */
const QUICK_START = { clusters: 24, mostNodes: 5, leastAbsorbedMs: 10, leastHeartbeatMs: 50 };
/** The first clusters together get at most this many commands per second. */
const FIRST_LOAD_PER_SECOND = 200;
/** Each cluster takes a file in every host. */
const MOST_CLUSTERS = 256;
/** A decision rests on a round of one trial per cluster, and on at least this many. */
const FEWEST_TRIALS = 10;
/** The most that one trial's delay counts for. A longer stall spoils one trial, not the mean of all. */
const MOST_EXCESS_MS = 4;
/** Nine trials in ten may use this share of the lateness that clocks absorb, so that nearly all stay within it. */
const LATENESS_SHARE = 0.7;
const LATENESS_QUANTILE = 0.9;
/**
 * The number of clusters stops growing, and falls, at these shares of the lab's time. A saturated lab restarts nodes in
 * bursts, and timers give no warning of that until many trials are late at once.
 */
const LAB_BUSY = { holds: 0.62, falls: 0.8 };
/** The lab's share varies by a third between rounds, so only this many calm rounds in a row allow more clusters. */
const BUSY_ROUNDS = 3;
/** The user is told once that the run is slow when so many decisions in a row have allowed fewer than so many clusters. */
const SLOW_CLUSTERS = 4;
const SLOW_AFTER = 3;

/** What sharing the machine may add to the split-vote rate: 8% of the rate, within these bounds. */
const RATE_ALLOWANCE = { relative: 0.08, least: 0.0002, most: 0.005 };
/** Four messages in a row each add the delay to a downtime, which may grow by 2% of the shortest timeout. */
const TIMEOUT_SHARE = 0.005;
/** No process wakes more punctually, ms. */
const LEAST_ALLOWANCE_MS = 0.1;

/** How much later than from a node with a process of its own a vote request may leave on average, ms. */
export function allowanceMs(experiment: Experiment): number {
  const { relative, least, most } = RATE_ALLOWANCE;
  const idealRate = rateWithDelay(experiment, 0);
  const mostRate = idealRate + Math.min(most, Math.max(least, relative * idealRate));
  let ms = TIMEOUT_SHARE * experiment.cluster.electionTimeoutMinMs;
  while (ms > LEAST_ALLOWANCE_MS && rateWithDelay(experiment, ms) > mostRate) ms *= 0.95;
  return Math.max(LEAST_ALLOWANCE_MS, ms);
}

/** Runs as many hosted clusters as keep the mean added delay within its allowance, and timers within what clocks absorb. */
export class DelayGovernor implements Governor {
  readonly #mostClusters: number;
  #clusters: number;
  /** For each trial of this round, the shares of the allowed delay and of the allowed lateness that it used. */
  #round: { readonly delay: number; readonly lateness: number }[] = [];
  readonly #allowancesMs = new WeakMap<Experiment, number>();
  #busyShares: number[] = [];
  #slowRounds = 0;
  #hasToldSlow = false;

  /** @param absorbedMs see `Hosting` */
  constructor(
    experiments: readonly Experiment[],
    private readonly absorbedMs: number,
    private readonly takeBusyShare = busyShareOfLab(),
  ) {
    const perSecond = Math.max(...experiments.map(({ cluster }) => mostPerSecond(cluster)));
    // Closed-loop clients use all the processor time that they can get.
    this.#mostClusters = perSecond === Infinity ? 1 : MOST_CLUSTERS;
    const largest = Math.max(...experiments.map(({ cluster }) => cluster.nodes));
    const { clusters, mostNodes, leastAbsorbedMs, leastHeartbeatMs } = QUICK_START;
    const startsQuickly =
      absorbedMs >= leastAbsorbedMs &&
      experiments.every(
        ({ cluster: { durability, nodes, heartbeatMs } }) =>
          durability !== 'fsync' && nodes <= mostNodes && heartbeatMs >= leastHeartbeatMs,
      );
    this.#clusters = Math.max(
      1,
      Math.min(
        startsQuickly ? clusters : Math.min(FIRST_CLUSTERS, FIRST_NODES / largest),
        FIRST_LOAD_PER_SECOND / perSecond,
      ),
    );
  }

  get clusters(): number {
    return Math.round(this.#clusters);
  }

  observe(
    trial: Pick<TrialRecord, 'addedDelayMs' | 'maxTimerLateMs'>,
    experiment: Experiment,
  ): string | null {
    const { cluster } = experiment;
    const allowedMs = this.#allowancesMs.get(experiment) ?? allowanceMs(experiment);
    this.#allowancesMs.set(experiment, allowedMs);
    const ownMs = cluster.durability === 'fsync' ? COUNTED_ACTION_MS : 0;
    // A quick write in one trial does not make up for a wait in another.
    const excessMs = Math.max(0, (trial.addedDelayMs ?? 0) - ownMs);
    // The allowance stops growing with the width: longer stalls would cause most of a wide range's few split votes.
    const mostMs = Math.max(cluster.electionTimeoutMinMs / 20, contaminationThresholdMs(cluster));
    const harmlessMs = Math.min(slowWriteMs(cluster), mostMs);
    this.#round.push({
      delay: Math.min(MOST_EXCESS_MS, excessMs) / allowedMs,
      lateness: trial.maxTimerLateMs / Math.max(LATENESS_SHARE * this.absorbedMs, harmlessMs),
    });
    return this.#round.length < Math.max(FEWEST_TRIALS, this.#clusters)
      ? null
      : this.#decide(cluster.durability === 'fsync');
  }

  #decide(flushes: boolean): string | null {
    const round = this.#round;
    const delay = round.reduce((sum, trial) => sum + trial.delay, 0) / round.length;
    const latenesses = round.map((trial) => trial.lateness).sort((a, b) => a - b);
    const lateness = latenesses[Math.floor(LATENESS_QUANTILE * (round.length - 1))] ?? 0;
    this.#round = [];
    const busy = this.takeBusyShare();
    this.#busyShares = [busy, ...this.#busyShares].slice(0, BUSY_ROUNDS);
    const spare = Math.max(1, LAB_BUSY.holds / Math.max(...this.#busyShares));
    const headroom = Math.sqrt(Math.min(LAB_BUSY.falls / busy, spare));
    // Lateness has a floor, the hosts' slack. Its square is closer to proportional to the number of clusters.
    const factor = Math.min(headroom, growth(Math.max(delay, lateness ** 2)));
    this.#clusters = Math.min(this.#mostClusters, Math.max(1, this.#clusters * factor));
    this.#slowRounds = this.#clusters < SLOW_CLUSTERS ? this.#slowRounds + 1 : 0;
    if (this.#slowRounds < SLOW_AFTER || this.#hasToldSlow) return null;
    this.#hasToldSlow = true;
    const disk = flushes
      ? ' So can flushes to a slow disk: leave out --durability fsync, or turn off Flush to disk in the window.'
      : '';
    return `Only ${plural(this.clusters, 'cluster')} can run at once without delaying elections, so trials are slow. Close other programs, or lower the load. A low latency or a narrow range can also be the cause.${disk}`;
  }
}

/** The factor for the number of clusters. Near the allowance the steps are small, because a round's mean is noisy. */
function growth(usedAllowance: number): number {
  return Math.min(1.5, Math.max(0.7, Math.max(0.01, usedAllowance) ** -0.2));
}

/** Each call returns the share of the time since the previous call in which the lab's event loop was not idle. */
function busyShareOfLab(): () => number {
  let last = performance.eventLoopUtilization();
  return () => {
    const { utilization } = performance.eventLoopUtilization(last);
    last = performance.eventLoopUtilization();
    return utilization || 0;
  };
}
