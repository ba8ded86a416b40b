import { parse as parseToml } from 'smol-toml';
import { yamlDocuments } from '../../../shared/basics/yamlDocuments';
import { MAX_DEPTH, tooDeep } from '../../../shared/basics/limits';
import { jsonOrNull } from '../../../shared/basics/json';
import { tableRows } from './tableRows';
import { withoutComments } from '../../../shared/systems/withoutComments';

const NAME = 'This text';
/** Key paths are truncated to this many trailing characters: only the end of a path identifies a setting. */
const MAX_PATH_LENGTH = 200;

/**
 * Splits a configuration into sections of `path.to.key = value` lines for `KeysInText`. Tables, JSON, TOML and YAML are
 * parsed; other text is returned unchanged. Each group of settings becomes a section, and so does each embedded
 * configuration, such as a file in a ConfigMap or a command with flags.
 * @param trees the result of `treesIn`, if the text was parsed already
 * @throws LimitError if the text exceeds a parsing limit, such as the nesting depth
 */
export function sectionsIn(text: string, depth = 0, trees = treesIn(text)): readonly string[] {
  if (trees !== null) return trees.flatMap((tree) => sectionsOf(tree, '', depth));
  // One section per row, so that different values are detected.
  const { rows, rest } = tableRows(text);
  return rows.length === 0 ? [text] : [...rows.map(({ line }) => line), rest];
}

/** Parses JSON, TOML or YAML documents. Returns null for a table or any other text. @throws LimitError */
export function treesIn(text: string): readonly unknown[] | null {
  return tableRows(text).rows.length > 0 ? null : (readJson(text) ?? readToml(text) ?? readYaml(text));
}

type Group = Readonly<Record<string, unknown>>;

function isGroup(value: unknown): value is Group {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Date);
}

/** Parses JSON, allowing comments and trailing commas. Returns null if the text is not JSON. */
function readJson(text: string): readonly unknown[] | null {
  if (!/^\s*(?:[{[]|\/[/*])/.test(text)) return null;
  const tree = jsonOrNull(withoutComments(text).replaceAll(/,(?=\s*[}\]])/g, ''), NAME);
  return tree === null ? null : [tree];
}

function readToml(text: string): readonly unknown[] | null {
  try {
    return [parseToml(text)];
  } catch {
    return null;
  }
}

/** Parses YAML documents. Returns null for invalid YAML and for unstructured text that happens to be valid. */
function readYaml(text: string): readonly unknown[] | null {
  const documents = yamlDocuments(text, { name: NAME, isLenient: true });
  if (documents.some(({ errors }) => errors.length > 0)) return null;
  try {
    const trees = documents.map((document) => document.toJS({ maxAliasCount: -1 }) as unknown);
    return trees.every(isStructured) ? trees : null;
  } catch {
    // The document has an alias to an undefined anchor.
    return null;
  }
}

function isStructured(tree: unknown): boolean {
  if (Array.isArray(tree) || tree === null) return true;
  return isGroup(tree) && Object.keys(tree).every((key) => /^[\w./$ -]+$/.test(key) && !key.includes('  '));
}

/** Like `sectionsIn`, for a parsed document or a part of one. */
export function sectionsOf(tree: unknown, path = '', depth = 0): readonly string[] {
  // Check the depth here too: dotted TOML keys and files embedded in values nest without brackets.
  if (depth > MAX_DEPTH) throw tooDeep(NAME);
  if (Array.isArray(tree)) return sectionsOfList(tree, path, depth + 1);
  if (!isGroup(tree)) return isScalar(tree) ? sectionsIn(String(tree), depth + 1) : [];
  if (isPair(tree)) return [lineOf(tree)];
  const lines: string[] = [];
  const others: (readonly string[])[] = [];
  for (const [key, value] of Object.entries(tree)) {
    const name = path === '' ? key : `${path}.${key}`;
    // Some tools print each value with its source: `{ value: "2000", source: "Default" }`.
    const single = isGroup(value) ? value['value'] : value;
    if (isScalar(single) && !holdsSettings(single)) lines.push(`${name} = ${written(single)}`);
    else others.push(sectionsOf(value, name.slice(-MAX_PATH_LENGTH), depth + 1));
  }
  return [lines.join('\n'), ...others.flat()];
}

/** Joins a list's command arguments, `NAME=value` strings or name/value pairs into one configuration section. */
function sectionsOfList(items: readonly unknown[], path: string, depth: number): string[] {
  let own = '';
  let isAfterFlag = false;
  const others: (readonly string[])[] = [];
  for (const item of items) {
    if (isPair(item)) own += `\n${lineOf(item)}`;
    else if (typeof item === 'string' && item.includes('\n')) others.push(sectionsIn(item, depth + 1));
    // Keep a flag's value on the same line as the flag that precedes it.
    else if (isScalar(item)) own += `${isAfterFlag ? ' ' : '\n'}${item}`;
    else others.push(sectionsOf(item, path, depth));
    isAfterFlag = typeof item === 'string' && /(?:^|\s)-[\w-]+$/.test(item) && !item.includes('\n');
  }
  return [own, ...others.flat()];
}

/** Whether `item` is a name/value pair such as `{ name: election-timeout, value: "5000" }`. */
function isPair(item: unknown): item is Group {
  return isGroup(item) && isScalar(item['value']) && isScalar(item['name'] ?? item['key']);
}

function lineOf(pair: Group): string {
  return `${String(pair['name'] ?? pair['key'])} = ${written(pair['value'])}`;
}

function isScalar(value: unknown): value is string | number | boolean {
  return ['string', 'number', 'boolean'].includes(typeof value);
}

/** Formats a value, quoting strings so that no part of them is parsed as a comment. */
function written(value: unknown): string {
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}

/** Whether the value looks like an embedded configuration file or command line. */
function holdsSettings(value: string | number | boolean): boolean {
  return typeof value === 'string' && /[=\n]|^\s*[{[]|(?:^|\s)--?\w/.test(value);
}
