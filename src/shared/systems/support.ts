import { SYSTEMS, type SystemId } from '.';
import type { Action } from '../cluster/action';
import { FAILURES, HELD_WRITE_MS, takesAction, type FailureName } from '../cluster/failures';
import type { ClusterSettings, CommonSettings } from '../cluster/settings';
import { TRAIT_KEYS } from '../cluster/traits';
import type { MeasuredSystem } from '../cluster/wantedCluster';
import { medianOf } from '../delays/delayTail';
import { slowestLink } from '../delays/places';
import { LAB_PROFILES } from './measured';

/** This file checks what each measured system supports. An undefined `system` means the built-in nodes. */

/** Settings and actions that only built-in nodes support, as they control a node's timers, clock or configuration. */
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
const TRAIT_PATHS = TRAIT_KEYS.map((key) => `cluster.${key}`);
const DISK_PATHS = ['environment.persist', 'conditions.slowDisks'];

/** Maximum leader utilisation. Above it, a leader can hardly clear the backlog that builds up during an election. */
const MOST_BUSY = 0.8;

const unsupported = (system: MeasuredSystem): string =>
  `The lab does not support this for ${SYSTEMS[system].name}.`;
const slowsDisk = (system: MeasuredSystem): boolean => LAB_PROFILES[system].logSuffix !== undefined;

/** Returns why the transport and blocking writes cannot be stated for another system. */
export function hasOwnTraits(system: SystemId): string {
  return `${SYSTEMS[system].name} uses TCP, and has its own way of writing. This setting is for the built-in nodes, which stand for your own implementation.`;
}

/**
 * Returns why a system does not support a setting, or null if it does.
 *
 * @param path the setting's path in an experiment, such as `cluster.heartbeatMs`
 */
export function whyNotSetAt(path: string, system: MeasuredSystem | undefined): string | null {
  if (system === undefined) return null;
  if (TRAIT_PATHS.includes(path)) return hasOwnTraits(system);
  if (OWN_NODES.paths.includes(path) || (DISK_PATHS.includes(path) && !slowsDisk(system))) {
    return unsupported(system);
  }
  return Object.entries(LAB_PROFILES[system].fixed).find(([key]) => path === `cluster.${key}`)?.[1] ?? null;
}

export function whyNotSet(setting: keyof ClusterSettings, system: MeasuredSystem | undefined): string | null {
  return whyNotSetAt(`${setting === 'persist' ? 'environment' : 'cluster'}.${setting}`, system);
}

export function whyNotDone(type: Action['type'], system: MeasuredSystem | undefined): string | null {
  if (system === undefined) return null;
  return OWN_NODES.actions.has(type) || (type === 'slowDisk' && !slowsDisk(system))
    ? unsupported(system)
    : null;
}

export function whyNotKind(kind: string, system: MeasuredSystem | undefined): string | null {
  if (kind === 'leader-removal') return whyNotDone('removeLeader', system);
  return kind === 'workload' ? whyNotSet('clientLoadPerSecond', system) : null;
}

/** The properties of a cluster that decide whether it can have a failure. */
export interface FailingCluster {
  readonly system?: MeasuredSystem | undefined;
  /** The number of nodes that run, and can exchange messages with a majority. */
  readonly running: number;
  readonly longestTimeoutMs: number;
}

/** Returns a sentence on why a cluster cannot have a failure, which begins with its name, or null if it can. */
export function whyNotFailure(name: FailureName, cluster: FailingCluster): string | null {
  const { system, running, longestTimeoutMs } = cluster;
  const { fewestNodes } = FAILURES[name];
  if (running < fewestNodes) return `${name} needs at least ${fewestNodes} running nodes, not ${running}.`;
  if (!takesAction(name, 'slowDisk')) return null;
  if (system !== undefined && !slowsDisk(system))
    return `${name} needs a slow disk, which the lab does not support for ${SYSTEMS[system].name}.`;
  // A held write must outlast the followers' timeouts and a second election.
  const longestMs = HELD_WRITE_MS / 2;
  return longestTimeoutMs > longestMs
    ? `${name} holds a write for ${HELD_WRITE_MS / 1000} s, and so needs timeouts of at most ${longestMs} ms.`
    : null;
}

/** Returns why a system cannot sustain the client load, so that no trial would start, or null if within limits. */
export function whyOverloaded(system: MeasuredSystem | undefined, settings: CommonSettings): string | null {
  if (system === undefined || LAB_PROFILES[system].writesOneByOne !== true) return null;
  const roundTripMs = 2 * medianOf(slowestLink(settings));
  const most = Math.floor((MOST_BUSY * 1000) / roundTripMs);
  if (settings.clientLoadPerSecond <= most) return null;
  return `${SYSTEMS[system].name} writes one command per round trip, here ${Math.round(roundTripMs)} ms: use a load of at most ${most} per second, not ${settings.clientLoadPerSecond}.`;
}
