import { duration, inSeries } from '../basics/format';
import { majorityOf, nodeLetter, type NodeId } from '../basics/ids';
import { medianOf } from '../delays/delayTail';
import { linkTable, runningNodes } from '../delays/places';
import { hasNodeTimeouts, preferredNodes, rangeOfNode } from './nodeTimeouts';
import type { ClusterSettings } from './settings';

/**
 * This file finds ranges per node that do not work with CheckQuorum or lease reads, where a voter ignores every
 * candidate until its own minimum timeout has passed since it last heard the leader.
 */

/** The share of a candidate's timeouts that must come too early for a majority before that is worth a warning. */
const NOTABLE = 0.1;
/** Most nodes that a sentence names. */
const MOST_NAMED = 4;

export interface WithheldVotes {
  /** The voters whose minimum is at least `untilMs`. */
  readonly voters: readonly NodeId[];
  /** The minimum timeout of the voter that completes a majority. */
  readonly untilMs: number;
  /** The nodes that stand before they can have a majority. */
  readonly candidates: readonly NodeId[];
}

/** Returns the votes that the first candidate needs after some leader's crash but cannot get yet, or null. */
export function withheldVotes(settings: ClusterSettings, down: readonly NodeId[] = []): WithheldVotes | null {
  if (!hasNodeTimeouts(settings) || !(settings.checkQuorum || settings.leaseReads === true)) return null;
  const running = runningNodes({ nodes: settings.nodes, down }, 0);
  const linkMs = linkTable(settings, medianOf);
  const minOf = (node: NodeId): number => rangeOfNode(settings, node).minMs;
  const sumOf = (node: NodeId): number => minOf(node) + rangeOfNode(settings, node).maxMs;
  const held = running.flatMap((leader) => {
    const survivors = running.filter((node) => node !== leader);
    const first = survivors.filter((node) => sumOf(node) === Math.min(...survivors.map(sumOf)));
    return first.flatMap((candidate) => {
      // The candidate's timeout at which its request reaches a voter just as that voter's minimum has passed.
      const opensMs = (voter: NodeId): number =>
        minOf(voter) + linkMs(leader, voter) - linkMs(leader, candidate) - linkMs(candidate, voter);
      const voters = survivors.filter((node) => node !== candidate).sort((a, b) => opensMs(a) - opensMs(b));
      const needed = voters[majorityOf(settings.nodes) - 2];
      const { minMs, maxMs } = rangeOfNode(settings, candidate);
      if (needed === undefined || minOf(needed) <= minMs) return [];
      return opensMs(needed) - minMs > NOTABLE * (maxMs - minMs) ? { candidate, untilMs: minOf(needed) } : [];
    });
  });
  if (held.length === 0) return null;
  const untilMs = Math.max(...held.map((one) => one.untilMs));
  const voters = running.filter((node) => minOf(node) >= untilMs);
  const candidates = running.filter((node) => held.some(({ candidate }) => candidate === node));
  return { voters, untilMs, candidates };
}

interface Wording {
  /** Maps a node's number in the settings to the one that the reader knows. */
  readonly idOf?: (node: NodeId) => NodeId;
  /** The system whose members these are. Undefined for the built-in nodes. */
  readonly system?: string | undefined;
}

/** Says whose votes come late, and what that does to a failover and a preference. */
export function withheldVotesInWords(
  { voters, untilMs, candidates }: WithheldVotes,
  settings: ClusterSettings,
  { idOf = (node) => node, system }: Wording = {},
): string {
  const namesOf = (nodes: readonly NodeId[]): string =>
    nodes.length > MOST_NAMED
      ? `${nodes.length} nodes`
      : inSeries(nodes.map((node) => nodeLetter(idOf(node))));
  const rule = system ? `In ${system}` : `With ${settings.checkQuorum ? 'CheckQuorum' : 'lease reads'}`;
  const isEqual = voters.every((node) => rangeOfNode(settings, node).minMs === untilMs);
  const [ignore, their] = voters.length === 1 ? ['ignores', 'its'] : ['ignore', 'their'];
  const isDefeated = candidates.some((node) => preferredNodes(settings).includes(node));
  return `${rule}, ${namesOf(voters)} ${ignore} every candidate until ${their} own minimum timeout has passed (${duration(untilMs)}${isEqual ? '' : ' or more'}). A failover that needs ${their} vote waits that long${isDefeated ? `, and ${namesOf(candidates)} may lose despite standing first` : ''}.`;
}

/** The remedy for the built-in nodes, if no ranges are at hand. */
export const SAME_MINIMUM =
  'Give every node the same minimum, and the nodes that should lead a much lower maximum.';

/** Returns the warning on withheld votes with its remedy, or null if none are withheld. */
export function withheldVotesWarning(settings: ClusterSettings, down?: readonly NodeId[]): string | null {
  const withheld = withheldVotes(settings, down);
  return withheld && `${withheldVotesInWords(withheld, settings)} ${SAME_MINIMUM}`;
}
