import { MAX_TRACE_LINE } from '../../../shared/basics/limits';

/** Whether the text starts with a JSON array of objects, or with an object pretty-printed over several lines. */
export function hasSpreadRecords(head: string): boolean {
  return /^\s*(?:\[\s*\{\s*"|\{\r?\n\s*")/.test(head);
}

const MARKS = /["\\{}\n]/g;

/** Splits JSON text into its outermost objects and emits each as one line. Overlong objects are skipped. */
export class RecordSplitter {
  /** Text of the current record from earlier chunks, or null once the record is too long. */
  #record: string | null = '';
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #line = 1;
  #firstLine = 1;

  constructor(private readonly onRecord: (text: string, line: number) => void) {}

  push(chunk: string): void {
    if (chunk === '') return;
    let from = 0;
    MARKS.lastIndex = this.#isEscaped ? 1 : 0;
    this.#isEscaped = false;
    while (MARKS.test(chunk)) {
      const at = MARKS.lastIndex - 1;
      const mark = chunk[at];
      if (mark === '\n') {
        this.#line += 1;
        // JSON strings never span lines, so a string left open by a truncated line must not swallow the next line.
        this.#isInString = false;
      } else if (mark === '"') this.#isInString = !this.#isInString;
      else if (mark === '\\') {
        this.#isEscaped = at === chunk.length - 1;
        MARKS.lastIndex += 1;
      } else if (this.#isInString) continue;
      else if (mark === '{') {
        if (this.#depth === 0 || chunk[at - 1] === '\n') {
          [this.#record, this.#firstLine, this.#depth, from] = ['', this.#line, 0, at];
        }
        this.#depth += 1;
      } else if (this.#depth > 0 && --this.#depth === 0 && this.#record !== null) {
        this.onRecord(compact(this.#record + chunk.slice(from, at + 1)), this.#firstLine);
      }
    }
    if (this.#depth > 0 && this.#record !== null)
      this.#record = this.#record.length > MAX_TRACE_LINE ? null : this.#record + chunk.slice(from);
  }

  end(): void {
    if (this.#depth > 0 && this.#record !== null) this.onRecord(compact(this.#record), this.#firstLine);
  }
}

function compact(record: string): string {
  return record.includes('\n') ? record.replaceAll(/^[ \t]*("[^"\n]*":) |^[ \t]+|\r?\n/gm, '$1') : record;
}
