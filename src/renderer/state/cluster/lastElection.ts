import type { StampedFact } from '../../../shared/cluster/facts';
import { usualWayMs } from './steps';
import type { TracedMessage } from '../../../shared/results/trace';

export interface Clip {
  readonly fromMs: number;
  readonly toMs: number;
  /** Replay speed, in recorded ms per real ms. */
  readonly rate: number;
}

/** Target duration of a typical message's flight on screen during a replay, ms. */
const SEEN_FOR_MS = 900;
/** Preferred bounds on a replay's duration, ms. A clip longer than `most` plays in real time, not sped up. */
const LENGTH_MS = { least: 5_000, most: 20_000 };
/**
 * Longest time before the win that an election's replay covers, ms. An isolated node may have campaigned for minutes.
 */
const MOST_BEFORE_MS = 30_000;
/** Padding before and after a replayed election, as a fraction of its duration. */
const MARGIN = 0.08;
const VOTE_KINDS: ReadonlySet<TracedMessage['kind']> = new Set([
  'preVote',
  'requestVote',
  'voteGranted',
  'voteRefused',
]);

export function isWon({ fact }: StampedFact): boolean {
  return fact.type === 'roleChanged' && fact.role === 'leader';
}

export function isCandidacy({ fact }: StampedFact): boolean {
  return fact.type === 'roleChanged' && (fact.role === 'candidate' || fact.role === 'preCandidate');
}

/**
 * Returns the clip of the election to replay, or null if none was recorded. While there is a leader, prefers the
 * election that it won over later campaigns by isolated nodes.
 *
 * @param facts in chronological order
 */
export function lastElection(
  facts: readonly StampedFact[],
  messages: readonly TracedMessage[],
  hasLeader: boolean,
): Clip | null {
  const won = wonElection(facts, messages);
  return (hasLeader ? won : null) ?? failedElection(facts, messages) ?? won;
}

/** Returns the clip of the latest campaign since the last win, from first timeout to last vote; null if none. */
function failedElection(facts: readonly StampedFact[], messages: readonly TracedMessage[]): Clip | null {
  const candidacies = facts.slice(facts.findLastIndex(isWon) + 1).filter(isCandidacy);
  const termOf = ({ fact }: StampedFact): number => ('term' in fact ? fact.term : 0);
  const term = Math.max(...candidacies.map(termOf));
  const first = candidacies.find((one) => termOf(one) === term);
  if (first === undefined) return null;
  const endMs = messages
    .filter(({ kind, sentMs }) => VOTE_KINDS.has(kind) && sentMs >= first.atMs)
    .reduce((last, { sentMs, arrivedMs }) => Math.max(last, arrivedMs ?? sentMs), first.atMs + 1);
  return clipOf(first.atMs, endMs, messages);
}

/** Returns the clip of the last won election, from first timeout to arrival of the first heartbeats; null if none. */
function wonElection(facts: readonly StampedFact[], messages: readonly TracedMessage[]): Clip | null {
  const wonAt = facts.findLastIndex(isWon);
  const won = facts[wonAt];
  if (won?.fact.type !== 'roleChanged') return null;
  const before = facts.slice(facts.slice(0, wonAt).findLastIndex(isWon) + 1, wonAt);
  const first = before.find((one) => one.atMs >= won.atMs - MOST_BEFORE_MS && isCandidacy(one));
  if (first === undefined) return null;

  const { term } = won.fact;
  const announced = messages.filter(
    ({ from, term: of, sentMs }) => from === won.node && of === term && sentMs >= won.atMs,
  );
  const firstSentMs = Math.min(...announced.map(({ sentMs }) => sentMs));
  const heardMs = announced
    .filter(({ sentMs }) => sentMs === firstSentMs)
    .reduce((last, { arrivedMs }) => Math.max(last, arrivedMs ?? 0), won.atMs);
  return clipOf(first.atMs, heardMs, messages);
}

function clipOf(startMs: number, endMs: number, messages: readonly TracedMessage[]): Clip {
  const fromMs = startMs - (endMs - startMs) * MARGIN;
  const toMs = endMs + (endMs - startMs) * MARGIN;
  const wayMs = usualWayMs(messages.filter(({ sentMs }) => sentMs >= fromMs && sentMs <= toMs));
  const lengthMs = wayMs === 0 ? 0 : ((toMs - fromMs) / wayMs) * SEEN_FOR_MS;
  const shownMs = Math.min(LENGTH_MS.most, Math.max(LENGTH_MS.least, lengthMs));
  return { fromMs, toMs, rate: Math.min(1, (toMs - fromMs) / shownMs) };
}
