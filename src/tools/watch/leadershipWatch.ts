/** A member's view of the leader, from its status. */
export interface StatusAnswer {
  readonly id: string;
  /** Null: it knows of none. */
  readonly leader: string | null;
  /** Of the last entry that it applied, so it may lag behind `leader`. */
  readonly term: number;
}

/** The same from its metrics, which have no term and do not name a follower's leader. */
export interface MetricsAnswer {
  readonly id: string;
  /** Its own id, `UNKNOWN_LEADER` or null. */
  readonly leader: string | null;
  readonly term: null;
  readonly leaderChanges: number;
  /** Unix time; null where the platform does not report it. */
  readonly startedAtMs: number | null;
}

/** Null: the member does not respond. */
export type MemberAnswer = StatusAnswer | MetricsAnswer | null;

export const UNKNOWN_LEADER = 'unknown';

interface Leader {
  readonly leader: string;
  readonly term: number | null;
}

/** `waitedMs` is the time since a leader was last seen. */
export type WatchEvent =
  /** The first leader that was seen, or an unknown one that is now identified. */
  | ({ readonly type: 'leads' } & Leader)
  /** The leader stepped down or does not respond. In the second case it may still be leading. */
  | { readonly type: 'lost'; readonly leader: string }
  | ({ readonly type: 'elected'; readonly waitedMs: number } & Leader)
  /** The same leader is seen again, with no sign of an election. */
  | { readonly type: 'back'; readonly leader: string; readonly waitedMs: number };

/** Derives leader changes from the members' answers, which arrive in any order and may be out of date. */
export class LeadershipWatch {
  readonly #answers = new Map<string, MemberAnswer>();
  /** The last answer from each endpoint, also while it does not respond. */
  readonly #lastAnswers = new Map<string, NonNullable<MemberAnswer>>();
  /** By member id: the last leader change in its metrics that was handled, and `#leadersSeen` after it. */
  readonly #handled = new Map<string, MetricsAnswer & { readonly leadersSeen: number }>();
  #current: Leader | null = null;
  #leadersSeen = 0;
  #highestTerm = -1;
  #seenMs = -Infinity;
  #isLost = false;

  /** @param atMs when the answer arrived, or the request failed */
  observe(endpoint: string, answer: MemberAnswer, atMs: number): WatchEvent | null {
    const previous = this.#lastAnswers.get(endpoint);
    if (answer !== null) this.#lastAnswers.set(endpoint, answer);
    if (answer?.term === null && needsRepeating(answer, previous)) return null;
    this.#answers.set(endpoint, answer);

    const leaderBefore = this.#current?.leader;
    const isElectedByTerm = this.#electByTerm();
    const isElected = (answer?.term === null && this.#electByMetrics(answer)) || isElectedByTerm;
    const current = this.#current;
    if (current === null) return null;
    const wasLost = this.#isLost;
    this.#isLost = !isElected && !this.#isLeading(current);
    if (this.#isLost) return wasLost ? null : { type: 'lost', leader: current.leader };

    const waitedMs = atMs - this.#seenMs;
    // The last answer of a leader that hangs stands until a request times out, but is no new sighting.
    if (isElected || wasLost || this.#confirms(answer, current)) this.#seenMs = atMs;
    if (isElected && leaderBefore !== undefined) return { type: 'elected', ...current, waitedMs };
    if (wasLost) return { type: 'back', leader: current.leader, waitedMs };
    return current.leader === leaderBefore ? null : { type: 'leads', ...current };
  }

  /** Since when no leader is seen, on the clock of `observe`; -Infinity: none ever was; null: one is seen. */
  get leaderlessSinceMs(): number | null {
    if (this.#current !== null) return this.#isLost ? this.#seenMs : null;
    return [...this.#lastAnswers.values()].some(({ leader }) => leader === UNKNOWN_LEADER) ? null : -Infinity;
  }

  #electByTerm(): boolean {
    const next = this.#ofNewerTerms().find((claim) => this.#isConfirmed(claim));
    if (next === undefined) return false;
    this.#highestTerm = next.term;
    const current = this.#current;
    const isKnown = current?.term === null && [next.leader, UNKNOWN_LEADER].includes(current.leader);
    if (isKnown) this.#current = next;
    else this.#elect(next);
    return !isKnown;
  }

  /** Each value of a member's counter is handled once, so a deposed leader that has not noticed is ignored. */
  #electByMetrics(answer: MetricsAnswer): boolean {
    const { id, leader } = answer;
    const handled = this.#handled.get(id);
    if (leader === null || isSameChange(answer, handled)) return false;
    const current = this.#current;
    const isLate = handled?.startedAtMs !== answer.startedAtMs || handled.leadersSeen < this.#leadersSeen;
    const isRestarted = handled?.leader === id && handled.startedAtMs !== answer.startedAtMs;
    let isElected: boolean;
    if (current === null) isElected = true;
    else if (leader === UNKNOWN_LEADER)
      isElected = !isLate && (current.leader === UNKNOWN_LEADER || !this.#isLeading(current));
    else if (current.leader === id) isElected = current.term === null && (isRestarted || !isLate);
    else if (current.leader === UNKNOWN_LEADER && isLate) {
      this.#current = { ...current, leader };
      isElected = false;
    }
    // Two members claim to lead, and nothing shows which claim is newer.
    else if (handled === undefined && this.#isLeading(current)) return false;
    else isElected = true;
    if (isElected) this.#elect({ leader, term: null });
    this.#handled.set(id, { ...answer, leadersSeen: this.#leadersSeen });
    return isElected;
  }

  #elect(leader: Leader): void {
    this.#current = leader;
    this.#leadersSeen++;
  }

  /** Highest first. A member that is cut off counts terms without a leader, which changes nothing. */
  #ofNewerTerms(): { readonly leader: string; readonly term: number }[] {
    return [...this.#answers.values()]
      .flatMap((answer) =>
        answer?.leader == null || answer.term === null || answer.term <= this.#highestTerm
          ? []
          : [{ leader: answer.leader, term: answer.term }],
      )
      .sort((a, b) => b.term - a.term);
  }

  #isLeading(current: Leader): boolean {
    return this.#isConfirmed(current) && (current.term === null || this.#ofNewerTerms().length === 0);
  }

  #isConfirmed(claim: Leader): boolean {
    return [...this.#answers.values()].some((answer) => this.#confirms(answer, claim));
  }

  /** A watched leader must confirm it itself: its followers believe in it for an election timeout longer. */
  #confirms(answer: MemberAnswer, { leader, term }: Leader): boolean {
    if (answer?.leader !== leader) return false;
    const isWatched = [...this.#lastAnswers.values()].some(({ id }) => id === leader);
    return isWatched ? answer.id === leader : (answer.term ?? 0) >= (term ?? 0);
  }
}

/**
 * Whether a leader change counts only from the next poll on. If a follower reports it, a watched leader has identified
 * itself by then. If a leader does, it may be stepping down: the values of one scrape are not read at the same instant.
 */
function needsRepeating(answer: MetricsAnswer, previous: MemberAnswer | undefined): boolean {
  if (answer.leader === null || isSameChange(answer, previous)) return false;
  return answer.leader === UNKNOWN_LEADER || (previous?.term === null && previous.leader === answer.id);
}

function isSameChange(answer: MetricsAnswer, other: MemberAnswer | undefined): boolean {
  return (
    other?.term === null &&
    other.leaderChanges === answer.leaderChanges &&
    other.startedAtMs === answer.startedAtMs
  );
}
