/** What a member says of itself; null: it does not answer. */
export type MemberAnswer = {
  readonly id: string;
  /** Null: it knows of none. */
  readonly leader: string | null;
  readonly term: number;
} | null;

export type WatchEvent =
  /** The first leader that was seen. */
  | { readonly type: 'leads'; readonly leader: string; readonly term: number }
  /** Nobody who answers leads: clients wait. */
  | { readonly type: 'lost'; readonly leader: string }
  /** Clients are served again, or by another. @property waitedMs since a leader was last seen, ms */
  | { readonly type: 'elected'; readonly leader: string; readonly term: number; readonly waitedMs: number }
  | { readonly type: 'back'; readonly leader: string; readonly waitedMs: number };

interface Leader {
  readonly leader: string;
  readonly term: number;
}

/** Makes out of members' answers who leads, and how long nobody did. */
export class LeadershipWatch {
  readonly #answers = new Map<string, MemberAnswer>();
  /** The member behind each endpoint, also while it does not answer. */
  readonly #ids = new Map<string, string>();
  #last: (Leader & { readonly seenMs: number }) | null = null;
  #isLost = false;

  /** @param endpoint where the member was asked @param atMs when its answer came, or did not */
  observe(endpoint: string, answer: MemberAnswer, atMs: number): WatchEvent | null {
    this.#answers.set(endpoint, answer);
    if (answer !== null) this.#ids.set(endpoint, answer.id);
    const now = this.#leader();
    const last = this.#last;
    if (now === null) {
      if (last === null || this.#isLost) return null;
      this.#isLost = true;
      return { type: 'lost', leader: last.leader };
    }
    const wasLost = this.#isLost;
    this.#isLost = false;
    // A leader that hangs, or whose machine is off, refuses nothing: its last answer stands until the next is given up.
    const isSeen = this.#isWatched(now.leader) ? answer?.id === now.leader : answer?.leader === now.leader;
    if (isSeen || wasLost || last?.term !== now.term) this.#last = { ...now, seenMs: atMs };
    if (last === null) return { type: 'leads', ...now };
    const waitedMs = atMs - last.seenMs;
    if (last.term !== now.term) return { type: 'elected', ...now, waitedMs };
    return wasLost ? { type: 'back', leader: now.leader, waitedMs } : null;
  }

  /** Since when nobody leads, on the clock of `observe`; -Infinity: nobody ever did; null: somebody leads. */
  get leaderlessSinceMs(): number | null {
    if (this.#last === null) return -Infinity;
    return this.#isLost ? this.#last.seenMs : null;
  }

  /**
   * Of the highest term that has one: a member that is cut off counts terms alone, and disturbs nobody. A leader that is
   * watched itself must answer: the others believe in it for a timeout longer.
   */
  #leader(): Leader | null {
    const answers = [...this.#answers.values()].filter((answer) => answer !== null);
    const [latest] = answers
      .flatMap(({ leader, term }) => (leader === null ? [] : [{ leader, term }]))
      .sort((a, b) => b.term - a.term);
    if (latest === undefined) return null;
    const leads = answers.some(({ id, leader }) => id === latest.leader && leader === id);
    return leads || !this.#isWatched(latest.leader) ? latest : null;
  }

  #isWatched(member: string): boolean {
    return [...this.#ids.values()].includes(member);
  }
}
