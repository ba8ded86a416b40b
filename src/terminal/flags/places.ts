import { existsSync } from 'node:fs';
import { LabError } from '../../shared/basics/errors';
import { filesInUse } from '../../shared/delays/linkFiles';
import { readPlacesMatrix } from '../../shared/delays/placesMatrix';
import { formatPlaces, PAIR_START, parsePlaces, unusedRoundTrips } from '../../shared/delays/placesText';
import { SETTINGS } from '../../shared/settings/settings';
import { textWithFilesRead, type ReadDelays } from '../../shared/sweep/namedFiles';
import { QUOTE_LISTS, type Flag } from '../commandLine/flag';
import { note } from '../io/output';
import { fileReader, type GivenText } from './delay';
import { readFlagFile } from './flagFile';
import { settingFlags } from './settings';

const TYPED = settingFlags(({ id }) => id === 'places').places;
/** Matches `a+a+b@FILE`: the site of each node, then a file with a matrix of round-trip times. */
const WITH_SITES = /^(?<sites>[^@]+[+,][^@]+)@(?<path>.+)$/;
const TABLE_FILE = /\.(?:csv|tsv|txt|md)$/i;

/** `--places`: the nodes' sites, with round-trip times inline, in a file per pair, or in a file with a matrix. */
export const PLACES_FLAG: Flag<GivenText | undefined> = {
  ...TYPED,
  about: `${TYPED.about}; a ping file per pair: a:b=empirical:FILE; or a CSV matrix of round trips: FILE, or a+a+b@FILE`,
  absent: undefined,
  read: (texts, name) => {
    const { read, files } = fileReader();
    const text = placesIn(texts, name, read);
    return text === undefined ? undefined : { text, files: filesInUse(files, parsePlaces(text)) };
  },
};

function placesIn(texts: readonly string[], name: string, read: ReadDelays): string | undefined {
  texts.forEach(refuseSpacedSites);
  const typed = texts.length === 1 ? texts.map((text) => asTyped(text.trim(), name, read)) : texts;
  const places = TYPED.read(typed, name);
  for (const sentence of typed.flatMap(unusedRoundTrips)) note(`${name}: ${sentence}`);
  return places;
}

/** A site's name may contain spaces, so `a b c` cannot be read as three sites. */
function refuseSpacedSites(text: string): void {
  const [sites = ''] = text.trim().split('@');
  if (!sites.includes(' ') || /[+,]/.test(sites) || TABLE_FILE.test(sites) || existsSync(text)) return;
  throw new LabError('bad-argument', `--places names only one site, "${sites}". ${QUOTE_LISTS}`);
}

function asTyped(text: string, name: string, read: ReadDelays): string {
  const withSamples = textWithFilesRead(text, read, 'places');
  // An error quotes the text as it was typed, without the samples.
  if (withSamples !== text && SETTINGS.places.accepts(withSamples)) return withSamples;
  const { sites, path = text } = (existsSync(text) ? undefined : WITH_SITES.exec(text)?.groups) ?? {};
  const isFile = TABLE_FILE.test(path) || (existsSync(path) && !SETTINGS.places.accepts(text));
  if (!isFile) return text;
  if (!existsSync(path) && new RegExp(PAIR_START).test(path))
    throw new LabError(
      'bad-argument',
      `${name}: write each pair as a:b=MS or a:b=empirical:FILE, with commas between them; got "${text}".`,
    );
  const nodeSites = sites?.split(/[+,]/).map((site) => site.trim());
  return formatPlaces(readFlagFile(path, 'places', (matrix) => readPlacesMatrix(matrix, nodeSites)).places);
}
