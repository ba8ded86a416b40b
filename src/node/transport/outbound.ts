import type { MessageKind, MessageTrace } from '../../shared/cluster/control/toLab';
import { unreachable } from '../../shared/basics/errors';
import { EvenSample } from '../../shared/basics/evenSample';
import type { FactOf } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import type { Message } from '../raft/types';
import type { WireCodec } from './codec';
import type { LinkConditioner } from './conditioner';
import type { UdpSocket } from './udp';
import type { Envelope } from './wireFormat';

export interface OutboundParts {
  readonly codec: WireCodec;
  readonly conditioner: LinkConditioner;
  /** Each server's UDP port on 127.0.0.1. */
  readonly ports: ReadonlyMap<NodeId, number>;
  readonly socket: UdpSocket;
  readonly nowMs: () => number;
  /** Called for each RequestVote sent, with the time from the start of its link delay until the socket gets it. */
  readonly onRequest: (tookMs: number) => void;
  readonly onTrace: (trace: MessageTrace) => void;
  /** Called when a simulated link drops a RequestVote or a granted vote, but not for pre-votes. */
  readonly onVoteLost: (fact: FactOf<'voteLost'>, atMs: number) => void;
}

/** The send path of a node: applies the link's simulated conditions, then encodes and sends the message. */
export class Outbound {
  /** Number of datagrams passed to the socket. */
  sent = 0;
  /** Number of messages dropped by a simulated partition or packet loss. */
  conditioned = 0;
  /** Sampling interval for message traces: one in this many is traced. 0 disables tracing. */
  traceEvery = 0;
  private readonly sample = new EvenSample();

  constructor(private readonly parts: OutboundParts) {}

  /** @param sentMs start of the link's simulated delay, cluster ms; the delay overlaps encoding and sending */
  send(envelope: Envelope, sentMs: number): void {
    const { codec, conditioner, ports, socket, nowMs, onRequest, onVoteLost } = this.parts;
    const { message } = envelope;
    const port = ports.get(message.to);
    if (port === undefined) return;
    const delays = conditioner.delaysOf(message, sentMs);
    this.traceSome(message, sentMs, delays[0] ?? null);
    if (delays.length === 0) {
      this.conditioned += 1;
      const vote = voteLostWith(message);
      if (vote !== null) onVoteLost(vote, sentMs);
      return;
    }
    // Round trips measure the machine's own delay, to which a retransmission must not add.
    const stamped = conditioner.isHeldUp(message.to) ? { message, stampUs: 0 } : envelope;
    for (const delayMs of delays) {
      const dueUs = Math.round((sentMs + delayMs) * 1000);
      this.sent += 1;
      const datagram = codec.encode(stamped, dueUs);
      // Measure before sending: the recipient may preempt this process before `send` returns.
      if (message.type === 'RequestVote') onRequest(nowMs() - sentMs);
      socket.send(datagram, port);
    }
  }

  private traceSome(message: Message, atMs: number, delayMs: number | null): void {
    if (this.traceEvery === 0 || !this.sample.takes(this.traceEvery)) return;
    const { from, to, term } = message;
    const isHeldUp = delayMs !== null && this.parts.conditioner.isHeldUp(to);
    this.parts.onTrace({
      atMs,
      from,
      to,
      kind: kindOf(message),
      term,
      delayMs,
      ...(isHeldUp && { isHeldUp }),
    });
  }
}

/** Returns the `voteLost` event for a dropped RequestVote or granted vote, or null for other messages and pre-votes. */
export function voteLostWith(message: Message): FactOf<'voteLost'> | null {
  const { from, to, term } = message;
  if (message.type === 'RequestVote' && !message.preVote) {
    return { type: 'voteLost', candidate: from, voter: to, term };
  }
  if (message.type === 'RequestVoteReply' && !message.preVote && message.voteGranted) {
    return { type: 'voteLost', candidate: to, voter: from, term };
  }
  return null;
}

export function kindOf(message: Message): MessageKind {
  switch (message.type) {
    case 'RequestVote':
      return message.preVote ? 'preVote' : 'requestVote';
    case 'RequestVoteReply':
      return message.voteGranted ? 'voteGranted' : 'voteRefused';
    case 'AppendEntries':
      return message.entries.length === 0 ? 'heartbeat' : 'append';
    case 'AppendEntriesReply':
      return message.success ? 'appendOk' : 'appendRefused';
    case 'InstallSnapshot':
      return 'snapshot';
    case 'InstallSnapshotReply':
      return 'snapshotOk';
    case 'TimeoutNow':
      return 'timeoutNow';
    case 'TransferRequest':
      return 'transferRequest';
    default:
      return unreachable(message);
  }
}
