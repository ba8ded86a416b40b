import { count } from '../../shared/basics/format';
import type { ClientEvent, ClientEventOf } from '../../shared/safety/clientEvent';
import type { Violation } from '../../shared/safety/violation';
import { Budget } from '../linearizability/budget';
import { endRecord, recordOf, type ClientRecord } from '../linearizability/clientRecord';
import { violationOf } from '../linearizability/evidence';
import type { Excerpt } from '../linearizability/excerpt';
import { KeyCheck } from '../linearizability/keyCheck';
import { RealTimeOrder } from '../linearizability/realTimeOrder';

const MAX_LISTED = 20;
/** Search steps for hard stretches, a few million per second. A running cluster must not wait long for them. */
const TRACE_BUDGET = 60_000_000;
const LIVE_BUDGET = 1_000_000;
/** Search steps for shrinking the evidence of a trace's first violation, and of any other. */
const FIRST_EVIDENCE_BUDGET = 5_000_000;
const EVIDENCE_BUDGET = 300_000;
/** Operations of a trace that are kept until its end. A longer one is checked as it is read, if it is in order. */
const MAX_KEPT = 3_000_000;

export interface ClientHistoryOptions {
  /** Events are put in order of time, and checked at the `end`. Otherwise they must arrive in that order. */
  readonly isTrace?: boolean;
  readonly budget?: number;
  readonly maxKept?: number;
}

/** A client in one file. */
interface Session {
  readonly client: string;
  readonly file: string | undefined;
  lastMs: number;
  key: string;
  waitsFor: ClientRecord | null;
}

/** Checks key by key whether clients' operations are linearizable, as Herlihy and Wing define it. */
export class ClientHistory {
  readonly #budget: Budget;
  readonly #maxBudget: number;
  readonly #maxKept: number;
  readonly #isTrace: boolean;
  readonly #sessions = new Map<string, Session[]>();
  readonly #order = new RealTimeOrder();
  /** By key; null when operations are checked as they arrive. */
  #kept: Map<string, ClientRecord[]> | null;
  readonly #checks = new Map<string, KeyCheck<ClientRecord>>();
  readonly #violations: Violation[] = [];
  #violationCount = 0;
  #events = 0;
  #calls = 0;
  #checked = 0;
  #undecided = 0;

  constructor({ isTrace = false, budget, maxKept = MAX_KEPT }: ClientHistoryOptions = {}) {
    this.#isTrace = isTrace;
    this.#budget = new Budget(budget ?? (isTrace ? TRACE_BUDGET : LIVE_BUDGET));
    this.#maxBudget = isTrace ? Infinity : this.#budget.left;
    this.#maxKept = maxKept;
    this.#kept = isTrace ? new Map() : null;
  }

  /** The first ones, in the order in which they were found. */
  get violations(): readonly Violation[] {
    return this.#violations;
  }

  /** All that were found, listed or not. */
  get violationCount(): number {
    return this.#violationCount;
  }

  /** Answered operations that were searched. After `end`, every other answered operation is `undecided`. */
  get checked(): number {
    return this.#checked;
  }

  /** Operations for which neither an order nor a violation was found. */
  get undecided(): number {
    return this.#undecided;
  }

  /** Why this event cannot follow on the others; null when it can. */
  contradiction(event: ClientEvent): string | null {
    const { type, client, atMs } = event;
    const session = this.#sessionOf(event);
    if (type !== 'called' && session?.waitsFor == null)
      return `client ${client} has an answer, but nothing that it waits for`;
    if (type === 'answered' && session?.waitsFor?.type === 'get' && event.value === undefined)
      return `the answer to client ${client}'s get has no "value": write null for a key without one`;
    if (atMs !== undefined && session !== undefined && atMs < session.lastMs)
      return `the time of client ${client} runs backwards, from ${session.lastMs} to ${atMs} ms: use a monotonic clock`;
    const isTooLong = this.#isTrace && this.#calls >= this.#maxKept;
    if (isTooLong && (this.#kept === null ? this.#order.disturbs(event) : type === 'called'))
      return `a trace with more than ${count(this.#maxKept)} client operations must have them in one file, in order of time`;
    return this.#order.contradiction(event);
  }

  take(event: ClientEvent): void {
    this.#events += 1;
    if (this.#isTrace) this.#order.note(event, this.#events);
    const session = this.#sessionOf(event) ?? this.#newSession(event);
    session.lastMs = event.atMs ?? session.lastMs;
    if (event.type === 'called') this.#call(session, event);
    else this.#end(session, event);
  }

  /** Checks what is left. Call it when no more events come. */
  end(): void {
    for (const [key, records] of this.#kept ?? []) {
      const check = this.#newCheck(key);
      this.#order.fill(check.timeline, records);
      this.#kept?.delete(key);
      check.timeline.isFinal = true;
      check.run();
    }
    for (const check of this.#checks.values()) {
      check.timeline.isFinal = true;
      check.run();
    }
    this.#checks.clear();
  }

  /** Files may use the same name for different clients. An answer may also be in the file that follows its call's. */
  #sessionOf({ type, client, file }: ClientEvent): Session | undefined {
    const sessions = this.#sessions.get(client);
    const own = sessions?.find((session) => session.file === file);
    return type === 'called' || own !== undefined ? own : sessions?.find(({ waitsFor }) => waitsFor !== null);
  }

  #newSession({ client, file }: ClientEvent): Session {
    const session = { client, file, lastMs: -Infinity, key: '', waitsFor: null };
    this.#sessions.set(client, [...(this.#sessions.get(client) ?? []), session]);
    return session;
  }

  #call(session: Session, event: ClientEventOf<'called'>): void {
    if (session.waitsFor !== null) this.#end(session, { type: 'gaveUp', client: event.client }, true);
    const { key } = event.operation;
    const record = recordOf(event, this.#events);
    session.key = key;
    session.waitsFor = record;
    this.#calls += 1;
    if (this.#kept === null) {
      this.#checkOf(key).timeline.addCall(record);
      return;
    }
    const records = this.#kept.get(key);
    if (records === undefined) this.#kept.set(key, [record]);
    else records.push(record);
    if (this.#calls >= this.#maxKept && this.#order.isArrivalOrder) {
      for (const [other, kept] of this.#kept) this.#order.fill(this.#checkOf(other).timeline, kept);
      this.#kept = null;
    }
  }

  #end(session: Session, event: Exclude<ClientEvent, { type: 'called' }>, goesOn = false): void {
    const { key, waitsFor: record } = session;
    session.waitsFor = null;
    // A load has a new client for each operation.
    if (this.#kept === null && !goesOn) this.#sessions.delete(session.client);
    if (record === null) return;
    if (record.outcome !== 'pending') {
      // The search went on without it.
      if (event.type !== 'gaveUp') this.#undecided += 1;
      return;
    }
    endRecord(record, event, this.#events);
    if (this.#kept !== null) return;
    const check = this.#checkOf(key);
    if (event.type === 'answered') check.timeline.addAnswer(record);
    this.#budget.left = Math.min(this.#budget.left, this.#maxBudget);
    check.run();
  }

  #checkOf(key: string): KeyCheck<ClientRecord> {
    let check = this.#checks.get(key);
    if (check === undefined) this.#checks.set(key, (check = this.#newCheck(key)));
    return check;
  }

  #newCheck(key: string): KeyCheck<ClientRecord> {
    const check: KeyCheck<ClientRecord> = new KeyCheck(this.#budget, {
      counted: (checked, undecided) => {
        this.#checked += checked;
        this.#undecided += undecided;
      },
      violated: (proof: Excerpt<ClientRecord>) => {
        this.#violationCount += 1;
        if (this.#violations.length === MAX_LISTED) return;
        const isFirst = this.#isTrace && this.#violationCount === 1;
        const budget = new Budget(isFirst ? FIRST_EVIDENCE_BUDGET : EVIDENCE_BUDGET);
        this.#violations.push(
          violationOf(proof, { key, timeline: check.timeline, order: this.#order, budget }),
        );
      },
    });
    return check;
  }
}
