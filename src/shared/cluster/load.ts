import * as z from 'zod/mini';
import { percentTick, plural } from '../basics/format';

/** Maximum open-loop load, in commands per second. */
export const MAX_CLIENT_LOAD = 20_000;
/** Maximum number of closed-loop clients, each with one command in flight. */
export const MAX_CLIENTS = 1000;
/** Maximum value size, chosen so that a command fits into one datagram between nodes. */
export const MAX_VALUE_BYTES = 8000;
export const MAX_KEY_SKEW = 5;

export const arrivalsSchema = z.enum(['even', 'poisson']);

/** Client load settings: either a fixed rate (open loop), or clients that each wait for a reply (closed loop). */
export const loadShape = {
  /** Open-loop load in commands per second. 0 disables it. */
  clientLoadPerSecond: z.number().check(z.minimum(0), z.maximum(MAX_CLIENT_LOAD)),
  /** Arrival process of an open-loop load: evenly spaced (the default) or Poisson. */
  arrivals: z.optional(z.nullable(arrivalsSchema)),
  /** Number of closed-loop clients, each of which sends a command as soon as its last is answered. Defaults to none. */
  clients: z.optional(z.nullable(z.int().check(z.minimum(0), z.maximum(MAX_CLIENTS)))),
  /** Size of the value that each write stores. If omitted or 0, most commands change nothing. */
  valueBytes: z.optional(z.nullable(z.int().check(z.minimum(0), z.maximum(MAX_VALUE_BYTES)))),
  /** Fraction of commands that are reads. Defaults to the few reads needed to check what clients observe. */
  reads: z.optional(z.nullable(z.number().check(z.minimum(0), z.maximum(1)))),
  /** Whether the leader serves reads locally while it holds a lease. By default it contacts a majority each time. */
  leaseReads: z.optional(z.nullable(z.boolean())),
  /** Zipf exponent: the n-th key is used in proportion to 1 / n ** keySkew. If omitted or 0, keys are uniform. */
  keySkew: z.optional(z.nullable(z.number().check(z.minimum(0), z.maximum(MAX_KEY_SKEW)))),
};
export type Load = z.output<z.ZodMiniObject<typeof loadShape>>;

export const NOT_BOTH_LOADS = {
  error: 'use either clientLoadPerSecond (open-loop) or clients (closed-loop), not both',
  path: ['clients'],
};

export function isOpenOrClosed({ clientLoadPerSecond, clients }: Load): boolean {
  return clientLoadPerSecond === 0 || !clients;
}

/** Returns the settings change that sets a closed-loop load, replacing any open-loop load if `clients` > 0. */
export function closedLoad(clients: number): Partial<Load> {
  return clients > 0 ? { clients, clientLoadPerSecond: 0 } : { clients: null };
}

/** Returns the settings change that sets an open-loop load, replacing any closed-loop load if the rate is above 0. */
export function openLoad(clientLoadPerSecond: number): Partial<Load> {
  return clientLoadPerSecond > 0 ? { clientLoadPerSecond, clients: null } : { clientLoadPerSecond };
}

export function hasClients({ clientLoadPerSecond, clients }: Load): boolean {
  return clientLoadPerSecond > 0 || Boolean(clients);
}

/** Returns the maximum command rate per second: Infinity for a closed-loop load, which only the cluster limits. */
export function mostPerSecond({ clientLoadPerSecond, clients }: Load): number {
  return clients ? Infinity : clientLoadPerSecond;
}

/** Whether every command of the load reads or writes a key. */
export function usesKeys({ valueBytes, reads, keySkew }: Load): boolean {
  return [valueBytes, reads, keySkew].some(Boolean);
}

/** Extracts the load fields from a cluster's settings, with null for those that are unset. */
export function loadOf(settings: Load): Required<Load> {
  const { clientLoadPerSecond, arrivals, clients, valueBytes, reads, leaseReads, keySkew } = settings;
  return {
    clientLoadPerSecond,
    arrivals: arrivals ?? null,
    clients: clients ?? null,
    valueBytes: valueBytes ?? null,
    reads: reads ?? null,
    leaseReads: leaseReads ?? null,
    keySkew: keySkew ?? null,
  };
}

/** Whether two loads are equal, treating an omitted field like its default (null, 0, false or even arrivals). */
export function isSameLoad(a: Load, b: Load): boolean {
  const others = partsOf(b);
  return partsOf(a).every((part, i) => part === others[i]);
}

function partsOf(load: Load): unknown[] {
  return Object.values(loadOf(load)).map((part) => (part && part !== 'even' ? part : null));
}

/** Returns an open-loop no-op load at the same rate, up to `MAX_CLIENT_LOAD`, to reset followers' timers as often. */
export function plainLoad(load: Load): Load {
  return loadOf({ clientLoadPerSecond: Math.min(MAX_CLIENT_LOAD, mostPerSecond(load)) });
}

/** Formats a load's rate or client count: `20/s`, `500 clients`, `none`. */
export function loadInWords({ clientLoadPerSecond, clients }: Load): string {
  if (clients) return plural(clients, 'client');
  return clientLoadPerSecond > 0 ? `${clientLoadPerSecond}/s` : 'none';
}

/** Formats a load with all its options: `500 clients, 1024-byte values, 50% reads`. */
export function loadInFull(load: Load): string {
  const { arrivals, valueBytes, reads, leaseReads, keySkew } = load;
  return [
    loadInWords(load),
    ...(arrivals === 'poisson' ? ['Poisson arrivals'] : []),
    ...(valueBytes ? [`${valueBytes}-byte values`] : []),
    ...(reads ? [`${percentTick(reads)} reads`] : []),
    ...(leaseReads ? ['lease reads'] : []),
    ...(keySkew ? [`key skew ${keySkew}`] : []),
  ].join(', ');
}

export const NO_LOAD = loadOf({ clientLoadPerSecond: 0 });
