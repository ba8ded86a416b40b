export interface StatusAnswer {
  readonly id: string;
  /** ID of the leader, or null if the member knows of no leader. */
  readonly leader: string | null;
  /** Term of the member's last applied entry, which may lag behind the term of its current leader. */
  readonly term: number;
}

/** A member's view of the leader, from its metrics, which include neither the term nor the ID of a remote leader. */
export interface MetricsAnswer {
  readonly id: string;
  /** The member's own ID if it leads, `UNKNOWN_LEADER` if it follows a leader, or null if it has no leader. */
  readonly leader: string | null;
  readonly term: null;
  readonly leaderChanges: number;
  /** Start time of the member's process in Unix ms, or null if the platform does not report it. */
  readonly startedAtMs: number | null;
}

/** Result of polling a member, or null if it did not respond. */
export type MemberAnswer = StatusAnswer | MetricsAnswer | null;

export const UNKNOWN_LEADER = 'unknown';

interface Leader {
  readonly leader: string;
  readonly term: number | null;
}

/** A change in the observed leadership. `waitedMs` is the time since a leader was last seen. */
export type WatchEvent =
  /** The first leader was seen, or a previously unknown leader was identified. */
  | ({ readonly type: 'leads' } & Leader)
  /** The leader stepped down or stopped responding. An unresponsive leader may still be leading. */
  | { readonly type: 'lost'; readonly leader: string }
  | ({ readonly type: 'elected'; readonly waitedMs: number } & Leader)
  /** The same leader is seen again, with no sign of an election. */
  | { readonly type: 'back'; readonly leader: string; readonly waitedMs: number };

/** Derives leader changes from the members' answers, which arrive in any order and may be out of date. */
export class LeadershipWatch {
  readonly #answers = new Map<string, MemberAnswer>();
  /** The last successful answer per endpoint, kept while the endpoint is unresponsive. */
  readonly #lastAnswers = new Map<string, NonNullable<MemberAnswer>>();
  /** Per member ID, the last leader change handled from its metrics, with the value of `#leadersSeen` afterwards. */
  readonly #handled = new Map<string, MetricsAnswer & { readonly leadersSeen: number }>();
  #current: Leader | null = null;
  #leadersSeen = 0;
  #highestTerm = -1;
  #seenMs = -Infinity;
  #isLost = false;

  /**
   * Records a poll result and returns the leadership change it reveals, or null.
   *
   * @param atMs time when the answer arrived or the request failed
   */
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
    // A hung leader's last answer stays cached until a request times out, so only a fresh answer updates the time.
    if (isElected || wasLost || this.#confirms(answer, current)) this.#seenMs = atMs;
    if (isElected && leaderBefore !== undefined) return { type: 'elected', ...current, waitedMs };
    if (wasLost) return { type: 'back', leader: current.leader, waitedMs };
    return current.leader === leaderBefore ? null : { type: 'leads', ...current };
  }

  /** Time when a leader was last seen; null if one is visible now, -Infinity if none has ever been seen. */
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

  /**
   * Returns whether a member's metrics reveal a new election. Each leader-change count is handled once, so a deposed
   * leader that still claims to lead is ignored.
   */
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

  /**
   * Returns the leader claims from terms above the highest confirmed one, highest first. Answers without a leader are
   * ignored, because an isolated member's term rises without any election succeeding.
   */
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

  /**
   * Whether `answer` confirms the leader. A watched leader must confirm itself, because its followers keep reporting it
   * for an election timeout after it fails.
   */
  #confirms(answer: MemberAnswer, { leader, term }: Leader): boolean {
    if (answer?.leader !== leader) return false;
    const isWatched = [...this.#lastAnswers.values()].some(({ id }) => id === leader);
    return isWatched ? answer.id === leader : (answer.term ?? 0) >= (term ?? 0);
  }
}

/**
 * Whether a leader change in the metrics must be confirmed by the next poll. If a follower reports it, the delay lets a
 * watched leader identify itself. If the leader reports it, the leader may be stepping down, because the values of one
 * scrape are not read atomically.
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
