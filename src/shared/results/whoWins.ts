import { inSeries, percent } from '../basics/format';
import { nodeLetter, type NodeId } from '../basics/ids';
import { preferredNodes } from '../cluster/nodeTimeouts';
import { siteOf } from '../delays/places';
import type { Experiment } from '../experiment/experiment';
import { settingsOf } from '../experiment/liveSettings';
import { possibleLeaders } from '../experiment/participants';
import type { RunSummary } from './runStatistics';
import { winnersOf, type Winner } from './wins';

/** This file says who wins elections, in the words that the window, the terminal and reports share. */

export const WINS_ABOUT =
  'Shares of all elections of a new leader. A node cannot win the election after its own crash, so a node that always wins when it can has about 50%.';

export interface WinShare {
  /** A node's letter or a site's name. */
  readonly name: string;
  readonly won: number;
  /** The share of all elections in whole percent, such as "50%". It is rounded so that the shares add up. */
  readonly percent: string;
}

export interface NodeShare extends WinShare {
  readonly node: NodeId;
}

export interface WinGroup extends WinShare {
  readonly nodes: readonly NodeShare[];
}

export interface WhoWins {
  /** The sentence on the nodes with the shortest range, or null if all have the same range. */
  readonly preference: string | null;
  /** Number of trials that elected a new leader. */
  readonly elections: number;
  readonly hasSites: boolean;
  /** One group for each site, or without sites for each node. */
  readonly groups: readonly WinGroup[];
}

type Subject = Pick<Experiment, 'kind' | 'cluster' | 'conditions'>;

interface Wording {
  readonly isPredicted?: boolean;
  /** Maps the experiment's node numbers to those that the reader knows. */
  readonly idOf?: (node: NodeId) => NodeId;
}

/** Most preferred nodes that the sentence names. */
const MOST_NAMED = 4;

/** Returns who wins, or null if all nodes and links are alike or no trial elected a new leader. */
export function whoWins(
  subject: Subject,
  { wins = [] }: Pick<RunSummary, 'wins'>,
  { isPredicted = false, idOf = (node) => node }: Wording = {},
): WhoWins | null {
  const winners = winnersOf(subject, { wins });
  const elections = wonBy(winners);
  if (elections === 0) return null;
  const { places } = subject.cluster;
  const letterOf = (node: NodeId) => nodeLetter(idOf(node));
  const groupOf = ({ node }: Winner) => (places ? siteOf(places, node) : letterOf(node));
  const members = [...new Set(winners.map(groupOf))].map((name) => {
    const own = winners.filter((winner) => groupOf(winner) === name);
    return { name, won: wonBy(own), own };
  });
  const groups = apportioned(members, elections, 100).map(({ name, won, percent, points, own }) => {
    const counts = own.map(({ node, share }) => ({ node: idOf(node), won: share.successes }));
    const nodes = apportioned(counts, elections, points).map(({ node, won, percent }) => ({
      name: nodeLetter(node),
      node,
      won,
      percent,
    }));
    return { name, won, percent, nodes };
  });

  const preferred = preferredNodes(settingsOf(subject));
  const mayLead = possibleLeaders(subject.cluster.nodes, subject.conditions);
  const standing = winners.filter(
    ({ node, share }) => preferred.includes(node) && (share.successes > 0 || mayLead.includes(node)),
  );
  // Each trial counts for every node but its old leader, and a cold start has none.
  const chances = wins.reduce((sum, { trials }) => sum + trials, 0);
  const trials = Math.round(chances / Math.max(1, wins.length - (subject.kind === 'cold-start' ? 0 : 1)));
  const preference =
    preferred.length === 0
      ? null
      : standing.length === 0
        ? `${namesOf(preferred.map(letterOf), 'and')} ${isPredicted ? 'cannot' : 'could not'} stand, despite the shortest range`
        : `${namesOf(
            standing.map(({ node }) => letterOf(node)),
            'or',
          )} ${successOf(standing, { trials, elections }, isPredicted)}`;
  return { preference, elections, hasSites: Boolean(places), groups };
}

/** Formats the shares as `A 50% · B 50%`, or with sites as `us-east 100% (A 50%, D 50%) · london 0% (B, C)`. */
export function sharesInWords({ groups, hasSites }: WhoWins): string {
  return groups
    .map((group) => `${group.name} ${group.percent}${hasSites ? ` (${nodesInWords(group)})` : ''}`)
    .join(' · ');
}

/** Lists a site's nodes, with their shares unless the site's own share implies them. */
export function nodesInWords({ won, nodes }: WinGroup): string {
  const isImplied = won === 0 || nodes.length === 1;
  return nodes.map(({ name, percent }) => (isImplied ? name : `${name} ${percent}`)).join(', ');
}

function wonBy(winners: readonly Winner[]): number {
  return winners.reduce((sum, { share }) => sum + share.successes, 0);
}

/** Divides `total` percentage points among the parts by the largest remainder. Only no win at all reads 0%. */
function apportioned<T extends { readonly won: number }>(
  parts: readonly T[],
  elections: number,
  total: number,
): (T & { readonly points: number; readonly percent: string })[] {
  const floorOf = ({ won }: T) => Math.floor((100 * won) / elections);
  const remainderOf = ({ won }: T) => (100 * won) % elections;
  const spare = parts.reduce((left, part) => left - floorOf(part), total);
  const raised = parts.toSorted((a, b) => remainderOf(b) - remainderOf(a)).slice(0, spare);
  return parts.map((part) => {
    const points = floorOf(part) + (raised.includes(part) ? 1 : 0);
    if (points === 0 && part.won > 0) return { ...part, points, percent: '<1%' };
    return { ...part, points, percent: points === 100 && part.won < elections ? '>99%' : `${points}%` };
  });
}

function namesOf(letters: readonly string[], word: 'and' | 'or'): string {
  if (letters.length <= MOST_NAMED) return inSeries(letters, word);
  return `${word === 'or' ? 'One of the' : 'The'} ${letters.length} preferred nodes`;
}

/** Says how often the preferred nodes win. Only one node leads at a time, so of several, one can always stand. */
function successOf(
  standing: readonly Winner[],
  { trials, elections }: { readonly trials: number; readonly elections: number },
  isPredicted: boolean,
): string {
  const only = standing.length === 1 ? standing[0] : undefined;
  const [won, chances] = [wonBy(standing), only?.share.n ?? trials];
  const rounded = percent(won / chances);
  const share = won < chances && rounded === '100%' ? '>99.9%' : rounded;
  // A trial elects no new leader if it reaches the time cap, or if a paused leader keeps its place.
  const counted = elections < trials ? 'trials' : 'elections';
  const basis = only ? `the ${counted} in which it ${isPredicted ? 'can' : 'could'} stand` : `all ${counted}`;
  return `${isPredicted ? 'is predicted to win' : 'won'} ${share} of ${basis}`;
}
