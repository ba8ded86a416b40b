/** This file reads a long experiment as 0.6.0 wrote it: in numbered parts, in the first rows of trials.csv. */

const LABEL = /^part (\d{1,4}) of (\d{1,4}): /;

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
