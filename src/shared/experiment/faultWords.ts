import { plural } from '../basics/format';
import { nodeLetter, type NodeId } from '../basics/ids';
import { conditionsInWords } from '../cluster/linkConditions';
import { partitionInWords, partitionOf, type Partition } from '../cluster/partition';
import { delayInShort } from '../delays/delayWords';
import type { OwnConditions } from './ownConditions';

/** Maximum number of links with equal conditions to list by name. More are shown as a count. */
const MOST_NAMED_LINKS = 3;

export function slowDisksInWords(slowDisks: OwnConditions['slowDisks']): string {
  return slowDisks
    .map(({ node, delay }) => `${nodeLetter(node)} writes in ${delayInShort(delay)}`)
    .join(', ');
}

export function downInWords(down: readonly NodeId[]): string {
  return `${down.map(nodeLetter).join(', ') || 'none'} down`;
}

/** Describes the links within the sides of a partition: `B→C cut, 8 links loss 10%`. */
export function innerLinksInWords(links: OwnConditions['links'], partition: Partition): string {
  const alike = new Map<string, string[]>();
  for (const { from, to, cut, ...own } of links) {
    if (!partition.some((side) => side.includes(from) && side.includes(to))) continue;
    const words = listed([cut ? 'cut' : '', conditionsInWords(own)]);
    alike.set(words, [...(alike.get(words) ?? []), `${nodeLetter(from)}→${nodeLetter(to)}`]);
  }
  return listed(
    [...alike].map(([words, which]) =>
      `${which.length > MOST_NAMED_LINKS ? plural(which.length, 'link') : which.join(', ')} ${words}`.trim(),
    ),
  );
}

/** Summarises link conditions: `A isolated, partition BC / DE, B→C cut`. */
export function linksInWords(links: OwnConditions['links'], nodes: readonly NodeId[]): string {
  if (links.length === 0) return '';
  const partition = partitionOf(links, nodes);
  return listed([partitionInWords(partition), innerLinksInWords(links, partition)]);
}

/** Describes faults, such as "A isolated, E down", or returns null if there are none. */
export function faultsInWords(
  { slowDisks, links, down }: OwnConditions,
  nodes: readonly NodeId[],
): string | null {
  const phrases = [
    slowDisksInWords(slowDisks),
    linksInWords(links, nodes),
    down.length > 0 ? downInWords(down) : '',
  ];
  return listed(phrases) || null;
}

function listed(phrases: readonly string[]): string {
  return phrases.filter((phrase) => phrase !== '').join(', ');
}
