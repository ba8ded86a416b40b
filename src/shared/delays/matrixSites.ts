import { LabError } from '../basics/errors';
import { inSeries, plural } from '../basics/format';
import { MAX_NODES } from '../basics/ids';
import { durationMs } from '../basics/quantity';
import type { TableRow } from '../basics/table';
import { withoutUnit } from './matrixUnits';
import { isSite } from './places';
import { isSummaryLabel } from './summaryRows';

/** This file finds the nodes' sites among the labels of a matrix. */

/** Matches an availability zone such as `1d`, which is not a day. */
const ZONE = /^\d+[dhm]$/i;
const MOST_LISTED = 10;
export const SHAPE =
  'The first row and the first column name the sites, and each other cell is a round trip.';

interface ChosenSites {
  /** The site of each node. */
  readonly sites: readonly string[];
  /** The site of each row and of each column, or undefined if no node is there. */
  readonly from: readonly (string | undefined)[];
  readonly to: readonly (string | undefined)[];
  /** A clause for each site that was chosen by a part of its label. That part becomes its name. */
  readonly found: readonly string[];
}

export function sitesIn(
  columns: TableRow,
  rows: readonly TableRow[],
  nodeSites?: readonly string[],
): ChosenSites {
  const ofRows = rows.map(({ line, cells: [cell = ''] }) => ({ line, label: withoutUnit(cell) }));
  const ofColumns = columns.cells.map((cell) => ({ line: columns.line, label: withoutUnit(cell) }));
  const firsts = new Map([...ofRows, ...ofColumns].toReversed().map((each) => [keyOf(each), each]));
  // Combine both lists of sites: a triangular matrix may omit the first site from its rows or from its columns.
  const isSquare = ofColumns.map(keyOf).includes(keyOf(ofRows[0] ?? { label: '' }));
  const keys = new Set((isSquare ? [...ofColumns, ...ofRows] : [...ofRows, ...ofColumns]).map(keyOf));
  const all = [...keys].flatMap((key) => firsts.get(key) ?? []);
  const wanted = nodeSites ?? all.map(({ label }) => label);
  if (wanted.length < 2 || wanted.length > MAX_NODES) {
    throw refusal(
      `There are ${plural(wanted.length, 'site')}, but a cluster has 2 to ${MAX_NODES} nodes. Specify the site of each node, as in a+a+b@FILE.`,
    );
  }
  const names = new Map<string, string>();
  const found = new Set<string>();
  const sites = wanted.map((site) => {
    const whole = firsts.get(site.toLowerCase());
    const chosen = whole ?? onlyContaining(site, all);
    const name = names.get(keyOf(chosen)) ?? whole?.label ?? site;
    requireSiteName(name, chosen.line);
    names.set(keyOf(chosen), name);
    if (whole === undefined) found.add(`${site} is "${chosen.label}"`);
    return name;
  });
  const named = (labels: readonly Label[], of: string): (string | undefined)[] => {
    const each = labels.map((label) => names.get(keyOf(label)));
    const repeated = each.find((name, at) => name !== undefined && each.indexOf(name) !== at);
    if (repeated !== undefined) throw refusal(`Two ${of} are named ${repeated}. ${SHAPE}`);
    return each;
  };
  return { sites, from: named(ofRows, 'rows'), to: named(ofColumns, 'columns'), found: [...found] };
}

interface Label {
  readonly line: number;
  readonly label: string;
}

function keyOf({ label }: Pick<Label, 'label'>): string {
  return label.toLowerCase();
}

/** Compares whole words, so that `us-east-1` is not found in `us-east-10`. */
function onlyContaining(site: string, all: readonly Label[]): Label {
  const words = (text: string): string => ` ${text} `.toLowerCase().replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, ' ');
  const listed = (labels: readonly Label[]): string =>
    inSeries([
      ...labels.slice(0, MOST_LISTED).map(({ label }) => label),
      ...(labels.length > MOST_LISTED ? [`${labels.length - MOST_LISTED} more`] : []),
    ]);
  const matches = all.filter(({ label }) => words(site) !== ' ' && words(label).includes(words(site)));
  const [only, other] = matches;
  if (only === undefined) throw refusal(`There is no site ${site}. Available sites: ${listed(all)}.`);
  if (other !== undefined) throw refusal(`Several sites match ${site}. Choose one of ${listed(matches)}.`);
  return only;
}

function requireSiteName(name: string, line: number): void {
  if (!isSite(name) || (durationMs(name) !== null && !ZONE.test(name))) {
    throw refusal(
      `Line ${line} has "${name.slice(0, 50)}" instead of a site name, which must not be a number and must have 1 to 40 characters without + @ : = or a comma. ${SHAPE}`,
    );
  }
  if (isSummaryLabel(name))
    throw refusal(
      `Line ${line} has "${name}", which is not a site. Remove that row or column, or rename it.`,
    );
}

export function refusal(message: string): LabError {
  return new LabError('bad-file', message);
}
