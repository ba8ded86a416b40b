import type { CommonSettings } from '../cluster/settings';

/** How the lab runs a third-party system's servers. Flags, files, sweeps and the UI are validated against it. */
export interface LabProfile {
  /** Formats the lab's cluster settings in the system's own configuration syntax. */
  readonly text: (settings: CommonSettings) => string;
  /** Commands per second unless the user chooses a load. */
  readonly loadPerSecond: number;
  /** True if the system starts a write only after the previous one has committed. */
  readonly writesOneByOne?: boolean;
  /** File name suffix of the system's log files. Undefined if the lab cannot slow the system's disk writes. */
  readonly logSuffix?: string;
  /** Settings that the user cannot change for this system, each with the reason. */
  readonly fixed: Partial<Record<keyof CommonSettings, string>>;
}
