import { inSeries } from '../../../shared/basics/format';
import type { Complaint, LoggedSystem, QuotedLine } from '../../../shared/diagnosis/findings';
import type { PatternCount } from '../logs/complaintTally';
import { NO_NAME } from '../logs/errorWordings';
import type { KeptLine, LogStream } from '../logs/logStream';
import { MOVED, STATED_CAUSES, type StatedCause } from '../logs/statedCauses';
import { distinctSorted, greatest, least, sumOf } from '../lists';
import { isStranded } from './addresses';
import type { ClockOffset } from './clocks';
import { is } from './events';
import { eventsBetween, spanOf, type Member, type Span } from './member';
import { hasRaftLines } from './notes';
import { returnsIn } from './presence';
import { inYearNear } from './streamLines';
import { namesOfStream } from './streamNames';

/** A warning that began more than this long before a leader loss is considered chronic, not its cause. */
const LEAD_MS = 120_000;
/** Upper bound on the interval between a member's retries of a peer. A fault unreported for longer has ended. */
export const RETRY_MS = 15_000;
/** Time for which warnings about a fault may continue after a successful election shows that it is over. */
const NEARBY_WIN_MS = 3000;
const MOST_LISTED = 5;
/** Fraction of all warnings and errors at which a message is dominant, given at least `FEWEST_REPEATS` lines. */
const DOMINANT_SHARE = 0.3;
const FEWEST_REPEATS = 3;
const FEWEST_SYMPTOMS = 25;
const FAILED_CALL = /^failed to (?!contact)|rror|could not connect/i;
/** Matches a message about Raft, its storage or its peers, which may therefore concern any election. */
const ABOUT_RAFT = /raft|\bpeers?\b|leader|quorum|\bwal\b|"caller": ?"(?:etcdserver|membership)/i;
const ROLES: readonly Complaint['role'][] = ['fatal', 'explains', 'lasts', 'precedes', 'frequent'];

/** A leaderless period, from the first sign that a leader was lost until the next leader won. */
export interface Period extends Span {
  /** True if several consecutive elections failed, in which case a fault that began long before may be the cause. */
  readonly isLasting?: boolean;
}

interface MemberBurst extends Period {
  readonly member: string;
  readonly peers: readonly (readonly [name: string, lastMs: number])[];
  /** True if the warnings follow from a peer that was unreachable for another reason. */
  readonly isConsequence?: boolean;
  /** True if the warnings name only learners, which cannot cost a majority. */
  readonly isOfLearners?: boolean;
  /** True if every peer that refused a connection has connected since. */
  readonly isOver?: boolean;
  /** A sentence to put before the remedy. */
  readonly detail?: string;
}

interface Group {
  readonly cause: StatedCause | undefined;
  readonly parts: {
    readonly member: string;
    readonly counted: Pick<PatternCount, 'pattern' | 'count'>;
    readonly example: QuotedLine;
  }[];
  readonly bursts: MemberBurst[];
}

export interface Stated {
  readonly cause: StatedCause;
  readonly members: readonly string[];
  readonly peers: string;
  readonly remedy: string;
}

/** Groups all members' logged warnings and errors by known cause, or else by message pattern, with clocks aligned. */
export class Complaints {
  readonly #system: LoggedSystem;
  readonly #groups = new Map<string, Group>();
  readonly #names = new Map<string, string>();
  readonly #spans = new Map<string, Period>();
  readonly #members: readonly Member[];

  constructor(
    system: LoggedSystem,
    streams: readonly LogStream[],
    members: readonly Member[],
    clocks: { readonly offsets: readonly ClockOffset[]; readonly nearMs: number },
  ) {
    [this.#system, this.#members] = [system, members];
    const writers = new Map<KeptLine, Member>();
    for (const { member, line, sign, peer } of members.flatMap(({ log }) => log?.events ?? [])) {
      writers.set(line, member);
      if (peer !== null && 'peer' in sign && sign.peer !== undefined) this.#names.set(sign.peer, peer.name);
    }
    for (const stream of streams) {
      const own = [...new Set(stream.kept.flatMap((line) => writers.get(line) ?? []))];
      const aheadMs = clocks.offsets.find(({ member }) => member === own[0])?.aheadMs ?? 0;
      const msOf = (ms: number): number =>
        (stream.lastTime?.hasYear === false ? inYearNear(ms, clocks.nearMs) : ms) - aheadMs;
      const names = own.map((member) => member.name);
      const name = inSeries(names, 'or') || (namesOfStream(stream)[0] ?? stream.file);
      const endsMs = [stream.firstTime, stream.lastTime].map((time) => msOf(time?.ms ?? 0));
      const { fromMs = Infinity, toMs = 0 } = this.#spans.get(name) ?? {};
      this.#spans.set(name, { fromMs: Math.min(fromMs, ...endsMs), toMs: Math.max(toMs, ...endsMs) });
      for (const counted of stream.complaints.patterns)
        if (counted.cause?.id !== 'unformed' || staysUnformed(counted, stream, own, msOf))
          this.#add(counted, name, own, stream.file, msOf);
    }
    for (const member of members) if (member.log?.move && isStranded(member, members)) this.#addMove(member);
  }

  /**
   * Returns the fault that the logs report as the cause of a leader loss, or null. Refused connections do not count,
   * because they show only that a member is down.
   *
   * @param latestMs faults first logged after this time are treated as consequences
   * @param member if given, only this member's messages count
   */
  statedFor(period: Period, latestMs: number, member?: string): Stated | null {
    return this.#during(period, latestMs, (cause) => breaksElections(cause) && !cause?.isFatal, member);
  }

  /** Returns the panic, fatal signal or out-of-memory error in the member's log, or null. Such lines rarely have a time. */
  deathOf(member: string): Stated | null {
    const always = { fromMs: -Infinity, toMs: Infinity };
    return this.#during(always, Infinity, (cause) => cause?.isFatal === true, member);
  }

  refusalsIn(period: Period): Stated | null {
    return this.#during(period, period.toMs, (cause) => cause?.id === 'refused');
  }

  #during(
    { fromMs, isLasting }: Period,
    latestMs: number,
    isWanted: (cause: Group['cause']) => boolean,
    member?: string,
  ): Stated | null {
    const isTimely = (burst: MemberBurst): boolean =>
      (isLasting === true || burst.fromMs >= fromMs - LEAD_MS) &&
      burst.fromMs <= latestMs &&
      !(burst.isConsequence || burst.isOfLearners) &&
      burst.toMs >= fromMs - RETRY_MS &&
      burst.member === (member ?? burst.member);
    const timely = [...this.#groups.values()].filter(
      ({ cause, bursts }) => isWanted(cause) && bursts.some(isTimely),
    );
    const most = Math.max(...timely.map(countOf));
    // Prefer the earlier entry of `STATED_CAUSES`, which lists a fault's specific wording before its general one.
    const [best] = timely
      .filter((group) => 10 * countOf(group) >= most || group.cause === MOVED)
      .sort((a, b) => placeOf(a) - placeOf(b));
    return best?.cause === undefined ? null : this.#stated(best.cause, best.bursts.filter(isTimely));
  }

  /**
   * Returns the warnings and errors worth showing, most relevant first.
   *
   * @param troubles leader losses that no stall or planned action explains
   * @param explaining IDs of the stated causes that explain a loss
   * @param lastWinMs time of the last election; a fault that ended before it counts as resolved
   */
  listed(troubles: readonly Period[], explaining: readonly string[], lastWinMs: number): Complaint[] {
    const groups = [...this.#groups.values()];
    const isNoise = ({ cause }: Group): boolean => cause?.harms === 'none';
    const total = sumOf(groups, countOf);
    const unusual = total - sumOf(groups.filter(isNoise), countOf);
    const isCurrent = (burst: MemberBurst): boolean => {
      const { member, fromMs, toMs, isConsequence, isOfLearners, isOver } = burst;
      if (isConsequence || (isOfLearners && troubles.length > 0)) return false;
      const endMs = this.#spans.get(member)?.toMs ?? 0;
      return (
        (!isOver && toMs >= endMs - RETRY_MS && toMs >= Math.min(endMs, lastWinMs + NEARBY_WIN_MS)) ||
        troubles.some((trouble) => fromMs <= trouble.toMs && toMs >= trouble.fromMs - RETRY_MS)
      );
    };
    const roleOf = (group: Group): Complaint['role'] | null => {
      const { cause, bursts } = group;
      if (cause?.isFatal === true) return 'fatal';
      if (cause !== undefined && explaining.includes(cause.id)) return 'explains';
      if (bursts.every(({ isConsequence }) => isConsequence)) return 'frequent';
      const dominates = (lines: number): boolean =>
        countOf(group) >= Math.max(FEWEST_REPEATS, DOMINANT_SHARE * lines);
      const beganMs = least(bursts.map(({ fromMs }) => fromMs));
      const precedes = troubles.some(({ fromMs }) => beganMs <= fromMs && beganMs >= fromMs - LEAD_MS);
      if (isNoise(group)) {
        if (cause?.id === 'slow' && precedes) return 'precedes';
        return dominates(total) && countOf(group) >= FEWEST_SYMPTOMS ? 'frequent' : null;
      }
      const isNotable =
        cause === undefined
          ? dominates(unusual)
          : cause.harms === 'elections' || countOf(group) >= Math.min(FEWEST_REPEATS, DOMINANT_SHARE * total);
      // A message is chronic if it began long before every leader loss: the cluster kept its leader despite it.
      const isChronic =
        troubles.length > 0 &&
        troubles.every(({ fromMs, isLasting }) => isLasting !== true && beganMs < fromMs - LEAD_MS);
      // A member logs these faults only once, so they stay current until the next election.
      const goesOn = bursts.some(
        (burst) =>
          isCurrent(burst) ||
          (/^(?:leaving|unlisted|unformed)$/.test(cause?.id ?? '') && burst.toMs > lastWinMs),
      );
      const isRelevant = cause !== undefined || this.#isTied(group, beganMs, troubles);
      if (isNotable && goesOn && isRelevant && (cause?.harms === 'elections' || !isChronic)) return 'lasts';
      if (cause?.harms !== 'service' && precedes) return 'precedes';
      return dominates(total) || (cause !== undefined && isNotable && cause.id !== 'refused')
        ? 'frequent'
        : null;
    };
    const rankOf = (group: Group): number => {
      const { cause } = group;
      if (breaksElections(cause)) return placeOf(group) - STATED_CAUSES.length;
      return cause === undefined ? 2 : { elections: 0, service: 1, none: 3 }[cause.harms];
    };
    return groups
      .flatMap((group) => {
        const role = roleOf(group);
        return role === null ? [] : [{ group, role }];
      })
      .sort(
        (a, b) =>
          ROLES.indexOf(a.role) - ROLES.indexOf(b.role) ||
          rankOf(a.group) - rankOf(b.group) ||
          countOf(b.group) - countOf(a.group),
      )
      .slice(0, MOST_LISTED)
      .flatMap(({ group, role }) => this.#complaint(group, role, group.bursts.filter(isCurrent)));
  }

  /** Whether a message without a rule is about Raft, is all that the logs show, or was new when a leader was lost. */
  #isTied({ parts }: Group, beganMs: number, troubles: readonly Period[]): boolean {
    if (parts.some(({ example }) => ABOUT_RAFT.test(example.text)) || !hasRaftLines(this.#members))
      return true;
    const isNew = parts.some(({ member }) => (this.#spans.get(member)?.fromMs ?? 0) < beganMs - RETRY_MS);
    return (
      isNew && troubles.some(({ fromMs }) => beganMs >= fromMs - LEAD_MS && beganMs <= fromMs + RETRY_MS)
    );
  }

  #add(
    counted: PatternCount,
    member: string,
    writers: readonly Member[],
    file: string,
    msOf: (ms: number) => number,
  ): void {
    const { cause, pattern, example, bursts, isModelled } = counted;
    // Skip a line that a log rule already handles, unless it has a remedy or is a failed call with an unknown error.
    const isAccountedFor =
      isModelled && (cause === undefined ? !FAILED_CALL.test(pattern) : cause.remedy === undefined);
    if (isAccountedFor || cause?.id === 'routine') return;
    const group = this.#groupOf(cause, pattern);
    const { line, text, time } = example;
    group.parts.push({ member, counted, example: { file, line, member, atMs: time && msOf(time.ms), text } });
    const returns = cause?.id === 'refused' ? writers.flatMap((one) => returnsIn(one, this.#members)) : [];
    const isBack = ([alias, ms]: readonly [string, number]): boolean =>
      returns.some(({ peer, atMs }) => atMs >= ms && peer?.name === (this.#names.get(alias) ?? alias));
    for (const logged of bursts) {
      const peers = [...(logged.peers ?? [])].map(([name, ms]) => [name, msOf(ms)] as const);
      const isOver = peers.length > 0 && peers.every(isBack);
      const burst = { member, peers, isOver, fromMs: msOf(logged.fromMs), toMs: msOf(logged.toMs) };
      const voters = peers.filter(([name, ms]) => !writers[0]?.isLearnerAt(ms, name));
      const isConsequence = writers.some((one) => followsLostPeer(cause, one, burst));
      const isOfLearners = voters.length === 0 && peers.length > 0;
      group.bursts.push({ ...burst, peers: isOfLearners ? peers : voters, isConsequence, isOfLearners });
    }
  }

  #addMove({ name: member, log }: Member): void {
    if (!log?.move) return;
    const { file, line, text } = log.move.line;
    const { fromMs: beganMs, toMs } = log.span ?? { fromMs: 0, toMs: 0 };
    const fromMs = log.events.findLast(is('started'))?.atMs ?? beganMs;
    const { parts, bursts } = this.#groupOf(MOVED, MOVED.what);
    const example = { file, line, member, atMs: log.span && fromMs, text };
    parts.push({ member, counted: { pattern: MOVED.what, count: 1 }, example });
    const detail = `${/:\d+$/.test(member) ? 'The server' : member} is ${log.move.words}. `;
    bursts.push({ member, peers: [], fromMs, toMs, detail });
  }

  #groupOf(cause: Group['cause'], pattern: string): Group {
    const group = this.#groups.get(cause?.id ?? pattern) ?? { cause, parts: [], bursts: [] };
    this.#groups.set(cause?.id ?? pattern, group);
    return group;
  }

  #stated(cause: StatedCause, bursts: readonly MemberBurst[]): Stated {
    const members = distinctSorted(bursts.map(({ member }) => member));
    const mentions = bursts.flatMap((burst) => burst.peers);
    // Members that start together briefly refuse each other's connections, so only the last refusals count.
    const sinceMs =
      cause.id === 'refused' ? greatest(mentions.map(([, ms]) => ms)) - RETRY_MS / 3 : -Infinity;
    const aliases = mentions.flatMap(([name, ms]) => (ms >= sinceMs ? name : []));
    const named = distinctSorted(aliases.map((peer) => this.#names.get(peer) ?? peer)).slice(0, MOST_LISTED);
    const others = named.length > 0 ? named : ['the peer in the message'];
    const [peers, all] = [inSeries(others), inSeries([...new Set([...members, ...others])])];
    const remedy = cause.remedy?.({ system: this.#system, members: inSeries(members), peers, all }) ?? '';
    return { cause, members, peers, remedy: (bursts[0]?.detail ?? '') + remedy };
  }

  #complaint(group: Group, role: Complaint['role'], current: readonly MemberBurst[]): Complaint | [] {
    const { cause, parts, bursts } = group;
    const [top] = parts.toSorted((a, b) => b.counted.count - a.counted.count);
    if (top === undefined) return [];
    const counts = new Map<string, number>();
    for (const { member, counted } of parts) counts.set(member, (counts.get(member) ?? 0) + counted.count);
    const remedy = cause && this.#stated(cause, current.length > 0 ? current : bursts).remedy;
    const span = spanOf(bursts.flatMap(({ fromMs, toMs }) => [fromMs, toMs]));
    return {
      pattern: top.counted.pattern,
      cause: cause ? { id: cause.id, what: cause.what, harms: cause.harms, remedy: remedy || null } : null,
      count: countOf(group),
      members: [...counts].map(([name, count]) => ({ name, count })).sort((a, b) => b.count - a.count),
      span: top.example.atMs === null ? null : span,
      example: top.example,
      role,
    };
  }
}

/**
 * Whether clock or DNS warnings concern a peer that the member could not reach anyway. etcd's clock probe counts the
 * time without an answer as drift, and a pod's name disappears with the pod.
 */
function followsLostPeer(cause: Group['cause'], writer: Member, burst: MemberBurst): boolean {
  if (cause?.id !== 'clock' && cause?.id !== 'name-resolution') return false;
  const { fromMs, toMs, peers } = burst;
  const isClock = cause.id === 'clock';
  const [sinceMs, untilMs] = isClock ? [fromMs - RETRY_MS, toMs + RETRY_MS] : [fromMs - LEAD_MS, fromMs];
  const ids = peers.flatMap(([alias]) => (/^[\da-f]+$/.test(alias) ? alias : []));
  const lost = new Set<string | undefined>();
  for (const { sign, line, atMs } of eventsBetween(writer, sinceMs, untilMs)) {
    if (sign.type === 'peerBack' && atMs < fromMs - (isClock ? RETRY_MS / 3 : 0)) lost.delete(sign.peer);
    else if (sign.type === 'peerLost' && sign.forMs === undefined && !NO_NAME.test(line.text))
      lost.add(sign.peer);
  }
  return lost.size > 0 && ids.every((id) => lost.has(id));
}

/** Whether a server still had no peers when its log ended. Every server warns of that while it waits to be bootstrapped. */
function staysUnformed(
  { bursts }: PatternCount,
  { complaints, lastTime }: LogStream,
  writers: readonly Member[],
  msOf: (ms: number) => number,
): boolean {
  const warnedMs = bursts.at(-1)?.toMs ?? 0;
  const lastMs = (words: RegExp): number =>
    Math.max(
      ...complaints.patterns.map((one) => (words.test(one.pattern) ? (one.bursts.at(-1)?.toMs ?? 0) : -1)),
    );
  const later = writers.flatMap((writer) => eventsBetween(writer, msOf(warnedMs), Infinity));
  const hasPeers = later.some(({ sign }) => /^(?:fact|won|follows|voters)$/.test(sign.type));
  // Followers of Nomad and Vault log no leader, but warn as they first receive its log, and stop missing it.
  const isMissed = lastMs(/no (?:cluster |known )?(?:leader|peers)/i) >= (lastTime?.ms ?? 0) - LEAD_MS;
  return !hasPeers && isMissed && lastMs(/get previous log/i) < warnedMs;
}

const breaksElections = (cause: Group['cause']): boolean =>
  cause?.harms === 'elections' && cause.id !== 'refused';

const countOf = ({ parts }: Group): number => sumOf(parts, ({ counted }) => counted.count);
const placeOf = ({ cause }: Group): number => STATED_CAUSES.findIndex((one) => one === cause);
