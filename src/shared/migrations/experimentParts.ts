/** This file reads a long experiment as 0.6.0 wrote it: in numbered parts, in the first rows of trials.csv. */

const LABEL = /^part (\d{1,4}) of (\d{1,4}): /;

/** Returns the name under which a reader keeps an `experiment` field: the column's own, unless it is a later part. */
export function partName(field: string): string {
  return nameOf(Number(LABEL.exec(field)?.[1] ?? 1));
}

const nameOf = (part: number): string => (part === 1 ? 'experiment' : `experiment (part ${part})`);

/** Joins the parts in the field `experiment`, or leaves that field out if one is missing. @param fields by `partName` */
export function withJoinedExperiment<Field extends { readonly text: string }>(
  fields: ReadonlyMap<string, Field>,
): ReadonlyMap<string, Field> {
  const first = fields.get(nameOf(1));
  const length = LABEL.exec(first?.text ?? '')?.[2];
  if (first === undefined || length === undefined) return fields;
  const parts = Array.from({ length: Number(length) }, (_, at) =>
    fields.get(nameOf(at + 1))?.text.replace(LABEL, ''),
  );
  const joined = new Map(fields);
  if (parts.includes(undefined)) joined.delete(nameOf(1));
  else joined.set(nameOf(1), { ...first, text: parts.join('') });
  return joined;
}
