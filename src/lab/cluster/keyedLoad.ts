import { monotonicMs } from '../../shared/basics/time';
import { LOAD_KEYS } from '../../shared/cluster/loadKeys';
import type { ClientEvent, ClientOperation } from '../../shared/safety/clientEvent';
import { decodeResult } from '../../node/kv/result';
import type { Job, JobEnd } from './clients';

/** One command in this many uses a key. */
const ONE_IN = 10;
/** And not sooner after the last, however many commands there are, ms. */
const EVERY_MS = 20;

type KeyedOperation = Exclude<ClientOperation, { type: 'append' | 'cas' }>;

/**
 * The commands of a load. Some read or write a few keys, and what their clients do and hear is told, so that there is
 * something to check.
 */
export class KeyedLoad {
  readonly #tell: (event: ClientEvent) => void;
  #count = 0;
  #keyed = 0;
  #keyedMs = -Infinity;
  /** What all others ask for. */
  ordinary: () => Job['content'] = changesNothing;

  constructor(tell: (event: ClientEvent) => void) {
    this.#tell = tell;
  }

  /** The next command. */
  next(issuedMs: number): Job {
    this.#count += 1;
    if (this.#count < ONE_IN || issuedMs - this.#keyedMs < EVERY_MS)
      return { content: this.ordinary(), issuedMs };
    this.#count = 0;
    this.#keyedMs = issuedMs;
    this.#keyed += 1;
    const client = `load ${this.#keyed}`;
    const operation = this.#operation();
    return {
      content: operation,
      issuedMs,
      forChecks: operation.type === 'get',
      follower: {
        started: () => {
          this.#tell({ type: 'called', client, operation, atMs: monotonicMs() });
        },
        detour: () => undefined,
        ended: (end) => {
          this.#tell({ client, atMs: monotonicMs(), ...heardOf(end, operation) });
        },
      },
    };
  }

  /** Each key is written once in three times, with a value that no other command writes. */
  #operation(): KeyedOperation {
    const round = Math.floor(this.#keyed / LOAD_KEYS.length);
    const key = LOAD_KEYS[this.#keyed % LOAD_KEYS.length] ?? LOAD_KEYS[0];
    return round % 3 === 0 ? { type: 'put', key, value: `${this.#keyed}` } : { type: 'get', key };
  }
}

/** For measuring how long a commit takes. */
export function changesNothing(): Job['content'] {
  return { type: 'noop' };
}

type Heard =
  | { readonly type: 'answered'; readonly value?: string | null }
  | { readonly type: 'refused' | 'gaveUp' };

/** What a client knows when its command has ended. */
export function heardOf(end: JobEnd, { type }: KeyedOperation): Heard {
  if (end.type !== 'applied') return { type: end.type === 'refused' ? 'refused' : 'gaveUp' };
  if (type !== 'get') return { type: 'answered' };
  const result = decodeResult(end.result);
  return { type: 'answered', value: result?.status === 'value' ? result.value : null };
}
