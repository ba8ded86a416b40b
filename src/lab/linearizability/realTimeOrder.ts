import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { ClientRecord } from './clientRecord';
import type { EventTable } from './eventTable';
import { MAX_IN_FLIGHT } from './search';

interface FileTimes {
  lastMs: number;
  runsBackwards: boolean;
  hasUntimed: boolean;
}

/**
 * Determines the real-time order of a trace's client events.
 *
 * Events of one file keep their line order; if the file's times run backwards, only each client's events do. All other
 * events are ordered by `atMs`, and are concurrent if it is equal. A call without a time is placed as early as
 * possible, and an answer without a time as late as possible.
 */
export class RealTimeOrder {
  readonly #table: EventTable;
  readonly #files = new Map<string | undefined, FileTimes>();
  #runsBackwards = false;
  #times: Float64Array | null = null;

  constructor(table: EventTable) {
    this.#table = table;
  }

  get runsBackwards(): boolean {
    return this.#runsBackwards;
  }

  get #isArrivalOrder(): boolean {
    return this.#files.size <= 1 && !this.#runsBackwards;
  }

  /** Returns why the event cannot be placed in time, or null if it can. */
  contradiction({ type, file, atMs }: ClientEvent): string | null {
    const times = this.#files.get(file);
    if (times === undefined || (type !== 'called' && type !== 'answered')) return null;
    const isUnplaced = atMs === undefined ? times.runsBackwards : times.hasUntimed && atMs < times.lastMs;
    return isUnplaced ? 'client events are not in time order, so each of them needs "atMs"' : null;
  }

  /** Tracks whether the event's file has missing or decreasing timestamps. Call for each call and answer event. */
  note({ file, atMs }: ClientEvent): void {
    let times = this.#files.get(file);
    if (times === undefined)
      this.#files.set(file, (times = { lastMs: -Infinity, runsBackwards: false, hasUntimed: false }));
    if (atMs === undefined) times.hasUntimed = true;
    else {
      if (atMs < times.lastMs) this.#runsBackwards = times.runsBackwards = true;
      times.lastMs = atMs;
    }
  }

  /** Sorts rows of calls and answers by time, in place. If events from different sources tie, calls come first. */
  sort(rows: number[]): void {
    if (this.#isArrivalOrder) return;
    const times = (this.#times ??= this.#boundedTimes());
    const msOf = (row: number | undefined): number | undefined =>
      row === undefined ? undefined : times[row];
    rows.sort((a, b) => (msOf(a) === msOf(b) ? 0 : (msOf(a) ?? 0) - (msOf(b) ?? 0)));
    for (let from = 0, to = 1; from < rows.length; to += 1) {
      if (msOf(rows[to]) === msOf(rows[from])) continue;
      const tie = rows.slice(from, to);
      if (!tie.every((row) => this.#isSameStream(row, tie[0] ?? row))) {
        tie.sort((a, b) => Number(this.#table.isAnswer(a)) - Number(this.#table.isAnswer(b)));
        for (const [i, row] of tie.entries()) rows[from + i] = row;
      }
      from = to;
    }
  }

  /**
   * Sets `called.after` to preserve a file's or client's own order where `sort` moved the call before an earlier
   * answer.
   */
  link(called: ClientRecord, inFlight: ReadonlyMap<number, ClientRecord>): void {
    if (this.#isArrivalOrder || inFlight.size > MAX_IN_FLIGHT || called.outcome === 'refused') return;
    const { callOrder } = called;
    const earlier = [...inFlight.values()].filter(
      ({ endOrder }) => endOrder < callOrder && this.#isSameStream(endOrder, callOrder),
    );
    if (earlier.length === 0) return;
    // An operation that precedes another in `earlier` is ordered transitively and needs no link.
    const lastCall = Math.max(
      ...earlier.map((record) => (this.#isSameStream(record.callOrder, callOrder) ? record.callOrder : 0)),
    );
    called.after = earlier.filter(({ endOrder }) => endOrder > lastCall);
    for (const operation of called.after) operation.isFollowed = true;
  }

  #isSameStream(a: number, b: number): boolean {
    const [first, second] = [this.#table.authorOf(a), this.#table.authorOf(b)];
    return (
      first === second || (first.file === second.file && this.#files.get(first.file)?.runsBackwards !== true)
    );
  }

  #boundedTimes(): Float64Array {
    const table = this.#table;
    const times = new Float64Array(table.rows);
    const bound = (row: number, isAnswer: boolean, nearest: Map<string | undefined, number>): void => {
      const { file } = table.authorOf(row);
      const ms = table.msOf(row);
      if (!Number.isNaN(ms)) nearest.set(file, ms);
      if (table.isAnswer(row) === isAnswer)
        times[row] = nearest.get(file) ?? (isAnswer ? Infinity : -Infinity);
    };
    const [before, after] = [new Map<string | undefined, number>(), new Map<string | undefined, number>()];
    for (let row = 0; row < table.rows; row += 1) {
      bound(row, false, before);
      bound(table.rows - 1 - row, true, after);
    }
    return times;
  }
}
