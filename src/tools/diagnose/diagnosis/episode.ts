import { majorityOf } from '../../../shared/basics/ids';
import type { LoggedSystem } from '../../../shared/diagnosis/findings';
import {
  eventsBetween,
  is,
  isTimeout,
  leaderIn,
  placeAfter,
  showsLeading,
  stretchAt,
  type EventOf,
  type LogEvent,
  type Member,
} from './member';
import type { ReportedStall } from './stalls';
import type { TimingHistory, Waits } from './timing';
import type { WonTerm } from './wonTerms';

/** What members log this long before the first timeout or after the win can still be about an election. */
export const NEARBY_MS = 15_000;
/** Clocks may differ by this much unnoticed. */
export const SLACK_MS = 1500;
/** Clocks that agreed this recently still do. */
const CLOCK_CHECK_MS = 3_600_000;
/** Timeouts further apart are of different incidents. */
export const CAMPAIGN_GAP_MS = 60_000;

/** What the logs say, for all elections. */
export interface Cluster {
  readonly system: LoggedSystem;
  readonly members: readonly Member[];
  readonly timing: TimingHistory;
  /** In order of time. */
  readonly stalls: ReadonlyMap<Member, readonly ReportedStall[]>;
  /** Statements of the number of voters, in order of time. */
  readonly sizes: readonly EventOf<'voters'>[];
}

/** What the logs say from one leader to the next. */
export class Episode {
  readonly cluster: Cluster;
  readonly won: WonTerm;
  readonly previous: WonTerm | undefined;
  readonly atMs: number;
  /** The leader that was lost. */
  readonly oldLeader: Member | null;
  readonly waits: Waits | null;
  /** Null where the logs do not state the number of voters. */
  readonly voters: number | null;
  readonly #before = new Map<Member, readonly LogEvent[]>();
  readonly #campaigns = new Map<Member, readonly LogEvent[]>();
  /** When the next election was won. */
  readonly untilMs: number;

  constructor(cluster: Cluster, won: WonTerm, previous: WonTerm | undefined, next: WonTerm | undefined) {
    this.cluster = cluster;
    this.won = won;
    this.previous = previous;
    this.atMs = won.first.event.atMs;
    this.untilMs = next?.first.event.atMs ?? Infinity;
    for (const member of cluster.members) {
      const before = this.#eventsBefore(member);
      this.#before.set(member, before);
      this.#campaigns.set(member, campaignIn(before, won.sightings.get(member)?.event.atMs ?? this.atMs));
    }
    const witnesses = [...won.sightings]
      .filter(
        ([member, { isPrompt, event }]) =>
          member !== won.leader && isPrompt && event.atMs < this.atMs + SLACK_MS,
      )
      .map(([member]) => member);
    witnesses.unshift(won.leader);
    // Lines that are found only by their time are less certain.
    if (!won.sightings.has(won.leader)) witnesses.push(...cluster.members);
    const lost = witnesses.map(
      (member) =>
        this.campaign(member).findLast(
          (event) => namesLostLeader(event) && event.atMs <= this.atMs + SLACK_MS,
        )?.peer,
    );
    this.oldLeader =
      lost.find((leader) => leader !== undefined) ??
      previous?.leader ??
      cluster.members.find((member) => this.before(member).some(showsLeading)) ??
      null;
    // OVSDB does not log its timer. It is at most as long as a member has waited.
    const waitedMs = this.campaign(won.leader).find(is('waited'))?.sign.ms;
    const atMost = waitedMs === undefined ? null : cluster.timing.waitsWith({ electionTimeoutMs: waitedMs });
    this.waits = cluster.timing.waitsAt(this.atMs) ?? (atMost === null ? null : { ...atMost, shortestMs: 0 });
    const { sizes } = cluster;
    this.voters = (sizes[placeAfter(sizes, this.atMs) - 1] ?? sizes[0])?.sign.count ?? null;
  }

  /** Of the stated voters, else of at least three. */
  get majority(): number {
    return majorityOf(this.voters ?? Math.max(3, this.cluster.members.length));
  }

  /** The members other than the old leader. */
  get followers(): Member[] {
    return this.cluster.members.filter((member) => member !== this.oldLeader);
  }

  /** A member's events from when it learned of the previous leader until it learned of this one. */
  before(member: Member): readonly LogEvent[] {
    return this.#before.get(member) ?? [];
  }

  /** The end of `before`: since the member last knew a leader. */
  campaign(member: Member): readonly LogEvent[] {
    return this.#campaigns.get(member) ?? [];
  }

  /** Up to the win. A member that hears of it late may time out later for other reasons. */
  timeouts(member: Member): LogEvent[] {
    return this.campaign(member).filter((event) => isTimeout(event) && event.atMs <= this.atMs + SLACK_MS);
  }

  /** The first timeout of the winner, or the earliest of any follower. */
  get firstTimeout(): LogEvent | undefined {
    const firsts = this.followers
      .flatMap((member) => this.timeouts(member).slice(0, 1))
      .filter(({ atMs }) => atMs <= this.atMs)
      .sort((a, b) => a.atMs - b.atMs);
    // A member that had been cut off long before says nothing about the leader.
    const [own] = this.timeouts(this.won.leader);
    const latestMs = own?.atMs ?? this.atMs;
    return firsts.find(({ atMs }) => latestMs - atMs <= (this.waits?.longestMs ?? NEARBY_MS)) ?? own;
  }

  /** The old leader's last heartbeat was no earlier than this. */
  get earliestLossMs(): number {
    return (this.firstTimeout?.atMs ?? this.atMs) - (this.waits?.longestMs ?? SLACK_MS);
  }

  /** From shortly before the trouble began until shortly after the win, within the neighboring elections. */
  around(member: Member): readonly LogEvent[] {
    const fromMs = Math.max(this.troubleMs - NEARBY_MS, this.previous?.first.event.atMs ?? -Infinity);
    return eventsBetween(member, fromMs, Math.min(this.atMs + NEARBY_MS, this.untilMs));
  }

  /** What the others log about failing to reach a member. */
  reportsOf(member: Member): EventOf<'peerLost'>[] {
    return this.cluster.members
      .filter((other) => other !== member)
      .flatMap((other) => this.around(other).filter(is('peerLost')))
      .filter(({ peer }) => peer === member)
      .sort((a, b) => a.atMs - b.atMs);
  }

  /** How far the old leader's clock may be from the winner's, judged by the previous election. */
  get clockErrorMs(): number {
    const [a, b] = [this.oldLeader, this.won.leader].map((member) =>
      member === null ? undefined : this.previous?.sightings.get(member),
    );
    const isRecent = this.atMs - (a?.event.atMs ?? -Infinity) < CLOCK_CHECK_MS;
    if (a?.isPrompt !== true || b?.isPrompt !== true || !isRecent) return SLACK_MS;
    const isRounded = a.event.line.time?.isWholeSecond !== false;
    return isRounded ? SLACK_MS : Math.min(SLACK_MS, Math.abs(a.event.atMs - b.event.atMs) + 200);
  }

  get troubleMs(): number {
    return Math.min(this.firstTimeout?.atMs ?? Infinity, this.atMs);
  }

  /** Does the member's log begin before the trouble did, and have no gap until the win? */
  hasLogOf({ log }: Member): boolean {
    const { troubleMs, atMs } = this;
    const hasGap = log?.gaps.some(({ fromMs, toMs }) => fromMs < atMs && toMs > troubleMs);
    return hasGap === false && (log?.span?.fromMs ?? Infinity) <= troubleMs;
  }

  #eventsBefore(member: Member): readonly LogEvent[] {
    const events = member.log?.events ?? [];
    const { previous, won } = this;
    const seen = previous?.sightings.get(member);
    const from =
      seen === undefined ? placeAfter(events, previous?.first.event.atMs ?? -Infinity) : seen.place + 1;
    const sighting = won.sightings.get(member);
    // Lines before a gap may belong to an election that the gap hides.
    const resumedMs = stretchAt(member, sighting?.event.atMs ?? this.atMs)?.fromMs ?? -Infinity;
    const start = Math.max(from, placeAfter(events, resumedMs - 1));
    return events.slice(start, sighting?.place ?? placeAfter(events, this.atMs));
  }
}

function namesLostLeader(event: LogEvent): boolean {
  return event.sign.type === 'leaderLost' && event.peer !== null;
}

function campaignIn(events: readonly LogEvent[], endMs: number): readonly LogEvent[] {
  let laterMs = endMs;
  const last = events.findLastIndex((event) => {
    if (isTimeout(event) && laterMs - event.atMs <= CAMPAIGN_GAP_MS) laterMs = event.atMs;
    // The same line can name the leader and end the candidacy.
    return laterMs - event.atMs > CAMPAIGN_GAP_MS || leaderIn(event) !== null;
  });
  return events.slice(last + 1);
}
