import type { SystemAdvice } from '../predict/systemAdvice';
import type { SystemSetting } from '../systems/system';
import type { Cause, Findings } from './findings';

/** The findings from a cluster's logs, with a recommended remedy. Any text in it may come from untrusted files. */
export interface Diagnosis extends Findings {
  readonly remedy: Remedy;
}

export interface Remedy {
  readonly headline: string;
  /** The cluster's current setting. Null for a single-member cluster, or if the advisor failed (see `notes`). */
  readonly current: CurrentSetting | null;
  /** The recommended settings change, or null if none is advised. */
  readonly change: SettingChange | null;
  /** Recommended actions besides the settings change, by election cause, in the order of `incidentGroups`. */
  readonly actions: readonly RemedyAction[];
  /** The advisor's full result. Null if the advisor was not needed or failed; a failure is reported in `notes`. */
  readonly advice: SystemAdvice | null;
  readonly otherFiles: readonly OtherFileUse[];
  /** Sentences on the assumptions, conflicts and limits of the diagnosis. */
  readonly notes: readonly string[];
  /** The parameters for replaying the logged stalls. Null if no change is advised or no stall can be replayed. */
  readonly replay: Replay | null;
}

export interface RatedSetting {
  readonly setting: SystemSetting;
  /** The longest pause of the leader that causes no election, provided that no heartbeat is lost or late. */
  readonly survivesPauseMs: number;
  /** Predicted time without a leader after a leader crash. */
  readonly crashDowntimeMs: { readonly p50: number | null; readonly p99: number | null };
}

export interface CurrentSetting extends RatedSetting {
  /** The source of the current timeouts. `given` means entered by the user; `assumed` means the system's defaults. */
  readonly source: 'given' | 'logs' | 'file' | 'assumed';
}

export interface SettingChange extends RatedSetting {
  /** 0-based indices in `Findings.elections` of the elections that this setting would have prevented. */
  readonly prevented: readonly number[];
  /** True if the change rests on a single stall and makes a crash far more costly, so the stall should be fixed first. */
  readonly isFallback: boolean;
  /** The location in which to put the configuration, such as "the command line". */
  readonly place: string;
  /** The configuration text of each rollout step. Each step is applied to all servers before the next. */
  readonly steps: readonly string[];
  readonly rollout: string;
}

export interface RemedyAction {
  readonly cause: Cause;
  /** The `what` of the elections' `Account` if the action is derived from one, otherwise null. */
  readonly what: string | null;
  readonly statedCause: string | null;
  readonly elections: number;
  readonly text: string;
}

export interface OtherFileUse {
  readonly name: string;
  /** The purpose for which the file was used, or null if it was not used. */
  readonly usedAs: 'configuration' | 'disk' | 'network' | null;
  readonly detail: string;
}

/** The engines that can replay logged stalls: built-in nodes in virtual time, or real etcd members. */
export const REPLAY_ENGINES = ['simulation', 'etcd'] as const;
export type ReplayEngine = (typeof REPLAY_ENGINES)[number];

export interface Replay {
  /** The engines that `replayFile` accepts for this diagnosis. */
  readonly engines: readonly ReplayEngine[];
  readonly nodes: number;
  /** Durations of the leader stalls to replay, in ascending order. */
  readonly stallsMs: readonly number[];
}

export interface DiagnoseSettings {
  /** The text of the current configuration. Overrides the settings in the logs and in any configuration file. */
  readonly present?: string | undefined;
  /** The number of voting members. Overrides the number found in the logs. */
  readonly nodes?: number | undefined;
}
