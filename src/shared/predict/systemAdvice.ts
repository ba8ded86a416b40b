import type { SystemId } from '../systems';
import type { RaftSystem, SystemSetting } from '../systems/system';
import {
  meets,
  type AdviceBase,
  type AdvicePoint,
  type GoalName,
  type GoalVerdict,
  type Outlook,
  type SpuriousRate,
  type Verification,
} from './advice';
import type { AdviceGoal } from './adviceRequest';

/** The action advised for a system. `adjust` keeps the election timeout and changes an option such as PreVote. */
export type Verdict =
  | 'keep'
  | 'raise'
  | 'lower'
  | 'adjust'
  | 'fix-disk'
  | 'fix-network'
  | 'fix-stalls'
  | 'find-cause'
  | 'relax-goals';

export interface JudgedSetting {
  readonly setting: SystemSetting;
  /** The setting's figures. It is `feasible` unless a goal fails; see `verdictOn`. */
  readonly point: AdvicePoint;
  /** The confidence intervals of the simulated figures in `point`. */
  readonly verified: Verification;
  /** Fraction of leader crashes followed by a term without a leader, split votes included. */
  readonly lostTermRate: number;
}

/** Judges a setting against one goal. A simulated figure holds or fails only if its whole confidence interval does. */
export function verdictOn(
  goal: AdviceGoal,
  name: GoalName,
  outlook: Outlook,
  { verdicts }: Verification,
): GoalVerdict {
  const isSimulated = name === 'splitVotes' || (name === 'p99DowntimeMs' && outlook.p99DowntimeMs !== null);
  if (isSimulated && goal[name] < Infinity) return verdicts[name];
  return meets(goal, name, outlook) ? 'holds' : 'fails';
}

/** One step of a rollout: a setting that is applied to all servers, one server at a time. */
export interface ChangeStep {
  readonly setting: SystemSetting;
  /** Spurious elections while some servers have this setting and others the previous one. */
  readonly spurious: SpuriousRate;
}

export interface SystemAdvice extends AdviceBase {
  readonly system: SystemId;
  /** The name and documentation of the system, or of the distribution that embeds it, such as k3s for etcd. */
  readonly description: Pick<RaftSystem, 'name' | 'place' | 'rollout' | 'notes' | 'validation'>;
  readonly verdict: Verdict;
  readonly headline: string;
  /** The warning that the advised setting fails after the loss of a site or on a bad day, or null. Also in `warnings`. */
  readonly givenUp: string | null;
  /** Warnings about gaps in the evidence, and about risks that no goal covers. */
  readonly warnings: readonly string[];
  /** Remarks on where the advice departs from the vendor's guidelines, and why. */
  readonly guidance: readonly string[];
  readonly present: JudgedSetting;
  /** Text stating which current values were read from the configuration and which are defaults. */
  readonly origin: readonly string[];
  /** The recommended setting. If none meets the goals, the current one or a longer timeout within the downtime goal. */
  readonly advised: JudgedSetting;
  /** Crashes simulated with the request's seed under the advised setting. They take no part in the advice. */
  readonly check: Verification;
  /** The rollout steps to the advised setting. Empty if the current setting is kept or no setting meets the goals. */
  readonly change: readonly ChangeStep[];
}
