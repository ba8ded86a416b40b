import {
  GOAL_NAMES,
  type GoalDowntime,
  type GoalName,
  type GoalVerdict,
  type Outlook,
  type SpuriousRate,
  type Verification,
} from '../../shared/predict/advice';
import {
  FAILOVER_GOALS,
  goalsInForce,
  type AdviceGoal,
  type AdviceRequest,
} from '../../shared/predict/adviceRequest';
import { describeAdvised } from '../../shared/predict/adviceEnvironment';
import type { CauseName } from '../../shared/predict/causes';
import { asSimulated, busyAndIdle, type ClusterDescription } from '../../shared/predict/description';
import { isWithin, type AcceptedRisk, type Instability } from '../../shared/predict/failureCase';
import { verdictOn, type JudgedSetting } from '../../shared/predict/systemAdvice';
import { FRAGILE_SPLITS, isNarrow, onBadDay } from '../../shared/results/rangeRule';
import { heartbeatsOnly, type ElectionRules } from '../../shared/systems/elections';
import type { SystemSetting } from '../../shared/systems/system';
import type { Demands } from '../../lab/predict/spurious/demands';
import { causesOf, causesOfElections } from '../../lab/predict/removedInputs';
import { survivesPauseMs } from '../../lab/predict/spurious/stallModel';
import { timeoutOf } from './candidates';
import { failoverRules, type MixedSettings } from './configuration/mixedSettings';
import type { Crash } from './leaders';
import { observedRange, withObservation, type ObservedRange } from './observation';
import { verificationOf, withDowntimeOf } from './verify';
import { ascending } from '../../shared/basics/quantile';
import { modelOf, type ClusterModel } from '../../lab/predict/clusterModel';
import type { Crashes } from '../../lab/predict/failovers/crashes';
import { patientBudget } from '../../lab/predict/failovers/sampleSize';
import type { FailureCases } from '../../lab/predict/spurious/failureCases';

/** Simulated crashes per setting, so that the p99 rests on 40 samples, or on 200 if a goal depends on the simulation. */
const CRASHES = 4000;
const CRASHES_FOR_A_GOAL = 20_000;
/** The seed of every simulation that decides the advice. A figure near a limit would otherwise follow the seed. */
const FIXED_SEED = 1;
/** A simulation ends once this many failovers reach the time limit: the p99 is then known to be beyond it. */
const MOST_CAPPED = { count: 200, share: 0 };

interface Run extends Crash {
  /** Whether to stop once a goal is clearly missed. */
  readonly screens?: boolean;
  readonly seed?: number;
  readonly crashes?: number;
  /** The cluster whose load applies. Defaults to the judge's own. */
  readonly cluster?: ClusterDescription;
}

/** Evaluates a system's settings against the goals in one environment, using the system's own election rules. */
export class SystemJudge {
  readonly request: AdviceRequest;
  readonly cluster: ClusterDescription;
  readonly goal: AdviceGoal;
  readonly observed: ObservedRange | null;
  /** Duration of a leader pause that a setting must survive, however rare the pause is; 0 for none. */
  readonly pauseMs: number;
  /** The judge that chooses the advice. It counts only heartbeats, as a follower's disk can hold up other messages. */
  readonly byHeartbeats: SystemJudge;
  /** Returns the rules by which this judge decides on stability. */
  readonly #counted: (rules: ElectionRules) => ElectionRules;
  readonly #presentPauseMs: number;
  readonly #presentTimeoutMs: number;
  readonly #model: ClusterModel;
  readonly #failureCases: FailureCases;
  /**
   * Whether the failure cases leave out the packet loss. A leader with two connections to each follower loses its quorum
   * only if both are silent, for which there is only an upper estimate that would multiply timeouts.
   */
  readonly #warnsOfLoss: boolean;
  /** The failure cases with that loss, or null unless `#warnsOfLoss`. */
  readonly #lossyFailureCases: FailureCases | null;
  readonly #acceptedRisk: AcceptedRisk;
  readonly #demands: Demands;
  readonly #crashes: number;

  /**
   * @param present the setting in use when the user observed elections
   * @param acceptedRisk the worst failure case in which a feasible setting may be unstable
   */
  constructor(
    request: AdviceRequest,
    present: SystemSetting,
    acceptedRisk: AcceptedRisk = 'nothing',
    countsAppends = present.elections.appends !== undefined,
  ) {
    const { environment, evidence, pauseMs = 0 } = request;
    const cluster = { ...describeAdvised(request), synchronisedHeartbeat: false };
    this.request = request;
    this.cluster = cluster;
    this.pauseMs = pauseMs;
    this.goal = goalsInForce(request);
    this.observed = evidence?.observed ? observedRange(evidence.observed, environment.nodes) : null;
    this.byHeartbeats = countsAppends ? new SystemJudge(request, present, acceptedRisk, false) : this;
    this.#counted = countsAppends ? (rules) => rules : heartbeatsOnly;
    this.#presentPauseMs = Math.max(1, this.survivesPauseMs(present.elections));
    this.#presentTimeoutMs = timeoutOf(present);
    this.#model = modelOf(cluster);
    this.#warnsOfLoss = present.elections.appends !== undefined && environment.loss > 0;
    this.#failureCases = this.#failureCasesOf(cluster);
    this.#lossyFailureCases = this.#warnsOfLoss ? this.#model.systemFailureCases() : null;
    this.#acceptedRisk = acceptedRisk;
    this.#demands = { limitPerDay: this.goal.spuriousPerDay, unstated: [] };
    this.#crashes = FAILOVER_GOALS.some((name) => this.goal[name] < Infinity) ? CRASHES_FOR_A_GOAL : CRASHES;
  }

  /**
   * Predicts the rate of spurious elections from the environment alone, ignoring any observed rate.
   *
   * @param newTermsPerDay see `SpuriousModel`
   */
  modeled(rules: ElectionRules, newTermsPerDay?: number): SpuriousRate {
    return this.#model.spurious().rate(this.#counted(rules), newTermsPerDay);
  }

  /** Predicts the rate of spurious elections, bounded by the observed rate if there is one. */
  spurious(rules: ElectionRules, newTermsPerDay?: number): SpuriousRate {
    const modeled = this.modeled(rules, newTermsPerDay);
    if (this.observed === null) return modeled;
    const patience = Math.max(1, this.survivesPauseMs(rules)) / this.#presentPauseMs;
    return withObservation(modeled, this.observed, patience);
  }

  /**
   * Spurious elections per day with freshly drawn timeouts, before followers settle on ones that outlast the stalls.
   */
  initialPerDay(rules: ElectionRules): number {
    return this.spurious(rules, Infinity).perDay;
  }

  survivesPauseMs(rules: ElectionRules): number {
    return survivesPauseMs(this.#counted(rules));
  }

  survivesPause({ elections }: SystemSetting): boolean {
    return this.survivesPauseMs(elections) >= this.pauseMs;
  }

  instabilitiesOf({ elections }: SystemSetting): Instability[] {
    return this.#failureCases.instabilitiesOf(this.#counted(elections), this.#demands);
  }

  causesOfElections({ elections }: SystemSetting): readonly CauseName[] {
    return causesOfElections(this.cluster, this.#counted(elections));
  }

  /** Returns the inputs without which a setting would survive its failure cases. Empty if it does. */
  causesOfInstability(setting: SystemSetting): readonly CauseName[] {
    if (this.instabilitiesOf(setting).length === 0) return [];
    const rules = this.#counted(setting.elections);
    return causesOf(
      this.cluster,
      (varied) => this.#failureCasesOf(varied).instabilitiesOf(rules, this.#demands).length,
    );
  }

  /** Returns the lost site or node after which packet loss causes the most elections, if they exceed the goal. */
  lossyInstability({
    elections,
  }: SystemSetting): Extract<Instability, { spuriousPerDay: number }> | undefined {
    return (this.#lossyFailureCases?.instabilitiesOf(this.#counted(elections), this.#demands) ?? [])
      .flatMap((one) => (one.kind !== 'bad-day' && 'spuriousPerDay' in one ? one : []))
      .sort((a, b) => b.spuriousPerDay - a.spuriousPerDay)[0];
  }

  /** Whether the advice may change the present setting to this one, as far as stability goes. */
  mayAdvise(setting: SystemSetting): boolean {
    const isLowered = timeoutOf(setting) < this.#presentTimeoutMs;
    return this.isStable(setting) && !(isLowered && this.lossyInstability(setting) !== undefined);
  }

  survivesFailureCases(setting: SystemSetting): boolean {
    return isWithin(this.#acceptedRisk, this.instabilitiesOf(setting));
  }

  isUsuallyStable(setting: SystemSetting): boolean {
    return this.survivesPause(setting) && this.spurious(setting.elections).perDay <= this.goal.spuriousPerDay;
  }

  isStable(setting: SystemSetting): boolean {
    return this.isUsuallyStable(setting) && this.survivesFailureCases(setting);
  }

  /** Whether a setting is stable only as long as the leader's AppendEntries arrive besides its heartbeats. */
  reliesOnAppends(setting: SystemSetting): boolean {
    return this.byHeartbeats !== this && this.isStable(setting) && !this.byHeartbeats.isStable(setting);
  }

  heartbeatsPerSecond({ heartbeatMs }: ElectionRules): number {
    return ((this.request.environment.nodes - 1) * 1000) / heartbeatMs;
  }

  judge(setting: SystemSetting): JudgedSetting {
    return this.#judged(setting, {});
  }

  /** Evaluates servers that differ: failover with each one's own setting, and stability with the weakest combination. */
  judgeMixed(mixed: MixedSettings): JudgedSetting {
    return this.#judged(mixed.weakest, {}, failoverRules(mixed, this.request.environment.nodes));
  }

  /** Evaluates a setting like `judge`, but stops early, with rough figures, once a goal is clearly missed. */
  screen(setting: SystemSetting): JudgedSetting {
    return this.#judged(setting, { screens: true });
  }

  /** Evaluates a setting like `judge`, but on the smaller sample even if a goal depends on the simulation. */
  sketch(setting: SystemSetting): JudgedSetting {
    return this.#judged(setting, { crashes: CRASHES });
  }

  /** Returns the goals on which a setting gets the given verdict. */
  goalsWith(verdict: GoalVerdict, { point, verified }: JudgedSetting): readonly GoalName[] {
    return GOAL_NAMES.filter((name) => verdictOn(this.goal, name, point.outlook, verified) === verdict);
  }

  crash(rules: ElectionRules, run: Run): Verification {
    return this.#verify(this.#simulate(rules, run));
  }

  /** Returns the split votes of a bad day if they make a setting's range fragile, or else null. */
  fragileSplits({ elections, timing }: SystemSetting): number | null {
    const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = timing;
    if (!isNarrow(minMs, maxMs - minMs)) return null;
    const sample = modelOf(onBadDay(this.cluster)).sample(elections);
    const { split, crashes } = sample.take({ elections: this.#crashes, seed: FIXED_SEED });
    return split > FRAGILE_SPLITS * crashes ? split / crashes : null;
  }

  /** Simulates a setting again, on random numbers that follow the request's seed and decide nothing. */
  check({ elections }: Pick<SystemSetting, 'elections'>): Verification {
    return this.#failover(elections, { seed: FIXED_SEED + 1 + this.request.seed }).verified;
  }

  #failureCasesOf(cluster: ClusterDescription): FailureCases {
    return modelOf(this.#warnsOfLoss ? { ...cluster, loss: 0 } : cluster).systemFailureCases();
  }

  #simulate(rules: ElectionRules, run: Run): Crashes {
    const { leader, down, screens = false, seed = FIXED_SEED, crashes = this.#crashes } = run;
    const { clientLoadPerSecond } = asSimulated(run.cluster ?? this.cluster);
    const sample = this.#model.sample(rules, seed, { clientLoadPerSecond, leader, ...(down && { down }) });
    const budgetEvents = patientBudget(this.cluster, rules);
    const size = { elections: crashes, seed, budgetEvents, mostCapped: MOST_CAPPED };
    return screens ? sample.screen(size, this.goal).crashes : sample.take(size);
  }

  #verify(crashes: Crashes): Verification {
    return verificationOf(this.goal, ascending(crashes.endedMs), crashes);
  }

  /** Simulates the crashes of an idle leader, and for a downtime goal those of a busy one too. The slower decides. */
  #failover(
    rules: ElectionRules,
    run: Run,
  ): { idle: Crashes; verified: Verification; forGoal?: GoalDowntime } {
    const idle = this.#simulate(rules, run);
    const verified = this.#verify(idle);
    const isRuledOut = run.screens === true && Object.values(verified.verdicts).includes('fails');
    if (this.goal.p99DowntimeMs === Infinity || rules.hasFailureDetector || isRuledOut)
      return { idle, verified };
    const [cluster = this.cluster] = busyAndIdle(this.cluster);
    const busy = this.#simulate(rules, { ...run, cluster });
    const isSlower = busy.p99Ms() > idle.p99Ms();
    const deciding = isSlower ? withDowntimeOf(this.#verify(busy), verified) : verified;
    const writesPerSecond = isSlower ? cluster.clientLoadPerSecond : 0;
    return { idle, verified: deciding, forGoal: { p99Ms: deciding.p99DowntimeMs.value, writesPerSecond } };
  }

  /** @param failover the rules after a crash, if the servers' settings differ */
  #judged(setting: SystemSetting, run: Run, failover = setting.elections): JudgedSetting {
    const { elections, timing } = setting;
    const { idle, verified, forGoal } = this.#failover(failover, run);
    const outlook: Outlook = {
      p50DowntimeMs: verified.p50DowntimeMs,
      p99DowntimeMs: idle.p99Ms() < Infinity ? idle.p99Ms() : null,
      ...(forGoal && { forGoal }),
      splitVotes: verified.splitVotes.value ?? 0,
      spurious: this.spurious(elections),
      survivesPauseMs: this.survivesPauseMs(elections),
      heartbeatsPerSecond: this.heartbeatsPerSecond(elections),
    };
    const point = {
      minMs: timing.electionTimeoutMinMs,
      maxMs: timing.electionTimeoutMaxMs,
      heartbeatMs: timing.heartbeatMs,
      outlook,
      feasible:
        this.survivesPause(setting) &&
        this.survivesFailureCases(setting) &&
        !this.reliesOnAppends(setting) &&
        GOAL_NAMES.every((name) => verdictOn(this.goal, name, outlook, verified) !== 'fails'),
    };
    return { setting, point, verified, lostTermRate: idle.lostTermRate.value ?? 0 };
  }
}
