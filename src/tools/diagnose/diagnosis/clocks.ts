import { leaderIn, type Member, type Span } from './member';
import type { Sighting } from './sightings';

/** Differences up to this are delays and rounding. */
const AGREEMENT_MS = 1100;
/** A new member can take this long to connect, and hears of the leader only then. */
const CONNECTING_MS = 10_000;
const ZONE_STEP_MS = 1_800_000;
/** Within this of a whole number of half hours, a difference is one of time zones. */
const ZONE_SLACK_MS = 60_000;
/** Without terms, each sighting is compared with all others of its leader. */
const MAX_COMPARED = 100;

export interface ClockOffset {
  readonly member: Member;
  readonly reference: Member;
  readonly aheadMs: number;
}

/** Moves each log to the clock of the first, by the elections that both have seen. */
export function alignClocks(sightings: ReadonlyMap<Member, readonly Sighting[]>): ClockOffset[] {
  const waiting = [...sightings].filter(([{ log }]) => log !== null && log.span !== null);
  const [first] = waiting.splice(0, 1);
  if (first === undefined) return [];
  const [reference] = first;
  let aligned = first[1];
  const offsets: ClockOffset[] = [];
  for (;;) {
    // Bounds are used only when no log is left that can be aligned exactly.
    const exact = waiting.map(([, own]) => aheadOf(own.filter(isPrompt), aligned.filter(isPrompt)));
    const estimates = exact.some((ms) => ms !== null)
      ? exact
      : waiting.map(([, own]) => aheadOf(own, aligned));
    const place = Math.max(
      0,
      estimates.findIndex((estimate) => estimate !== null),
    );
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

function isPrompt(sighting: Sighting): boolean {
  return sighting.isPrompt;
}

/** The difference that most pairs of sightings agree on. Null if they say nothing about it. */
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
        const mayBeDelay = (ms > 0 ? mine : theirs).isFirst && Math.abs(ms) < CONNECTING_MS;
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
    // Without terms, one match may be of two elections that the same member won.
    const isCredible = score > 1 || agreeing.some(({ isCertain }) => isCertain) || differences.length <= 2;
    if (!isCredible) continue;
    if (best === null || score > best.score || (score === best.score && Math.abs(ms) < Math.abs(best.ms)))
      best = { ms, score, mayBeDelay: agreeing.every(({ mayBeDelay }) => mayBeDelay) };
  }
  return best?.mayBeDelay === true ? 0 : (best?.ms ?? null);
}

/** How far the clock of the first is ahead. Null where one of them may simply have learned of the leader late. */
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

/** The first election of a new cluster, as far as one log shows. */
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
