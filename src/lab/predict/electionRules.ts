import { serverIds } from '../../shared/basics/ids';
import { atShortestRange, hasNodeTimeouts, rangeOfNode } from '../../shared/cluster/nodeTimeouts';
import { nodeTiming, type TimeoutRange } from '../../shared/cluster/settings';
import { stating, type TraitKey, type Traits } from '../../shared/cluster/traits';
import { asSimulated, type ClusterDescription } from '../../shared/predict/description';
import { labElections, onTicks, type ElectionRules } from '../../shared/systems/elections';
import { systemSetting } from '../../shared/systems/measured';

/** Returns the rules by which the built-in nodes elect a leader after a crash. */
export function electionRules(cluster: ClusterDescription): ElectionRules {
  const simulated = asSimulated(cluster);
  const rulesAt = (ownRange: TimeoutRange | null): ElectionRules => ({
    ...labElections(nodeTiming(simulated, cluster.candidateTimeout, ownRange)),
    ...rulesOfTraits(cluster),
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
  return {
    ...rules,
    // Lease reads alone make no leader step down.
    ...(!cluster.checkQuorum && { stepsDown: null }),
    ...rulesOfLoad(cluster),
  };
}

/** Returns a cluster's `stabilityRules` for nodes that also have these traits. */
export function rulesWith(
  traits: readonly TraitKey[],
  rules: ElectionRules,
  cluster: ClusterDescription,
): ElectionRules {
  if (traits.length === 0) return rules;
  const varied = { ...cluster, ...stating(traits, true) };
  return { ...rules, ...rulesOfTraits(varied), ...rulesOfLoad(varied) };
}

function rulesOfTraits({ transport, blockingWrites }: Traits): Partial<ElectionRules> {
  return {
    ...(transport === 'tcp' && { retransmits: true }),
    ...(blockingWrites === true && { diskStallsLeader: true, writesBeforeSending: true }),
  };
}

/** Over TCP, a lost command holds up heartbeats too. */
function rulesOfLoad(cluster: ClusterDescription): Partial<ElectionRules> {
  const { transport, loss, writesPerSecond } = cluster;
  const isResent = transport === 'tcp' && loss > 0 && writesPerSecond > 0 && sendsWrites(cluster);
  return isResent ? { commandsPerSecond: writesPerSecond } : {};
}

/** Whether the writes travel as commands. A write rate that no load or user gave sends none. */
export function sendsWrites({ assumed, clientLoadPerSecond }: ClusterDescription): boolean {
  return !assumed.writesPerSecond || clientLoadPerSecond > 0;
}
