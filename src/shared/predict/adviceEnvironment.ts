import { DEFAULT_SETTINGS } from '../cluster/settings';
import { ASSUMED_WRITES_PER_SECOND, type AdviceEnvironment, type AdviceRequest } from './adviceRequest';
import { DEFAULT_TIMEOUTS, withTimeouts } from './timeouts';
import { asSimulated, describeCluster, type ClusterDescription, type EveryField } from './description';
import type { CoreOnly } from './unpredicted';

/** This file converts between a description and the Advisor's request, whose shape is released as `--json`. */

export function describeAdvised(request: Pick<AdviceRequest, 'environment' | 'current'>): ClusterDescription {
  const { leasesOnly = false, writesPerSecond, clientLoadPerSecond = 0, ...stated } = request.environment;
  return describeCluster({
    ...withTimeouts(DEFAULT_SETTINGS, request.current ?? DEFAULT_TIMEOUTS),
    ...stated,
    ...(leasesOnly && { checkQuorum: false, leaseReads: stated.checkQuorum }),
    ...(writesPerSecond !== undefined && { writesPerSecond }),
    clientLoadPerSecond,
  });
}

type LeftOut =
  // A request has the system and the timeouts beside its environment.
  | ('system' | 'electionTimeoutMinMs' | 'electionTimeoutMaxMs' | 'heartbeatMs')
  // Lease reads become `leasesOnly`.
  | 'leaseReads'
  // The advice is for one range, on nodes that all run and have punctual timers.
  | ('nodeTimeouts' | 'candidateTimeout' | 'down' | 'timerNoise' | 'timerQuantumMs' | 'timerPhase')
  // The advice covers the crash of any leader at any time.
  | ('leader' | 'synchronisedHeartbeat' | CoreOnly);

export function adviceEnvironmentOf(cluster: ClusterDescription): AdviceEnvironment {
  const { nodes, latency, places, loss, persist, stalls, preVote, writesPerSecond, assumed } = cluster;
  const { checkQuorum, clientLoadPerSecond } = asSimulated(cluster);
  const isRateImplied =
    assumed.writesPerSecond ||
    (writesPerSecond === clientLoadPerSecond && writesPerSecond >= ASSUMED_WRITES_PER_SECOND);
  return {
    nodes,
    latency,
    places: places ?? undefined,
    loss,
    persist,
    stalls,
    preVote,
    checkQuorum,
    transport: cluster.transport ?? undefined,
    blockingWrites: cluster.blockingWrites ?? undefined,
    leasesOnly: checkQuorum === cluster.checkQuorum ? undefined : true,
    clientLoadPerSecond: clientLoadPerSecond > 0 ? clientLoadPerSecond : undefined,
    writesPerSecond: isRateImplied ? undefined : writesPerSecond,
  } satisfies AdviceEnvironment & EveryField<LeftOut>;
}
