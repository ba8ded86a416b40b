import { leaderIn } from './events';
import type { Member, Span } from './member';
import type { Sighting } from './sightings';

/** Clock differences up to this size are attributed to message delay and timestamp rounding. */
const AGREEMENT_MS = 1100;
/** Time that a new member may need to connect and learn of the leader. */
const CONNECTING_MS = 10_000;
/** Time for which a member may have been cut off or down before an excerpt of its log begins. */
const AWAY_MS = 600_000;
const ZONE_STEP_MS = 1_800_000;
/** A clock difference within this margin of a multiple of 30 minutes is attributed to time zones. */
const ZONE_SLACK_MS = 60_000;
/** Limit on the leader sightings compared per log. Without terms, all sightings of a leader are compared pairwise. */
const MAX_COMPARED = 100;

export interface ClockOffset {
  readonly member: Member;
  readonly reference: Member;
  readonly aheadMs: number;
}

/**
 * Aligns the logs to the first log's clock by elections that they share. Returns the offsets that it corrected: those
 * above `AGREEMENT_MS`.
 */
export function alignClocks(sightings: ReadonlyMap<Member, readonly Sighting[]>): ClockOffset[] {
  const waiting = [...sightings].filter(([{ log }]) => log !== null && log.span !== null);
  const [first] = waiting.splice(0, 1);
  if (first === undefined) return [];
  const [reference] = first;
  let aligned = first[1];
  const offsets: ClockOffset[] = [];
  for (;;) {
    // A member that learned of a leader late only bounds the clock offset, so use such lines only when no remaining log
    // can be aligned by promptly logged elections.
    const exact = waiting.map(([, own]) => aheadOf(promptOf(own), promptOf(aligned)));
    const estimates = exact.some((ms) => ms !== null)
      ? exact
      : waiting.map(([, own]) => aheadOf(own, aligned));
    const firstKnown = estimates.findIndex((estimate) => estimate !== null);
    const place = Math.max(0, firstKnown);
    const [next] = waiting.splice(place, 1);
    if (next === undefined) return offsets;
    const [member, own] = next;
    const aheadMs = estimates[place] ?? 0;
    if (Math.abs(aheadMs) > AGREEMENT_MS) {
      shift(member, -aheadMs);
      offsets.push({ member, reference, aheadMs });
    }
    aligned = [...aligned, ...own];
  }
}

const promptOf = (sightings: readonly Sighting[]): Sighting[] => sightings.filter(({ isPrompt }) => isPrompt);

/**
 * Returns the clock offset of `own`, in ms, that the most of its sightings agree on; 0 if connection delay may explain
 * it, or null if no offset is credible.
 */
function aheadOf(own: readonly Sighting[], others: readonly Sighting[]): number | null {
  const differences = own.slice(0, MAX_COMPARED).flatMap((mine) =>
    others
      .filter(
        ({ leader, term }) =>
          leader === mine.leader && (term === mine.term || term === null || mine.term === null),
      )
      .slice(0, MAX_COMPARED)
      .flatMap((theirs) => {
        const ms = differenceOf(mine, theirs);
        if (ms === null) return [];
        const { isFirst, mayBeLate } = ms > 0 ? mine : theirs;
        const mayBeDelay = Math.abs(ms) < (mayBeLate ? AWAY_MS : isFirst ? CONNECTING_MS : 0);
        return [{ ms, mine, mayBeDelay, isCertain: mine.term !== null && theirs.term !== null }];
      }),
  );
  differences.sort((a, b) => a.ms - b.ms);
  let best: { readonly ms: number; readonly score: number; readonly mayBeDelay: boolean } | null = null;
  let end = 0;
  for (const [start, { ms: lowest }] of differences.entries()) {
    while ((differences[end]?.ms ?? Infinity) <= lowest + AGREEMENT_MS) end += 1;
    const agreeing = differences.slice(start, end);
    const ms = agreeing[agreeing.length >>> 1]?.ms ?? lowest;
    const score = new Set(agreeing.map(({ mine }) => mine)).size;
    // Without terms, a single match may pair two different elections won by the same member.
    const isCredible = score > 1 || agreeing.some(({ isCertain }) => isCertain) || differences.length <= 2;
    if (!isCredible) continue;
    if (best === null || score > best.score || (score === best.score && Math.abs(ms) < Math.abs(best.ms)))
      best = { ms, score, mayBeDelay: agreeing.every(({ mayBeDelay }) => mayBeDelay) };
  }
  return best?.mayBeDelay === true ? 0 : (best?.ms ?? null);
}

/** Returns how far the clock of `mine` is ahead, ms, or null if a member may have learned of the leader late. */
function differenceOf(mine: Sighting, theirs: Sighting): number | null {
  const ms = mine.event.atMs - theirs.event.atMs;
  const isSameTerm = mine.term !== null && theirs.term !== null;
  if (mine.isPrompt && theirs.isPrompt)
    return isSameTerm || Math.abs(ms) <= AGREEMENT_MS || isEarliest(mine) === isEarliest(theirs) ? ms : null;
  const zoneMs = Math.round(ms / ZONE_STEP_MS) * ZONE_STEP_MS;
  if (zoneMs !== 0 && Math.abs(ms - zoneMs) < ZONE_SLACK_MS) return zoneMs;
  const later = ms < 0 ? theirs : mine;
  return later.isPrompt && (isSameTerm || later.isFirstWin) ? ms : null;
}

/** Whether the sighting is of a new cluster's first election, as far as its own log shows. */
function isEarliest({ isFirst, isFirstWin, event, place }: Sighting): boolean {
  const before = event.member.log?.events.slice(0, place) ?? [];
  return isFirst || (isFirstWin && !before.some((earlier) => leaderIn(earlier) !== null));
}

function shift({ log }: Member, byMs: number): void {
  if (log === null || log.span === null) return;
  for (const event of log.events) event.atMs += byMs;
  const moved = (span: Span): Span => ({ ...span, fromMs: span.fromMs + byMs, toMs: span.toMs + byMs });
  [log.span, log.gaps] = [moved(log.span), log.gaps.map(moved)];
}
