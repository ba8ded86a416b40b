import { cached } from '../../shared/basics/cache';
import { plural } from '../../shared/basics/format';
import { contaminationThresholdMs, slowWriteMs } from '../../shared/cluster/contamination';
import { COUNTED_ACTION_MS } from '../../shared/cluster/control/hosted';
import { mostPerSecond } from '../../shared/cluster/load';
import { shortestRange } from '../../shared/cluster/nodeTimeouts';
import type { Experiment } from '../../shared/experiment/experiment';
import { settingsOf } from '../../shared/experiment/liveSettings';
import { stretchOf, trialWaits } from '../../shared/experiment/stretching';
import { electionMs } from '../../shared/experiment/trialCap';
import { howNotToFlush, rateWithDelay } from '../../shared/predict/addedDelay';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { Governor } from './concurrency';

/** Initial number of parallel clusters. Kept low because new host processes are slow until the JIT warms up. */
const FIRST_CLUSTERS = 12;
const FIRST_NODES = 60;
/** Larger initial cluster count, for small clusters without fsync whose link delays hide JIT warm-up lateness. */
const QUICK_START = { clusters: 24, mostNodes: 5, leastAbsorbedMs: 10, leastHeartbeatMs: 50 };
/** Slowed clusters start this much more numerous still, because a slow clock also hides JIT warm-up lateness. */
const SLOWED_START = 1.5;
/** Limit on the total client load of the initial clusters, in commands per second. */
const FIRST_LOAD_PER_SECOND = 200;
/** Maximum number of parallel clusters. Each cluster uses a file descriptor in every host process. */
const MOST_CLUSTERS = 256;
/**
 * Under a light load, a cluster spends part of each trial waiting for the command that ends it, so the maximum grows by
 * up to this factor. The log files of that many clusters still fit into the 512 descriptors that a host prepares.
 */
const MOST_WAITING = 1.75;
/**
 * From this minimum timeout on, trials report too late for the count to fall before saturated hosts split votes. The
 * count is then limited so that all leaders together send at most this many heartbeats and entries per second.
 */
const SLOW_TRIALS = { fromMs: 2000, messagesPerSecond: 6000 };
const FEWEST_TRIALS = 10;
/** Cap on one trial's added delay when averaging, ms, so that a single long stall does not dominate the mean. */
const MOST_EXCESS_MS = 4;
/** Target for the 90th percentile of timer lateness, as a fraction of the lateness that node clocks compensate for. */
const LATENESS_SHARE = 0.7;
const LATENESS_QUANTILE = 0.9;
/**
 * The lab's busy share at which the cluster count stops growing (`holds`) and shrinks (`falls`). A saturated lab
 * restarts nodes in bursts, and timer lateness gives no warning until many trials are late together.
 */
const LAB_BUSY = { holds: 0.62, falls: 0.8 };
/** Number of recent adjustment rounds whose peak busy share limits growth, as it varies by a third. */
const BUSY_ROUNDS = 3;
/** The user is warned once that the run is slow if the cluster count stays below this for several rounds. */
const SLOW_CLUSTERS = 4;
const SLOW_AFTER = 3;

/** Allowed increase in the split-vote rate from sharing the machine: 8% of the rate, clamped to `least`..`most`. */
const RATE_ALLOWANCE = { relative: 0.08, least: 0.0002, most: 0.005 };
/** Allowed added delay per message, as a fraction of the minimum election timeout: 2% over an election's 4 messages. */
const TIMEOUT_SHARE = 0.005;
/** Lower bound on the allowed added delay, ms. No process wakes up more precisely than this. */
const LEAST_ALLOWANCE_MS = 0.1;

/** Returns the allowed mean extra delay of a vote request, relative to a node with a dedicated process, ms. */
export function allowanceMs(experiment: Experiment): number {
  const { relative, least, most } = RATE_ALLOWANCE;
  const idealRate = rateWithDelay(experiment, 0);
  const mostRate = idealRate + Math.min(most, Math.max(least, relative * idealRate));
  let ms = TIMEOUT_SHARE * shortestRange(settingsOf(experiment)).minMs;
  while (ms > LEAST_ALLOWANCE_MS && rateWithDelay(experiment, ms) > mostRate) ms *= 0.95;
  return Math.max(LEAST_ALLOWANCE_MS, ms);
}

/**
 * Adjusts the number of clusters that share host processes, to keep the mean added message delay within its allowance
 * and timer lateness within the amount that node clocks compensate for.
 */
export class DelayGovernor implements Governor {
  readonly #mostClusters: number;
  #clusters: number;
  /** Per trial since the cluster count was last adjusted, the fractions of allowed delay and timer lateness used. */
  #round: { readonly delay: number; readonly lateness: number }[] = [];
  readonly #allowancesMs = new WeakMap<Experiment, number>();
  #busyShares: number[] = [];
  #slowRounds = 0;
  #hasToldSlow = false;

  /**
   * @param absorbedMs the timer lateness that the hosted nodes' clocks compensate for, in real ms
   * @param takeBusyShare returns the share of the time since its previous call in which the lab was busy
   */
  constructor(
    experiments: readonly Experiment[],
    private readonly absorbedMs: number,
    private readonly takeBusyShare: () => number,
  ) {
    const perSecond = Math.max(...experiments.map(({ cluster }) => mostPerSecond(cluster)));
    // Closed-loop clients use all the processor time that they can get.
    this.#mostClusters = perSecond === Infinity ? 1 : Math.min(...experiments.map(mostClustersOf));
    const largest = Math.max(...experiments.map(({ cluster }) => cluster.nodes));
    const { clusters, mostNodes, leastAbsorbedMs, leastHeartbeatMs } = QUICK_START;
    const startsQuickly =
      absorbedMs >= leastAbsorbedMs &&
      experiments
        .map(settingsOf)
        .every(
          ({ durability, nodes, heartbeatMs }) =>
            durability !== 'fsync' && nodes <= mostNodes && heartbeatMs >= leastHeartbeatMs,
        );
    // A cluster that runs k times slower needs a k-th of the processor.
    const stretch = experiments.length / experiments.reduce((sum, one) => sum + 1 / stretchOf(one).factor, 0);
    const first = startsQuickly ? clusters : Math.min(FIRST_CLUSTERS, FIRST_NODES / largest);
    this.#clusters = Math.max(
      1,
      Math.min(
        this.#mostClusters,
        first * stretch * (stretch >= 2 ? SLOWED_START : 1),
        (stretch * FIRST_LOAD_PER_SECOND) / perSecond,
      ),
    );
  }

  get clusters(): number {
    return Math.round(this.#clusters);
  }

  get hasSeenTrials(): boolean {
    return this.#round.length + this.#busyShares.length > 0;
  }

  observe(
    trial: Pick<TrialRecord, 'addedDelayMs' | 'maxTimerLateMs'>,
    experiment: Experiment,
  ): string | null {
    const cluster = settingsOf(experiment);
    const allowedMs = cached(this.#allowancesMs, experiment, allowanceMs);
    const ownMs = cluster.durability === 'fsync' ? COUNTED_ACTION_MS : 0;
    // Clamp at zero, so that a fast write in one trial does not offset a delay in another.
    const excessMs = Math.max(0, (trial.addedDelayMs ?? 0) - ownMs);
    // Cap the tolerated stall: with a wide timeout range, longer stalls would cause most of the few split votes.
    const mostMs = Math.max(shortestRange(cluster).minMs / 20, contaminationThresholdMs(cluster));
    const harmlessMs = Math.min(slowWriteMs(cluster), mostMs);
    this.#round.push({
      delay: Math.min(MOST_EXCESS_MS, excessMs) / allowedMs,
      lateness:
        trial.maxTimerLateMs /
        Math.max(LATENESS_SHARE * stretchOf(experiment).clusterMs(this.absorbedMs), harmlessMs),
    });
    return this.#round.length < Math.max(FEWEST_TRIALS, this.#clusters)
      ? null
      : this.#decide(cluster.durability === 'fsync');
  }

  /** Records a cluster that did not stabilise. If none of them does, their number halves. */
  observeStuck(): void {
    this.#clusters = Math.max(1, this.#clusters - 1 / 2);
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
    // Square the lateness: it has a floor (the hosts' timer slack), and its square tracks the cluster count better.
    const factor = Math.min(headroom, growth(Math.max(delay, lateness ** 2)));
    this.#clusters = Math.min(this.#mostClusters, Math.max(1, this.#clusters * factor));
    this.#slowRounds = this.#clusters < SLOW_CLUSTERS ? this.#slowRounds + 1 : 0;
    if (this.#slowRounds < SLOW_AFTER || this.#hasToldSlow) return null;
    this.#hasToldSlow = true;
    const disk = flushes ? ` So can flushes to a slow disk: ${howNotToFlush()}.` : '';
    return `Only ${plural(this.clusters, 'cluster')} can run at once without delaying elections, so trials are slow. Close other programs, or lower the load. A low latency or a narrow range can also be the cause.${disk}`;
  }
}

function mostClustersOf(experiment: Experiment): number {
  const cluster = settingsOf(experiment);
  const stretch = stretchOf(experiment);
  if (stretch.realMs(shortestRange(cluster).minMs) < SLOW_TRIALS.fromMs) {
    const waiting = trialWaits(experiment).commandMs / electionMs(experiment);
    return MOST_CLUSTERS * Math.min(MOST_WAITING, Math.max(1, waiting));
  }
  const perSecond = (cluster.nodes - 1) * (1000 / cluster.heartbeatMs + mostPerSecond(cluster));
  return Math.min(MOST_CLUSTERS, Math.max(1, (stretch.factor * SLOW_TRIALS.messagesPerSecond) / perSecond));
}

/** Returns the scale factor for the cluster count. Steps are small near the delay limit, as the input is noisy. */
function growth(usedAllowance: number): number {
  return Math.min(1.5, Math.max(0.7, Math.max(0.01, usedAllowance) ** -0.2));
}
