import { MS_PER_DAY } from '../basics/quantity';
import { MAX_CLIENT_LOAD, mostPerSecond, NO_LOAD } from '../cluster/load';
import { ASSUMED_STALLS, type MachineSettings, type Stalls } from '../cluster/machineSettings';
import type { ClusterSettings, CommonSettings } from '../cluster/settings';
import type { WantedCluster } from '../cluster/wantedCluster';
import { medianOf } from '../delays/delayTail';
import { type Distribution } from '../delays/distribution';
import { decidingLink } from '../delays/places';
import { predictedWrite } from '../experiment/chargedWrites';
import { DEFAULT_CONDITIONS, type Conditions } from '../experiment/conditions';
import { IDEAL, type Environment } from '../experiment/environment';
import type { Experiment } from '../experiment/experiment';
import { statementOf, withJudged } from '../experiment/liveSettings';
import { conditionsOfParticipants, nonParticipants } from '../experiment/participants';
import { ASSUMED_WRITES_PER_SECOND, MOST_LOAD } from './adviceRequest';

/**
 * All that a user can state about a cluster, with every default resolved. Predictions take a description whole, and a
 * variation is `{ ...cluster, change }`. `down` includes the nodes that are cut off.
 */
export interface ClusterDescription
  extends Omit<WantedCluster, keyof MachineSettings>, Environment, Omit<Conditions, 'nodeTimeouts'> {
  readonly stalls: Stalls;
  /** Durable writes per second on each node. */
  readonly writesPerSecond: number;
  /** Whether each value is an assumption, because nobody stated it. */
  readonly assumed: Readonly<Record<'persist' | 'stalls' | 'writesPerSecond', boolean>>;
}

/**
 * Holds a conversion to every field of a description: `{ … } satisfies EveryField<'leftOut'>`. No conversion needs
 * `durability`, which `persist` replaces, or the details of the load, of which a prediction takes only the rate.
 */
export type EveryField<LeftOut extends keyof ClusterDescription> = Record<
  Exclude<
    keyof ClusterDescription,
    LeftOut | 'assumed' | 'durability' | 'clients' | 'arrivals' | 'valueBytes' | 'reads' | 'keySkew'
  >,
  unknown
>;

type Statement = WantedCluster & Partial<Omit<ClusterDescription, keyof WantedCluster | 'assumed'>>;

/** Completes what an entry point knows of a cluster. */
export function describeCluster(stated: Statement): ClusterDescription {
  const { nodes } = stated;
  const persist = predictedWrite(stated);
  const ofLoad = writeRateOfLoad(stated, persist);
  const writeRate = stated.writesPerSecond ?? (ofLoad < ASSUMED_WRITES_PER_SECOND ? undefined : ofLoad);
  const conditions = { ...DEFAULT_CONDITIONS, ...stated, nodeTimeouts: [] };
  const { links, slowDisks } = conditionsOfParticipants(nodes, conditions);
  return {
    ...IDEAL,
    ...DEFAULT_CONDITIONS,
    ...stated,
    links,
    slowDisks,
    down: [...nonParticipants(nodes, conditions)],
    persist,
    stalls: stated.stalls ?? ASSUMED_STALLS,
    writesPerSecond: writeRate ?? ASSUMED_WRITES_PER_SECOND,
    assumed: { persist: !stated.persist, stalls: !stated.stalls, writesPerSecond: writeRate === undefined },
  };
}

export function describeExperiment(experiment: Experiment): ClusterDescription {
  const { system, conditions } = experiment;
  const { persist: _persist, ...environment } = withJudged(experiment.environment, {});
  return describeCluster({ ...environment, ...conditions, ...statementOf(experiment), system });
}

/** Returns the commands per second of a load, which all count as writes. A closed-loop client sends one per commit. */
function writeRateOfLoad(settings: ClusterSettings, persist: Distribution): number {
  const { clientLoadPerSecond, clients } = settings;
  if (!clients) return clientLoadPerSecond;
  const commitMs = 2 * medianOf(decidingLink(settings)) + medianOf(persist);
  return Math.min(MAX_CLIENT_LOAD, (1000 * clients) / commitMs);
}

export function writesPerDay({ writesPerSecond }: ClusterDescription): number {
  return (writesPerSecond * MS_PER_DAY) / 1000;
}

/** Replaces the load and the lease reads with what a predicted failover simulates for them. */
export function asSimulated<T extends CommonSettings>(cluster: T): T {
  return {
    ...cluster,
    ...NO_LOAD,
    clientLoadPerSecond: Math.min(MOST_LOAD, mostPerSecond(cluster)),
    // With leases, followers ignore candidates for as long as with CheckQuorum.
    checkQuorum: cluster.checkQuorum || cluster.leaseReads === true,
  };
}

/**
 * Returns the leaders for which a downtime goal must hold: a busy one, and an idle one. Commands reset the followers'
 * timers too, so a busy leader's crash is noticed up to a heartbeat later.
 */
export function busyAndIdle(cluster: ClusterDescription): ClusterDescription[] {
  const idle = withoutLoad(cluster);
  const clientLoadPerSecond = Math.max(cluster.writesPerSecond, writeRateOfLoad(cluster, cluster.persist));
  return clientLoadPerSecond > 0 ? [{ ...idle, clientLoadPerSecond }, idle] : [idle];
}

/** Removes the commands that reset the followers' timers. The write rate and the leases stay. */
export function withoutLoad(cluster: ClusterDescription): ClusterDescription {
  return { ...cluster, ...NO_LOAD, leaseReads: cluster.leaseReads };
}
