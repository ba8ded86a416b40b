import { LabError } from '../../../shared/basics/errors';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Fact } from '../../../shared/cluster/facts';
import type { Dialect, Sign } from '../logs/dialect';
import type { LogStream } from '../logs/logStream';
import { Aliases, type AliasGroup } from './aliases';
import { nameAnonymous, overlap } from './anonymousLogs';
import { gapsIn } from './gaps';
import { groupBy } from './groupBy';
import type { LogEvent, Member, MemberLog } from './member';
import { namesOf } from './memberNames';
import { refuseSeveralDatabases } from './ovnDatabases';
import { DISORDER_MS, linesOf, type ReadLine } from './streamLines';
import { partsOf, type Part } from './writers';

/** Identifies the cluster members that appear in the log streams, each with the events of its own log. */
export function membersIn(streams: readonly LogStream[], dialect: Dialect, nearMs: number): Member[] {
  if (dialect.system === 'ovsdb') refuseSeveralDatabases(streams);
  const aliases = new Aliases();
  const read = streams.map((stream) => linesOf(stream, nearMs));
  for (const sign of read.flatMap(({ lines }) => lines.flatMap(({ signs }) => signs))) {
    if (sign.type === 'aliases') aliases.join(sign.aliases, sign.name);
    else if (sign.type === 'self') aliases.of(sign.alias);
    else if ('peer' in sign && sign.peer !== undefined) aliases.of(sign.peer);
  }
  aliases.joinHosts();
  for (const { lines } of read) joinAnnounced(lines, aliases);
  const parts = read.flatMap((stream) => partsOf(stream, aliases));
  nameAnonymous(parts, aliases);
  const partsByGroup = groupBy(parts, ({ writer }) => aliases.of(writer));
  for (const [group, own] of partsByGroup) refuseNamesakes(group, own);

  const byGroup = new Map<AliasGroup, Member>();
  const all: Member[] = [];
  const memberOf = (group: AliasGroup): Member => {
    const known = byGroup.get(group);
    if (known !== undefined) return known;
    const member = { node: all.length + 1, name: '', isNamed: false, log: null };
    all.push(member);
    byGroup.set(group, member);
    return member;
  };
  for (const group of partsByGroup.keys()) memberOf(group);
  const lookup: Lookup = {
    all,
    required: (alias) => memberOf(aliases.of(alias)),
    known: (alias) => {
      const group = aliases.of(alias);
      return byGroup.has(group) || group.name !== null || group.aliases.length > 1 ? memberOf(group) : null;
    },
  };
  // Register all members first: a peer may be reported as unreachable before another line shows that it is a member.
  for (const sign of parts.flatMap(({ lines }) => lines.flatMap(({ signs }) => signs))) peerOf(sign, lookup);
  for (const [group, own] of partsByGroup) memberOf(group).log = logOf(memberOf(group), own, dialect, lookup);
  const names = namesOf(new Map([...byGroup.keys()].map((group) => [group, partsByGroup.get(group) ?? []])));
  for (const [group, member] of byGroup) {
    member.name = names.get(group) ?? '';
    member.isNamed = group.name !== null;
  }
  return all;
}

/** Merges a leader's address and name: Consul announces a new leader by address and then at once by name. */
function joinAnnounced(lines: readonly ReadLine[], aliases: Aliases): void {
  let followed: { readonly peer: string; readonly atMs: number } | undefined;
  for (const { signs, atMs, message } of lines) {
    const sign = signs.find((one) => one.type === 'follows');
    if (sign?.isNews === true && followed !== undefined && Math.abs(atMs - followed.atMs) < DISORDER_MS)
      aliases.join([followed.peer], sign.peer);
    if (sign !== undefined || /entering/i.test(message))
      followed =
        sign === undefined || sign.isNews === true || !/:\d+$/.test(sign.peer)
          ? undefined
          : { peer: sign.peer, atMs };
  }
}

/**
 * Rejects logs in which members with the same name ran simultaneously under different IDs or addresses.
 *
 * @throws LabError `bad-file`, because such logs come from different clusters
 */
function refuseNamesakes({ name }: AliasGroup, parts: readonly Part[]): void {
  const selves = parts.map((part) => ({
    part,
    own: new Map(
      part.lines.flatMap(({ signs }) =>
        signs.flatMap((sign) => (sign.type === 'self' ? [[sign.kind, sign.alias] as const] : [])),
      ),
    ),
  }));
  for (const [place, a] of selves.entries()) {
    const differs = ({ own }: typeof a) =>
      [...own].some(([kind, alias]) => (a.own.get(kind) ?? alias) !== alias);
    const b = selves
      .slice(place + 1)
      .find((other) => other.part.span !== null && overlap(a.part, other.part) && differs(other));
    if (b === undefined || a.part.span === null) continue;
    throw new LabError(
      'bad-file',
      plainLine(
        `Two members that ran at the same time are both called ${name ?? 'the same'}, in ${a.part.stream.file} and ${b.part.stream.file}. These logs are from different clusters. Diagnose one cluster at a time.`,
      ),
    );
  }
}

interface Lookup {
  readonly all: readonly Member[];
  /** Resolves the alias of a leader, candidate or voter, creating the member if it is new. */
  readonly required: (alias: string) => Member;
  /** Resolves the remote end of a connection, or returns null if it may be a client or an unrecognized address. */
  readonly known: (alias: string) => Member | null;
}

function logOf(member: Member, parts: readonly Part[], dialect: Dialect, lookup: Lookup): MemberLog {
  const timed = parts.filter(({ span }) => span !== null);
  const lines = withoutCopies(timed.length > 0 ? timed : parts);
  const messages = lines.map(({ message }) => message);
  const newReader = dialect.readerFor(member.node, (alias) => lookup.required(alias).node, messages);
  const gaps = gapsIn(parts);
  let read = newReader();
  const events: LogEvent[] = [];
  for (const { kept, message, signs, atMs } of lines) {
    const lastMs = events.at(-1)?.atMs ?? atMs;
    const isAfterGap = gaps.some(({ toMs }) => lastMs < toMs && toMs <= atMs);
    if (isAfterGap || signs.some(({ type }) => type === 'started')) read = newReader();
    const facts = kept.signs === undefined ? (read(message)?.facts ?? []) : [];
    for (const sign of [...signs, ...facts.map((fact): Sign => ({ type: 'fact', fact }))]) {
      if (sign.type === 'self' || sign.type === 'aliases' || sign.type === 'leads') continue;
      const peer = peerOf(sign, lookup);
      if (sign.type === 'removed' && peer !== null) peer.isRemoved = true;
      events.push({ member, sign, peer, line: kept, atMs });
    }
  }
  const spans = parts.flatMap(({ span }) => span ?? []);
  const isMixed = parts.some((part) => part.isMixed);
  return {
    events,
    span:
      spans.length === 0
        ? null
        : {
            fromMs: Math.min(...spans.map(({ fromMs }) => fromMs)),
            toMs: Math.max(...spans.map(({ toMs }) => toMs)),
          },
    gaps,
    isPartial: isMixed || parts.every(({ stream }) => stream.isFiltered),
    isMixed,
  };
}

/** Merges the parts' lines in time order, dropping the duplicates from overlapping excerpts. */
function withoutCopies(parts: readonly Part[]): ReadLine[] {
  const firstSeen = new Map<string, Part>();
  const isOriginal = (part: Part, { kept }: ReadLine): boolean => {
    const key = `${kept.time?.ms} ${kept.text}`;
    const first = firstSeen.get(key) ?? part;
    firstSeen.set(key, first);
    return first === part;
  };
  return parts
    .toSorted((a, b) => (a.span?.fromMs ?? 0) - (b.span?.fromMs ?? 0))
    .flatMap((part) =>
      parts.length === 1 ? part.lines : part.lines.filter((line) => isOriginal(part, line)),
    )
    .sort((a, b) => a.atMs - b.atMs);
}

function peerOf(sign: Sign, lookup: Lookup): Member | null {
  if (sign.type === 'fact') return lookup.all[(otherNodeIn(sign.fact) ?? 0) - 1] ?? null;
  if (!('peer' in sign) || sign.peer === undefined) return null;
  return sign.type === 'peerLost' || sign.type === 'peerBack'
    ? lookup.known(sign.peer)
    : lookup.required(sign.peer);
}

function otherNodeIn(fact: Fact): number | null {
  if (fact.type === 'leaderRecognised') return fact.leader;
  if (fact.type === 'voteAnswered') return fact.candidate;
  return fact.type === 'voteCounted' ? fact.voter : null;
}
