import * as z from 'zod/mini';

/**
 * This file defines the two traits in which most Raft implementations differ from the built-in nodes. A trait that is
 * omitted or null is unstated. The nodes then run as they do with `udp` and without blocking writes, and advice holds
 * for both values.
 */

export const transportSchema = z.enum(['udp', 'tcp']);

export const traitsShape = {
  /** With `tcp`, each link delivers in order, and resends a lost message. The nodes still use their UDP sockets. */
  transport: z.optional(z.nullable(transportSchema)),
  /** Whether every message of a node waits until its earlier writes are durable, heartbeats included. */
  blockingWrites: z.optional(z.nullable(z.boolean())),
};
export type Traits = z.output<z.ZodMiniObject<typeof traitsShape>>;

/** The word for a trait that is not stated, in flags, sweeps and forms. */
export const UNSTATED = 'unstated';

export const TRAIT_KEYS = ['transport', 'blockingWrites'] as const satisfies (keyof Traits)[];
export type TraitKey = (typeof TRAIT_KEYS)[number];

/** States that an implementation has these traits, or that it lacks them as the built-in nodes do. */
export function stating(keys: readonly TraitKey[], has: boolean): Traits {
  return {
    ...(keys.includes('transport') && { transport: has ? 'tcp' : 'udp' }),
    ...(keys.includes('blockingWrites') && { blockingWrites: has }),
  };
}

/** Extracts the traits that are stated. */
export function statedTraits({ transport = null, blockingWrites = null }: Traits): Traits {
  return { ...(transport !== null && { transport }), ...(blockingWrites !== null && { blockingWrites }) };
}

/** Extracts the traits that change how the nodes run. */
export function activeTraits({ transport, blockingWrites }: Traits): Traits {
  return { ...(transport === 'tcp' && { transport }), ...(blockingWrites === true && { blockingWrites }) };
}

/** Gives settings the stated traits of `traits` in place of their own. */
export function withTraits<T extends Traits>(settings: T, traits: Traits): T {
  const replaced = { ...settings };
  delete replaced.transport;
  delete replaced.blockingWrites;
  return { ...replaced, ...statedTraits(traits) };
}

/** Returns the traits of a run as `own` states them. A trait that only `own` has counts as ruled out for the run. */
export function traitsBeside(run: Traits, own: Traits): Traits {
  const [ran, has] = [activeTraits(run), activeTraits(own)];
  const lacking = TRAIT_KEYS.filter((key) => key in has && !(key in ran));
  return { ...statedTraits(own), ...stating(lacking, false), ...ran };
}

/** Returns a phrase for each stated trait, such as `TCP` and `no blocking writes`. */
export function traitsInWords({ transport = null, blockingWrites = null }: Traits): string[] {
  return [
    ...(transport === null ? [] : [transport.toUpperCase()]),
    ...(blockingWrites === null ? [] : [`${blockingWrites ? '' : 'no '}blocking writes`]),
  ];
}
