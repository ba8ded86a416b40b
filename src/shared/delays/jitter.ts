import { same } from '../basics/same';
import { LONGEST_DELAY_MS, type Distribution } from './distribution';
import { linkDelays, withLinkDelays, type LinkedServers } from './places';

/** This file defines jitter: shorthand for a uniform delay around each constant link. Only the delays are stored. */

type Links = Pick<LinkedServers, 'latency' | 'places'>;

/** The jitter that a real network is assumed to have, as a fraction of each link's latency. */
export const USUAL_JITTER = 0.2;

/** Lets each constant link vary by ± `jitterMs` one way. A shorter link varies from 0 to twice its length. */
export function withJitter<T extends Links>(links: T, jitterMs: number): T {
  return withLinkDelays(links, (delay, messages) => varied(delay, () => messages * jitterMs));
}

/** Lets each link that is constant, or has less jitter, vary by `USUAL_JITTER` of its length. */
export function withUsualJitter<T extends Links>(links: T): T {
  return withLinkDelays(links, (delay) => varied(withoutSmallJitter(delay), (ms) => USUAL_JITTER * ms));
}

function withoutSmallJitter(delay: Distribution): Distribution {
  if (delay.kind !== 'uniform') return delay;
  const ms = (delay.minMs + delay.maxMs) / 2;
  return delay.maxMs - ms < USUAL_JITTER * ms ? { kind: 'fixed', ms } : delay;
}

/** Returns the longest one-way delay among the constant links, which is the most jitter that they can take. */
export function mostJitterMs(servers: LinkedServers): number {
  return Math.max(0, ...linkDelays(servers).map((delay) => (delay.kind === 'fixed' ? delay.ms : 0)));
}

/** Returns a clause that explains why these links cannot take this jitter, or null if they can. */
export function whyNoJitter(servers: LinkedServers, jitterMs: number): string | null {
  const mostMs = mostJitterMs(servers);
  if (jitterMs <= mostMs) return null;
  if (mostMs > 0) {
    const which = servers.places ? 'the longest one-way latency between the sites' : 'the latency';
    return `a jitter of ${jitterMs} ms exceeds ${which}, which is ${mostMs} ms`;
  }
  return linkDelays(servers).every(({ kind }) => kind === 'fixed')
    ? 'jitter varies the latency, which is 0 ms: set a latency too'
    : 'jitter applies to a constant latency, and this latency varies already';
}

/** The inverse of `withJitter`. Links that no single jitter explains are returned as they are, with a jitter of 0. */
export function splitJitter<T extends Links>(links: T): { readonly constant: T; readonly jitterMs: number } {
  let jitterMs = 0;
  const constant = withLinkDelays(links, (delay, messages) => {
    if (delay.kind !== 'uniform') return delay;
    jitterMs = Math.max(jitterMs, tidy((delay.maxMs - delay.minMs) / 2 / messages));
    return { kind: 'fixed', ms: tidy((delay.minMs + delay.maxMs) / 2) };
  });
  return same(withJitter(constant, jitterMs), links)
    ? { constant, jitterMs }
    : { constant: links, jitterMs: 0 };
}

function varied(delay: Distribution, spreadOf: (ms: number) => number): Distribution {
  if (delay.kind !== 'fixed') return delay;
  const spreadMs = Math.min(spreadOf(delay.ms), delay.ms, LONGEST_DELAY_MS - delay.ms);
  if (spreadMs === 0) return delay;
  return { kind: 'uniform', minMs: tidy(delay.ms - spreadMs), maxMs: tidy(delay.ms + spreadMs) };
}

/** Rounds to a nanosecond, so that 0.3 − 0.1 is written as 0.2. */
function tidy(ms: number): number {
  return Number(ms.toFixed(6));
}
