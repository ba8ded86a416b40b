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
  /** Name of the input, which begins error messages. */
  readonly name: string;
  readonly lines?: LineCounter;
  /** Whether to allow `<<` merge keys and duplicate keys, as other programs do in their configuration. */
  readonly isLenient?: boolean;
}

/**
 * Parses a YAML text into documents. Documents without `errors` are within the limits even with all aliases expanded.
 * Do not read values from a document that has errors.
 *
 * @throws LimitError if the text exceeds a limit
 */
export function yamlDocuments(text: string, options: YamlOptions): Document.Parsed[] {
  const { name, isLenient = false } = options;
  // Disable the yaml library's duplicate-key check, which takes quadratic time.
  const composer = new Composer({ uniqueKeys: false, logLevel: 'silent', ...(isLenient && { merge: true }) });
  const tokens = [...tokensOf(text, options)];
  const documents = withoutStackTraces(() => [...composer.compose(tokens, true, text.length)]);
  const expansion = new Expansion(name);
  for (const { contents, errors } of documents) {
    // Skip the limit checks after a syntax error: bad indentation can look like nesting, and its message is clearer.
    if (errors.length > 0) continue;
    expansion.measure(contents, 0, (map) => {
      const repeated = isLenient ? null : repeatedKeyIn(map);
      if (repeated !== null) errors.push(repeated);
    });
  }
  return documents;
}

/**
 * Runs `work` without capturing stack traces, which dominate parse time as the yaml library creates an Error per bad
 * token.
 */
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
    // Allow 2 extra levels, because the parser's stack also holds the document and a scalar.
    if (parser.stack.length > MAX_DEPTH + 2) throw tooDeep(name);
    if (keysIn(parser.stack.at(-1)) > MAX_KEYS) throw tooMany(name, MAX_KEYS, 'keys in one mapping');
  }
  yield* parser.end();
}

function keysIn(token: CST.Token | undefined): number {
  const isMapping =
    token?.type === 'block-map' || (token?.type === 'flow-collection' && token.start.source === '{');
  // Do not count a last item without a separator: it is only the white space before the next key.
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

/** Computes the size that YAML documents would have with their aliases expanded, without expanding them. */
class Expansion {
  /** The size of each anchored value. An entry is null while its value is being measured, to detect cycles. */
  readonly #anchors = new Map<string, Extent | null>();
  #aliases = 0;
  #values = 0;
  #characters = 0;

  constructor(private readonly name: string) {}

  /** Adds a node's expanded size to the totals, and returns its nesting depth. */
  measure(node: unknown, depth: number, onMap: (map: YAMLMap) => void): number {
    if (isPair(node)) {
      // Limit nesting in keys, because the yaml library stringifies a collection key again at each level.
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
