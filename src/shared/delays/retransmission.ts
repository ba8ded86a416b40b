import * as z from 'zod/mini';
import { medianOf } from './delayTail';
import type { Distribution } from './distribution';

/**
 * This file holds the rule for how much later TCP delivers a lost message. It fits measurements of heartbeats on Linux
 * (test/fixtures/tcp). The links of both engines, the failover model and the calculated rates all use it.
 */

/** Linux's retransmission timeout (RTO) exceeds the round trip by at least this, ms. */
const TIMEOUT_MARGIN_MS = 200;
/** A message that has been lost this often in a row arrives, more than a minute late. */
const MOST_LOSSES = 10;

export const retransmissionSchema = z.object({
  /** The delay that the first loss of a message adds. */
  firstMs: z.number(),
  /** The delay that the second loss adds. It doubles with each further one. */
  timeoutMs: z.number(),
});
export type Retransmission = z.infer<typeof retransmissionSchema>;

/** The rule in one sentence, for the assumptions of an answer. */
export const RETRANSMISSION_IN_WORDS = `Over TCP, a lost message holds up those behind it: by about a heartbeat interval plus a round trip, and by over ${TIMEOUT_MARGIN_MS} ms more if it is lost again.`;

/** Returns the longest time between two of a leader's messages to one follower, or between their replies, ms. */
export function nextMessageMs(cluster: { heartbeatMs: number; clientLoadPerSecond: number }): number {
  return Math.min(cluster.heartbeatMs, 1000 / cluster.clientLoadPerSecond);
}

/**
 * @param link the one-way delay
 * @param nextMs the time until the sender's next message on the link
 */
export function retransmissionOn(link: Distribution, nextMs: number): Retransmission {
  const roundTripMs = 2 * medianOf(link);
  const timeoutMs = roundTripMs + TIMEOUT_MARGIN_MS;
  if (nextMs >= timeoutMs) return { firstMs: timeoutMs, timeoutMs };
  // The acknowledgement of the next message reveals the loss. If that message comes shortly before the timeout, only
  // the acknowledgement of the one after it does.
  const messages = nextMs <= TIMEOUT_MARGIN_MS ? 1 : 2;
  return { firstMs: messages * nextMs + roundTripMs, timeoutMs };
}

/** Returns the retransmission of a message that no other follows, such as a vote. Only the timeout reveals its loss. */
export function ofLoneMessage({ timeoutMs }: Retransmission): Retransmission {
  return { firstMs: timeoutMs, timeoutMs };
}

/** Returns the delay that this many losses in a row add to a message, ms. */
export function resentAfterMs({ firstMs, timeoutMs }: Retransmission, losses: number): number {
  return losses === 0 ? 0 : firstMs + timeoutMs * ((1 << (losses - 1)) - 1);
}

/**
 * Draws the delay that retransmissions add to one message, ms.
 *
 * @param isLost draws whether the attempt that is made this long after the first is lost
 */
export function drawResentAfterMs(
  retransmission: Retransmission,
  isLost: (afterMs: number) => boolean,
): number {
  if (!isLost(0)) return 0;
  let losses = 1;
  while (losses < MOST_LOSSES && isLost(resentAfterMs(retransmission, losses))) losses += 1;
  return resentAfterMs(retransmission, losses);
}

export interface ResendDelay {
  readonly ms: number;
  readonly chance: number;
}

/** Returns the distribution from which `drawResentAfterMs` draws if every attempt is lost with this probability. */
export function resendDelays(retransmission: Retransmission, loss: number): ResendDelay[] {
  return Array.from({ length: loss > 0 ? MOST_LOSSES + 1 : 1 }, (_, losses) => ({
    ms: resentAfterMs(retransmission, losses),
    chance: loss ** losses * (losses < MOST_LOSSES ? 1 - loss : 1),
  }));
}
