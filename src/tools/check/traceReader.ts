import type { TraceEvent } from '../../shared/safety/traceView';
import { formatOf, parserOf } from './formats';
import { textChunks } from './textChunks';
import { BadLine, type TraceParser } from './traceParser';

export interface TraceSource {
  /** Name shown in messages and evidence, unique among the sources of a trace. */
  readonly name: string;
  readonly bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

/** Reads one file of a trace in any supported format, a chunk at a time. */
export class TraceReader {
  readonly name: string;
  readonly warnings: string[] = [];
  /** Whether the file is a Jepsen history. Set by the first `fill`. */
  isHistory = false;
  /** The error that stopped reading early, or null. Events before the error are still delivered. */
  failure: BadLine | null = null;

  readonly #chunks: AsyncGenerator<string, void>;
  #parser: TraceParser | null = null;
  #events: TraceEvent[] = [];
  #next = 0;
  #isAtEnd = false;

  constructor({ name, bytes }: TraceSource) {
    this.name = name;
    this.#chunks = textChunks(bytes);
  }

  /** The next buffered event. Undefined if `fill` is needed or, right after `fill`, at the end of the file. */
  get next(): TraceEvent | undefined {
    return this.#events[this.#next];
  }

  advance(): void {
    this.#next += 1;
  }

  /** Reads until an event is buffered or the file ends. @throws LabError `bad-file` if it cannot be read */
  async fill(): Promise<void> {
    this.#events = [];
    this.#next = 0;
    while (this.#events.length === 0 && !this.#isAtEnd) {
      const { done = false, value: chunk } = await this.#chunks.next();
      this.#isAtEnd = done;
      try {
        if (chunk === undefined) this.#parser?.end();
        else (this.#parser ??= this.#parserFor(chunk)).push(chunk);
      } catch (error) {
        if (!(error instanceof BadLine)) throw error;
        this.failure = error;
        this.#isAtEnd = true;
      }
    }
  }

  /** Discards the rest of the file after one of its events was rejected. */
  abandon(failure: BadLine): void {
    this.failure = failure;
    this.#events = [];
    this.#isAtEnd = true;
  }

  async close(): Promise<void> {
    await this.#chunks.return();
  }

  #parserFor(head: string): TraceParser {
    const format = formatOf(head);
    this.isHistory = format !== 'jsonl';
    return parserOf(format, {
      file: this.name,
      event: (event) => this.#events.push(event),
      warn: (warning) => this.warnings.push(warning),
    });
  }
}
