import { seededRandom } from '../../../src/node/random';
import type { ClientEvent, ClientOperation } from '../../../src/shared/safety/clientEvent';
import { valueAfter } from './everyOrder';

export interface Workload {
  readonly seed: number;
  readonly operations: number;
  readonly clients: number;
  readonly keys?: number;
  /** Drawn from evenly. */
  readonly types?: readonly ClientOperation['type'][];
  /** How many different values are written. By default every write has its own. */
  readonly values?: number;
  /** The fraction of operations that time out. Half of them take effect. */
  readonly timeouts?: number;
  /** The fraction of reads that return an older value. */
  readonly staleReads?: number;
  /** Each client writes a file of its own, with a clock that ticks once in so many steps. */
  readonly stepsPerTick?: number;
}

interface InFlight {
  readonly operation: ClientOperation;
  end: { type: 'answered'; value?: string | null } | { type: 'refused' | 'gaveUp' } | null;
}

/** Clients of a store that applies each operation at one moment. At each step one of them calls, is served or is answered. */
export function* simulatedClients(workload: Workload): Generator<ClientEvent> {
  const {
    clients,
    keys = 1,
    types = ['get', 'put'],
    values,
    timeouts = 0,
    staleReads = 0,
    stepsPerTick,
  } = workload;
  const random = seededRandom(workload.seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  /** The last few values of each key, the newest first. */
  const store = new Map<string, (string | null)[]>();
  const inFlight = new Map<string, InFlight>();
  let calls = 0;

  const nextOperation = (): ClientOperation => {
    const type = types[below(types.length)]!;
    const key = `k${below(keys)}`;
    const value = values === undefined ? `v${calls};` : `${below(values)}`;
    if (type === 'get' || type === 'delete') return { type, key };
    if (type !== 'cas') return { type, key, value };
    return { type, key, from: store.get(key)?.[below(2)] ?? null, to: value };
  };
  const serve = (operation: ClientOperation): InFlight['end'] => {
    const isLost = random() < timeouts;
    if (isLost && random() < 0.5) return { type: 'gaveUp' };
    const versions = store.get(operation.key) ?? [];
    const value = valueAfter(operation, versions[random() < staleReads ? 1 + below(7) : 0] ?? null);
    if (operation.type !== 'get' && value !== undefined)
      store.set(operation.key, [value, ...versions.slice(0, 7)]);
    if (isLost) return { type: 'gaveUp' };
    if (value === undefined) return { type: 'refused' };
    return operation.type === 'get' ? { type: 'answered', value } : { type: 'answered' };
  };

  for (let step = 0; calls < workload.operations || inFlight.size > 0; step += 1) {
    const client = `c${below(clients)}`;
    const origin =
      stepsPerTick === undefined
        ? { client }
        : { client, file: client, atMs: Math.floor(step / stepsPerTick) };
    const current = inFlight.get(client);
    if (current === undefined) {
      if (calls === workload.operations) continue;
      calls += 1;
      const operation = nextOperation();
      inFlight.set(client, { operation, end: null });
      yield { type: 'called', ...origin, operation };
    } else if (current.end === null) current.end = serve(current.operation);
    else {
      inFlight.delete(client);
      yield { ...current.end, ...origin };
    }
  }
}
