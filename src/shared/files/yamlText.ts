import { isMap, isNode, isScalar, LineCounter, type Document, type ErrorCode } from 'yaml';
import type { z } from 'zod';
import { yamlDocuments } from '../basics/yamlDocuments';
import { LabError } from '../basics/errors';

export interface YamlText {
  readonly document: Document.Parsed;
  readonly given: unknown;
  /** Formats an offset in the text as `NAME:LINE:COLUMN`. */
  readonly placeOf: (offset: number) => string;
}

export interface YamlReading {
  readonly name: string;
  /** Hint for an empty file, shown after "NAME is empty: ". */
  readonly empty: string;
  /** Hook that can modify the YAML document before its values are read. */
  readonly prepare?: (document: Document.Parsed) => void;
}

/**
 * Parses a text that holds a single YAML or JSON document.
 *
 * @throws LabError `bad-file` if the text is invalid, empty or has several documents
 */
export function readYaml(written: string, { name, empty, prepare }: YamlReading): YamlText {
  // Normalise lone CR line ends and no-break spaces, which the parser would treat as content.
  const text = written.replaceAll(/\r(?!\n)/g, '\n').replaceAll('\u00A0', ' ');
  const lines = new LineCounter();
  const [document, second] = yamlDocuments(text, { name, lines });
  const placeOf = (offset: number): string => {
    const { line, col } = lines.linePos(offset);
    return `${name}:${line}:${col}`;
  };
  if (document === undefined) throw new LabError('bad-file', `${name} is empty: ${empty}`);
  const [syntaxError] = document.errors;
  if (syntaxError) {
    throw new LabError('bad-file', `${placeOf(syntaxError.pos[0])}: ${yamlProblem(syntaxError.code)}.`);
  }
  if (second) throw new LabError('bad-file', `${placeOf(second.range[0])}: ${yamlProblem('MULTIPLE_DOCS')}.`);
  prepare?.(document);
  const given = valueOf(document, name);
  // Reject an empty file: it is probably one that was not saved or downloaded properly.
  if (given === null) throw new LabError('bad-file', `${name} is empty: ${empty}`);
  return { document, given, placeOf };
}

function valueOf(document: Document.Parsed, name: string): unknown {
  try {
    return document.toJS({ maxAliasCount: -1 });
  } catch (error) {
    throw new LabError(
      'bad-file',
      `${name}: an alias such as *name refers to an undefined anchor. Write the value itself.`,
      { cause: error },
    );
  }
}

/** Turns a YAML scalar back into its source text, so that `1.10` or `true` stays a string. */
export function keepAsTyped(value: unknown): void {
  if (isScalar(value) && typeof value.value !== 'string' && value.source !== '') value.value = value.source;
}

/** Returns the text offset of the value that failed validation, or of its nearest existing ancestor. */
export function offsetOf(document: Document.Parsed, issue: z.core.$ZodIssue): number {
  for (let depth = issue.path.length; depth >= 0; depth -= 1) {
    const node: unknown = document.getIn(issue.path.slice(0, depth), true);
    if (depth === issue.path.length && issue.code === 'unrecognized_keys' && isMap(node)) {
      const pair = node.items.find(({ key }) => isScalar(key) && key.value === issue.keys[0]);
      if (isScalar(pair?.key) && pair.key.range) return pair.key.range[0];
    }
    if (isNode(node) && node.range) return node.range[0];
  }
  return 0;
}

/** User-facing messages for YAML syntax errors, by error code. They also cover JSON, which is parsed as YAML. */
const YAML_PROBLEMS: Readonly<Partial<Record<ErrorCode, string>>> = {
  MULTIPLE_DOCS:
    'a second document begins here; a file holds one experiment, sweep or scenario, so split it into two files',
  DUPLICATE_KEY: 'this field appears twice; remove one',
  TAB_AS_INDENT: 'the line is indented with a tab; use spaces',
  BAD_INDENT: 'inconsistent indentation; fields of the same group must start in the same column',
  MISSING_CHAR: 'a quote, bracket, comma or colon is missing here',
  BLOCK_AS_IMPLICIT_KEY: 'only one field is allowed per line; quote values that contain a colon',
  MULTILINE_IMPLICIT_KEY: 'a field needs a colon and its value on the same line',
  UNEXPECTED_TOKEN: 'unexpected content; look for a missing quote, comma or bracket',
  BAD_DQ_ESCAPE: 'a backslash in double quotes starts an escape sequence; use single quotes',
  BAD_SCALAR_START: 'a value cannot begin with this character; quote it',
  BAD_ALIAS: 'a value that begins with * or & must be quoted',
};

function yamlProblem(code: ErrorCode): string {
  return YAML_PROBLEMS[code] ?? 'invalid YAML or JSON from here on';
}
