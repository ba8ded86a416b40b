import { serverIds } from '../../shared/basics/ids';
import { atShortestRange, hasNodeTimeouts, rangeOfNode } from '../../shared/cluster/nodeTimeouts';
import { nodeTiming, type TimeoutRange } from '../../shared/cluster/settings';
import { asSimulated, type ClusterDescription } from '../../shared/predict/description';
import { labElections, onTicks, type ElectionRules } from '../../shared/systems/elections';
import { systemSetting } from '../../shared/systems/measured';

/** Returns the rules by which the built-in nodes elect a leader after a crash. */
export function electionRules(cluster: ClusterDescription): ElectionRules {
  const simulated = asSimulated(cluster);
  const rulesAt = (ownRange: TimeoutRange | null): ElectionRules => ({
    ...labElections(nodeTiming(simulated, cluster.candidateTimeout, ownRange)),
    ...(cluster.transport === 'tcp' && { retransmits: true }),
    ...(cluster.blockingWrites === true && { diskStallsLeader: true, writesBeforeSending: true }),
  });
  if (!hasNodeTimeouts(cluster)) return rulesAt(null);
  return {
    ...rulesAt(null),
    ofNodes: serverIds(cluster.nodes).map((id) => rulesAt(rangeOfNode(cluster, id))),
  };
}

/** Returns the rules by which to judge whether leaders last: with ranges per node, those of the shortest range. */
export function stabilityRules(cluster: ClusterDescription): ElectionRules {
  const setting = cluster.system && systemSetting(cluster.system, cluster);
  if (setting && !('problem' in setting)) return setting.elections;
  const rules = onTicks(electionRules(atShortestRange(cluster)), cluster.timerQuantumMs);
  const commandsPerSecond = resentCommandsPerSecond(cluster);
  return {
    ...rules,
    // Lease reads alone make no leader step down.
    ...(!cluster.checkQuorum && { stepsDown: null }),
    ...(commandsPerSecond > 0 && { commandsPerSecond }),
  };
}

/** Returns the rate of the commands whose loss holds up heartbeats. A write rate that no load or user gave sends none. */
export function resentCommandsPerSecond(cluster: ClusterDescription): number {
  const { transport, loss, assumed, writesPerSecond, clientLoadPerSecond } = cluster;
  const isSent = !assumed.writesPerSecond || clientLoadPerSecond > 0;
  return transport === 'tcp' && loss > 0 && isSent ? writesPerSecond : 0;
}
