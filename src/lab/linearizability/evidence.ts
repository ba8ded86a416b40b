import { valueInWords } from '../../shared/safety/eventWords';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { Violation } from '../../shared/safety/violation';
import type { Budget } from './budget';
import { callEventOf, endEventOf, recordOf, type ClientRecord } from './clientRecord';
import { decide, type Excerpt } from './excerpt';
import { deedOf, explanationOf } from './explanation';
import { isSource, matters, observes, overwrites, type Value } from './operation';
import { smallestProof } from './smallestProof';
import type { Timeline } from './timeline';

/** Client name of the synthetic `put` that replaces all operations before a violation's evidence. */
const EARLIER = 'earlier';
const MAX_START_VALUES = 10;

export interface Scene {
  readonly key: string;
  readonly timeline: Timeline<ClientRecord>;
  /** Whether to order the evidence by `atMs` instead of by arrival. */
  readonly isByTime: boolean;
  readonly budget: Budget;
}

/**
 * Builds a violation from the operations that prove it, reduced as far as the budget allows, plus the writes that
 * explain their initial values.
 */
export function violationOf(found: Excerpt<ClientRecord>, scene: Scene): Violation {
  const { key, timeline } = scene;
  const proof = smallestProof(found, scene.budget);
  const [culprit] = proof.operations
    .filter((operation) => observes(operation) && operation.answeredAt < proof.to)
    .sort((a, b) => b.answeredAt - a.answeredAt);
  const told = (text: string, operations: readonly ClientRecord[]): Violation => {
    const events = eventsOf(operations, proof.to, scene);
    return { property: 'linearizability', text, nodes: [], term: null, index: null, events };
  };
  if (culprit === undefined)
    return told(`No order of these operations on ${valueInWords(key)} is possible`, proof.operations);

  const deed = deedOf(culprit, key);
  const writes = timeline
    .calledIn(timeline.start, proof.to)
    .filter((write) => isSource(write, culprit, timeline.hasAppends));
  if (timeline.start === 0 && culprit.seen !== null && !writes.some(matters)) {
    const refused = writes.findLast(
      ({ outcome, written }) => outcome === 'refused' && written === culprit.seen,
    );
    return refused === undefined
      ? told(`${deed}, but no operation had written that value`, [culprit])
      : told(`${deed}, but every write of that value was refused`, [refused, culprit]);
  }
  const text = explanationOf(proof, culprit, key, timeline.hasAppends);
  return told(text, [...contextOf(proof, culprit, scene), ...proof.operations]);
}

/**
 * Finds earlier writes that make the proof linearizable without `culprit`, the operation that saw an impossible value.
 * These writes help the reader, but are not needed for the proof.
 */
function contextOf(
  proof: Excerpt<ClientRecord>,
  culprit: ClientRecord,
  { key, timeline, budget }: Scene,
): ClientRecord[] {
  const { operations, from, to } = proof;
  if (from === 0) return [];
  const before = timeline.answeredIn(timeline.start, from).filter(overwrites);
  const lastWriteOf = (value: Value): ClientRecord[] => {
    const write = before.findLast(({ written }) => written === value);
    return write === undefined ? [] : [write];
  };
  const stale = culprit.seen === null ? [] : lastWriteOf(culprit.seen);
  const others = operations.filter((operation) => operation !== culprit);
  const starts = [...new Set(others.filter(observes).flatMap(({ seen }) => seen ?? []))].slice(
    0,
    MAX_START_VALUES,
  );
  const candidates = [
    stale,
    ...starts.map((value) => [...new Set([...stale, ...lastWriteOf(value)])]),
    ...starts.map((value) => [standIn(key, value)]),
  ];
  const explains = (context: readonly ClientRecord[]): boolean =>
    decide({ operations: [...context, ...others], from: 0, to }, budget) === 'holds';
  return candidates.find(explains) ?? [];
}

function standIn(key: string, value: string): ClientRecord {
  const record = recordOf({ type: 'called', client: EARLIER, operation: { type: 'put', key, value } }, -2);
  return { ...record, outcome: 'answered', calledAt: -2, answeredAt: -1, endOrder: -1 };
}

function eventsOf(operations: readonly ClientRecord[], to: number, { key, isByTime }: Scene): ClientEvent[] {
  const moments = operations.flatMap((record) => {
    const call = { order: record.callOrder, ms: record.callMs, event: callEventOf(record, key) };
    if (record.outcome !== 'refused' && record.answeredAt >= to) return [call];
    return [call, { order: record.endOrder, ms: record.endMs, event: endEventOf(record) }];
  });
  const byTime = (a = -Infinity, b = -Infinity): number => (isByTime && a !== b ? a - b : 0);
  return moments.sort((a, b) => byTime(a.ms, b.ms) || a.order - b.order).map(({ event }) => event);
}
