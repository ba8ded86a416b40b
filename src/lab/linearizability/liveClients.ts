import type { ClientEvent, ClientEventOf } from '../../shared/safety/clientEvent';
import { endRecord, recordOf, type ClientRecord } from './clientRecord';
import { Findings } from './findings';
import type { KeyCheck } from './keyCheck';
import { Sessions, type Session } from './sessions';
import { Timeline } from './timeline';

/** Search budget in steps, kept small so that checking does not hold up a running cluster. */
const BUDGET = 1_000_000;
const LIMITS = { keptSteps: 8192, maxWaiting: 100_000 };

export class LiveClients {
  readonly findings = new Findings(BUDGET);
  readonly #sessions = new Sessions<ClientRecord>();
  readonly #checks = new Map<string, KeyCheck<ClientRecord>>();
  #events = 0;

  contradiction(event: ClientEvent): string | null {
    return this.#sessions.contradiction(event);
  }

  take(event: ClientEvent): void {
    this.#events += 1;
    if (event.type === 'called') {
      this.#call(event);
      return;
    }
    const session = this.#sessions.waiting(event);
    if (session !== undefined) this.#end(session, event);
    // Drop the session, because generated load uses a new client for each operation.
    this.#sessions.forget(event.client);
  }

  end(): void {
    for (const check of this.#checks.values()) check.finish();
    this.#checks.clear();
  }

  #call(event: ClientEventOf<'called'>): void {
    const { client, operation } = event;
    const session = this.#sessions.of(event);
    this.#end(session, { type: 'gaveUp', client });
    const call = recordOf(event, this.#events);
    session.waitsFor = { operation, call };
    this.#checkOf(operation.key).timeline.addCall(call);
  }

  #end({ waitsFor }: Session<ClientRecord>, event: Exclude<ClientEvent, { type: 'called' }>): void {
    if (waitsFor === null) return;
    const { operation, call } = waitsFor;
    const { findings } = this;
    if (call.outcome !== 'pending') {
      // The operation was overdue, so the search has already treated its outcome as unknown.
      if (event.type !== 'gaveUp') findings.undecided += 1;
      return;
    }
    endRecord(call, event, this.#events);
    const check = this.#checkOf(operation.key);
    if (event.type === 'answered') check.timeline.addAnswer(call);
    findings.budget.left = Math.min(findings.budget.left, BUDGET);
    check.run();
  }

  #checkOf(key: string): KeyCheck<ClientRecord> {
    let check = this.#checks.get(key);
    if (check === undefined)
      this.#checks.set(key, (check = this.findings.newCheck(key, new Timeline(LIMITS))));
    return check;
  }
}
