import type { ClusterSettings } from '../cluster/settings';

/** How the lab runs a system's own servers. Flags, files, sweeps and the window are all checked against this. */
export interface LabProfile {
  /** The configuration that the lab starts from; empty: the system's current defaults. */
  readonly defaults: string;
  /** Said when the user does not choose PreVote, if those defaults differ from the current ones in it. */
  readonly preVoteNote?: string;
  /** The lab's settings in the system's own configuration. */
  readonly text: (settings: ClusterSettings) => string;
  /** Commands per second unless the user chooses a load. */
  readonly loadPerSecond: number;
  /** It begins a write only when the one before is committed. */
  readonly writesOneByOne?: boolean;
  /** How the names of its log's files end; absent: the lab cannot slow its disk. */
  readonly logSuffix?: string;
  /** Settings that the system decides itself, and why. */
  readonly fixed: Partial<Record<keyof ClusterSettings, string>>;
}
