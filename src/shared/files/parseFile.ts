import { isNode, isScalar, type Document } from 'yaml';
import type { z } from 'zod';
import { LabError } from '../basics/errors';
import { issueInWords, MAX_LISTED_ISSUES, shortened } from '../basics/issues';
import { offsetOf, readYaml } from './yamlText';
import { clusterFieldsMeant } from './clusterFields';
import { takenInstead } from './fieldForms';

export interface Ignored {
  readonly path: readonly string[];
  readonly message: string;
}

/** Takes a warning that begins with the file's name, line and column. */
export type Warn = (warning: string) => void;

/** What a kind of file says, and how. */
export interface FileForm<T> {
  readonly schema: z.ZodType<T>;
  /** What to write where there is nothing, after "NAME is empty: ". */
  readonly empty: string;
  /** May change the document before its values are read. */
  readonly prepare?: (document: Document.Parsed) => void;
  /** The values in the schema's form, at the same paths. */
  readonly complete: (given: unknown) => unknown;
  /** What the file says and a run will not follow. */
  readonly ignored?: (given: unknown, value: T) => readonly Ignored[];
}

/**
 * @param name is before line and column in errors
 * @throws LabError `bad-file`: one line for each thing wrong, with its line and column and what is allowed
 */
export function parseFile<T>(text: string, name: string, form: FileForm<T>, warn?: Warn): T {
  const { document, given, placeOf } = readYaml(text, { name, ...form });
  const parsed = form.schema.safeParse(form.complete(given));
  if (parsed.success) {
    for (const { path, message } of form.ignored?.(given, parsed.data) ?? []) {
      warn?.(`${placeOf(offsetOf(document, { code: 'custom', path: [...path], message }))}: ${message}`);
    }
    return parsed.data;
  }
  const { issues } = parsed.error;
  const problems = issues
    .slice(0, MAX_LISTED_ISSUES)
    .map((issue) => `${placeOf(offsetOf(document, issue))}: ${shortened(problemInWords(issue, document))}`);
  if (issues.length > problems.length) problems.push(`${name}: and ${issues.length - problems.length} more.`);
  throw new LabError('bad-file', problems.join('\n'));
}

/** A field that is written as text has an error about that text; the schema only knows its value. */
function problemInWords(issue: z.core.$ZodIssue, document: Document.Parsed): string {
  if (issue.code === 'unrecognized_keys') return issueInWords(issue) + clusterFieldsMeant(issue);
  const node: unknown = document.getIn(issue.path, true);
  const given: unknown = isScalar(node)
    ? node.value
    : isNode(node)
      ? node.toJS(document, { maxAliasCount: -1 })
      : undefined;
  // The table of round trips has sites for names.
  const name = issue.path.includes('roundTrips') ? 'delay' : String(issue.path.at(-1));
  const taken = given === undefined ? null : takenInstead(name, given);
  if (taken === null) return issueInWords(issue);
  const place = issue.path.map(String).join('.');
  return `${place}: expected ${taken}${typeof given === 'string' ? `; got "${given}"` : ''}`;
}
