import { count } from '../../shared/basics/format';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { ClientRecord } from './clientRecord';
import { EventTable } from './eventTable';
import { Findings } from './findings';
import { RealTimeOrder } from './realTimeOrder';
import { Sessions } from './sessions';
import { Timeline } from './timeline';

const BUDGET = 60_000_000;
/** Number of a key's timeline steps searched per batch, and the number of earlier steps retained. */
const BATCH_STEPS = 50_000;
const MAX_OPERATIONS = 10_000_000;

/** Buffers a trace's client events, then sorts them by time and checks each key for linearizability. */
export class TracedClients {
  readonly findings: Findings;
  readonly #sessions = new Sessions<number>();
  readonly #table = new EventTable();
  readonly #order = new RealTimeOrder(this.#table);
  readonly #rowsByKey = new Map<string, number[]>();
  #calls = 0;

  constructor(budget = BUDGET) {
    this.findings = new Findings(budget);
  }

  contradiction(event: ClientEvent): string | null {
    if (event.type === 'called' && this.#calls === MAX_OPERATIONS)
      return `there are more than ${count(MAX_OPERATIONS)} client operations, which is the limit: split the trace by key`;
    return this.#sessions.contradiction(event) ?? this.#order.contradiction(event);
  }

  take(event: ClientEvent): void {
    if (event.type === 'called') {
      const session = this.#sessions.of(event);
      const call = this.#table.addCall(event, session);
      session.waitsFor = { operation: event.operation, call };
      this.#calls += 1;
      this.#note(event.operation.key, call, event);
      return;
    }
    const session = this.#sessions.waiting(event);
    if (session?.waitsFor == null) return;
    const { operation, call } = session.waitsFor;
    session.waitsFor = null;
    if (event.type === 'gaveUp') return;
    const row = this.#table.addEnd(call, event, this.#sessions.of(event));
    if (event.type === 'answered') this.#note(operation.key, row, event);
  }

  end(): void {
    for (const [key, rows] of this.#rowsByKey) this.#check(key, rows);
    this.#rowsByKey.clear();
  }

  #note(key: string, row: number, event: ClientEvent): void {
    this.#order.note(event);
    const rows = this.#rowsByKey.get(key);
    if (rows === undefined) this.#rowsByKey.set(key, [row]);
    else rows.push(row);
  }

  #check(key: string, rows: number[]): void {
    this.#order.sort(rows);
    const timeline = new Timeline<ClientRecord>({ keptSteps: BATCH_STEPS, maxWaiting: Infinity });
    const check = this.findings.newCheck(key, timeline, this.#order.runsBackwards);
    /** Operations in flight, keyed by the row of their answer. */
    const inFlight = new Map<number, ClientRecord>();
    for (const row of rows) {
      const answered = inFlight.get(row);
      if (answered === undefined) {
        const called = this.#table.recordOf(row);
        this.#order.link(called, inFlight);
        timeline.addCall(called);
        if (called.outcome === 'pending') inFlight.set(called.endOrder, called);
      } else {
        inFlight.delete(row);
        answered.outcome = 'answered';
        timeline.addAnswer(answered);
      }
      if (timeline.end % BATCH_STEPS === 0) check.run();
    }
    check.finish();
  }
}
