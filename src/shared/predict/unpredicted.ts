import type { Conditions } from '../experiment/conditions';
import type { Experiment } from '../experiment/experiment';
import { conditionsOfParticipants } from '../experiment/participants';
import { nonDefaultConditions } from '../settings/describe';

/**
 * What of the conditions a prediction of leader crashes leaves out, a few words each. It knows how many servers take
 * part, and takes them and their links for alike.
 *
 * @param nodes of the cluster
 */
export function unpredicted(conditions: Conditions, nodes: number): readonly string[] {
  return nonDefaultConditions({ ...conditionsOfParticipants(nodes, conditions), leader: undefined }, nodes);
}

/** Why leader crashes on real nodes are not compared with a prediction; null where they are, and for all else. */
export function whyNotCompared({ engine, kind, cluster, conditions }: Experiment): string | null {
  if (engine !== 'processes' || kind !== 'leader-crash') return null;
  const leftOut = unpredicted(conditions, cluster.nodes);
  if (leftOut.length === 0) return null;
  return `Not compared with a prediction, because the model does not cover these conditions: ${leftOut.join(', ')}.`;
}
