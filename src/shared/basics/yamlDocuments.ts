import {
  Composer,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  Lexer,
  Parser,
  YAMLParseError,
  type CST,
  type Document,
  type LineCounter,
  type YAMLMap,
} from 'yaml';
import {
  FILE_LIMITS,
  LimitError,
  MAX_ALIASES,
  MAX_DEPTH,
  MAX_DOCUMENTS,
  MAX_KEYS,
  MAX_TOKENS,
  tooDeep,
  tooMany,
} from './limits';

export interface YamlOptions {
  /** The subject of an error's sentence. */
  readonly name: string;
  readonly lines?: LineCounter;
  /** As other programs read their configuration: `<<` merges, and a key may be repeated. */
  readonly isLenient?: boolean;
}

/**
 * The documents of a YAML text. Those without `errors` are within the limits even with all aliases expanded;
 * do not read the values of the others.
 *
 * @throws LimitError
 */
export function yamlDocuments(text: string, options: YamlOptions): Document.Parsed[] {
  const { name, isLenient = false } = options;
  // The library's own search for repeated keys takes quadratic time.
  const composer = new Composer({ uniqueKeys: false, logLevel: 'silent', ...(isLenient && { merge: true }) });
  const tokens = [...tokensOf(text, options)];
  const documents = withoutStackTraces(() => [...composer.compose(tokens, true, text.length)]);
  const expansion = new Expansion(name);
  for (const { contents, errors } of documents) {
    // Bad indentation can look like nesting: the syntax error is the better message.
    if (errors.length > 0) continue;
    expansion.measure(contents, 0, (map) => {
      const repeated = isLenient ? null : repeatedKeyIn(map);
      if (repeated !== null) errors.push(repeated);
    });
  }
  return documents;
}

/** The library makes an Error for each bad token, and their stack traces would take most of the time. */
function withoutStackTraces<T>(work: () => T): T {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return work();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

function* tokensOf(text: string, { name, lines }: YamlOptions): Generator<CST.Token> {
  const parser = new Parser(lines?.addNewLine);
  lines?.addNewLine(0);
  let tokens = 0;
  let documents = 0;
  for (const lexeme of new Lexer().lex(text)) {
    for (const token of parser.next(lexeme)) {
      yield token;
      if (token.type === 'document' && ++documents >= MAX_DOCUMENTS)
        throw tooMany(name, MAX_DOCUMENTS, 'documents');
    }
    if (++tokens > MAX_TOKENS) throw tooMany(name, MAX_TOKENS, 'tokens');
    // The stack also holds the document and a scalar.
    if (parser.stack.length > MAX_DEPTH + 2) throw tooDeep(name);
    if (keysIn(parser.stack.at(-1)) > MAX_KEYS) throw tooMany(name, MAX_KEYS, 'keys in one mapping');
  }
  yield* parser.end();
}

function keysIn(token: CST.Token | undefined): number {
  const isMapping =
    token?.type === 'block-map' || (token?.type === 'flow-collection' && token.start.source === '{');
  // The last item may be only the space before the next key.
  return isMapping ? token.items.length - Number(token.items.at(-1)?.sep === undefined) : 0;
}

function repeatedKeyIn({ items }: YAMLMap): YAMLParseError | null {
  const seen = new Set<unknown>();
  for (const { key } of items) {
    if (!isScalar(key)) continue;
    const [from = 0, to = 0] = key.range ?? [];
    if (seen.has(key.value)) return new YAMLParseError([from, to], 'DUPLICATE_KEY', 'repeated key');
    seen.add(key.value);
  }
  return null;
}

interface Extent {
  readonly values: number;
  readonly characters: number;
  readonly levels: number;
}

/** Measures what documents amount to once their aliases are expanded, without expanding them. */
class Expansion {
  /** Null while the anchored value is being measured. */
  readonly #anchors = new Map<string, Extent | null>();
  #aliases = 0;
  #values = 0;
  #characters = 0;

  constructor(private readonly name: string) {}

  /** @returns the levels of nesting in `node` */
  measure(node: unknown, depth: number, onMap: (map: YAMLMap) => void): number {
    if (isPair(node)) {
      // The library turns such a key into text, again at each level.
      const keyLevels = this.measure(node.key, depth, onMap);
      if (keyLevels > 3) throw new LimitError(`${this.name} has a nested list or mapping as a key.`);
      return Math.max(keyLevels, this.measure(node.value, depth, onMap));
    }
    if (!isNode(node)) return 0;
    if (isAlias(node)) return this.#add(this.#resolve(node.source), depth);
    const [values, characters] = [this.#values, this.#characters];
    if (node.anchor !== undefined) this.#anchors.set(node.anchor, null);
    const length = isScalar(node) ? (node.source?.length ?? 0) : 0;
    let levels = this.#add({ values: 1, characters: length, levels: Number(isCollection(node)) }, depth);
    if (isMap(node)) onMap(node);
    for (const item of isCollection(node) ? node.items : [])
      levels = Math.max(levels, 1 + this.measure(item, depth + 1, onMap));
    if (node.anchor !== undefined) {
      const extent = { values: this.#values - values, characters: this.#characters - characters, levels };
      this.#anchors.set(node.anchor, extent);
    }
    return levels;
  }

  #resolve(anchor: string): Extent {
    if (++this.#aliases > MAX_ALIASES) throw tooMany(this.name, MAX_ALIASES, 'aliases');
    const extent = this.#anchors.get(anchor);
    if (extent === null)
      throw new LimitError(`${this.name} has an alias that refers to itself: *${anchor.slice(0, 40)}.`);
    return extent ?? { values: 1, characters: 0, levels: 0 };
  }

  #add({ values, characters, levels }: Extent, depth: number): number {
    this.#values += values;
    this.#characters += characters;
    if (depth + levels > MAX_DEPTH) throw tooDeep(this.name);
    if (this.#values > MAX_TOKENS) throw tooMany(this.name, MAX_TOKENS, 'values with its aliases expanded');
    const { bytes } = FILE_LIMITS.experiment;
    if (this.#characters > bytes) throw tooMany(this.name, bytes, 'characters with its aliases expanded');
    return levels;
  }
}
