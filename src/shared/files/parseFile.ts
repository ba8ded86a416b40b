import { isNode, isScalar, type Document } from 'yaml';
import type { z } from 'zod';
import { LabError } from '../basics/errors';
import { issueInWords, MAX_LISTED_ISSUES, shortened } from '../basics/issues';
import { offsetOf, readYaml } from './yamlText';
import { clusterFieldsMeant } from './clusterFields';
import { takenInstead } from './fieldForms';

export interface FileForm<T> {
  readonly schema: z.ZodType<T>;
  /** Hint for an empty file, shown after "NAME is empty: ". */
  readonly empty: string;
  /** Hook that can modify the YAML document before its values are read. */
  readonly prepare?: (document: Document.Parsed) => void;
  /** Replaces the values that name other files with their contents. */
  readonly load?: (written: unknown) => unknown;
  /** Converts the parsed values to the schema's form, keeping their paths so that errors can be located. */
  readonly complete: (given: unknown) => unknown;
  /** Returns the fields that the schema accepts, but that a run would ignore. */
  readonly refused?: (given: unknown, value: T) => readonly z.core.$ZodIssue[];
}

/**
 * Parses and validates a YAML or JSON file.
 *
 * @param name the file name, which precedes the line and column in errors
 * @throws LabError `bad-file` with one line per error, giving its position and the allowed values
 */
export function parseFile<T>(text: string, name: string, form: FileForm<T>): T {
  const { document, given: written, placeOf } = readYaml(text, { name, ...form });
  const given = form.load ? form.load(written) : written;
  const parsed = form.schema.safeParse(form.complete(given));
  const issues = parsed.success ? (form.refused?.(given, parsed.data) ?? []) : parsed.error.issues;
  if (parsed.success && issues.length === 0) return parsed.data;
  const problems = issues
    .slice(0, MAX_LISTED_ISSUES)
    .map((issue) => `${placeOf(offsetOf(document, issue))}: ${shortened(problemInWords(issue, document))}`);
  if (issues.length > problems.length) problems.push(`${name}: and ${issues.length - problems.length} more.`);
  throw new LabError('bad-file', problems.join('\n'));
}

/** Formats a validation error. For a text shorthand it describes the text as written, which the schema never sees. */
function problemInWords(issue: z.core.$ZodIssue, document: Document.Parsed): string {
  if (issue.code === 'unrecognized_keys') return issueInWords(issue) + clusterFieldsMeant(issue);
  const node: unknown = document.getIn(issue.path, true);
  const given: unknown = isScalar(node)
    ? node.value
    : isNode(node)
      ? node.toJS(document, { maxAliasCount: -1 })
      : undefined;
  // Keys under `roundTrips` are site names, so treat each value as a delay.
  const name = issue.path.includes('roundTrips') ? 'delay' : String(issue.path.at(-1));
  const taken = given === undefined ? null : takenInstead(name, given);
  if (taken === null) return issueInWords(issue);
  const place = issue.path.map(String).join('.');
  return `${place}: expected ${taken}${typeof given === 'string' ? `; got "${given}"` : ''}`;
}
