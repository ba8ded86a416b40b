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
const VOTE_KINDS: ReadonlySet<TracedMessage['kind']> = new Set([
  'preVote',
  'requestVote',
  'voteGranted',
  'voteRefused',
]);

function isWon({ fact }: StampedFact): boolean {
  return fact.type === 'roleChanged' && fact.role === 'leader';
}

export function isCandidacy({ fact }: StampedFact): boolean {
  return fact.type === 'roleChanged' && (fact.role === 'candidate' || fact.role === 'preCandidate');
}

/**
 * The election to replay; null where none is known. While there is a leader it is the one that it won, whatever an
 * isolated node has tried since.
 *
 * @param facts in order of time
 */
export function lastElection(
  facts: readonly StampedFact[],
  messages: readonly TracedMessage[],
  hasLeader: boolean,
): Clip | null {
  const won = wonElection(facts, messages);
  return (hasLeader ? won : null) ?? failedElection(facts, messages) ?? won;
}

/** The latest term with candidates since the last win: from just before its first timeout until its last vote arrives. */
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

/** From just before the first timeout until the new leader's first heartbeats are there. */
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
