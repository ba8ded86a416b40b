import { same } from '../basics/same';
import { DEFAULT_CONDITIONS, type Conditions } from '../experiment/conditions';
import { IDEAL } from '../experiment/environment';
import type { Experiment } from '../experiment/experiment';
import { conditionsOfParticipants } from '../experiment/participants';
import { nonDefaultConditions } from '../settings/describe';
import type { ClusterDescription } from './description';

/** The settings that the Raft core simulates, and the failover model does not. */
const CORE_ONLY = [
  ...(['ownLatency', 'reaction', 'clockDriftPpm', 'lossBursts', 'extraEntries'] as const),
  ...(['crashOffset', 'slowDisks', 'links', 'timeline'] as const),
];
export type CoreOnly = (typeof CORE_ONLY)[number];

const DEFAULTS = { ...IDEAL, ...DEFAULT_CONDITIONS };

export function hasCoreOnlySetting(cluster: ClusterDescription): boolean {
  return CORE_ONLY.some((key) => !same(cluster[key], DEFAULTS[key]));
}

/** Lists the faults of single disks and links, as short phrases. */
export function unequalParts({ nodes, slowDisks, links }: ClusterDescription): readonly string[] {
  return nonDefaultConditions({ slowDisks, links }, nodes);
}

/**
 * Lists the conditions that a leader-crash prediction ignores, as short phrases. The model accounts for the participating
 * servers, their sites and their ranges, but not for single disks or links.
 *
 * @param nodes the cluster size
 */
export function unpredicted(conditions: Conditions, nodes: number): readonly string[] {
  const ofParticipants = conditionsOfParticipants(nodes, conditions);
  const covered = { leader: undefined, nodeTimeouts: [], candidateTimeout: null };
  return nonDefaultConditions({ ...ofParticipants, ...covered }, nodes);
}

/** Explains why a leader-crash run on real nodes is not compared with a prediction. Null for all other runs. */
export function whyNotCompared({ engine, kind, cluster, conditions }: Experiment): string | null {
  if (engine !== 'processes' || kind !== 'leader-crash') return null;
  const leftOut = unpredicted(conditions, cluster.nodes);
  if (leftOut.length === 0) return null;
  return `Not compared with a prediction, because the model does not cover these conditions: ${leftOut.join(', ')}.`;
}
