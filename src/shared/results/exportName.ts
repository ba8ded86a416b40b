import { inSeries } from '../basics/format';
import { slug } from '../basics/slug';
import type { Tested } from '../settings/columns';
import { nameResults } from './naming';

/** With more labels than this, a file is named after the settings that differ. */
const MOST_LABELS = 3;
const LONGEST_RUN_NAME = 60;
/** File systems allow 255 bytes, of which a name's other parts take up to 100. */
const LONGEST_SETTINGS = 150;

/** Names results for a file by what differs, and then by what they share: `150-300-ms-vs-150-500-ms-5-nodes`. */
export function resultsInName(results: readonly Tested[]): string {
  const { shared, labels, differing } = nameResults(results, ['kind']);
  const distinct = [...new Set(labels.map((parts) => parts.join(' ')))];
  const own = distinct.length > MOST_LABELS ? `by ${inSeries(differing)}` : distinct.join(' vs ');
  return slug([own, ...shared].join(' '), LONGEST_SETTINGS, '');
}

/** Returns the start of the file names of runs: their name or kind, if they share one, followed by `resultsInName`. */
export function runsInName(runs: readonly Tested[]): string {
  const settings = resultsInName(runs);
  const [name = '', ...others] = new Set(
    runs.map(({ experiment }) => slug(experiment.name, LONGEST_RUN_NAME, '')),
  );
  if (name === '' || others.length > 0) return settings;
  // A run that was imported without a name may be named after its file.
  return `-${name}-`.includes(`-${settings}-`) ? name : `${name}-${settings}`;
}
