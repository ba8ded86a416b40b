import { parse as parseToml } from 'smol-toml';
import { parseAllDocuments } from 'yaml';
import { tableSections } from './tableRows';
import { withoutComments } from './withoutComments';

/**
 * A configuration as lines that `KeysInText` reads: `path.to.key = value`. JSON, TOML and YAML go through their own
 * parsers; anything else stays as it is. Each group of settings is a section of its own, as is what a value holds that
 * is a configuration itself: a file in a ConfigMap, a command with its flags.
 */
export function sectionsIn(text: string): readonly string[] {
  const rows = tableSections(text);
  if (rows !== null) return rows;
  const trees = readJson(text) ?? readToml(text) ?? readYaml(text);
  return trees === null ? [text] : trees.flatMap((tree) => sectionsOf(tree, ''));
}

type Group = Readonly<Record<string, unknown>>;

function isGroup(value: unknown): value is Group {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Date);
}

/** With comments and commas too many, as in the files of editors. */
function readJson(text: string): readonly unknown[] | null {
  if (!/^\s*(?:[{[]|\/[/*])/.test(text)) return null;
  try {
    const tree: unknown = JSON.parse(withoutComments(text).replaceAll(/,(?=\s*[}\]])/g, ''));
    return [tree];
  } catch {
    return null;
  }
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
  const documents = parseAllDocuments(text, { uniqueKeys: false, merge: true, logLevel: 'silent' });
  if (!Array.isArray(documents) || documents.some(({ errors }) => errors.length > 0)) return null;
  try {
    const trees = documents.map((document) => document.toJS() as unknown);
    return trees.every(isStructured) ? trees : null;
  } catch {
    // An alias of what is not there, or so many that they would fill the memory.
    return null;
  }
}

function isStructured(tree: unknown): boolean {
  if (Array.isArray(tree) || tree === null) return true;
  return isGroup(tree) && Object.keys(tree).every((key) => /^[\w./$ -]+$/.test(key) && !key.includes('  '));
}

function sectionsOf(tree: unknown, path: string): string[] {
  if (Array.isArray(tree)) return sectionsOfList(tree, path);
  if (!isGroup(tree)) return [...sectionsIn(String(tree))];
  if (isPair(tree)) return [lineOf(tree)];
  const lines: string[] = [];
  const others: string[] = [];
  for (const [key, value] of Object.entries(tree)) {
    const name = path === '' ? key : `${path}.${key}`;
    // Some tools print each key with where its value is from: `{ value: "2000", source: "Default" }`.
    const single = isGroup(value) ? value['value'] : value;
    if (isScalar(single) && !holdsSettings(single)) lines.push(`${name} = ${written(single)}`);
    else if (value !== null) others.push(...sectionsOf(value, name));
  }
  return [lines.join('\n'), ...others];
}

/** A command's words, variables as `NAME=value`, or pairs of a name and a value: they belong together. */
function sectionsOfList(items: readonly unknown[], path: string): string[] {
  let own = '';
  const others: string[] = [];
  for (const item of items) {
    if (isPair(item)) own += `\n${lineOf(item)}`;
    else if (typeof item === 'string' && item.includes('\n')) others.push(...sectionsIn(item));
    // A flag's value may be the next item.
    else if (isScalar(item)) own += `${/(?:^|\s)--?[\w-]+$/.test(own) ? ' ' : '\n'}${item}`;
    else others.push(...sectionsOf(item, path));
  }
  return [own, ...others];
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
