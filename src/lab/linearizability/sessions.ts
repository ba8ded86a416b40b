import type { ClientEvent, ClientOperation } from '../../shared/safety/clientEvent';

/** One client within one trace file. A client has at most one operation in flight. */
export interface Session<Call> {
  readonly client: string;
  readonly file: string | undefined;
  /** The next session with the same client name, from another file. */
  readonly namesake: Session<Call> | undefined;
  lastMs: number;
  waitsFor: { readonly operation: ClientOperation; readonly call: Call } | null;
}

/** Tracks each client's pending key-value operation, to pair a response with its call. */
export class Sessions<Call> {
  readonly #byClient = new Map<string, Session<Call>>();

  /** Returns why this event is inconsistent with its client's earlier events, or null if it is consistent. */
  contradiction(event: ClientEvent): string | null {
    const { type, client, atMs } = event;
    const session = type === 'called' ? this.#own(event) : this.waiting(event);
    if (type !== 'called' && session === undefined)
      return `client ${client} has a response but no pending call`;
    if (type === 'answered' && session?.waitsFor?.operation.type === 'get' && event.value === undefined)
      return `the response to a get by client ${client} has no "value": write null for a missing key`;
    if (atMs !== undefined && session !== undefined && atMs < session.lastMs)
      return `the time of client ${client} runs backwards, from ${session.lastMs} to ${atMs} ms: use a monotonic clock`;
    return null;
  }

  /** Returns or creates the event's session. Sessions are per file, as files may use one name for different clients. */
  of(event: ClientEvent): Session<Call> {
    const { client, file, atMs } = event;
    let session = this.#own(event);
    if (session === undefined) {
      session = { client, file, namesake: this.#byClient.get(client), lastMs: -Infinity, waitsFor: null };
      this.#byClient.set(client, session);
    }
    if (atMs !== undefined) session.lastMs = atMs;
    return session;
  }

  /** Finds the session whose pending operation this event ends. After log rotation, the call may be in another file. */
  waiting(event: ClientEvent): Session<Call> | undefined {
    let session = this.#own(event);
    if (session !== undefined) return session.waitsFor === null ? undefined : session;
    session = this.#byClient.get(event.client);
    while (session?.waitsFor === null) session = session.namesake;
    return session;
  }

  forget(client: string): void {
    this.#byClient.delete(client);
  }

  #own({ client, file }: ClientEvent): Session<Call> | undefined {
    let session = this.#byClient.get(client);
    while (session !== undefined && session.file !== file) session = session.namesake;
    return session;
  }
}
