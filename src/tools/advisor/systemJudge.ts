import type { NodeId } from '../../shared/basics/ids';
import { wilson } from '../../shared/basics/proportion';
import { distinctLinkDelays } from '../../shared/delays/places';
import {
  GOAL_NAMES,
  goalsInForce,
  meets,
  syncsPerDay,
  type AdviceGoal,
  type AdvicePoint,
  type AdviceRequest,
  type Outlook,
  type SpuriousRate,
  type Verification,
} from '../../shared/predict/advice';
import type { JudgedSetting } from '../../shared/predict/systemAdvice';
import type { ElectionRules } from '../../shared/systems/elections';
import type { SystemSetting } from '../../shared/systems/system';
import { simulateFailovers } from '../../lab/predict/simulateFailovers';
import { SpuriousRates } from '../../lab/predict/spuriousModel';
import { survivesPauseMs } from '../../lab/predict/stallModel';
import { observedRange, withObservation, type ObservedRange } from './observation';
import { verificationOf } from './verify';

/** Minimum simulated crashes per verdict, so that the p99 rests on 40 samples. A strict split-vote goal needs more. */
const FEWEST_CRASHES = 4000;
const MOST_CRASHES = 20_000;
const SPLITS_EXPECTED = 4;
const SLOWEST_SHARE = 0.01;
/** Simulation stops once this many failovers reach the time limit: the p99 is then known to be beyond that limit. */
const MOST_GIVEN_UP = 200;
/** Minimum number of crashes that miss a goal before a setting is rejected early, to rule out an unlucky start. */
const FEWEST_MISSES = 10;

/** Evaluates a system's settings against the goals in one environment, using the system's own election rules. */
export class SystemJudge {
  readonly request: AdviceRequest;
  readonly goal: AdviceGoal;
  readonly observed: ObservedRange | null;
  /** Duration of a leader pause that a setting must survive, however rare the pause is; 0 for none. */
  readonly pauseMs: number;
  readonly #presentPauseMs: number;
  readonly #spurious: SpuriousRates;
  readonly #crashes: number;
  /** Cache of evaluated settings. Simulations that stopped early are not cached. */
  readonly #known = new Map<SystemSetting, JudgedSetting>();

  /** @param present the setting in use when the user observed elections */
  constructor(request: AdviceRequest, present: SystemSetting) {
    const { environment, evidence, pauseMs = 0 } = request;
    const syncs = { perDay: syncsPerDay(environment), duration: environment.persist };
    this.request = request;
    this.pauseMs = pauseMs;
    this.goal = goalsInForce(request);
    this.observed = evidence?.observed ? observedRange(evidence.observed, environment.nodes) : null;
    this.#presentPauseMs = Math.max(1, survivesPauseMs(present.elections));
    this.#spurious = new SpuriousRates({ ...environment, syncs }, distinctLinkDelays(environment));
    const telling = Math.ceil(SPLITS_EXPECTED / this.goal.splitVotes);
    this.#crashes = Math.min(MOST_CRASHES, Math.max(FEWEST_CRASHES, telling));
  }

  /**
   * Predicts the rate of spurious elections from the environment alone, ignoring any observed rate.
   *
   * @param newTermsPerDay see `SpuriousModel`
   */
  modeled(rules: ElectionRules, newTermsPerDay?: number): SpuriousRate {
    return this.#spurious.rate(rules, newTermsPerDay);
  }

  /** Predicts the rate of spurious elections, bounded by the observed rate if there is one. */
  spurious(rules: ElectionRules, newTermsPerDay?: number): SpuriousRate {
    const modeled = this.modeled(rules, newTermsPerDay);
    if (this.observed === null) return modeled;
    const patience = Math.max(1, survivesPauseMs(rules)) / this.#presentPauseMs;
    return withObservation(modeled, this.observed, patience);
  }

  /**
   * Spurious elections per day with freshly drawn timeouts, before followers settle on ones that outlast the stalls.
   */
  initialPerDay(rules: ElectionRules): number {
    return this.spurious(rules, Infinity).perDay;
  }

  survivesPause({ elections }: SystemSetting): boolean {
    return survivesPauseMs(elections) >= this.pauseMs;
  }

  isStable(setting: SystemSetting): boolean {
    return this.survivesPause(setting) && this.spurious(setting.elections).perDay <= this.goal.spuriousPerDay;
  }

  heartbeatsPerSecond({ heartbeatMs }: ElectionRules): number {
    return ((this.request.environment.nodes - 1) * 1000) / heartbeatMs;
  }

  judge(setting: SystemSetting): JudgedSetting {
    return this.#known.get(setting) ?? this.#judged(setting, this.crash(setting.elections));
  }

  /** Evaluates a setting like `judge`, but stops early, with rough figures, once a goal is clearly missed. */
  screen(setting: SystemSetting): AdvicePoint {
    return (
      this.#known.get(setting) ?? this.#judged(setting, this.crash(setting.elections, { screens: true }))
    ).point;
  }

  crash(
    rules: ElectionRules,
    { leader, screens = false }: { leader?: NodeId | undefined; screens?: boolean } = {},
  ): Verification {
    const { environment, seed } = this.request;
    const { p99DowntimeMs, splitVotes } = this.goal;
    let slow = 0;
    const counts = simulateFailovers(
      rules,
      { ...environment, leader },
      seed,
      ({ crashes, split, capped }, last) => {
        if (crashes >= this.#crashes || capped >= MOST_GIVEN_UP) return true;
        if (last.downtimeMs >= p99DowntimeMs) slow += 1;
        return screens && (exceeds(slow, crashes, SLOWEST_SHARE) || exceeds(split, crashes, splitVotes));
      },
    );
    return verificationOf(this.goal, counts.downtimes, counts);
  }

  #judged(setting: SystemSetting, verified: Verification): JudgedSetting {
    const { elections, timing } = setting;
    const outlook: Outlook = {
      p50DowntimeMs: verified.p50DowntimeMs,
      p99DowntimeMs: verified.p99DowntimeMs.value,
      splitVotes: verified.splitVotes.value ?? 0,
      spurious: this.spurious(elections),
      survivesPauseMs: survivesPauseMs(elections),
      heartbeatsPerSecond: this.heartbeatsPerSecond(elections),
    };
    const point = {
      minMs: timing.electionTimeoutMinMs,
      maxMs: timing.electionTimeoutMaxMs,
      heartbeatMs: timing.heartbeatMs,
      outlook,
      feasible: this.survivesPause(setting) && GOAL_NAMES.every((name) => meets(this.goal, name, outlook)),
    };
    const judged = { setting, point, verified };
    if (verified.elections === this.#crashes) this.#known.set(setting, judged);
    return judged;
  }
}

function exceeds(misses: number, crashes: number, limit: number): boolean {
  return misses >= FEWEST_MISSES && wilson(misses, crashes).low > limit;
}
