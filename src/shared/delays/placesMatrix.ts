import { MAX_MATRIX_ROWS, tooMany } from '../basics/limits';
import { inSeries, plural } from '../basics/format';
import { numberFormatOf, withDecimalPoint } from '../basics/numberFormat';
import { durationMs, plainNumber } from '../basics/quantity';
import { delimiterOf, isRule, rowsOf, type TableRow } from '../basics/table';
import { LONGEST_DELAY_MS } from './distribution';
import { refusal, SHAPE, sitesIn } from './matrixSites';
import { unitInCaption, unitsOfColumns, withoutUnit } from './matrixUnits';
import { pairsOf, roundTripOf, tableOf, type Places, type RoundTrip } from './places';
import { completedPlaces } from './placesText';

const EMPTY = /^(?:[-–—x*]?|n\/?a|nan|null)$/i;

export interface PlacesFile {
  readonly places: Places;
  /** A description of how the file was interpreted, shown to the user. */
  readonly readAs: string;
}

/**
 * Parses a matrix of round-trip times between sites. One triangle is enough; an empty cell or 0 means no value.
 *
 * @param nodeSites the site of each node, as a label or as words that only one label contains; defaults to one node
 *   per label
 * @throws LabError `bad-file`
 */
export function readPlacesMatrix(text: string, nodeSites?: readonly string[]): PlacesFile {
  const { columns, rows, caption, delimiter } = matrixIn(text);
  const { sites, from, to, found } = sitesIn(columns, rows, nodeSites);
  const isOneWay = /one.?way/i.test(caption);
  const captionUnit = unitInCaption(caption);
  const columnUnits = unitsOfColumns(columns.cells);
  const plain = numberFormatOf(
    rows.flatMap(({ cells }) => cells.slice(1)).filter((cell) => cell !== '0'),
    { delimiter },
  );
  const units = new Set<string>();
  // The cells of other sites are checked too: one that is no time can mean that the columns are shifted.
  const given = rows.flatMap(({ line, cells: [, ...cells] }, row) =>
    cells.flatMap((cell, column): RoundTrip[] => {
      if (EMPTY.test(cell)) return [];
      if (column >= to.length)
        throw refusal(`Line ${line} has "${cell}" in a column without a site. ${SHAPE}`);
      const [a, b, unit] = [from[row], to[column], columnUnits[column] ?? captionUnit];
      const ms = msIn(plain(cell, line), line, unit?.ms ?? 1) * (isOneWay ? 2 : 1);
      if (ms === 0 || a === undefined || b === undefined) return [];
      if (isBareNumber(cell))
        units.add(unit === undefined ? 'assumed to be ms' : `in ${unit.name}, as the file says`);
      return [[a, b, { kind: 'fixed', ms: Math.min(LONGEST_DELAY_MS, ms) }]];
    }),
  );
  const roundTrips = tableOf(given);
  requireRoundTrips(sites, roundTrips);
  const places = completedPlaces(sites, roundTrips);
  const asymmetric = pairsOf(sites).filter(([a, b]) => {
    return JSON.stringify(roundTripOf(places, a, b)) !== JSON.stringify(roundTripOf(places, b, a));
  });
  const clauses = [
    [`round trips between ${inSeries([...new Set(sites)])}`, ...units].join(', '),
    isOneWay && 'the values are one-way and were doubled',
    ...found,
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
  // The header is the first row that contains a name with which a later row begins.
  const lastRows = new Map(
    written.map(({ cells }, i) => [comparable(cells.find((cell) => cell !== '') ?? ''), i]),
  );
  const begins = (name: string, below: number): boolean => (lastRows.get(comparable(name)) ?? -1) > below;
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
  const title = written.slice(0, at).map(({ cells }) => cells.filter((cell) => cell !== '').join(', '));
  return {
    columns: { line: header.line, cells: hasCorner ? names.slice(1) : names },
    rows,
    caption: [...title, hasCorner ? names[0] : ''].join('\n'),
    delimiter,
  };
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

function requireRoundTrips(sites: readonly string[], roundTrips: Places['roundTrips']): void {
  const [a, b] = pairsOf(sites).find(([x, y]) => x !== y && roundTripOf({ roundTrips }, x, y) === null) ?? [];
  if (a !== undefined)
    throw refusal(
      `There is no round trip between ${a} and ${b}. Fill in one of their cells, or check their names.`,
    );
}
