import { BadLine } from '../traceParser';
import { printEdn } from './edn';

const MARK = '#edn ';

/**
 * Maps EDN values to the strings that the checker compares, so that distinct values such as 1 and "1" never collide.
 * The kind seen first (strings or non-strings) is written plainly; the other kind is quoted or prefixed.
 */
export class ValueTexts {
  readonly #what: string;
  readonly #maxLength: number;
  #stringsArePlain: boolean | undefined;

  constructor(what: string, maxLength: number) {
    this.#what = what;
    this.#maxLength = maxLength;
  }

  /** @throws BadLine if the resulting string exceeds the length limit */
  of(value: unknown, line: number): string {
    const text = this.#textOf(value, line);
    if (text.length <= this.#maxLength) return text;
    throw new BadLine(line, `the ${this.#what} has more than ${this.#maxLength} characters`);
  }

  #textOf(value: unknown, line: number): string {
    if (value === '') return '';
    this.#stringsArePlain ??= typeof value === 'string';
    if (!this.#stringsArePlain) return printEdn(value, line);
    return typeof value === 'string' && !value.startsWith(MARK) ? value : MARK + printEdn(value, line);
  }
}
