import { existsSync } from 'node:fs';
import { readPlacesMatrix } from '../../shared/delays/placesMatrix';
import { formatPlaces, unusedRoundTrips } from '../../shared/delays/placesText';
import { SETTINGS } from '../../shared/settings/settings';
import { note } from '../io/output';
import { readFlagFile } from './flagFile';
import { settingFlags, type SettingFlag } from './settings';

const TYPED = settingFlags(({ id }) => id === 'places').places;
/** Matches `a+a+b@FILE`: the site of each node, then a file with a matrix of round-trip times. */
const WITH_SITES = /^(?<sites>[^@]+[+,][^@]+)@(?<path>.+)$/;
const TABLE_FILE = /\.(?:csv|tsv|txt|md)$/i;

/** `--places`: the nodes' sites, given inline or as a file with a matrix of round-trip times. */
export const PLACES_FLAG: SettingFlag = {
  ...TYPED,
  about: `${TYPED.about}; or a CSV matrix of round trips: FILE, or a+a+b@FILE`,
  read: (texts, name) => {
    const typed = texts.length === 1 ? texts.map((text) => asTyped(text.trim())) : texts;
    const places = TYPED.read(typed, name);
    for (const sentence of typed.flatMap(unusedRoundTrips)) note(`${name}: ${sentence}`);
    return places;
  },
};

function asTyped(text: string): string {
  const { sites, path = text } = (existsSync(text) ? undefined : WITH_SITES.exec(text)?.groups) ?? {};
  const isFile = TABLE_FILE.test(path) || (existsSync(path) && !SETTINGS.places.accepts(text));
  if (!isFile) return text;
  const nodeSites = sites?.split(/[+,]/).map((site) => site.trim());
  return formatPlaces(readFlagFile(path, 'places', (matrix) => readPlacesMatrix(matrix, nodeSites)).places);
}
