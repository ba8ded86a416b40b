import type { SystemAdvice } from '../predict/systemAdvice';
import type { SystemSetting } from '../systems/system';
import type { Cause, Findings } from './findings';

/** What the logs show, and what to do about it. Plain data; any text in it may come from users' files. */
export interface Diagnosis extends Findings {
  readonly remedy: Remedy;
}

export interface Remedy {
  /** What to do, in one or two sentences. */
  readonly headline: string;
  /** Null if the settings could not be determined; `notes` says why. */
  readonly current: CurrentSetting | null;
  /** Null where no other setting would have helped. */
  readonly change: SettingChange | null;
  /** What helps other than the change, by cause, the most frequent first. */
  readonly actions: readonly RemedyAction[];
  /** The advisor's full answer. Null if it was not needed, or if it failed; then `notes` says so. */
  readonly advice: SystemAdvice | null;
  /** The files that are not logs. */
  readonly otherFiles: readonly OtherFileUse[];
  /** Assumptions, conflicts and limits. Each is a sentence. */
  readonly notes: readonly string[];
  /** Null without a change, or without a stall of known length. */
  readonly replay: Replay | null;
}

export interface RatedSetting {
  readonly setting: SystemSetting;
  /** The longest pause of the leader that never causes an election. */
  readonly survivesPauseMs: number;
  /** Predicted time without a leader after it crashes. */
  readonly crashDowntimeMs: { readonly p50: number | null; readonly p99: number | null };
}

export interface CurrentSetting extends RatedSetting {
  /** Where the timeouts come from. `given`: from the user. `assumed`: the system's defaults. */
  readonly source: 'given' | 'logs' | 'file' | 'assumed';
}

export interface SettingChange extends RatedSetting {
  /** Places in `Findings.elections`, from 0, of those that cannot happen with this setting. */
  readonly prevented: readonly number[];
  /** Where the configuration belongs, such as "the command line". */
  readonly place: string;
  /** Configurations to paste. Each goes on all servers before the next. */
  readonly steps: readonly string[];
  /** How to apply a step without an outage. */
  readonly rollout: string;
}

export interface RemedyAction {
  readonly cause: Cause;
  /** `what` and `statedCause` are those of the elections' `account`, where the action follows from it. */
  readonly what: string | null;
  readonly statedCause: string | null;
  readonly elections: number;
  readonly text: string;
}

export interface OtherFileUse {
  readonly name: string;
  /** Null if it was not used. */
  readonly usedAs: 'configuration' | 'disk' | 'network' | null;
  /** How it was read, or why it was not used. */
  readonly detail: string;
}

/** Where a replay runs: the lab's own nodes in virtual time, or real etcd members. */
export const REPLAY_ENGINES = ['simulation', 'etcd'] as const;
export type ReplayEngine = (typeof REPLAY_ENGINES)[number];

export interface Replay {
  /** Those that `replayFile` accepts for this diagnosis. */
  readonly engines: readonly ReplayEngine[];
  readonly nodes: number;
  /** Stalls of the leader, ascending. */
  readonly stallsMs: readonly number[];
}

export interface DiagnoseSettings {
  /** The current configuration as text. It overrides the logs and any configuration file. */
  readonly present?: string | undefined;
  /** The number of voters. It overrides the logs. */
  readonly nodes?: number | undefined;
}
