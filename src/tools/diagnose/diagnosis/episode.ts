import { majorityOf } from '../../../shared/basics/ids';
import type { LoggedSystem } from '../../../shared/diagnosis/findings';
import type { SystemTraits } from '../systemTraits';
import type { ClusterSize } from './clusterSize';
import {
  is,
  isTimeout,
  isTransferCandidacy,
  namesLostLeader,
  reportsIn,
  showsLeading,
  sinceLastLeader,
  type EventOf,
} from './events';
import { eventsBetween, placeAfter, stretchAt, type LogEvent, type Member } from './member';
import type { ReportedStall } from './stalls';
import type { TimingHistory, Waits } from './timing';
import type { WonTerm } from './wonTerms';

/** Margin before the first timeout and after the win within which log lines may still relate to an election. */
export const NEARBY_MS = 15_000;
/** Clock skew between members that may go undetected. */
export const SLACK_MS = 1500;
/** Time for which two clocks are assumed to stay aligned after they were seen to agree. */
const CLOCK_CHECK_MS = 3_600_000;
/** Election timeouts further apart than this belong to different incidents. */
export const CAMPAIGN_GAP_MS = 60_000;

/** Cluster-wide information extracted from the logs, shared by the analysis of all elections. */
export interface Cluster {
  readonly system: LoggedSystem;
  readonly traits: SystemTraits;
  readonly members: readonly Member[];
  readonly timing: TimingHistory;
  /** The stalls that each member logged, in time order. */
  readonly stalls: ReadonlyMap<Member, readonly ReportedStall[]>;
  readonly size: ClusterSize;
}

/** The logged events of one leader change, from the previous leader's election to the new leader's. */
export class Episode {
  readonly atMs: number;
  /** The leader that was lost, or null if the logs do not identify it. */
  readonly oldLeader: Member | null;
  readonly waits: Waits | null;
  /** Number of voters at the time of the election, as logged or estimated. */
  readonly voters: number;
  readonly #before = new Map<Member, readonly LogEvent[]>();
  readonly #acrossGaps = new Map<Member, readonly LogEvent[]>();
  readonly #campaigns = new Map<Member, readonly LogEvent[]>();
  /** Time when the previous election was won, or -Infinity if there is none. */
  readonly sinceMs: number;
  /** Time when the next election was won, or Infinity if there is none. */
  readonly untilMs: number;

  constructor(
    readonly cluster: Cluster,
    readonly won: WonTerm,
    readonly previous: WonTerm | undefined,
    next: WonTerm | undefined,
  ) {
    this.atMs = won.first.event.atMs;
    this.sinceMs = previous?.first.event.atMs ?? -Infinity;
    this.untilMs = next?.first.event.atMs ?? Infinity;
    for (const member of cluster.members) {
      const all = this.#eventsBefore(member);
      // Skip lines before a gap in the log: they may belong to an election that the gap hides.
      const seenMs = won.sightings.get(member)?.event.atMs ?? this.atMs;
      const before = all.slice(placeAfter(all, (stretchAt(member, seenMs)?.fromMs ?? -Infinity) - 1));
      this.#acrossGaps.set(member, all);
      this.#before.set(member, before);
      this.#campaigns.set(member, this.#mayBeOfEarlierElection(member) ? [] : campaignIn(before, seenMs));
    }
    this.oldLeader = this.#lostLeader();
    // OVSDB does not log its election timer, so use the winner's logged wait as an upper bound.
    const waitedMs = this.campaign(won.leader).find(is('waited'))?.sign.ms;
    const atMost = waitedMs === undefined ? null : cluster.timing.waitsWith({ electionTimeoutMs: waitedMs });
    this.waits = cluster.timing.waitsAt(this.atMs) ?? (atMost === null ? null : { ...atMost, shortestMs: 0 });
    this.voters = cluster.size.at(this.atMs);
  }

  get majority(): number {
    return majorityOf(this.voters);
  }

  get followers(): Member[] {
    return this.cluster.members.filter(
      (member) => member !== this.oldLeader && !member.isLearnerAt(this.atMs),
    );
  }

  /** Returns a member's events between learning of the previous leader and learning of the new one. */
  before(member: Member): readonly LogEvent[] {
    return this.#before.get(member) ?? [];
  }

  /** Returns a member's events from when it last knew a leader until it learned of the new one. */
  campaign(member: Member): readonly LogEvent[] {
    return this.#campaigns.get(member) ?? [];
  }

  /** Returns a member's events since it last showed that it had a leader. Unlike `campaign`, they can span excerpts. */
  sinceLeader(member: Member): readonly LogEvent[] {
    const events = sinceLastLeader(this.#acrossGaps.get(member) ?? []);
    const lost = events.findLast((event) => namesLostLeader(event) || showsLeading(event));
    return events.slice(placeAfter(events, (lost?.atMs ?? -Infinity) - SLACK_MS));
  }

  /** Returns a member's election timeouts up to the win. Later ones may have other causes. */
  timeouts(member: Member): LogEvent[] {
    return this.campaign(member).filter((event) => isTimeout(event) && event.atMs <= this.atMs + SLACK_MS);
  }

  /** The earliest follower timeout that led to this election, or else the winner's first timeout. */
  get firstTimeout(): LogEvent | undefined {
    const firsts = this.followers
      .flatMap((member) => this.timeouts(member).slice(0, 1))
      .filter(({ atMs }) => atMs <= this.atMs)
      .sort((a, b) => a.atMs - b.atMs);
    // Ignore a member that timed out long before the winner: it was cut off, which shows nothing about the leader.
    const [own] = this.timeouts(this.won.leader);
    const latestMs = own?.atMs ?? this.atMs;
    return firsts.find(({ atMs }) => latestMs - atMs <= (this.waits?.longestMs ?? NEARBY_MS)) ?? own;
  }

  /** Earliest possible time of the old leader's last heartbeat. */
  get earliestLossMs(): number {
    return (this.firstTimeout?.atMs ?? this.atMs) - (this.waits?.longestMs ?? SLACK_MS);
  }

  /** Returns a member's events from shortly before the first timeout to shortly after the win, within this episode. */
  around(member: Member): readonly LogEvent[] {
    const fromMs = Math.max(this.troubleMs - NEARBY_MS, this.sinceMs);
    return eventsBetween(member, fromMs, Math.min(this.atMs + NEARBY_MS, this.untilMs));
  }

  /** Returns the other members' reports of failing to reach `member` around this election, in time order. */
  reportsOf(member: Member): EventOf<'peerLost'>[] {
    return this.cluster.members
      .filter((other) => other !== member)
      .flatMap((other) => reportsIn(this.around(other), member))
      .sort((a, b) => a.atMs - b.atMs);
  }

  /** Maximum skew between the old leader's clock and the winner's, estimated from the previous election. */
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

  /** Whether the member's log begins before the first timeout and has no gap from then until the win. */
  hasLogOf({ log }: Member): boolean {
    const { troubleMs, atMs } = this;
    const hasGap = log?.gaps.some(({ fromMs, toMs }) => fromMs < atMs && toMs > troubleMs);
    return hasGap === false && (log?.span?.fromMs ?? Infinity) <= troubleMs;
  }

  /** Whether the member's log also lasts until the trouble began. One that ends sooner may omit a whole term. */
  isLoggedToEnd(member: Member): boolean {
    return this.hasLogOf(member) && (member.log?.span?.toMs ?? 0) >= this.earliestLossMs - SLACK_MS;
  }

  /** Longest time from a leader's loss to the first timeout, with a margin. */
  get patienceMs(): number {
    const { timing } = this.cluster;
    return (timing.waitsAt(this.atMs) ?? timing.defaultWaits).longestMs + SLACK_MS;
  }

  get isNextTerm(): boolean {
    return this.won.term !== null && this.previous?.term === this.won.term - 1;
  }

  /**
   * The latest earlier term that can have had a working leader, or null if the logs have no terms. A leader commits an
   * entry in its term, which every later winner has (Raft §5.4), so the winner's last entry rules out the terms after it.
   */
  get lastLedTerm(): number | null {
    const { term, leader } = this.won;
    if (term === null) return null;
    const request = [...this.#before.values()]
      .flatMap((events) => events.filter(is('candidateLog')))
      .find(({ sign, peer, member }) => sign.term === term && (peer ?? member) === leader);
    return request?.sign.logTerm ?? term - 1;
  }

  /** Whether the terms show that no other leader came between the previous one and this one. */
  get isNextLeader(): boolean {
    return this.isNextTerm || (this.lastLedTerm ?? Infinity) <= (this.previous?.term ?? -Infinity);
  }

  /** Whether the member's log ends so long before the win that its last campaign may have ended in another. */
  #mayBeOfEarlierElection(member: Member): boolean {
    const endMs = stretchAt(member, this.atMs)?.toMs ?? Infinity;
    return !this.isNextTerm && !this.won.sightings.has(member) && endMs < this.atMs - this.patienceMs;
  }

  /** Finds the old leader: the one that the winner or its voters lost, the previous winner, or one that was leading. */
  #lostLeader(): Member | null {
    const { cluster, won, previous, atMs } = this;
    const first = won.first.event;
    // A member that finds the leader which others have lost does not show that this leader was elected again.
    const mayHaveLed = (member: Member | null): boolean =>
      member !== won.leader || !is('follows')(first) || first.sign.isNews === true;
    const lossOf = (member: Member): LogEvent[] =>
      this.campaign(member)
        .filter((event) => namesLostLeader(event) && event.atMs <= atMs + SLACK_MS && mayHaveLed(event.peer))
        .slice(-1);
    // Without the winner's own record, fall back to all members, whose lines match only by time and are less certain.
    const witnesses = won.sightings.has(won.leader)
      ? [...won.sightings].flatMap(([member, { isPrompt, event }]) =>
          isPrompt && event.atMs < atMs + SLACK_MS ? member : [],
        )
      : cluster.members.filter((member) => won.sightings.get(member)?.isFoundAgain !== true);
    const [lost] = [...lossOf(won.leader), ...witnesses.flatMap(lossOf).sort((a, b) => b.atMs - a.atMs)];
    if (lost !== undefined) return lost.peer;
    if (previous !== undefined) return this.#mayHideElection(previous) ? null : previous.leader;
    const campaign = this.campaign(won.leader);
    const sinceMs = campaign.some(isTransferCandidacy)
      ? atMs - SLACK_MS
      : (campaign.find(isTimeout)?.atMs ?? atMs) - this.patienceMs - NEARBY_MS;
    const wasLeading = (member: Member): boolean =>
      this.before(member).some((event) => showsLeading(event) && event.atMs >= sinceMs);
    return cluster.members.find((member) => mayHaveLed(member) && wasLeading(member)) ?? null;
  }

  /** Whether another leader may have come between `previous` and this one without a line in the logs. */
  #mayHideElection({ term, first, leader }: WonTerm): boolean {
    const { cluster, won, atMs } = this;
    if (this.isNextLeader) return false;
    const isCovered = (member: Member): boolean => {
      const stretch = stretchAt(member, first.event.atMs + SLACK_MS);
      return (
        stretch !== null && stretch.fromMs <= first.event.atMs + SLACK_MS && stretch.toMs >= atMs - SLACK_MS
      );
    };
    const covering = cluster.members.filter(isCovered);
    // A leader that is replaced says so in its log, even where only winners log an election.
    const wasLeadingLate = eventsBetween(leader, atMs - SLACK_MS, atMs + NEARBY_MS).some(showsLeading);
    return cluster.traits.leaderLoggedBy === 'winner'
      ? covering.length < cluster.size.at(atMs) && !wasLeadingLate && !(term === null || won.term === null)
      : covering.length === 0 && !wasLeadingLate;
  }

  #eventsBefore(member: Member): readonly LogEvent[] {
    const events = member.log?.events ?? [];
    const { previous, won } = this;
    const seen = previous?.sightings.get(member);
    const from = seen === undefined ? placeAfter(events, this.sinceMs) : seen.place + 1;
    const sighting = won.sightings.get(member);
    return events.slice(from, sighting?.place ?? placeAfter(events, this.atMs));
  }
}

/** Returns the events since the member last had a leader, or since the last long pause between its timeouts. */
function campaignIn(all: readonly LogEvent[], endMs: number): readonly LogEvent[] {
  const events = sinceLastLeader(all);
  let laterMs = endMs;
  const last = events.findLastIndex((event) => {
    if (isTimeout(event) && laterMs - event.atMs <= CAMPAIGN_GAP_MS) laterMs = event.atMs;
    return laterMs - event.atMs > CAMPAIGN_GAP_MS;
  });
  return events.slice(last + 1);
}
