import * as z from 'zod/mini';
import { percentTick, plural } from '../basics/format';

/** Commands per second. */
export const MAX_CLIENT_LOAD = 20_000;
/** Clients that have a command under way each. */
export const MAX_CLIENTS = 1000;
/** So that a command fits into one datagram between nodes. */
export const MAX_VALUE_BYTES = 8000;
export const MAX_KEY_SKEW = 5;

export const arrivalsSchema = z.enum(['even', 'poisson']);

/** What clients ask of a cluster: at a rate of their own (an open load), or one command after the other (a closed load). */
export const loadShape = {
  /** Open load, in commands per second; 0 is none. */
  clientLoadPerSecond: z.number().check(z.minimum(0), z.maximum(MAX_CLIENT_LOAD)),
  /** When the commands of an open load are due: all equally far apart (absent), or independently of each other. */
  arrivals: z.optional(z.nullable(arrivalsSchema)),
  /** Closed load: so many clients, which each send the next command as soon as the last is answered; absent: none. */
  clients: z.optional(z.nullable(z.int().check(z.minimum(0), z.maximum(MAX_CLIENTS)))),
  /** Each command writes a value of this size; absent or 0: most commands change nothing. */
  valueBytes: z.optional(z.nullable(z.int().check(z.minimum(0), z.maximum(MAX_VALUE_BYTES)))),
  /** The share of commands that read; absent: as few as are needed to check what clients see. */
  reads: z.optional(z.nullable(z.number().check(z.minimum(0), z.maximum(1)))),
  /** The leader answers reads by itself while it has a lease; absent: it asks a majority each time. */
  leaseReads: z.optional(z.nullable(z.boolean())),
  /**
   * How much some keys are preferred: the n-th is used in proportion to 1 / n ** keySkew (Zipf's law); absent or 0: all
   * alike.
   */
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

/** The change to a closed load, which takes the place of an open one. */
export function closedLoad(clients: number): Partial<Load> {
  return clients > 0 ? { clients, clientLoadPerSecond: 0 } : { clients: null };
}

/** The change to an open load, which takes the place of a closed one. */
export function openLoad(clientLoadPerSecond: number): Partial<Load> {
  return clientLoadPerSecond > 0 ? { clientLoadPerSecond, clients: null } : { clientLoadPerSecond };
}

export function hasClients({ clientLoadPerSecond, clients }: Load): boolean {
  return clientLoadPerSecond > 0 || Boolean(clients);
}

/** Commands a second, at most; Infinity with a closed load, which is as fast as its cluster. */
export function mostPerSecond({ clientLoadPerSecond, clients }: Load): number {
  return clients ? Infinity : clientLoadPerSecond;
}

/** Do all commands write or read keys? */
export function usesKeys({ valueBytes, reads, keySkew }: Load): boolean {
  return [valueBytes, reads, keySkew].some(Boolean);
}

/** The part of a cluster's settings that is its load. */
export function loadOf(settings: Load): Load {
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

/** Compares values. An absent part equals its default: null, 0, false or even arrivals. */
export function isSameLoad(a: Load, b: Load): boolean {
  const others = partsOf(b);
  return partsOf(a).every((part, i) => part === others[i]);
}

function partsOf(load: Load): unknown[] {
  return Object.values(loadOf(load)).map((part) => (part && part !== 'even' ? part : null));
}

/** A load that followers cannot tell from this one: an open load of commands that change nothing. */
export function plainLoad(load: Load): Load {
  return loadOf({ clientLoadPerSecond: Math.min(MAX_CLIENT_LOAD, mostPerSecond(load)) });
}

/** `20/s`, `500 clients`; `none`. */
export function loadInWords({ clientLoadPerSecond, clients }: Load): string {
  if (clients) return plural(clients, 'client');
  return clientLoadPerSecond > 0 ? `${clientLoadPerSecond}/s` : 'none';
}

/** `500 clients, 1024-byte values, 50% reads`. */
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
