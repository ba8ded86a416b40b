import type { MessageKind } from '../../../shared/cluster/control/toLab';
import type { StampedFact } from '../../../shared/cluster/facts';
import { messageInWords } from '../../state/cluster/steps';
import type { TracedMessage } from '../../../shared/results/trace';
import type { Viewport } from './viewport';

/** Drawing style of a message arrow in a timeline. Messages that matter more to an election are drawn heavier. */
export type ArrowLook = 'request' | 'granted' | 'refused' | 'append' | 'snapshot' | 'reply' | 'transfer';

const LOOKS: Readonly<Record<MessageKind, ArrowLook>> = {
  requestVote: 'request',
  preVote: 'request',
  voteGranted: 'granted',
  voteRefused: 'refused',
  heartbeat: 'append',
  append: 'append',
  snapshot: 'snapshot',
  appendOk: 'reply',
  appendRefused: 'reply',
  snapshotOk: 'reply',
  timeoutNow: 'transfer',
  transferRequest: 'transfer',
};

export const lookOf = (kind: MessageKind): ArrowLook => LOOKS[kind];

/**
 * Describes a message, including its answer or refusal reason and its time in flight.
 *
 * @param facts the events reported by the nodes, in time order
 */
export function messageWords(message: TracedMessage, facts: readonly StampedFact[]): string {
  const { sentMs, arrivedMs } = message;
  const words = messageInWords(message, facts);
  return arrivedMs === null ? words : `${words} (${(arrivedMs - sentMs).toFixed(2)} ms in flight)`;
}

export interface ShownMessages {
  readonly messages: readonly TracedMessage[];
  /** One in this many heartbeats, appends, snapshot chunks and replies is drawn. Election messages are always drawn. */
  readonly every: number;
}

const MOST = 1500;

/** Returns the messages that overlap the visible time range, sampling routine messages if there are too many. */
export function shownMessages(all: readonly TracedMessage[], view: Viewport): ShownMessages {
  const touching = all.filter(
    ({ sentMs, arrivedMs }) => sentMs <= view.toMs && (arrivedMs ?? sentMs) >= view.fromMs,
  );
  const isRoutine = ({ kind }: TracedMessage): boolean =>
    ['append', 'snapshot', 'reply'].includes(lookOf(kind));
  const routine = touching.filter(isRoutine).length;
  const every = Math.max(1, Math.ceil(routine / Math.max(1, MOST - (touching.length - routine))));
  let seen = 0;
  const messages = every === 1 ? touching : touching.filter((m) => !isRoutine(m) || seen++ % every === 0);
  return { messages, every };
}
