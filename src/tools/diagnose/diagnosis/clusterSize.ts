import { majorityOf } from '../../../shared/basics/ids';
import { oddSize } from '../../../shared/diagnosis/words';
import { is, isTimeout, leaderIn, type EventOf } from './events';
import { eventsBetween, placeAfter, stretchAt, type LogEvent, type Member } from './member';
import { DISORDER_MS } from './streamLines';

/** Time after a member's start in which a logged configuration may be an old one from its stored log. */
const REPLAY_MS = 60_000;
/** Time for which a log must continue without another configuration to show that a replay of a usual size has ended. */
const SETTLED_MS = 1000;
/** The smallest cluster that survives a fault, which is assumed if the logs show no more. */
const USUAL_SIZE = 3;

type Statement = EventOf<'voters'>;
type Tally = EventOf<'majority'>;

/** The number of voters over time. A logged number holds from its line on, never for earlier times. */
export class ClusterSize {
  readonly #members: readonly Member[];
  readonly #given: number | null;
  readonly #statements: Statement[] = [];
  readonly #tallies: readonly Tally[];
  readonly #leaderships: readonly LogEvent[];

  constructor(members: readonly Member[], given: number | undefined) {
    this.#given = given ?? null;
    this.#members = members.filter(({ isCounted }) => isCounted);
    const events = members.flatMap(({ log }) => log?.events ?? []).sort((a, b) => a.atMs - b.atMs);
    this.#tallies = events.filter(is('majority'));
    this.#leaderships = events.filter((event) => leaderIn(event) !== null);
    for (const { event, isReplayed } of members
      .flatMap(settledIn)
      .sort((a, b) => a.event.atMs - b.event.atMs)) {
      const last = this.#statements.at(-1);
      // A member that was down may have missed a change that a running member has logged.
      const isOutdated =
        isReplayed && last !== undefined && last.member !== event.member && isRunningSince(last, event.atMs);
      if (!isOutdated || event.sign.count > last.sign.count) this.#statements.push(event);
    }
  }

  /** Returns the last number of voters that was logged by `ms`, or null. */
  loggedAt(ms: number): number | null {
    return this.#statements[placeAfter(this.#statements, ms) - 1]?.sign.count ?? null;
  }

  /** Returns the logged or else the given number of voters at `ms`, unless the logs show more members or votes. */
  statedAt(ms: number): number | null {
    const count = this.loggedAt(ms) ?? this.#given;
    if (count === null || count < this.#seenBy(ms)) return null;
    return majorityOf(count) >= (this.#tallyAt(ms)?.sign.votes ?? 0) ? count : null;
  }

  /** Returns the stated number of voters at `ms`, or else an estimate from the members and votes in the logs. */
  at(ms: number): number {
    return this.statedAt(ms) ?? Math.max(USUAL_SIZE, this.#seenBy(ms + DISORDER_MS), this.impliedAt(ms) ?? 0);
  }

  /** Returns the number of voters at `ms`, raising an estimate to hold `servers`, which failed calls may reveal. */
  including(servers: number, ms: number): number {
    return this.statedAt(ms) ?? Math.max(this.at(ms), oddSize(servers));
  }

  /** Returns a note if the logs show more voters than the user gave. */
  get notes(): string[] {
    if (this.#given === null || this.statedAt(Infinity) !== null || this.at(Infinity) <= this.#given)
      return [];
    return [
      `The logs show more voters than the ${this.#given} given, so the diagnosis assumes ${this.at(Infinity)}.`,
    ];
  }

  /** Returns the odd number of voters whose majority is the logged count of votes, or null. There may be one fewer. */
  impliedAt(ms: number): number | null {
    const tally = this.#tallyAt(ms);
    return tally === undefined ? null : 2 * tally.sign.votes - 1;
  }

  /** Returns the condition to append to a claim that rests on at most `voters` voters. Empty if the logs show that. */
  conditionAt(ms: number, voters: number): string {
    const tally = this.#tallyAt(ms)?.sign;
    const isCounted = tally?.votes === majorityOf(voters) && tally.isLowerBound !== true;
    return isCounted || this.statedAt(ms) !== null ? '' : `, if there are ${voters} voters`;
  }

  /** Finds the count of votes that applies at `ms`. A later one does if no leader could change the voters before it. */
  #tallyAt(ms: number): Tally | undefined {
    const ledMs = this.#leaderships[placeAfter(this.#leaderships, ms - 1)]?.atMs ?? Infinity;
    const place = placeAfter(this.#statements, ms);
    const untilMs = Math.min(ledMs, this.#statements[place]?.atMs ?? Infinity);
    const tally = this.#tallies[placeAfter(this.#tallies, untilMs) - 1];
    return tally && tally.atMs >= (this.#statements[place - 1]?.atMs ?? -Infinity) ? tally : undefined;
  }

  #seenBy(ms: number): number {
    const since = this.#statements[placeAfter(this.#statements, ms) - 1]?.atMs ?? -Infinity;
    const hasNoVote = ({ isRemoved, log, isLearnerAt }: Member): boolean =>
      isRemoved === true || isLearnerAt(ms) || (log?.span?.toMs ?? Infinity) < since;
    return this.#members.filter((member) => member.sinceMs <= ms && !hasNoVote(member)).length;
  }
}

function isRunningSince({ member, atMs }: Statement, untilMs: number): boolean {
  return (stretchAt(member, atMs)?.toMs ?? -Infinity) >= untilMs;
}

/** Lists a member's statements of the cluster's size, without the interim ones that etcd logs as it replays its log. */
function settledIn(member: Member): { event: Statement; isReplayed: boolean }[] {
  const events = member.log?.events ?? [];
  const statements: { event: Statement; isReplayed: boolean; mayBeCut: boolean }[] = [];
  let startMs = -Infinity;
  let leaderMs = -Infinity;
  for (const event of events) {
    if (event.sign.type === 'started') [startMs, leaderMs] = [event.atMs, -Infinity];
    if (leaderIn(event) !== null) leaderMs = event.atMs;
    if (!is('voters')(event)) continue;
    const fromMs = stretchAt(member, event.atMs)?.fromMs ?? 0;
    const isEarly = event.atMs < Math.max(startMs, fromMs) + REPLAY_MS;
    // A member can follow a leader while it replays, so only a pause after that shows a new change.
    const mayBeCut = isEarly && (leaderMs < fromMs || event.atMs < leaderMs + SETTLED_MS);
    statements.push({ event, mayBeCut, isReplayed: isEarly && leaderMs < fromMs });
  }
  return statements.filter(({ event, isReplayed, mayBeCut }, at) => {
    if (!event.line.text.includes('voters=')) return true;
    const next = statements[at + 1];
    const pauseMs = (next?.event.atMs ?? Infinity) - event.atMs;
    if (pauseMs < (isReplayed && next?.isReplayed ? REPLAY_MS : SETTLED_MS)) return false;
    const isUsual = event.sign.count >= USUAL_SIZE && event.sign.count % 2 === 1;
    if (!mayBeCut || isRunningSince(event, event.atMs + (isUsual ? SETTLED_MS : REPLAY_MS))) return true;
    // A member campaigns only after its replay.
    const rest = eventsBetween(member, event.atMs - 1, stretchAt(member, event.atMs)?.toMs ?? Infinity);
    return rest.some((later) => isTimeout(later) || leaderIn(later) === member);
  });
}
