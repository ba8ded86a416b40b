import { capitalised, inSeries } from '../../../shared/basics/format';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { same } from '../../../shared/basics/same';
import type { PlayedFailure } from '../../../shared/cluster/clusterSnapshot';
import { FAILURES, type FailureName } from '../../../shared/cluster/failures';
import { faultsOfFailure, hasFaults } from '../../../shared/contract/playedFailures';
import { partitionInWords, partitionOf, partsOf, type Partition } from '../../../shared/cluster/partition';
import { innerLinksInWords, slowDisksInWords } from '../../../shared/experiment/faultWords';
import type { OwnConditions } from '../../../shared/experiment/ownConditions';
import { shortName, type Site } from '../../widgets/ring/sites';

/** Each failure's effect on the nodes that had its roles, in words. */
const EFFECTS: Readonly<Record<FailureName, (leader: string, follower: string) => string>> = {
  'leader-crash': (leader) => `${leader} is down`,
  'leader-isolated': (leader) => `${leader} has no links`,
  'leader-deaf': (leader) => `${leader} sends but receives nothing`,
  'leader-disk': (leader) => `${leader} cannot write`,
  'one-hub': (_, follower) => `only the links of ${follower} work`,
  'link-cut': (leader, follower) => `${leader} and ${follower} exchange nothing`,
  'follower-deaf': (_, follower) => `${follower} sends but receives nothing`,
  'follower-returns': (_, follower) => `${follower} is isolated for a while`,
};

/**
 * Names the played failures, as in "Deaf leader: A sends but receives nothing.", and returns the faults that they do not
 * account for. A failure is not named beside other faults of its kind, such as a further cut, which could belie its words.
 */
export function namedFailures(
  own: OwnConditions,
  nodes: readonly NodeId[],
  { failures, leader }: { readonly failures: readonly PlayedFailure[]; readonly leader: NodeId | null },
): { readonly sentences: readonly string[]; readonly others: OwnConditions } {
  const sentences: string[] = [];
  let others = own;
  for (const failure of failures) {
    const faults = faultsOfFailure(failure, nodes);
    const rest = {
      down: faults.down.length > 0 ? [] : others.down,
      slowDisks: faults.slowDisks.length > 0 ? [] : others.slowDisks,
      links: faults.links.length > 0 ? [] : others.links,
    };
    if (!hasFaults(others, faults) || countOf(others) !== countOf(faults) + countOf(rest)) continue;
    const isDeposed = leader !== failure.leader && !own.down.includes(failure.leader);
    const { title } = FAILURES[failure.name];
    const effect = EFFECTS[failure.name](nodeLetter(failure.leader), nodeLetter(failure.follower));
    sentences.push(`${isDeposed ? title.replace('leader', 'ex-leader') : title}: ${effect}.`);
    others = rest;
  }
  return { sentences, others };
}

function countOf({ down, slowDisks, links }: OwnConditions): number {
  return down.length + slowDisks.length + links.length;
}

/** States the faults of a cluster: "Partition AB / CDE. E is down.", or "A is isolated: site london is cut off." */
export function faultsAsSentence(
  { slowDisks, links, down }: OwnConditions,
  nodes: readonly NodeId[],
  sites: readonly Site[] = [],
): string {
  const partition = partitionOf(links, nodes);
  const { isolated, sides } = partsOf(partition);
  const site = cutOffSite(sites, partition);
  const cutOff = site === undefined ? '' : `: site ${shortName(site.name)} is cut off`;
  return [
    ...[stateOf(isolated, 'isolated'), partitionInWords(sides)].map((clause) => clause && clause + cutOff),
    stateOf(down, 'down'),
    slowDisksInWords(slowDisks),
    innerLinksInWords(links, partition),
  ]
    .filter((clause) => clause !== '')
    .map((clause) => `${capitalised(clause)}.`)
    .join(' ');
}

function stateOf(nodes: readonly NodeId[], state: string): string {
  if (nodes.length === 0) return '';
  return `${inSeries(nodes.map(nodeLetter))} ${nodes.length === 1 ? 'is' : 'are'} ${state}`;
}

/** Returns the smallest site whose nodes are exactly one of two sides. */
function cutOffSite(sites: readonly Site[], partition: Partition): Site | undefined {
  if (partition.length !== 2) return undefined;
  return sites
    .filter(({ nodes }) => partition.some((side) => same(side, nodes)))
    .toSorted((a, b) => a.nodes.length - b.nodes.length)[0];
}
