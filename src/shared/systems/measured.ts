import { byAudience } from '../basics/audience';
import { SYSTEMS } from '.';
import { LabError } from '../basics/errors';
import { hasNodeTimeouts } from '../cluster/nodeTimeouts';
import {
  DEFAULT_SETTINGS,
  MAX_TIMEOUT_MS,
  type ClusterSettings,
  type CommonSettings,
} from '../cluster/settings';
import { withTraits } from '../cluster/traits';
import type { MeasuredSystem } from '../cluster/wantedCluster';
import { configuredTimeoutMs, waitQuantile, type ElectionRules } from './elections';
import { ETCD_IN_LAB } from './etcd';
import type { LabProfile } from './labProfile';
import { NATS_IN_LAB } from './nats';
import { OVSDB_IN_LAB } from './ovsdb';
import type { Problem, SystemSetting } from './system';
import { whyNotRunnable } from './timingLimits';

/** The profile of each third-party system that the lab can run. */

export const LAB_PROFILES: Readonly<Record<MeasuredSystem, LabProfile>> = {
  etcd: ETCD_IN_LAB,
  nats: NATS_IN_LAB,
  ovsdb: OVSDB_IN_LAB,
};

/** The default size of another system's cluster. */
export const SYSTEM_NODES = 3;

/** Returns the settings of a system's current version with an empty configuration. */
export function usualSettings(system: MeasuredSystem): CommonSettings {
  return settingsWith(system, required(SYSTEMS[system].read('')));
}

/** Returns a measured system's default cluster settings, with the timing taken from the given election rules. */
export function settingsWith(
  system: MeasuredSystem,
  { elections }: Pick<SystemSetting, 'elections'>,
): ClusterSettings {
  const settings = {
    ...DEFAULT_SETTINGS,
    nodes: SYSTEM_NODES,
    clientLoadPerSecond: LAB_PROFILES[system].loadPerSecond,
  };
  return withElections(system, settings, elections);
}

/** Translates cluster settings into the system's own configuration, or returns why the system rejects them. */
export function systemSetting(system: MeasuredSystem, settings: ClusterSettings): SystemSetting | Problem {
  const known = SYSTEMS[system];
  if (hasNodeTimeouts(settings)) return { problem: `Ranges per node are not available for ${known.name}.` };
  const { text, fixed } = LAB_PROFILES[system];
  const taken = (['heartbeatMs', 'electionTimeoutMinMs'] as const).filter((key) => !(key in fixed));
  if (!taken.every((key) => Number.isInteger(settings[key]))) {
    return { problem: `${known.name} accepts only whole milliseconds.` };
  }
  const setting = known.read(text(settings));
  if ('problem' in setting) return setting;
  const whyNot = whyNotRunnable(setting.timing);
  if (whyNot === null) return setting;
  const command = byAudience({ terminal: `: raft-lab advise --for ${system} --present FILE`, window: '' });
  return {
    problem: `${whyNot} For ${known.name}, that is an election timeout of at most ${longestRunnableMs(setting.elections)} ms. The advisor takes longer ones${command}.`,
  };
}

/** A follower that counts ticks waits up to twice its timeout. One with a timer adds a range of a fixed width. */
function longestRunnableMs({ follower }: ElectionRules): number {
  return follower.kind === 'timer' ? MAX_TIMEOUT_MS - (follower.maxMs - follower.minMs) : MAX_TIMEOUT_MS / 2;
}

/**
 * Validates cluster settings for a system, and returns them as the system would apply them.
 * @throws LabError `bad-argument` if the system rejects the settings; the message describes what it accepts
 */
export function requireSystemHas(system: MeasuredSystem, settings: ClusterSettings): ClusterSettings {
  required(systemSetting(system, settings));
  return asSystemHasThem(system, settings);
}

/**
 * Returns cluster settings as the system would apply them. The maximum election timeout is derived from the minimum,
 * and values that the system cannot configure become its constants. Rejected settings are returned unchanged.
 */
export function asSystemHasThem(system: MeasuredSystem, settings: ClusterSettings): ClusterSettings {
  const setting = systemSetting(system, settings);
  if ('problem' in setting) return settings;
  const isChosen = !('electionTimeoutMinMs' in LAB_PROFILES[system].fixed);
  return {
    ...withElections(system, settings, setting.elections),
    // Keep the user's minimum timeout: etcd is started with that value, although it rounds it down to whole ticks.
    ...(isChosen && { electionTimeoutMinMs: settings.electionTimeoutMinMs }),
  };
}

function withElections(
  system: MeasuredSystem,
  settings: ClusterSettings,
  elections: ElectionRules,
): ClusterSettings {
  const { fixed } = LAB_PROFILES[system];
  return {
    ...withTraits(settings, {}),
    electionTimeoutMinMs: configuredTimeoutMs(elections),
    electionTimeoutMaxMs: waitQuantile(elections.follower, 1),
    heartbeatMs: elections.heartbeatMs,
    preVote: elections.preVote,
    checkQuorum: elections.refuses !== null,
    ...('clients' in fixed && { clientLoadPerSecond: 0, clients: null }),
    ...(settings.leaseReads && { leaseReads: null }),
  };
}

function required(setting: SystemSetting | Problem): SystemSetting {
  if ('problem' in setting) throw new LabError('bad-argument', setting.problem);
  return setting;
}
