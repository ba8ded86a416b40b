import { SYSTEMS } from '.';
import { LabError } from '../basics/errors';
import type { Action } from '../cluster/action';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../cluster/settings';
import type { MeasuredSystem } from '../cluster/wantedCluster';
import { medianOf } from '../delays/delayTail';
import { slowestLink } from '../delays/places';
import { waitQuantile, type ElectionRules } from './elections';
import type { SystemSetting } from './system';

/** A write every 20 ms: clients that notice how long nobody serves them. */
const PROBES = { clientLoadPerSecond: 50 };

interface Keys {
  /** Of the lab's settings, in the system's own keys. */
  readonly text: (settings: ClusterSettings) => string;
  /** The lab's settings for keys that lead to these elections. */
  readonly settings: (elections: ElectionRules) => Partial<ClusterSettings>;
  /** What holds where nothing else is said. */
  readonly usual: Partial<ClusterSettings>;
  /** Whether the system has PreVote, and CheckQuorum: null where that is a setting. */
  readonly preVote: boolean | null;
  readonly checkQuorum: boolean;
  /** It begins a write only when the one before is committed. */
  readonly writesOneByOne?: boolean;
  /** Settings of the lab's own nodes that its members do not take, and why. */
  readonly notTaken: Partial<Record<keyof ClusterSettings, string>>;
}

const NO_KEY = 'NATS has no setting for this.';

const KEYS: Readonly<Record<MeasuredSystem, Keys>> = {
  etcd: {
    text: ({ heartbeatMs, electionTimeoutMinMs, preVote }) =>
      `--heartbeat-interval=${heartbeatMs} --election-timeout=${electionTimeoutMinMs} --pre-vote=${preVote}`,
    settings: ({ heartbeatMs, follower, preVote }) => ({
      heartbeatMs,
      electionTimeoutMinMs: follower.kind === 'ticks' ? follower.min * follower.tickMs : 0,
      preVote,
    }),
    usual: { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 1900, heartbeatMs: 100, ...PROBES },
    preVote: null,
    checkQuorum: true,
    notTaken: {
      electionTimeoutMaxMs: 'etcd derives the longest timeout from the shortest.',
      checkQuorum: 'etcd always has CheckQuorum.',
      durability: 'etcd always writes through to the disk.',
    },
  },
  ovsdb: {
    text: ({ electionTimeoutMinMs }) => `election-timer=${electionTimeoutMinMs}`,
    settings: ({ follower }) => ({ electionTimeoutMinMs: waitQuantile(follower, 0) }),
    usual: {
      electionTimeoutMinMs: 1000,
      electionTimeoutMaxMs: 2000,
      heartbeatMs: 333,
      clientLoadPerSecond: 10,
    },
    writesOneByOne: true,
    preVote: false,
    checkQuorum: true,
    notTaken: {
      electionTimeoutMaxMs: 'OVSDB waits up to a second longer than its election timer.',
      heartbeatMs: 'OVSDB sends three heartbeats in each election timer.',
      preVote: 'OVSDB has no PreVote.',
      checkQuorum: 'OVSDB always has CheckQuorum.',
      durability: 'OVSDB always writes through to the disk.',
    },
  },
  // Its streams have leaders of their own: what clients wait for is not the leader that is measured.
  nats: {
    text: () => '',
    settings: () => ({}),
    usual: {
      electionTimeoutMinMs: 4000,
      electionTimeoutMaxMs: 9000,
      heartbeatMs: 1000,
      clientLoadPerSecond: 0,
      clients: null,
    },
    preVote: false,
    checkQuorum: false,
    notTaken: {
      electionTimeoutMinMs: NO_KEY,
      electionTimeoutMaxMs: NO_KEY,
      heartbeatMs: NO_KEY,
      preVote: NO_KEY,
      checkQuorum: NO_KEY,
      durability: NO_KEY,
      clientLoadPerSecond: 'NATS’s streams have leaders of their own.',
      clients: 'NATS’s streams have leaders of their own.',
    },
  },
};

/** What a cluster of this system has where nothing else is said. */
export function usualSettings(system: MeasuredSystem): ClusterSettings {
  return {
    ...DEFAULT_SETTINGS,
    nodes: 3,
    ...KEYS[system].usual,
    checkQuorum: KEYS[system].checkQuorum,
  };
}

/** What a cluster of this system has with these of its keys. */
export function settingsWith(
  system: MeasuredSystem,
  { elections }: Pick<SystemSetting, 'elections'>,
): ClusterSettings {
  return asSystemHasThem(system, { ...usualSettings(system), ...KEYS[system].settings(elections) });
}

/** What these settings come to in the system's own keys, or why it does not take them. */
export function systemSetting(
  system: MeasuredSystem,
  settings: ClusterSettings,
): SystemSetting | { readonly problem: string } {
  const known = SYSTEMS[system];
  const { text, notTaken } = KEYS[system];
  const taken = (['heartbeatMs', 'electionTimeoutMinMs'] as const).filter((key) => !(key in notTaken));
  if (!taken.every((key) => Number.isInteger(settings[key]))) {
    return { problem: `${known.name} takes whole milliseconds.` };
  }
  return known.read(text(settings));
}

/**
 * The same, or an error that says what the system takes.
 * @throws LabError `bad-argument`
 */
export function requireSystemHas(system: MeasuredSystem, settings: ClusterSettings): ClusterSettings {
  const setting = systemSetting(system, settings);
  if ('problem' in setting) throw new LabError('bad-argument', setting.problem);
  return asSystemHasThem(system, settings);
}

/**
 * A cluster's settings as this system has them. The shortest election timeout is the system's key for it; the longest is
 * what the system makes of that, whatever the settings say. Where it has no keys, its constants are taken.
 */
export function asSystemHasThem(system: MeasuredSystem, settings: ClusterSettings): ClusterSettings {
  const { usual, preVote, checkQuorum } = KEYS[system];
  const setting = systemSetting(system, settings);
  if ('problem' in setting) return settings;
  const fixed = SYSTEMS[system].needs === null ? usual : {};
  return {
    ...settings,
    electionTimeoutMaxMs: waitQuantile(setting.elections.follower, 1),
    heartbeatMs: setting.elections.heartbeatMs,
    ...fixed,
    ...(settings.leaseReads && { leaseReads: null }),
    preVote: preVote ?? settings.preVote,
    checkQuorum,
  };
}

/** Why this cannot be set for members of a system; null where it can. */
export function whyNotSet(setting: keyof ClusterSettings, system: MeasuredSystem | undefined): string | null {
  return system === undefined ? null : (KEYS[system].notTaken[setting] ?? null);
}

/** The same by a setting's path in an experiment, such as `cluster.heartbeatMs`. */
export function whyNotSetAt(path: string, system: MeasuredSystem | undefined): string | null {
  if (system === undefined) return null;
  return Object.entries(KEYS[system].notTaken).find(([key]) => path === `cluster.${key}`)?.[1] ?? null;
}

/** A leader that is busy for more of its time hardly gets through what came while nobody led. */
const MOST_BUSY = 0.8;

/** Why members cannot keep up with the load, so that no trial would begin; null where nothing says so. */
export function whyOverloaded(system: MeasuredSystem | undefined, settings: ClusterSettings): string | null {
  if (system === undefined || KEYS[system].writesOneByOne !== true) return null;
  const roundTripMs = 2 * medianOf(slowestLink(settings));
  const most = Math.floor((MOST_BUSY * 1000) / roundTripMs);
  if (settings.clientLoadPerSecond <= most) return null;
  return `${SYSTEMS[system].name} writes one command in a round trip, here ${Math.round(roundTripMs)} ms: choose a load of at most ${most} a second, not ${settings.clientLoadPerSecond}.`;
}

/** What takes the lab's own code in a node: its timers, its disk, its clock, its configuration. */
const DONE_BY_OWN_NODES: ReadonlySet<Action['type']> = new Set<Action['type']>([
  'add',
  'alignTimers',
  'campaign',
  'nodeTimeout',
  'remove',
  'removeLeader',
  'slowDisk',
  'slowMotion',
  'spreadTimers',
  'transfer',
  'wipe',
]);

/** Why this cannot be done to a cluster, by whose members it has; null where it can. */
export function whyNotDone(type: Action['type'], system: MeasuredSystem | undefined): string | null {
  if (system === undefined || !DONE_BY_OWN_NODES.has(type)) return null;
  return `Only the lab’s own nodes do this, not ${SYSTEMS[system].name}.`;
}
