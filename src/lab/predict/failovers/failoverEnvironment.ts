import type { NodeId } from '../../../shared/basics/ids';
import { isNone, type Distribution } from '../../../shared/delays/distribution';
import type { Places } from '../../../shared/delays/places';
import type { Environment } from '../../../shared/experiment/environment';
import { asSimulated, type ClusterDescription, type EveryField } from '../../../shared/predict/description';
import type { CoreOnly } from '../../../shared/predict/unpredicted';

/** The cluster, network, disks and timers of a simulated failover, independent of the system's election rules. */
export interface FailoverEnvironment {
  readonly nodes: number;
  /** One-way message delay. With `places`, it applies within a site, unless that site has its own round trip. */
  readonly latency: Distribution;
  /** Sites of the servers. Without sites, all links have the same delay distribution. */
  readonly places?: Places | null | undefined;
  readonly persist: Distribution;
  /** Delay until a server notices an expired timer, unless a message wakes it first. Defaults to none. */
  readonly reaction?: Distribution;
  /** Delay added to every timer, even if a message arrives in the meantime. Defaults to none. */
  readonly timerNoise?: Distribution | undefined;
  /** Interval of the tick on which alone a server's timers fire, ms. Defaults to none. */
  readonly timerQuantumMs?: number | undefined;
  /** Defaults to `shared`. The failover model does not take an offset. */
  readonly timerPhase?: Environment['timerPhase'] | undefined;
  /** Processing time added to heartbeats and PreVote messages, which involve no disk write. Defaults to none. */
  readonly handling?: Distribution;
  /** Independent probability that a message is lost; less than 1. */
  readonly loss: number;
  /** The leader before every crash. Defaults to the winner of the previous failover. */
  readonly leader?: NodeId | undefined;
  /** Servers that take no part, excluding the crashed leader. Defaults to none. */
  readonly down?: readonly NodeId[] | undefined;
  /** Rate of evenly spaced client commands, which reset followers' timers as heartbeats do. Defaults to 0. */
  readonly clientLoadPerSecond?: number | undefined;
  /** Whether the leader's last heartbeat is an extra one at a random time, as in a measurement. Defaults to false. */
  readonly synchronisedHeartbeat?: boolean;
}

type LeftOut =
  // `electionRules` takes the timeouts and the protocol options.
  | ('electionTimeoutMinMs' | 'electionTimeoutMaxMs' | 'heartbeatMs' | 'nodeTimeouts' | 'candidateTimeout')
  | ('system' | 'preVote' | 'checkQuorum' | 'leaseReads' | 'transport' | 'blockingWrites')
  // Stalls and the write rate affect spurious elections, but no failover.
  | ('stalls' | 'writesPerSecond')
  | CoreOnly;

export function failoverEnvironment(cluster: ClusterDescription): FailoverEnvironment {
  const { nodes, latency, places = null, persist, loss, clientLoadPerSecond } = asSimulated(cluster);
  const { timerNoise, timerQuantumMs, timerPhase, leader, down, synchronisedHeartbeat } = cluster;
  return {
    nodes,
    latency,
    places,
    loss,
    clientLoadPerSecond,
    persist,
    timerNoise: isNone(timerNoise) ? undefined : timerNoise,
    timerQuantumMs,
    timerPhase,
    leader,
    down,
    synchronisedHeartbeat,
  } satisfies EveryField<LeftOut>;
}
