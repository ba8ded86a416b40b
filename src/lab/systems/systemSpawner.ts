import { LabError } from '../../shared/basics/errors';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';
import { isNone } from '../../shared/delays/distribution';
import type { Experiment } from '../../shared/experiment/experiment';
import { trialsTake, whyNotFailureIn } from '../../shared/experiment/failureTrials';
import { cellExperiments } from '../../shared/sweep/grid';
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
  /** The system's name and version, such as "etcd 3.4.23". */
  readonly version: string;
}

/**
 * Creates a spawner for members of an external system, which can then be measured, crashed, partitioned and displayed
 * like built-in nodes.
 *
 * @param binary path of the system's executable; defaults to the one on the PATH
 * @param slowDisks enables disk delays, at a cost of tens of microseconds per fsync
 * @throws LabError `unsupported` with installation advice if the program is not found
 */
export async function systemSpawner(
  system: MeasuredSystem,
  binary?: string,
  { slowDisks = false } = {},
): Promise<SystemSpawner> {
  const adapter = ADAPTERS[system];
  const program = await findProgram(adapter, binary);
  // Measure the timer resolution here: the relays depend on it, and no built-in node will report it.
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

export interface Members {
  readonly spawner: Spawner;
  /** The external system's name and version, such as "etcd 3.4.23". Undefined for built-in nodes. */
  readonly systemVersion?: string;
}

/**
 * Chooses the spawner for an experiment or sweep: built-in nodes or an external system.
 *
 * @param own the spawner for built-in nodes
 * @throws LabError `unsupported` if the system's program is missing, or slow disks are needed but unavailable
 */
export async function membersFor(work: Experiment | Sweep, own: Spawner, binary?: string): Promise<Members> {
  const base = 'base' in work ? work.base : work;
  if (base.system === undefined) return { spawner: own };
  const experiments = 'base' in work ? cellExperiments(work) : [work];
  const slowDisks = experiments.some((experiment) => experiment !== null && slowsDisks(experiment));
  const spawner = await systemSpawner(base.system, binary, { slowDisks });
  if (slowDisks && spawner.whyNoSlowDisk !== undefined)
    throw new LabError('unsupported', spawner.whyNoSlowDisk);
  return { spawner, systemVersion: spawner.version };
}

function slowsDisks(experiment: Experiment): boolean {
  const { environment, conditions, failure } = experiment;
  if (failure !== undefined && whyNotFailureIn(failure, experiment) !== null) return false;
  return (
    !isNone(environment.persist) || conditions.slowDisks.length > 0 || trialsTake('slowDisk', experiment)
  );
}
