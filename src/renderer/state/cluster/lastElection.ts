import type { StampedFact } from '../../../shared/cluster/facts';
import { usualWayMs } from './steps';
import type { TracedMessage } from '../../../shared/results/trace';

/** A part of the past, and how fast it is played. */
export interface Clip {
  readonly fromMs: number;
  readonly toMs: number;
  /** So many ms of the past pass in one ms. */
  readonly rate: number;
}

/** A message's way takes so long on the screen, ms. */
const SEEN_FOR_MS = 900;
/** The whole takes this long, ms: shorter nobody could follow, longer nobody would. */
const LENGTH_MS = { least: 5_000, most: 20_000 };
/** A node that is cut off may have tried for minutes: of the time before the winner only this much belongs to it, ms. */
const MOST_BEFORE_MS = 30_000;
/** Shown before the first timeout and after the last heartbeat, as a share of the whole. */
const MARGIN = 0.08;

export function isWon({ fact }: StampedFact): boolean {
  return fact.type === 'roleChanged' && fact.role === 'leader';
}

/**
 * The last election that was won: from just before the first timeout until the new leader's first heartbeats are there.
 * Null where none is known.
 *
 * @param facts in order of time
 */
export function lastElection(facts: readonly StampedFact[], messages: readonly TracedMessage[]): Clip | null {
  const wonAt = facts.findLastIndex(isWon);
  const won = facts[wonAt];
  if (won?.fact.type !== 'roleChanged') return null;
  const before = facts.slice(facts.slice(0, wonAt).findLastIndex(isWon) + 1, wonAt);
  const first = before.find(
    ({ atMs, fact }) =>
      atMs >= won.atMs - MOST_BEFORE_MS &&
      fact.type === 'roleChanged' &&
      (fact.role === 'candidate' || fact.role === 'preCandidate'),
  );
  if (first === undefined) return null;

  const { term } = won.fact;
  const announced = messages.filter(
    ({ from, term: of, sentMs }) => from === won.node && of === term && sentMs >= won.atMs,
  );
  const firstSentMs = Math.min(...announced.map(({ sentMs }) => sentMs));
  const heardMs = announced
    .filter(({ sentMs }) => sentMs === firstSentMs)
    .reduce((last, { arrivedMs }) => Math.max(last, arrivedMs ?? 0), won.atMs);

  const spanMs = heardMs - first.atMs;
  const fromMs = first.atMs - spanMs * MARGIN;
  const toMs = heardMs + spanMs * MARGIN;
  const wayMs = usualWayMs(messages.filter(({ sentMs }) => sentMs >= fromMs && sentMs <= toMs));
  const lengthMs = wayMs === 0 ? 0 : ((toMs - fromMs) / wayMs) * SEEN_FOR_MS;
  const shownMs = Math.min(LENGTH_MS.most, Math.max(LENGTH_MS.least, lengthMs));
  return { fromMs, toMs, rate: Math.min(1, (toMs - fromMs) / shownMs) };
}
