/** This file spreads an experiment's JSON over the first rows of trials.csv if one spreadsheet cell cannot hold it. */

/** The most characters that a cell holds in Excel. */
const CELL_LIMIT = 32_767;
/** Length of a part, which leaves room for its label. */
const PART_LENGTH = 32_000;
const LABEL = /^part (\d{1,4}) of (\d{1,4}): /;

/**
 * Returns the `experiment` fields of the first rows. Parts are numbered, so that sorting the rows does no harm.
 *
 * @param rows the number of rows planned. With fewer rows than parts, the JSON stays whole, so that none of it is lost.
 */
export function inParts(json: string, rows: number): string[] {
  if (json.length <= CELL_LIMIT) return [json];
  // A reader trims the spaces at the end of a field.
  const text = json.replaceAll(' ', '\\u0020');
  const length = Math.ceil(text.length / PART_LENGTH);
  if (length > rows) return [json];
  return Array.from(
    { length },
    (_, at) => `part ${at + 1} of ${length}: ${text.slice(at * PART_LENGTH, (at + 1) * PART_LENGTH)}`,
  );
}

/** Returns the name under which a reader keeps an `experiment` field: the column's own, unless it is a later part. */
export function partName(field: string): string {
  return nameOf(Number(LABEL.exec(field)?.[1] ?? 1));
}

const nameOf = (part: number): string => (part === 1 ? 'experiment' : `experiment (part ${part})`);

/** Returns the experiment's JSON, '' if there is none, or null if a later part is missing. @param fields by `partName` */
export function joinedParts(fields: ReadonlyMap<string, { readonly text: string }>): string | null {
  const first = fields.get(nameOf(1))?.text ?? '';
  const length = LABEL.exec(first)?.[2];
  if (length === undefined) return first;
  const parts = Array.from({ length: Number(length) }, (_, at) =>
    fields.get(nameOf(at + 1))?.text.replace(LABEL, ''),
  );
  return parts.includes(undefined) ? null : parts.join('');
}
