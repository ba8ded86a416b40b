import { MAX_MATRIX_ROWS, tooMany } from '../basics/limits';
import { LabError } from '../basics/errors';
import { inSeries, plural } from '../basics/format';
import { MAX_NODES } from '../basics/ids';
import { numberFormatOf, withDecimalPoint } from '../basics/numberFormat';
import { durationMs, plainNumber } from '../basics/quantity';
import { delimiterOf, isRule, rowsOf, type TableRow } from '../basics/table';
import { LONGEST_DELAY_MS } from './distribution';
import { isSite, pairsOf, roundTripOf, tableOf, type Places, type RoundTrip } from './places';
import { completedPlaces } from './placesText';
import { isSummaryLabel } from './summaryRows';
import { timeHeaderOf } from './timeColumn';

const EMPTY = /^(?:[-–—x*]?|n\/?a|nan|null)$/i;
/** Matches a bracketed unit after a site name, as in `london (ms)`. */
const UNIT_SUFFIX = /[[(][^\])]{0,20}[\])]$/;
const SHAPE = 'The first row and the first column name the sites, and each other cell is a round trip.';

export interface PlacesFile {
  readonly places: Places;
  /** A description of how the file was interpreted, shown to the user. */
  readonly readAs: string;
}

/**
 * Parses a matrix of round-trip times between sites. One triangle is enough; an empty cell or 0 means no value.
 *
 * @param nodeSites the site of each node; defaults to one node per site in the matrix
 * @throws LabError `bad-file`
 */
export function readPlacesMatrix(text: string, nodeSites?: readonly string[]): PlacesFile {
  const { columns, rows, caption, delimiter } = matrixIn(text);
  const known = new Map<string, string>();
  const siteIn = (cell: string, line: number): string => {
    const name = withoutUnit(cell);
    if (!isSite(name) || durationMs(name) !== null) {
      throw refusal(
        `Line ${line} has "${name.slice(0, 50)}" instead of a site name, which must not be a number and must have 1 to 40 characters without + @ : = or a comma. ${SHAPE}`,
      );
    }
    if (isSummaryLabel(name))
      throw refusal(
        `Line ${line} has "${name}", which is not a site. Remove that row or column, or rename it.`,
      );
    if (!known.has(name.toLowerCase())) known.set(name.toLowerCase(), name);
    return known.get(name.toLowerCase()) ?? name;
  };
  const from = rows.map(({ line, cells: [name = ''] }) => siteIn(name, line));
  const to = columns.cells.map((name) => siteIn(name, columns.line));
  refuseRepeats(from, 'rows');
  refuseRepeats(to, 'columns');
  const isOneWay = /one.?way/i.test(caption);
  const captionUnitMs = timeHeaderOf(caption.replaceAll(/\bUS\b|\bus-\w+/g, '')).unitMs;
  const plain = numberFormatOf(
    rows.flatMap(({ cells }) => cells.slice(1)).filter((cell) => cell !== '0'),
    { delimiter },
  );
  const given = rows.flatMap(({ line, cells: [, ...cells] }, row) =>
    cells.flatMap((cell, column): RoundTrip[] => {
      if (EMPTY.test(cell)) return [];
      const [a = '', b] = [from[row], to[column]];
      if (b === undefined) throw refusal(`Line ${line} has "${cell}" in a column without a site. ${SHAPE}`);
      const unitMs = unitOf(columns.cells[column] ?? '') ?? captionUnitMs ?? 1;
      const ms = msIn(plain(cell, line), line, unitMs) * (isOneWay ? 2 : 1);
      return ms === 0 ? [] : [[a, b, { kind: 'fixed', ms: Math.min(LONGEST_DELAY_MS, ms) }]];
    }),
  );
  // Combine both lists of sites: a triangular matrix may omit the first site from its rows or from its columns.
  const all = [...new Set(to.includes(from[0] ?? '') ? [...to, ...from] : [...from, ...to])];
  const sites = nodeSites?.map((site) => known.get(site.toLowerCase()) ?? unknownSite(site, all)) ?? all;
  const roundTrips = tableOf(given);
  checkSites(sites, roundTrips);
  const places = completedPlaces(sites, roundTrips);
  const asymmetric = pairsOf(sites).filter(([a, b]) => {
    return JSON.stringify(roundTripOf(places, a, b)) !== JSON.stringify(roundTripOf(places, b, a));
  });
  const hasUnit = captionUnitMs !== null || columns.cells.some((name) => unitOf(name) !== null);
  const isBare = !hasUnit && rows.some(({ cells }) => cells.slice(1).some((cell) => isBareNumber(cell)));
  const clauses = [
    `round trips between ${inSeries([...new Set(sites)])}${isBare ? ', assumed to be ms' : ''}`,
    isOneWay && 'the values are one-way and were doubled',
    asymmetric.length > 0 &&
      `the two directions differ for ${plural(asymmetric.length, 'pair')}, so each uses half of the value in its sender's row`,
  ];
  return { places, readAs: clauses.filter((clause) => clause !== false).join('; ') };
}

interface Matrix {
  /** The header row, without its corner cell. */
  readonly columns: TableRow;
  readonly rows: readonly TableRow[];
  /** The text of the title rows and the corner cell, which may state the unit. */
  readonly caption: string;
  readonly delimiter: string;
}

function matrixIn(text: string): Matrix {
  const delimiter = delimiterOf(text);
  const written = rowsOf(text, delimiter).filter(({ cells }) => !cells.every(isRule));
  if (written.length > MAX_MATRIX_ROWS) throw tooMany('The file', MAX_MATRIX_ROWS, 'rows');
  if (written.some(({ cells }) => cells.findLastIndex((cell) => cell !== '') >= MAX_MATRIX_ROWS))
    throw tooMany('The file', MAX_MATRIX_ROWS, 'columns');
  // The header is the first row that contains a name with which a later row begins.
  const firstNames = written.map(({ cells }) => comparable(cells.find((cell) => cell !== '') ?? ''));
  const begins = (name: string, below: number): boolean => firstNames.includes(comparable(name), below + 1);
  const at = Math.max(
    0,
    written.findIndex(({ cells }, i) => cells.some((cell) => cell !== '' && begins(cell, i))),
  );
  const [header, ...body] = written.slice(at).filter(({ cells }, i) => i === 0 || !cells[0]?.startsWith('#'));
  if (header === undefined || body.length === 0 || header.cells.length < 2)
    throw refusal(
      `This is not a round-trip matrix. ${SHAPE} Separate cells with commas, semicolons or tabs.`,
    );
  const margin = Math.min(...body.map(({ cells }) => cells.findIndex((cell) => cell !== '')));
  const rows = body.map(({ line, cells }) => ({ line, cells: cells.slice(margin) }));
  const names = header.cells.slice(margin, header.cells.findLastIndex((cell) => cell !== '') + 1);
  const hasCorner = !begins(names[0] ?? '', at);
  const title = written.slice(0, at).flatMap(({ cells }) => cells);
  return {
    columns: { line: header.line, cells: hasCorner ? names.slice(1) : names },
    rows,
    caption: [...title, hasCorner ? names[0] : ''].join(' '),
    delimiter,
  };
}

function unitOf(name: string): number | null {
  const suffix = UNIT_SUFFIX.exec(name)?.[0].trim().slice(1, -1) ?? '';
  return /^\p{L}+$/u.test(suffix) && suffix !== 'US' ? timeHeaderOf(suffix).unitMs : null;
}

function withoutUnit(name: string): string {
  return unitOf(name) === null ? name : name.replace(UNIT_SUFFIX, '').trimEnd();
}

function comparable(name: string): string {
  return withoutUnit(name).toLowerCase();
}

function isBareNumber(cell: string): boolean {
  return (plainNumber(withDecimalPoint(cell)) ?? 0) > 0;
}

function msIn(cell: string, line: number, unitMs: number): number {
  const ms = durationMs(cell, unitMs);
  if (ms !== null && ms <= LONGEST_DELAY_MS) return ms;
  throw refusal(
    `Line ${line} has "${cell.slice(0, 40)}" instead of a round trip: expected a time from 0 to ${LONGEST_DELAY_MS} ms. ${SHAPE}`,
  );
}

function refuseRepeats(names: readonly string[], of: string): void {
  const repeated = names.find((name, at) => names.indexOf(name) !== at);
  if (repeated !== undefined) throw refusal(`Two ${of} are named ${repeated}. ${SHAPE}`);
}

function unknownSite(site: string, all: readonly string[]): never {
  throw refusal(`There is no site ${site}. Available sites: ${inSeries(all)}.`);
}

function checkSites(sites: readonly string[], roundTrips: Places['roundTrips']): void {
  if (sites.length < 2 || sites.length > MAX_NODES) {
    throw refusal(
      `There are ${plural(sites.length, 'site')}, but a cluster has 2 to ${MAX_NODES} nodes. Specify the site of each node, as in a+a+b@FILE.`,
    );
  }
  const [a, b] = pairsOf(sites).find(([x, y]) => x !== y && roundTripOf({ roundTrips }, x, y) === null) ?? [];
  if (a !== undefined)
    throw refusal(
      `There is no round trip between ${a} and ${b}. Fill in one of their cells, or check their names.`,
    );
}

function refusal(message: string): LabError {
  return new LabError('bad-file', message);
}
