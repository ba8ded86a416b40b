import {
  meets,
  GOAL_NAMES,
  timingAt,
  valueOf,
  type AdviceEnvironment,
  type AdviceGoal,
  type AdviceMap,
  type AdvicePoint,
  type AdviceRequest,
  type GoalName,
  type Outlook,
  type SpuriousRate,
} from '../../shared/predict/advice';
import { thin } from '../../shared/basics/histogram';
import type { Distribution } from '../../shared/delays/distribution';
import { distinctLinkDelays, slowestLink } from '../../shared/delays/places';
import { MAX_TIMEOUT_MS } from '../../shared/cluster/settings';
import { labElections } from '../../shared/systems/elections';
import { delayQuantile } from '../../shared/delays/delayTail';
import { crashExperiment, WidthSample, type CrashRun } from './crashes';
import { SplitCurve } from './splitCurve';
import { ROUND_NUMBERS, roundBetween, roundDown } from './roundNumbers';
import { SpuriousRates } from '../../lab/predict/spuriousModel';
import { survivesPauseMs } from '../../lab/predict/stallModel';

/** Widths are simulated, so there are fewer. */
const ROUND_WIDTHS = [1, 1.5, 2, 3, 5, 7];
const MOST_WIDTHS = 12;
/** Heartbeats in a minimum timeout. Three at least: one may be lost and one late without an election. */
const HEARTBEATS_IN_MINIMUM = [3, 4, 5, 6, 8, 10, 15, 20];
const SHORTEST_HEARTBEAT_MS = 0.5;
/** Once spurious elections are this much rarer than the goal, more heartbeats are not worth sending. */
const SPURIOUS_MARGIN = 10;
/** Slow is what one in a thousand is. */
const SLOW = 0.999;

/** What does not depend on the goals, and is the same for all of them. */
interface Basis {
  readonly environment: AdviceEnvironment;
  readonly samples: readonly WidthSample[];
  readonly spurious: SpuriousRates;
  /** Spurious rates that are known already, by minimum, width and heartbeat. */
  readonly known: Map<string, SpuriousRate>;
  readonly splits: SplitCurve;
  readonly typicalMs: number;
  readonly shortestMinMs: number;
}

/** Predicts any setting in one environment, and whether it meets the goals. */
export class SettingJudge {
  readonly goal: AdviceGoal;
  readonly #basis: Basis;

  private constructor(goal: AdviceGoal, basis: Basis) {
    this.goal = goal;
    this.#basis = basis;
  }

  /** @param elections simulated for each width of the range */
  static of(request: AdviceRequest, elections: number): SettingJudge {
    const { goal, environment, seed } = request;
    const typicalMs = typicalOf(environment);
    const widestMs = Math.min(MAX_TIMEOUT_MS / 2, Math.max(goal.p99DowntimeMs, 40 * typicalMs));
    const narrowestMs = Math.min(widestMs / 4, Math.max(0.5, 2 * typicalMs, widestMs / 1000));
    const widths = thin(roundBetween(narrowestMs, widestMs, ROUND_WIDTHS), MOST_WIDTHS);
    const run = { trials: elections, seed };
    return new SettingJudge(goal, basisOf(environment, widths, goal.p99DowntimeMs / 2, run));
  }

  /** The same with these crashes in place of those that were simulated of their width. */
  with(crashes: WidthSample): SettingJudge {
    const { environment, typicalMs } = this.#basis;
    const samples = this.#basis.samples.map((sample) =>
      sample.widthMs === crashes.widthMs ? crashes : sample,
    );
    const splits = new SplitCurve(samples, environment.nodes, typicalMs);
    return new SettingJudge(this.goal, { ...this.#basis, samples, splits });
  }

  /** The same environment with other goals, without a new simulation. */
  withGoal(goal: AdviceGoal): SettingJudge {
    return new SettingJudge(goal, this.#basis);
  }

  /** The time within which candidates rob each other of votes, with a range this wide, ms. */
  splitWindowMs(widthMs: number): number {
    return this.#basis.splits.windowMs(widthMs);
  }

  /** The shortest minimum timeout that leaves time to win a vote. */
  get shortestMinMs(): number {
    return this.#basis.shortestMinMs;
  }

  /** Every setting on a grid, each with its best heartbeat. */
  map(): AdviceMap {
    const { p99DowntimeMs } = this.goal;
    const to = Math.min(MAX_TIMEOUT_MS / 2, Math.max(1.2 * p99DowntimeMs, 4 * this.shortestMinMs));
    const from = Math.max(1, to / 100, Math.min(this.shortestMinMs, p99DowntimeMs / 4));
    const minsMs = roundBetween(from, to, ROUND_NUMBERS);
    const widthsMs = this.#basis.samples.map(({ widthMs }) => widthMs);
    const cells = widthsMs.map((widthMs) => minsMs.map((minMs) => this.best(minMs, widthMs)));
    return { minsMs, widthsMs, cells };
  }

  /**
   * This range with the fewest heartbeats that keep spurious elections well below the goal; where none do, with those
   * that come nearest to the goals.
   */
  best(minMs: number, widthMs: number): AdvicePoint {
    const { goal } = this;
    let best: AdvicePoint | null = null;
    for (const heartbeats of HEARTBEATS_IN_MINIMUM) {
      const heartbeatMs = Math.max(SHORTEST_HEARTBEAT_MS, roundDown(minMs / heartbeats));
      const point = this.point(minMs, widthMs, heartbeatMs);
      if (best === null || shortfall(goal, point.outlook) < shortfall(goal, best.outlook)) best = point;
      // More heartbeats help against the network, not against stalls.
      const { network, stalls } = point.outlook.spurious;
      if (network * SPURIOUS_MARGIN <= Math.max(goal.spuriousPerDay, stalls)) break;
    }
    return best ?? this.point(minMs, widthMs, minMs / 3);
  }

  point(minMs: number, widthMs: number, heartbeatMs: number): AdvicePoint {
    const outlook = this.#outlook(minMs, widthMs, heartbeatMs);
    const feasible =
      minMs >= this.shortestMinMs && GOAL_NAMES.every((name) => meets(this.goal, name, outlook));
    return { minMs, maxMs: minMs + widthMs, heartbeatMs, outlook, feasible };
  }

  #outlook(minMs: number, widthMs: number, heartbeatMs: number): Outlook {
    const { environment, splits } = this.#basis;
    const timing = timingAt({ minMs, maxMs: minMs + widthMs, heartbeatMs }, environment);
    return {
      ...this.#downtimes(minMs, widthMs, heartbeatMs),
      splitVotes: splits.share(widthMs),
      spurious: this.#spurious(minMs, widthMs, heartbeatMs),
      survivesPauseMs: survivesPauseMs(labElections(timing)),
      heartbeatsPerSecond: ((environment.nodes - 1) * 1000) / heartbeatMs,
    };
  }

  #spurious(minMs: number, widthMs: number, heartbeatMs: number): SpuriousRate {
    const { known, spurious, environment } = this.#basis;
    const key = [minMs, widthMs, heartbeatMs].join();
    const timing = timingAt({ minMs, maxMs: minMs + widthMs, heartbeatMs }, environment);
    const rate = known.get(key) ?? spurious.rate(labElections(timing));
    known.set(key, rate);
    return rate;
  }

  /** Between two widths that were simulated, and beyond them, along a straight line. */
  #downtimes(
    minMs: number,
    widthMs: number,
    heartbeatMs: number,
  ): Pick<Outlook, 'p50DowntimeMs' | 'p99DowntimeMs'> {
    const { samples } = this.#basis;
    const after = samples.findIndex((sample) => sample.widthMs >= widthMs);
    const upper = samples[Math.max(1, after === -1 ? samples.length - 1 : after)] ?? samples[0];
    const lower = upper === undefined ? undefined : (samples[samples.indexOf(upper) - 1] ?? upper);
    if (upper === undefined || lower === undefined) return { p50DowntimeMs: null, p99DowntimeMs: null };
    const here = [lower, upper].map((sample) => sample.downtimes(minMs, heartbeatMs));
    const share = upper === lower ? 0 : (widthMs - lower.widthMs) / (upper.widthMs - lower.widthMs);
    const between = (p: 'p50' | 'p99'): number | null => {
      const [a, b] = here.map((downtimes) => downtimes[p]);
      if (share === 0) return a ?? null;
      if (share === 1) return b ?? null;
      return a == null || b == null ? null : a + share * (b - a);
    };
    return { p50DowntimeMs: between('p50'), p99DowntimeMs: between('p99') };
  }
}

/** @param anyMs the minimum to simulate with; a longer one is taken where it would not keep the rounds of voting apart */
function basisOf(
  environment: AdviceEnvironment,
  widths: readonly number[],
  anyMs: number,
  run: CrashRun,
): Basis {
  const { persist, nodes } = environment;
  const shortestMinMs = Math.max(1, 2 * slowest(slowestLink(environment), persist));
  const typicalMs = typicalOf(environment);
  const samples = widths.map((widthMs) => {
    const minMs = Math.min(Math.max(shortestMinMs, anyMs), MAX_TIMEOUT_MS - widthMs);
    const timing = {
      electionTimeoutMinMs: minMs,
      electionTimeoutMaxMs: minMs + widthMs,
      heartbeatMs: minMs / 2,
    };
    return new WidthSample(crashExperiment(timing, environment, run));
  });
  return {
    environment,
    samples,
    spurious: new SpuriousRates(environment, distinctLinkDelays(environment)),
    known: new Map(),
    splits: new SplitCurve(samples, nodes, typicalMs),
    typicalMs,
    shortestMinMs,
  };
}

/** A message, on the slowest link, and a write after it, ms. */
function typicalOf(environment: AdviceEnvironment): number {
  return delayQuantile(0.5, slowestLink(environment)) + delayQuantile(0.5, environment.persist);
}

/** A slow message and a slow write after it, ms. */
function slowest(latency: Distribution, persist: Distribution): number {
  return delayQuantile(SLOW, latency) + delayQuantile(SLOW, persist);
}

/** How far the worst goal is from being met: the logarithm of value ÷ limit, 0 where all are. */
export function shortfall(goal: AdviceGoal, outlook: Outlook): number {
  let worst = 0;
  for (const name of GOAL_NAMES) worst = Math.max(worst, -room(goal, name, outlook));
  return worst;
}

/** The logarithm of limit ÷ value: above 0 the goal is met with room, below it is missed. */
export function room(goal: AdviceGoal, name: GoalName, outlook: Outlook): number {
  const limit = goal[name];
  if (limit === null) return Infinity;
  const value = valueOf(outlook, name);
  return value === null ? -Infinity : Math.log(limit / value);
}
