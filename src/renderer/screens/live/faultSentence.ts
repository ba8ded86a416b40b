import { capitalised, inSeries } from '../../../shared/basics/format';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { same } from '../../../shared/basics/same';
import { partitionInWords, partitionOf, partsOf, type Partition } from '../../../shared/cluster/partition';
import { innerLinksInWords, slowDisksInWords } from '../../../shared/experiment/faultWords';
import type { OwnConditions } from '../../../shared/experiment/ownConditions';
import { shortName, type Site } from '../../widgets/ring/sites';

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
