import { LabError } from '../../shared/basics/errors';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';
import { isNone } from '../../shared/delays/distribution';
import type { Experiment } from '../../shared/experiment/experiment';
import type { Sweep } from '../../shared/sweep/sweep';
import { LAB_PROFILES } from '../../shared/systems/measured';
import { measureTimerResolution, setTimerResolution } from '../../node/timerResolution';
import { PauseGuard, pauseUnavailable } from '../cluster/pauseGuard';
import type { Spawner } from '../spawn/spawner';
import type { SystemAdapter } from './adapter';
import { etcd } from './etcd';
import { LatenessWatch } from './latenessWatch';
import { Member, type MemberHost } from './member';
import { MemberNetwork } from './memberNetwork';
import { nats } from './nats';
import { ovsdb } from './ovsdb';
import { findProgram } from './program';
import { findSyncGate } from './syncGate';

export const ADAPTERS: Readonly<Record<MeasuredSystem, SystemAdapter>> = { etcd, nats, ovsdb };

export interface SystemSpawner extends Spawner {
  /** "etcd 3.4.23" */
  readonly version: string;
}

/**
 * Starts members of another system in place of the lab's own nodes. Whoever has a spawner can measure, crash, cut and
 * show them as it does its own.
 *
 * @param binary the system's program; absent: the one on the PATH
 * @param slowDisks whether disks can be slowed, which adds some tens of microseconds to every sync
 * @throws LabError `unsupported` that says how to get the program
 */
export async function systemSpawner(
  system: MeasuredSystem,
  binary?: string,
  { slowDisks = false } = {},
): Promise<SystemSpawner> {
  const adapter = ADAPTERS[system];
  const program = await findProgram(adapter, binary);
  // The relays delay messages with the lab's timers, and no built-in node reports their resolution.
  setTimerResolution(await measureTimerResolution());
  const { logSuffix } = LAB_PROFILES[system];
  const gate =
    slowDisks && logSuffix !== undefined
      ? await findSyncGate(logSuffix)
      : { problem: 'is not available in this cluster' };
  const networks = new Map<number, MemberNetwork>();
  const guard = new PauseGuard();
  const host: MemberHost = {
    adapter,
    program,
    gate: 'problem' in gate ? null : gate,
    lateness: new LatenessWatch(),
    terms: new Map(),
    networkOf({ clusterId, seed }) {
      const known = networks.get(clusterId);
      if (known !== undefined) return known;
      const network = new MemberNetwork(seed, () => {
        networks.delete(clusterId);
      });
      networks.set(clusterId, network);
      return network;
    },
    guard(pid) {
      if (pauseUnavailable() !== null) return () => undefined;
      guard.add(pid);
      return () => {
        guard.remove(pid);
      };
    },
  };
  return {
    system,
    version: `${adapter.name} ${program.version}`,
    ...('problem' in gate && { whyNoSlowDisk: `A slow disk for ${adapter.name} ${gate.problem}.` }),
    fork: () => new Member(host),
  };
}

/** Who takes part in trials, and the system's version where these are not the lab's own nodes. */
export interface Members {
  readonly spawner: Spawner;
  /** "etcd 3.4.23" */
  readonly systemVersion?: string;
}

/**
 * The members that an experiment or a sweep is about.
 *
 * @param own starts the lab's own nodes
 * @throws LabError as `systemSpawner`, and `unsupported` for slow disks that this machine cannot provide
 */
export async function membersFor(work: Experiment | Sweep, own: Spawner, binary?: string): Promise<Members> {
  const { base, axes } = 'base' in work ? work : { base: work, axes: [] };
  if (base.system === undefined) return { spawner: own };
  const slowDisks = slowsDisks(base) || axes.some(({ parameter }) => parameter === 'persist');
  const spawner = await systemSpawner(base.system, binary, { slowDisks });
  if (slowDisks && spawner.whyNoSlowDisk !== undefined)
    throw new LabError('unsupported', spawner.whyNoSlowDisk);
  return { spawner, systemVersion: spawner.version };
}

function slowsDisks({ environment, conditions: { slowDisks, timeline } }: Experiment): boolean {
  return (
    !isNone(environment.persist) ||
    slowDisks.length > 0 ||
    timeline.some(({ action }) => action.type === 'slowDisk')
  );
}
