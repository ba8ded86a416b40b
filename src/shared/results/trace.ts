import type { MessageKind } from '../cluster/control/toLab';
import type { TrialRecord } from './trialRecord';
import type { StampedFact } from '../cluster/facts';
import type { NodeId } from '../basics/ids';

/** This file defines a trial's timeline of messages and events. Times use the same axis as the trial's record. */

export interface TracedMessage {
  readonly kind: MessageKind;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: number;
  readonly sentMs: number;
  /** Arrival time. Null if the message was lost, or its receiver was down, cut off or paused until the trace ended. */
  readonly arrivedMs: number | null;
}

export interface TracedDisturbance {
  readonly atMs: number;
  /** The affected node, or null if the disturbance is not specific to one node. */
  readonly node: NodeId | null;
  /** Short label for the chart marker: "crash A", "heal". */
  readonly text: string;
  /** The effect on the node's process or links, or `other` if neither changed. */
  readonly effect: 'down' | 'up' | 'paused' | 'resumed' | 'cutOff' | 'rejoined' | 'other';
}

export interface TrialTrace {
  readonly runId: string;
  readonly record: TrialRecord;
  readonly nodes: number;
  readonly fromMs: number;
  readonly toMs: number;
  /** The leader and its term at the start of the trace, or null if there was no leader. */
  readonly startsWith: { readonly leader: NodeId; readonly term: number } | null;
  /** The nodes' Raft events in chronological order. */
  readonly facts: readonly StampedFact[];
  /** The traced messages, sorted by send time. */
  readonly messages: readonly TracedMessage[];
  /** Sampling interval: `messages` holds one in this many messages. */
  readonly traceEvery: number;
  readonly disturbances: readonly TracedDisturbance[];
}
