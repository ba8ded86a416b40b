import type { ClientEvent, ClientEventOf } from '../../shared/safety/clientEvent';
import { writtenBy, type ClientRecord } from './clientRecord';
import { NONE, type Value } from './operation';

const CHUNK_BITS = 14;
const CHUNK_ROWS = 1 << CHUNK_BITS;
/** The numeric columns. */
const [MS, LINE, TYPE, END, COLUMNS] = [0, 1, 2, 3, 4];
const TYPES = ['get', 'put', 'delete', 'append', 'cas', 'answered', 'refused'] as const;

export interface Author {
  readonly client: string;
  readonly file: string | undefined;
}

interface Chunk {
  readonly numbers: Float64Array;
  readonly authors: Author[];
  readonly values: Value[];
}

/**
 * A trace's client events in order of arrival, a row each. As objects, a million operations would make the heap grow
 * past a gigabyte.
 */
export class EventTable {
  readonly #chunks: Chunk[] = [];
  #rows = 0;

  get rows(): number {
    return this.#rows;
  }

  /** @returns its row */
  addCall(event: ClientEventOf<'called'>, author: Author): number {
    const { operation } = event;
    const row = this.#add(event, author, operation.type, writtenBy(operation));
    // The next row holds its second value.
    if (operation.type === 'cas') this.#add(event, author, operation.type, operation.from);
    return row;
  }

  /** @returns its row */
  addEnd(call: number, event: ClientEventOf<'answered' | 'refused'>, author: Author): number {
    const row = this.#add(
      event,
      author,
      event.type,
      event.type === 'answered' ? (event.value ?? null) : null,
    );
    this.#chunkOf(call).numbers[(call % CHUNK_ROWS) * COLUMNS + END] = row;
    return row;
  }

  isAnswer(row: number): boolean {
    return TYPES[this.#number(row, TYPE)] === 'answered';
  }

  /** NaN if the event has no time. */
  msOf(row: number): number {
    return this.#number(row, MS);
  }

  authorOf(row: number): Author {
    return this.#chunkOf(row).authors[row % CHUNK_ROWS] ?? { client: '', file: undefined };
  }

  /** The operation called in this row. One with an answer is `pending`, as the answer has no position yet. */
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
      callMs: this.#optional(call, MS),
      endMs: this.#optional(end, MS),
      callFile: file,
      endFile: this.authorOf(end).file,
      callLine: this.#optional(call, LINE),
      endLine: this.#optional(end, LINE),
    };
  }

  #add({ atMs, line }: ClientEvent, author: Author, type: (typeof TYPES)[number], value: Value): number {
    const row = this.#rows;
    this.#rows += 1;
    if (row % CHUNK_ROWS === 0)
      this.#chunks.push({ numbers: new Float64Array(CHUNK_ROWS * COLUMNS), authors: [], values: [] });
    const { numbers, authors, values } = this.#chunkOf(row);
    const at = (row % CHUNK_ROWS) * COLUMNS;
    numbers[at + MS] = atMs ?? NaN;
    numbers[at + LINE] = line ?? NaN;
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
    return this.#chunkOf(row).numbers[(row % CHUNK_ROWS) * COLUMNS + column] ?? NaN;
  }

  #optional(row: number, column: number): number | undefined {
    const value = this.#number(row, column);
    return Number.isNaN(value) ? undefined : value;
  }

  #value(row: number): Value {
    return this.#chunkOf(row).values[row % CHUNK_ROWS] ?? null;
  }
}
