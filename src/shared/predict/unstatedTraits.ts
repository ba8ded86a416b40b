import { byAudience } from '../basics/audience';
import { rangeInWords } from '../basics/format';
import { TRAIT_KEYS, type TraitKey, type Traits } from '../cluster/traits';

/** This file words the advice that holds for traits which the user has not stated (docs/prediction.md). */

const TRAITS = {
  transport: {
    adverbial: 'over TCP',
    noun: 'TCP',
    without: 'over UDP',
    statement: { terminal: '--transport udp', window: 'Transport: UDP' },
  },
  blockingWrites: {
    adverbial: 'if heartbeats wait for writes',
    noun: 'blocking writes',
    without: 'without blocking writes',
    statement: { terminal: '--no-blocking-writes', window: 'Blocking writes: off' },
  },
} as const satisfies Record<TraitKey, unknown>;

/** The one trait of an implementation that advice assumes, as no setting states it. */
export const NO_DEADLINE = 'Requests are assumed to have no deadline shorter than the election timeout.';

type Timeouts = Readonly<Record<'minMs' | 'maxMs' | 'heartbeatMs', number>>;

/** The timeouts that would be advised if the user ruled out the unstated traits that change the advice. */
export interface WithoutTraits extends Timeouts {
  readonly traits: readonly TraitKey[];
}

/** Returns the traits that nobody has stated. Another system has none, because its model knows them. */
export function unstatedTraits(cluster: Traits & { readonly system?: string | undefined }): TraitKey[] {
  return cluster.system === undefined ? TRAIT_KEYS.filter((key) => (cluster[key] ?? null) === null) : [];
}

/** Returns each trait that any of these findings names, in the usual order. */
export function traitsNamedBy(findings: readonly { readonly traits?: readonly TraitKey[] | undefined }[]) {
  return TRAIT_KEYS.filter((key) => findings.some(({ traits }) => traits?.includes(key)));
}

/** Formats traits that apply together as an adverbial, such as "over TCP". */
export function underTraits(traits: readonly TraitKey[]): string {
  return traits.map((key) => TRAITS[key].adverbial).join(' ');
}

/** Formats the absence of a trait as an adverbial, such as "over UDP". */
export const withoutTrait = (key: TraitKey): string => TRAITS[key].without;

/** Formats the absence of traits with the flags or fields that state it, such as "over UDP (--transport udp)". */
export function ruledOutInWords(traits: readonly TraitKey[]): string {
  return traits.map((key) => `${TRAITS[key].without} (${byAudience(TRAITS[key].statement)})`).join(' and ');
}

/** Formats the end of the sentence on what suffices without some traits: "150–450 ms is enough". */
export function enoughInWords(enough: Timeouts, advised: Timeouts | null): string {
  const isHeartbeatKept = advised === null || advised.heartbeatMs === enough.heartbeatMs;
  return `${rangeInWords(enough)}${isHeartbeatKept ? '' : ` with a heartbeat of ${enough.heartbeatMs} ms`} is enough`;
}

/**
 * Says in one sentence which unstated traits change the advice, what suffices without them, and how to state that.
 *
 * @param advised the timeouts that hold with the traits, or null if none that was tried does
 */
export function withoutTraitsInWords(enough: WithoutTraits, advised: Timeouts | null): string {
  const nouns = enough.traits.map((key) => TRAITS[key].noun).join(' and ');
  const without = ruledOutInWords(enough.traits);
  return `The advice holds in case your implementation uses ${nouns}; ${without}, ${enoughInWords(enough, advised)}.`;
}
