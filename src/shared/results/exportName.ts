import { plural, rangeInWords } from '../basics/format';
import { slug } from '../basics/slug';
import type { Experiment } from '../experiment/experiment';

const MOST_RANGES = 3;
const LONGEST_RUN_NAME = 60;

/** Names experiments by what they have in common, and by their ranges: `5-nodes-150-300-ms-vs-150-500-ms`. */
export function clustersInName(experiments: readonly Experiment[]): string {
  const distinct = (words: (experiment: Experiment) => string) => [...new Set(experiments.map(words))];
  const common = [
    distinct(({ system }) => system ?? ''),
    distinct(({ cluster }) => plural(cluster.nodes, 'node')),
  ].filter(({ length }) => length === 1);
  const ranges = distinct(({ cluster }) => rangeInWords(cluster));
  const named = ranges.length > MOST_RANGES ? plural(ranges.length, 'range') : ranges.join(' vs ');
  return slug([...common.flat(), named].join(' '), Infinity, '');
}

/** Returns the start of the file names of runs: their name, if they share one, followed by `clustersInName`. */
export function runsInName(experiments: readonly Experiment[]): string {
  const clusters = clustersInName(experiments);
  const [name = '', ...others] = new Set(experiments.map((one) => slug(one.name, LONGEST_RUN_NAME, '')));
  if (name === '' || others.length > 0) return clusters;
  // An imported run is named after its file.
  return `-${name}-`.includes(`-${clusters}-`) ? name : `${name}-${clusters}`;
}
