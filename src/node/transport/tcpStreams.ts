import { drawResentAfterMs, ofLoneMessage, type Retransmission } from '../../shared/delays/retransmission';
import type { Message } from '../raft/types';

/** The least time between two arrivals on a link, so that rounding cannot reorder them, ms. */
const SPACING_MS = 1e-6;

interface Stream {
  /** When the link's latest message arrives. */
  arrivesMs: number;
  isHeldUp: boolean;
}

/** Keeps the messages of each directed link in order, as a TCP connection does. Any number identifies a link. */
export class TcpStreams {
  private readonly streams = new Map<number, Stream>();

  clear(): void {
    for (const stream of this.streams.values()) {
      stream.arrivesMs = -Infinity;
      stream.isHeldUp = false;
    }
  }

  /** Starts a new connection on a link, whose messages wait for none of the earlier ones. */
  reconnect(link: number): void {
    this.streams.delete(link);
  }

  /**
   * Returns the time from sending a message until it and all earlier ones have arrived.
   *
   * @param linkMs the link's delay for this message
   * @param resentAfterMs the delay that its retransmissions add
   */
  delayMs(link: number, sentMs: number, linkMs: number, resentAfterMs: number): number {
    let stream = this.streams.get(link);
    if (stream === undefined) this.streams.set(link, (stream = { arrivesMs: -Infinity, isHeldUp: false }));
    const behindMs = stream.arrivesMs + SPACING_MS - sentMs;
    const ownMs = linkMs + resentAfterMs;
    if (ownMs >= behindMs) stream.isHeldUp = resentAfterMs > 0;
    const delayMs = Math.max(ownMs, behindMs);
    stream.arrivesMs = sentMs + delayMs;
    return delayMs;
  }

  /** Whether the link's latest message is late because it, or one ahead of it, was lost. */
  isHeldUp(link: number): boolean {
    return this.streams.get(link)?.isHeldUp ?? false;
  }
}

/** Like `drawResentAfterMs`, for a Raft message. No heartbeat or reply follows a vote, or a request for one. */
export function drawMessageResentMs(
  { type }: Pick<Message, 'type'>,
  retransmission: Retransmission,
  isLost: (afterMs: number) => boolean,
): number {
  const isLone = type === 'RequestVote' || type === 'RequestVoteReply';
  return drawResentAfterMs(isLone ? ofLoneMessage(retransmission) : retransmission, isLost);
}
