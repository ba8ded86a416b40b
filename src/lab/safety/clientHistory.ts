import type { ClientEvent, ClientEventOf } from '../../shared/safety/clientEvent';
import type { Violation } from '../../shared/safety/violation';
import { KeyHistory, type KeyVerdict, type ToldOperation } from './keyHistory';

/** Points of the search for each part of a key's history: some seconds at most. */
const MAX_POINTS = 300_000;
/** Keys whose values are remembered. */
const MAX_KEYS = 100_000;
/** Violations that are told. */
const MAX_VIOLATIONS = 20;

/**
 * Checks key by key whether what clients do and hear is linearizable, as Herlihy and Wing define it. Events must come in
 * order of time.
 */
export class ClientHistory {
  readonly #maxPoints: number;
  readonly #maxKeys: number;
  /** The operation that each client waits for. */
  readonly #open = new Map<string, ToldOperation>();
  /** The key that was used last is the last. */
  readonly #keys = new Map<string, KeyHistory>();
  readonly #violations: Violation[] = [];
  #forgotten = false;
  #order = 0;
  #operations = 0;
  #undecided = 0;

  constructor({ maxPoints = MAX_POINTS, maxKeys = MAX_KEYS, isTrace = false } = {}) {
    this.#maxPoints = maxPoints;
    this.#maxKeys = isTrace ? Infinity : maxKeys;
  }

  /** The first ones, in the order in which they were found. */
  get violations(): readonly Violation[] {
    return this.#violations;
  }

  /** All that were found, listed or not. */
  get violationCount(): number {
    return this.#violations.length;
  }

  /** Operations that had an answer and were checked. */
  get checked(): number {
    return this.#operations;
  }

  /** Operations that overlap too much: whether they are linearizable takes too long to tell. */
  get undecided(): number {
    return this.#undecided;
  }

  /** Why this event cannot follow on the others of its client; null when it can. */
  contradiction({ type, client }: ClientEvent): string | null {
    return type === 'called' || this.#open.has(client)
      ? null
      : `client ${client} has an answer, but nothing that it waits for`;
  }

  take(event: ClientEvent): void {
    this.#order += 1;
    if (event.type === 'called') {
      this.#call(event);
      return;
    }
    const operation = this.#open.get(event.client);
    if (operation === undefined) return;
    this.#open.delete(event.client);
    const { key } = operation.operation;
    if (event.type === 'refused' || event.type === 'gaveUp') {
      this.#keys.get(key)?.ended(operation, event.type);
      return;
    }
    operation.answered = event;
    operation.answeredAt = this.#order;
    operation.read = event.value ?? null;
    this.#note(key, this.#keys.get(key)?.answered(operation) ?? null);
  }

  /** Checks also what still overlaps. Call it when no more events come. */
  end(): void {
    for (const [key, history] of this.#keys) this.#note(key, history.check());
    this.#keys.clear();
    this.#forgotten = true;
  }

  #call(event: ClientEventOf<'called'>): void {
    const { operation, client } = event;
    const before = this.#open.get(client);
    if (before !== undefined) this.#keys.get(before.operation.key)?.ended(before, 'gaveUp');
    const told = {
      operation,
      read: null,
      called: event,
      calledAt: this.#order,
      answered: null,
      answeredAt: Infinity,
    };
    this.#open.set(client, told);
    const history = this.#keys.get(operation.key) ?? new KeyHistory(this.#maxPoints, !this.#forgotten);
    this.#keys.delete(operation.key);
    this.#keys.set(operation.key, history);
    history.called(told);
    this.#forgetKeys();
  }

  /** Forgets the key that nobody has used for the longest time. */
  #forgetKeys(): void {
    const [oldest] = this.#keys;
    if (oldest === undefined || this.#keys.size <= this.#maxKeys) return;
    const [key, history] = oldest;
    this.#keys.delete(key);
    if (history.isIdle) {
      this.#note(key, history.check());
      this.#forgotten = true;
    } else this.#keys.set(key, history);
  }

  #note(key: string, found: KeyVerdict | null): void {
    if (found === null) return;
    if (found.verdict === 'tooLong') {
      this.#undecided += found.operations;
      return;
    }
    this.#operations += found.operations;
    if (found.verdict === 'violated' && this.#violations.length < MAX_VIOLATIONS)
      this.#violations.push(violationOf(key, found.shownBy));
  }
}

function violationOf(key: string, shownBy: readonly ToldOperation[]): Violation {
  const events = shownBy.flatMap(({ called, calledAt, answered, answeredAt }) => [
    { at: calledAt, event: called },
    ...(answered === null || answeredAt === Infinity ? [] : [{ at: answeredAt, event: answered }]),
  ]);
  return {
    property: 'linearizability',
    text: textOf(key, shownBy),
    nodes: [],
    term: null,
    index: null,
    events: events.sort((a, b) => a.at - b.at).map(({ event }) => event),
  };
}

/** Names what was answered last: before that, there was an order. */
function textOf(key: string, shownBy: readonly ToldOperation[]): string {
  const ended = shownBy.filter(({ answeredAt }) => answeredAt !== Infinity);
  const last = ended.toSorted((a, b) => a.answeredAt - b.answeredAt).at(-1);
  const who = last?.called.client ?? '';
  if (last?.operation.type !== 'get')
    return `Once ${who} had its answer, no order of the commands on ${JSON.stringify(key)} was possible`;
  const what = last.read === null ? 'no value' : JSON.stringify(last.read);
  return `${who} read ${what} from ${JSON.stringify(key)}, which no order of the commands allows`;
}
