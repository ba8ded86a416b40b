import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { ClientRecord } from './clientRecord';
import type { Timeline } from './timeline';

interface FileTimes {
  lastMs: number;
  runsBackwards: boolean;
  hasUntimed: boolean;
  /** The orders of answers without a time since `lastMs`. */
  untimedEnds: number[];
}

/** A call or an answer. */
interface Moment {
  readonly record: ClientRecord;
  readonly isCall: boolean;
  readonly order: number;
  readonly ms: number;
  /** Events of one stream happened in the order of their lines. */
  readonly stream: string | undefined;
}

/**
 * Decides which client events of a trace precede which.
 *
 * Events of one file keep the order of their lines; if the file's times run backwards, only those of one client do. All
 * others are ordered by `atMs`, and overlap where it is equal. An event without a time is taken to be as early as
 * possible for a call, and as late as possible for an answer.
 */
export class RealTimeOrder {
  readonly #files = new Map<string | undefined, FileTimes>();
  /** By order, for events without a time in a file that has times. */
  readonly #bounds = new Map<number, number>();
  #runsBackwards = false;

  /** Is the order of the events that of their arrival? */
  get isArrivalOrder(): boolean {
    return this.#files.size <= 1 && !this.#runsBackwards;
  }

  /** Would this event be out of arrival order? */
  disturbs({ file, atMs = Infinity }: ClientEvent): boolean {
    const times = this.#files.get(file);
    return times === undefined || atMs < times.lastMs;
  }

  /** Why the event's place in time cannot be told; null if it can. */
  contradiction({ file, atMs }: ClientEvent): string | null {
    const times = this.#files.get(file);
    if (times === undefined) return null;
    const isUnplaced = atMs === undefined ? times.runsBackwards : times.hasUntimed && atMs < times.lastMs;
    return isUnplaced ? 'client events are not in order of time, so each of them needs "atMs"' : null;
  }

  note({ type, file, atMs }: ClientEvent, order: number): void {
    let times = this.#files.get(file);
    if (times === undefined)
      this.#files.set(
        file,
        (times = { lastMs: -Infinity, runsBackwards: false, hasUntimed: false, untimedEnds: [] }),
      );
    if (atMs === undefined) {
      times.hasUntimed ||= type === 'called' || type === 'answered';
      if (type === 'answered') times.untimedEnds.push(order);
      else if (times.lastMs > -Infinity) this.#bounds.set(order, times.lastMs);
      return;
    }
    if (atMs < times.lastMs) this.#runsBackwards = times.runsBackwards = true;
    times.lastMs = atMs;
    if (times.untimedEnds.length > 0)
      for (const end of times.untimedEnds.splice(0)) this.#bounds.set(end, atMs);
  }

  /** Orders events for evidence. No event comes before one that precedes it. */
  compare(
    a: { order: number; ms: number | undefined },
    b: { order: number; ms: number | undefined },
  ): number {
    return (this.#runsBackwards ? (a.ms ?? 0) - (b.ms ?? 0) : 0) || a.order - b.order;
  }

  /** @param records all on one key, in the order of their calls' arrival */
  fill(timeline: Timeline<ClientRecord>, records: readonly ClientRecord[]): void {
    if (this.isArrivalOrder) {
      fillByArrival(timeline, records);
      return;
    }
    const moments = records.flatMap((record) => this.#momentsOf(record));
    moments.sort((a, b) => (a.ms === b.ms ? a.order - b.order : a.ms - b.ms));
    for (const tie of ties(moments)) {
      const isOneStream = tie.every(({ stream }) => stream === tie[0]?.stream);
      for (const { record, isCall } of isOneStream
        ? tie
        : tie.sort((a, b) => Number(b.isCall) - Number(a.isCall))) {
        if (isCall) timeline.addCall(record);
        else timeline.addAnswer(record);
      }
    }
    linkWithinStreams(moments.sort((a, b) => a.order - b.order));
  }

  #momentsOf(record: ClientRecord): Moment[] {
    const { client, callOrder, callMs, callFile, endOrder, endMs, endFile } = record;
    const moment = (
      isCall: boolean,
      order: number,
      atMs: number | undefined,
      file: string | undefined,
    ): Moment => ({
      record,
      isCall,
      order,
      ms: atMs ?? this.#bounds.get(order) ?? (isCall ? -Infinity : Infinity),
      stream: this.#files.get(file)?.runsBackwards === true ? `${file ?? ''}\n${client}` : file,
    });
    const call = moment(true, callOrder, callMs, callFile);
    return record.outcome === 'answered' ? [call, moment(false, endOrder, endMs, endFile)] : [call];
  }
}

function fillByArrival(timeline: Timeline<ClientRecord>, records: readonly ClientRecord[]): void {
  const answered = records
    .filter(({ outcome }) => outcome === 'answered')
    .sort((a, b) => a.endOrder - b.endOrder);
  let next = 0;
  const addAnswersBefore = (order: number): void => {
    for (
      let record = answered[next];
      record !== undefined && record.endOrder < order;
      record = answered[++next]
    )
      timeline.addAnswer(record);
  };
  for (const record of records) {
    addAnswersBefore(record.callOrder);
    timeline.addCall(record);
  }
  addAnswersBefore(Infinity);
}

function* ties(sorted: readonly Moment[]): Generator<Moment[]> {
  for (let from = 0, to = 1; from < sorted.length; to += 1) {
    if (sorted[to]?.ms === sorted[from]?.ms) continue;
    yield sorted.slice(from, to);
    from = to;
  }
}

/** Restores, through `after`, the order of each stream where the timeline has a call before an answer that precedes it. */
function linkWithinStreams(inArrivalOrder: readonly Moment[]): void {
  /** The answered operations that no other answered one follows. */
  const latest = new Map<string | undefined, ClientRecord[]>();
  for (const { record, isCall, stream } of inArrivalOrder) {
    const earlier = latest.get(stream) ?? [];
    if (!isCall)
      latest.set(stream, [...earlier.filter(({ endOrder }) => endOrder > record.callOrder), record]);
    else if (record.outcome !== 'refused') {
      const after = earlier.filter(
        ({ calledAt, answeredAt }) => calledAt < record.calledAt && answeredAt > record.calledAt,
      );
      if (after.length > 0) record.after = after;
      for (const operation of after) operation.isFollowed = true;
    }
  }
}
