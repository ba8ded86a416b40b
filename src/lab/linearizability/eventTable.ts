import type { ClientEvent, ClientEventOf } from '../../shared/safety/clientEvent';
import { writtenBy, type ClientRecord } from './clientRecord';
import { NONE, type Value } from './operation';

const CHUNK_BITS = 14;
const CHUNK_ROWS = 1 << CHUNK_BITS;
const IN_CHUNK = CHUNK_ROWS - 1;
/** Offsets of the integer columns. `LINE` is 0 if unknown; `END` is the call's own row until the operation ends. */
const [LINE, TYPE, END, COLUMNS] = [0, 1, 2, 3];
const TYPES = ['get', 'put', 'delete', 'append', 'cas', 'answered', 'refused'] as const;

export interface Author {
  readonly client: string;
  readonly file: string | undefined;
}

interface Chunk {
  readonly times: Float64Array;
  readonly numbers: Int32Array;
  readonly authors: Author[];
  readonly values: Value[];
}

/**
 * Stores a trace's client events in compact columns, one row per event in arrival order. As objects, a million
 * operations would take more than a gigabyte of heap.
 */
export class EventTable {
  readonly #chunks: Chunk[] = [];
  #rows = 0;

  get rows(): number {
    return this.#rows;
  }

  /** Appends a call event. @returns its row number */
  addCall(event: ClientEventOf<'called'>, author: Author): number {
    const { operation } = event;
    const row = this.#add(event, author, operation.type, writtenBy(operation));
    // A `cas` takes a second row for its expected value.
    if (operation.type === 'cas') this.#add(event, author, operation.type, operation.from);
    return row;
  }

  /** Appends the end event of the call in row `call`. @returns the new row's number */
  addEnd(call: number, event: ClientEventOf<'answered' | 'refused'>, author: Author): number {
    const row = this.#add(
      event,
      author,
      event.type,
      event.type === 'answered' ? (event.value ?? null) : null,
    );
    this.#chunkOf(call).numbers[(call & IN_CHUNK) * COLUMNS + END] = row;
    return row;
  }

  isAnswer(row: number): boolean {
    return TYPES[this.#number(row, TYPE)] === 'answered';
  }

  /** Returns the time of the event in this row, or NaN if it has none. */
  msOf(row: number): number {
    return this.#chunkOf(row).times[row & IN_CHUNK] ?? NaN;
  }

  authorOf(row: number): Author {
    return this.#chunkOf(row).authors[row & IN_CHUNK] ?? { client: '', file: undefined };
  }

  /**
   * Builds the operation called in this row. An answered one stays `pending` until the caller adds its answer to a
   * `Timeline`.
   */
  recordOf(call: number): ClientRecord {
    const type = TYPES[this.#number(call, TYPE)];
    if (type === undefined || type === 'answered' || type === 'refused')
      throw new RangeError(`No call in row ${call}.`);
    const end = this.#number(call, END);
    const { client, file } = this.authorOf(call);
    return {
      type,
      seen: type === 'cas' ? this.#value(call + 1) : type === 'get' ? this.#value(end) : null,
      written: this.#value(call),
      outcome: end === call ? 'unknown' : this.isAnswer(end) ? 'pending' : 'refused',
      calledAt: Infinity,
      answeredAt: Infinity,
      after: NONE,
      isFollowed: false,
      client,
      callOrder: call,
      endOrder: end,
      callMs: this.#ms(call),
      endMs: this.#ms(end),
      callFile: file,
      endFile: this.authorOf(end).file,
      callLine: this.#number(call, LINE) || undefined,
      endLine: this.#number(end, LINE) || undefined,
    };
  }

  #add({ atMs, line }: ClientEvent, author: Author, type: (typeof TYPES)[number], value: Value): number {
    const row = this.#rows;
    this.#rows += 1;
    if (row === this.#chunks.length * CHUNK_ROWS)
      this.#chunks.push({
        times: new Float64Array(CHUNK_ROWS),
        numbers: new Int32Array(CHUNK_ROWS * COLUMNS),
        authors: [],
        values: [],
      });
    const { times, numbers, authors, values } = this.#chunkOf(row);
    const at = (row & IN_CHUNK) * COLUMNS;
    times[row & IN_CHUNK] = atMs ?? NaN;
    numbers[at + LINE] = line ?? 0;
    numbers[at + TYPE] = TYPES.indexOf(type);
    numbers[at + END] = row;
    authors.push(author);
    values.push(value);
    return row;
  }

  #chunkOf(row: number): Chunk {
    const chunk = this.#chunks[row >>> CHUNK_BITS];
    if (chunk === undefined) throw new RangeError(`No row ${row}.`);
    return chunk;
  }

  #number(row: number, column: number): number {
    return this.#chunkOf(row).numbers[(row & IN_CHUNK) * COLUMNS + column] ?? 0;
  }

  #ms(row: number): number | undefined {
    const ms = this.msOf(row);
    return Number.isNaN(ms) ? undefined : ms;
  }

  #value(row: number): Value {
    return this.#chunkOf(row).values[row & IN_CHUNK] ?? null;
  }
}
