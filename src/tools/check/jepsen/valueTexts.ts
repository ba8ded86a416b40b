import { BadLine } from '../traceParser';
import { printEdn } from './edn';

const MARK = '#edn ';

/**
 * Gives EDN values the texts that the checker compares, so that different values, such as 1 and "1", never get the same
 * text. The kind that comes first, strings or other values, is written plainly; the other kind is quoted or marked.
 */
export class ValueTexts {
  readonly #what: string;
  readonly #maxLength: number;
  #stringsArePlain: boolean | undefined;

  constructor(what: string, maxLength: number) {
    this.#what = what;
    this.#maxLength = maxLength;
  }

  /** @throws BadLine */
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
