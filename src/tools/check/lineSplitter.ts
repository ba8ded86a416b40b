import { MAX_TRACE_LINE, sizeInWords } from '../../shared/basics/limits';
import { BadLine, type TraceParser } from './traceParser';

/** @param isUnterminated whether this is the last line and has no trailing line break */
type OnLine = (text: string, line: number, isUnterminated: boolean) => void;

/** Splits chunks into lines. A line is a slice that keeps its whole chunk in memory, so do not store it. */
export class LineSplitter implements TraceParser {
  readonly #onLine: OnLine;
  readonly #onOverlong: ((line: number) => void) | undefined;
  #rest = '';
  #line = 1;
  #overlongLine = 0;

  /**
   * @param onOverlong called for an overlong line, which is then read as empty; if omitted, the line throws `BadLine`
   */
  constructor(onLine: OnLine, onOverlong?: (line: number) => void) {
    this.#onLine = onLine;
    this.#onOverlong = onOverlong;
  }

  push(chunk: string): void {
    let from = 0;
    for (let to = chunk.indexOf('\n'); to !== -1; to = chunk.indexOf('\n', from)) {
      this.#onLine(this.#continued(chunk.slice(from, to)), this.#line, false);
      this.#rest = '';
      this.#line += 1;
      from = to + 1;
    }
    this.#rest = this.#continued(chunk.slice(from));
  }

  end(): void {
    if (this.#rest !== '') this.#onLine(this.#rest, this.#line, true);
  }

  #continued(text: string): string {
    if (this.#overlongLine === this.#line) return '';
    if (this.#rest.length + text.length <= MAX_TRACE_LINE) return this.#rest + text;
    if (this.#onOverlong !== undefined) {
      this.#overlongLine = this.#line;
      this.#onOverlong(this.#line);
      return '';
    }
    throw new BadLine(
      this.#line,
      `it is longer than ${sizeInWords(MAX_TRACE_LINE)}. A trace has one event per line`,
    );
  }
}
