import { predictedPerDay } from '../basics/format';
import type { SystemId } from '../systems';
import type { RaftSystem, SystemSetting } from '../systems/system';
import type { AdviceBase, AdvicePoint, Verification } from './advice';

/** `adjust`: another option changes, such as PreVote, and the election timeout stays. */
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

/** A setting, and what to expect of it under the system's own election rules. */
export interface JudgedSetting {
  readonly setting: SystemSetting;
  readonly point: AdvicePoint;
  readonly verified: Verification;
}

/** A setting that all servers get, one after the other. */
export interface ChangeStep {
  readonly setting: SystemSetting;
  /** Spurious elections per hour while some servers have this setting and others the previous one. */
  readonly spuriousPerHour: number;
}

export interface SystemAdvice extends AdviceBase {
  readonly system: SystemId;
  /** Of the distribution that the configuration belongs to, such as k3s for etcd. */
  readonly description: Pick<RaftSystem, 'name' | 'place' | 'rollout' | 'notes' | 'validation'>;
  readonly verdict: Verdict;
  /** The verdict as a sentence. */
  readonly headline: string;
  /** What the evidence does not show, and risks that no goal covers. */
  readonly warnings: readonly string[];
  readonly present: JudgedSetting;
  /** Which of the present values were read, and which are defaults. */
  readonly origin: readonly string[];
  /** If it is not feasible, it is only the nearest setting, and never shorter than the present one. */
  readonly advised: JudgedSetting;
  /** Empty if the present setting is kept, or if no setting meets the goals. */
  readonly change: readonly ChangeStep[];
}

/** The rate of spurious elections at the worst step of a rollout: "0.2 a day". */
export function spuriousWhileChanging(change: readonly ChangeStep[]): string {
  return predictedPerDay(24 * Math.max(...change.map(({ spuriousPerHour }) => spuriousPerHour)));
}
