import { parse as parseToml } from 'smol-toml';
import { yamlDocuments } from '../../../shared/basics/yamlDocuments';
import { MAX_DEPTH, tooDeep } from '../../../shared/basics/limits';
import { jsonOrNull } from '../../../shared/basics/json';
import { tableSections } from './tableRows';
import { withoutComments } from '../../../shared/systems/withoutComments';

const NAME = 'This text';
/** A path is repeated for each key below it, and only its end identifies a setting. */
const MAX_PATH_LENGTH = 200;

/**
 * A configuration as lines that `KeysInText` reads: `path.to.key = value`. JSON, TOML and YAML go through their own
 * parsers; anything else stays as it is. Each group of settings is a section of its own, as is what a value holds that
 * is a configuration itself: a file in a ConfigMap, a command with its flags.
 *
 * @throws LimitError
 */
export function sectionsIn(text: string, depth = 0): readonly string[] {
  const rows = tableSections(text);
  if (rows !== null) return rows;
  const trees = readJson(text) ?? readToml(text) ?? readYaml(text);
  return trees === null ? [text] : trees.flatMap((tree) => sectionsOf(tree, '', depth));
}

type Group = Readonly<Record<string, unknown>>;

function isGroup(value: unknown): value is Group {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Date);
}

/** With comments and commas too many, as in the files of editors. */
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

/** Null also for text that is YAML only by accident, as any sentence is. */
function readYaml(text: string): readonly unknown[] | null {
  const documents = yamlDocuments(text, { name: NAME, isLenient: true });
  if (documents.some(({ errors }) => errors.length > 0)) return null;
  try {
    const trees = documents.map((document) => document.toJS({ maxAliasCount: -1 }) as unknown);
    return trees.every(isStructured) ? trees : null;
  } catch {
    // An alias of what is not there.
    return null;
  }
}

function isStructured(tree: unknown): boolean {
  if (Array.isArray(tree) || tree === null) return true;
  return isGroup(tree) && Object.keys(tree).every((key) => /^[\w./$ -]+$/.test(key) && !key.includes('  '));
}

function sectionsOf(tree: unknown, path: string, depth: number): readonly string[] {
  // Dotted keys of TOML and files within values nest without brackets.
  if (depth > MAX_DEPTH) throw tooDeep(NAME);
  if (Array.isArray(tree)) return sectionsOfList(tree, path, depth + 1);
  if (!isGroup(tree)) return isScalar(tree) ? sectionsIn(String(tree), depth + 1) : [];
  if (isPair(tree)) return [lineOf(tree)];
  const lines: string[] = [];
  const others: (readonly string[])[] = [];
  for (const [key, value] of Object.entries(tree)) {
    const name = path === '' ? key : `${path}.${key}`;
    // Some tools print each key with where its value is from: `{ value: "2000", source: "Default" }`.
    const single = isGroup(value) ? value['value'] : value;
    if (isScalar(single) && !holdsSettings(single)) lines.push(`${name} = ${written(single)}`);
    else others.push(sectionsOf(value, name.slice(-MAX_PATH_LENGTH), depth + 1));
  }
  return [lines.join('\n'), ...others.flat()];
}

/** A command's words, variables as `NAME=value`, or pairs of a name and a value: they belong together. */
function sectionsOfList(items: readonly unknown[], path: string, depth: number): string[] {
  let own = '';
  let isAfterFlag = false;
  const others: (readonly string[])[] = [];
  for (const item of items) {
    if (isPair(item)) own += `\n${lineOf(item)}`;
    else if (typeof item === 'string' && item.includes('\n')) others.push(sectionsIn(item, depth + 1));
    // A flag's value may be the next item.
    else if (isScalar(item)) own += `${isAfterFlag ? ' ' : '\n'}${item}`;
    else others.push(sectionsOf(item, path, depth));
    isAfterFlag = typeof item === 'string' && /(?:^|\s)-[\w-]+$/.test(item) && !item.includes('\n');
  }
  return [own, ...others.flat()];
}

/** `{ name: election-timeout, value: "5000" }` */
function isPair(item: unknown): item is Group {
  return isGroup(item) && isScalar(item['value']) && isScalar(item['name'] ?? item['key']);
}

function lineOf(pair: Group): string {
  return `${String(pair['name'] ?? pair['key'])} = ${written(pair['value'])}`;
}

function isScalar(value: unknown): value is string | number | boolean {
  return ['string', 'number', 'boolean'].includes(typeof value);
}

/** In quotes, so that nothing in a text is taken for a comment. */
function written(value: unknown): string {
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}

/** Is a value a file or a command itself? */
function holdsSettings(value: string | number | boolean): boolean {
  return typeof value === 'string' && /[=\n]|^\s*[{[]|(?:^|\s)--?\w/.test(value);
}
