import { MAX_VARIABLES, tooMany } from '../basics/limits';
import { isLogLine } from './logLines';
import { valueAtStart } from './valueInText';
import { withoutComments } from './withoutComments';

/**
 * The number behind a key, in ms where it has a unit of time, and 1 or 0 for a switch; `otherwise` where the key is not
 * there, NaN where it has no number.
 */
export type NumberAt = (key: string, otherwise: number) => number;

/** No part of a longer name, nor of `${NAME}`. Dashes of a flag may stand before it. */
const BEFORE = String.raw`(?<![\w$-]|\$\{)-{0,2}`;
/** What stands between a key and its value: */
const BETWEEN = [
  // `key=5`, `"key": 5`, `key := 5`, `'key' => 5`
  String.raw`\\?["'\x60]?\s*(?::=|=>|=(?!=)|:(?![:=]))`,
  // `key 5 6` and the same on two lines: rpk prints the value before and the new one, and answers beneath a question
  String.raw`[ \t]+\d+[ \t]+(?=\d+[ \t]*$)`,
  String.raw`[ \t]*\r?\n(?=\d+[ \t]*$)`,
  // `key is 5`
  String.raw`["']?[ \t]+(?:is|to)[ \t]+(?=\d)`,
  // `--key 5`, `set key 5`
  String.raw`["']?[ \t]+(?=\\?["']?[$\d.])`,
  // `"--key", "5"`, `{key, 5}`
  String.raw`["']?\s*,\s*(?=["']?\d)`,
  // `key *= 2` and `key, other = 2, 3`, whose values are not read
  String.raw`\s*(?=[*/+-]=|,[ \t]*[\w.]+[ \t]*:?=[^=])`,
  // `name: key` and `value: 5`, on two lines or one
  String.raw`["']?\s*,?\s*["']?(?:variable-)?value["']?\s*[:=]`,
].join('|');

/** A mistyped assignment, such as `KEY==5000`, `key::5` or `key -> 5`. With blanks, `==` is a comparison in code. */
const UNREADABLE = String.raw`["']?(?:==|[ \t]*(?:::|->|[~;＝：]|==(?=[ \t]*["']?\d\w*["']?[ \t]*$))[ \t]*["']?(?=\d))`;

const MAX_NAME_LENGTH = 200;

export interface KeySyntax {
  /** Patterns for all names of a key, by precedence. A key without an entry has only its own name. */
  readonly names?: Readonly<Record<string, readonly string[]>>;
  /** What a number without a unit counts, ms: 1 where this is left out. */
  readonly bareMs?: number;
}

/**
 * Numbers by their keys in what people have: flags, environments, files with a key a line, code, logs. Records which of
 * the requested keys were found.
 */
export class KeysInText {
  readonly text: string;
  /** The text without its comments. */
  readonly active: string;
  readonly isLog: boolean;
  readonly read = new Set<string>();
  readonly defaulted = new Set<string>();
  /** What is wrong with a requested key; null where nothing is. */
  problem: string | null = null;
  readonly #sections: readonly string[];
  readonly #syntax: KeySyntax;
  readonly #inferred = new Map<string, number>();
  /** NaN while a name is being looked up: it may not stand for itself. */
  readonly #variables = new Map<string, number>();

  /**
   * @param sections parts of the text that are about one thing each: in one the last of several values holds; different
   *   values in two are a contradiction
   */
  constructor(text: string, sections: readonly string[], syntax: KeySyntax) {
    this.text = squeezed(text);
    this.active = squeezed(withoutComments(text));
    this.isLog = this.text.split('\n').some(isLogLine);
    this.#sections = sections
      .filter((section) => section !== '')
      .map((section) => squeezed(withoutComments(section).replaceAll(/\\\r?\n/g, ' ')));
    this.#syntax = syntax;
  }

  readonly numberAt: NumberAt = (key, otherwise) => {
    const value = this.#inferred.get(key) ?? this.find(key);
    if (value === undefined) this.defaulted.add(key);
    return value ?? otherwise;
  };

  /** As `numberAt`, for a key without a default. */
  find(key: string): number | undefined {
    for (const names of this.#syntax.names?.[key] ?? [namesOf(key)]) {
      const found = this.#valuesOf(names);
      const [first] = found;
      if (first === undefined) continue;
      this.read.add(key);
      const name = /^[\w.-]+$/.test(first.name) ? first.name : key;
      const other = found.find(({ value }) => value !== first.value);
      if (found.some(({ value }) => Number.isNaN(value)))
        this.problem ??= `${name} has no numeric value in this text.`;
      else if (other !== undefined) {
        this.problem ??= `${name} is set to both ${first.value} and ${other.value} in this text: provide the settings of one server.`;
      }
      return first.value;
    }
    return undefined;
  }

  /** A flag without a value is on. */
  switchAt(key: string): boolean | undefined {
    const value = this.find(key);
    if (value !== undefined) return value !== 0;
    if (!new RegExp(String.raw`(?<![\w-])--?${key}(?![\w=-])`).test(this.active)) return undefined;
    this.read.add(key);
    return true;
  }

  /** Gives `numberAt` a value that follows from something else in the text. */
  infer(key: string, value: number): void {
    this.#inferred.set(key, value);
  }

  /** One for each section that has any of the names. */
  #valuesOf(names: string): { readonly name: string; readonly value: number }[] {
    const pattern = new RegExp(`${BEFORE}(${names})(?:${BETWEEN})`, 'gm');
    const unreadable = new RegExp(`${BEFORE}(${names})(?:${UNREADABLE})`, 'm');
    return this.#sections.flatMap((text) => {
      const last = [...text.matchAll(pattern)].at(-1);
      if (last === undefined) {
        const [, name] = unreadable.exec(text) ?? [];
        return name === undefined ? [] : [{ name, value: Number.NaN }];
      }
      const rest = text.slice(last.index + last[0].length);
      return [{ name: last[1] ?? '', value: valueAtStart(rest, this.#syntax.bareMs ?? 1, this.#resolve) }];
    });
  }

  readonly #resolve = (name: string): number => {
    const known = name.length > MAX_NAME_LENGTH ? Number.NaN : this.#variables.get(name);
    if (known !== undefined) return known;
    if (this.#variables.size === MAX_VARIABLES)
      throw tooMany('This text', MAX_VARIABLES, 'variables in its timeouts');
    this.#variables.set(name, Number.NaN);
    const value = this.#valuesOf(name.replaceAll('.', String.raw`\.`)).at(-1)?.value ?? Number.NaN;
    this.#variables.set(name, value);
    return value;
  };
}

/** Shortens very long runs of white space, on which many patterns take quadratic time. Line starts are kept. */
function squeezed(text: string): string {
  return text.replaceAll(
    /\s{201,}/g,
    (run) => run.slice(0, 50) + (run.includes('\n') ? '\n' : '') + run.slice(-100),
  );
}

/**
 * A key as a pattern. One with dots may be an environment variable, as containers take it:
 * `controller.quorum.fetch.timeout.ms` is KAFKA_CONTROLLER_QUORUM_FETCH_TIMEOUT_MS.
 */
export function namesOf(key: string): string {
  if (!key.includes('.')) return key;
  return `${key.replaceAll('.', String.raw`\.`)}|[A-Z]+_(?:[A-Z]+_)?${key.replaceAll('.', '_').toUpperCase()}`;
}
