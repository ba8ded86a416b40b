import { unreachable } from '../basics/errors';
import { delayWithTail, medianOf, p99Of } from './delayTail';
import { LONGEST_DELAY_MS, type Distribution } from './distribution';
import { withLinkDelays, type LinkedServers } from './places';
import { scaledDelay } from './scaledDelay';

/**
 * This file carries the spread of a measured link over to the constant round trips between sites. Queueing does not
 * grow with distance, so the spread is added and not scaled: with 1 and 5 ms, a 107 ms pair has a p99 of 111 ms.
 */

/** Gives each constant round trip the latency's excess over its median. A pair with a distribution keeps it. */
export function withLatencySpread<T extends Pick<LinkedServers, 'latency' | 'places'>>(links: T): T {
  if (links.latency.kind === 'fixed') return links;
  const roundTrip = scaledDelay(links.latency, 2);
  const medianMs = medianOf(roundTrip);
  return withLinkDelays(links, (delay) =>
    delay.kind === 'fixed' ? shifted(roundTrip, delay.ms - medianMs) : delay,
  );
}

function shifted(delay: Distribution, byMs: number): Distribution {
  return delay.kind === 'spikes'
    ? { ...delay, usual: shiftedPlain(delay.usual, byMs), spike: shiftedPlain(delay.spike, byMs) }
    : shiftedPlain(delay, byMs);
}

type PlainDelay = Exclude<Distribution, { kind: 'spikes' }>;

/** Adds `byMs` to a delay. A shape that cannot be moved becomes a lognormal with the moved median and p99. */
function shiftedPlain(delay: PlainDelay, byMs: number): PlainDelay {
  const moved = (ms: number): number =>
    Math.min(LONGEST_DELAY_MS, Math.max(0, Number((ms + byMs).toFixed(6))));
  const refitted = (): PlainDelay => delayWithTail(moved(medianOf(delay)), moved(p99Of(delay)));
  switch (delay.kind) {
    case 'fixed':
      return { ...delay, ms: moved(delay.ms) };
    case 'uniform':
      return delay.minMs + byMs < 0
        ? refitted()
        : { ...delay, minMs: moved(delay.minMs), maxMs: moved(delay.maxMs) };
    case 'normal':
      return { ...delay, meanMs: moved(delay.meanMs) };
    case 'lognormal':
    case 'exponential':
      return refitted();
    case 'empirical':
      return { ...delay, samplesMs: delay.samplesMs.map(moved) };
    case 'histogram':
      return {
        ...delay,
        buckets: delay.buckets.map(({ fromMs, toMs, count }) => ({
          fromMs: moved(fromMs),
          toMs: moved(toMs),
          count,
        })),
      };
    default:
      return unreachable(delay);
  }
}
