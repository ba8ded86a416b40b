import { SYSTEMS } from '.';
import type { Action } from '../cluster/action';
import type { ClusterSettings } from '../cluster/settings';
import type { MeasuredSystem } from '../cluster/wantedCluster';
import { medianOf } from '../delays/delayTail';
import { slowestLink } from '../delays/places';
import { LAB_PROFILES } from './measured';

/** Which settings, faults and kinds of experiment a system supports. `undefined` stands for the lab's own nodes. */

/** These need the lab's own code in a node: its timers, its clock or its configuration. */
const OWN_NODES = {
  paths: [
    'cluster.leaseReads',
    'conditions.candidateTimeout',
    'conditions.leader',
    'conditions.nodeTimeouts',
    'conditions.crashOffset',
    'conditions.synchronisedHeartbeat',
    'environment.extraEntries',
  ],
  actions: new Set<Action['type']>([
    'add',
    'alignTimers',
    'campaign',
    'nodeTimeout',
    'remove',
    'removeLeader',
    'slowMotion',
    'spreadTimers',
    'transfer',
    'wipe',
  ]),
};
const DISK_PATHS = ['environment.persist', 'conditions.slowDisks'];

/** A leader that is busy for more of its time hardly gets through what came while nobody led. */
const MOST_BUSY = 0.8;

const unsupported = (system: MeasuredSystem): string =>
  `The lab does not support this for ${SYSTEMS[system].name}.`;
const slowsDisk = (system: MeasuredSystem): boolean => LAB_PROFILES[system].logSuffix !== undefined;

/** Why a setting cannot be chosen; null where it can. @param path in an experiment, such as `cluster.heartbeatMs` */
export function whyNotSetAt(path: string, system: MeasuredSystem | undefined): string | null {
  if (system === undefined) return null;
  if (OWN_NODES.paths.includes(path) || (DISK_PATHS.includes(path) && !slowsDisk(system))) {
    return unsupported(system);
  }
  return Object.entries(LAB_PROFILES[system].fixed).find(([key]) => path === `cluster.${key}`)?.[1] ?? null;
}

export function whyNotSet(setting: keyof ClusterSettings, system: MeasuredSystem | undefined): string | null {
  return whyNotSetAt(`cluster.${setting}`, system);
}

/** Why this cannot be done to a cluster; null where it can. */
export function whyNotDone(type: Action['type'], system: MeasuredSystem | undefined): string | null {
  if (system === undefined) return null;
  return OWN_NODES.actions.has(type) || (type === 'slowDisk' && !slowsDisk(system))
    ? unsupported(system)
    : null;
}

/** Why experiments of this kind cannot run; null where they can. */
export function whyNotKind(kind: string, system: MeasuredSystem | undefined): string | null {
  if (kind === 'leader-removal') return whyNotDone('removeLeader', system);
  return kind === 'workload' ? whyNotSet('clientLoadPerSecond', system) : null;
}

/** Why members cannot keep up with the load, so that no trial would begin; null where nothing says so. */
export function whyOverloaded(system: MeasuredSystem | undefined, settings: ClusterSettings): string | null {
  if (system === undefined || LAB_PROFILES[system].writesOneByOne !== true) return null;
  const roundTripMs = 2 * medianOf(slowestLink(settings));
  const most = Math.floor((MOST_BUSY * 1000) / roundTripMs);
  if (settings.clientLoadPerSecond <= most) return null;
  return `${SYSTEMS[system].name} writes one command per round trip, here ${Math.round(roundTripMs)} ms: use a load of at most ${most} per second, not ${settings.clientLoadPerSecond}.`;
}
