import type { FailoverMessage } from './failoverDelays';
import type { Server } from './failoverServer';
import type { Campaign } from './failoverTerms';
import { EventQueue } from '../../simulation/eventQueue';

export interface Message {
  /** `interval` is a leader's heartbeat timer, as a message to itself. */
  type: FailoverMessage | 'interval';
  from: Server;
  to: Server;
  /** The term in which a vote is requested or granted, or else the sender's term. */
  term: number;
  /** The sender's `Server.log` when it sent the message. */
  log: number;
  /** The campaign to which a vote request or vote belongs. */
  campaign: Campaign | null;
  /** The time of arrival. */
  atMs: number;
}

/** A message that overtakes more than this many others waits in a heap. */
const MOST_OVERTAKEN = 32;

/**
 * The messages in flight of a simulated failover, by time of arrival and then of sending. Most arrive nearly in the
 * order in which they were sent, for which a sorted list is quicker than a heap. Its objects serve every failover.
 */
export class MessageQueue {
  /** The messages that have arrived, from `#first` those in flight, and from `#end` the unused ones. */
  readonly #messages: Message[] = [];
  #first = 0;
  #end = 0;
  readonly #overtaking = new EventQueue<Message>();

  /** The message that arrives next. It stays valid until `clear`. */
  next(): Message | undefined {
    const listed = this.#first < this.#end ? this.#messages[this.#first] : undefined;
    if (this.#overtaking.size === 0) return listed;
    return this.#overtaking.nextMs < (listed?.atMs ?? Infinity) ? this.#overtaking.next : listed;
  }

  /** @param message the result of `next` */
  take(message: Message): void {
    if (message === this.#messages[this.#first]) this.#first += 1;
    else this.#overtaking.pop();
  }

  clear(): void {
    this.#first = this.#end = 0;
    if (this.#overtaking.size > 0) this.#overtaking.clear();
  }

  /** Returns a message of term 0, to be completed and given to `add` before the next one. */
  blank(type: Message['type'], from: Server, to: Server): Message {
    const message = (this.#messages[this.#end] ??= {
      type,
      from,
      to,
      term: 0,
      log: 0,
      campaign: null,
      atMs: NaN,
    });
    message.type = type;
    message.from = from;
    message.to = to;
    message.term = 0;
    message.campaign = null;
    return message;
  }

  add(message: Message): void {
    const messages = this.#messages;
    const farAt = this.#end - MOST_OVERTAKEN;
    if (farAt >= this.#first && (messages[farAt] ?? message).atMs > message.atMs) {
      this.#overtaking.push(message.atMs, { ...message });
      return;
    }
    let at = this.#end++;
    for (; at > this.#first; at--) {
      const before = messages[at - 1] ?? message;
      if (before.atMs <= message.atMs) break;
      messages[at] = before;
    }
    if (at < this.#end - 1) messages[at] = message;
  }
}
