import type { ClusterClock } from '../basics/clusterClock';
import { LOAD_KEYS } from '../../shared/cluster/loadKeys';
import type { ClientEvent, ClientOperation } from '../../shared/safety/clientEvent';
import { decodeResult } from '../../node/kv/result';
import type { Job, JobEnd } from './clients';

/** At most one load command in this many is a checked operation: one recorded for the consistency checks. */
const ONE_IN = 10;
/** Minimum interval between the load's operations that are recorded for the consistency checks, ms. */
const EVERY_MS = 20;

type KeyedOperation = Exclude<ClientOperation, { type: 'append' | 'cas' }>;

/**
 * Generates the commands of a client load. A sample of them reads or writes a few fixed keys, and their calls and
 * results are reported for the consistency checks.
 */
export class KeyedLoad {
  readonly #tell: (event: ClientEvent) => void;
  #count = 0;
  #keyed = 0;
  #keyedMs = -Infinity;
  /** Generates the commands that are not recorded for the consistency checks. Defaults to no-ops. */
  ordinary: () => Job['content'] = changesNothing;

  constructor(
    tell: (event: ClientEvent) => void,
    private readonly clock: ClusterClock,
  ) {
    this.#tell = tell;
  }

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
          this.#tell({ type: 'called', client, operation, atMs: this.clock.nowMs() });
        },
        detour: () => undefined,
        ended: (end) => {
          this.#tell({ client, atMs: this.clock.nowMs(), ...heardOf(end, operation) });
        },
      },
    };
  }

  /** Returns the next checked operation. For each key, one in three is a put with a unique value; the rest are gets. */
  #operation(): KeyedOperation {
    const round = Math.floor(this.#keyed / LOAD_KEYS.length);
    const key = LOAD_KEYS[this.#keyed % LOAD_KEYS.length] ?? LOAD_KEYS[0];
    return round % 3 === 0 ? { type: 'put', key, value: `${this.#keyed}` } : { type: 'get', key };
  }
}

/** Returns a no-op command, used to measure commit latency. */
export function changesNothing(): Job['content'] {
  return { type: 'noop' };
}

type Heard =
  | { readonly type: 'answered'; readonly value?: string | null }
  | { readonly type: 'refused' | 'gaveUp' };

/** Converts a command's outcome into the client-visible result that is recorded in the history. */
export function heardOf(end: JobEnd, { type }: KeyedOperation): Heard {
  if (end.type !== 'applied') return { type: end.type === 'refused' ? 'refused' : 'gaveUp' };
  if (type !== 'get') return { type: 'answered' };
  const result = decodeResult(end.result);
  return { type: 'answered', value: result?.status === 'value' ? result.value : null };
}
