import type { Fact } from '../../../shared/cluster/facts';
import type { Dialect, Sign } from '../logs/dialect';
import type { LogStream } from '../logs/logStream';
import { Aliases, type AliasGroup } from './aliases';
import { nameAnonymous } from './anonymousLogs';
import type { LogEvent, Member, MemberLog } from './member';
import { namesOf } from './memberNames';
import { linesOf, type ReadLine } from './streamLines';
import { partsOf, type Part } from './writers';

/** The members that streams of one dialect tell of, each with the events of its own log. */
export function membersIn(streams: readonly LogStream[], dialect: Dialect, nearMs: number): Member[] {
  const aliases = new Aliases();
  const read = streams.map((stream) => linesOf(stream, nearMs));
  const named = new Set<string>();
  for (const { signs } of read.flatMap(({ lines }) => lines)) {
    for (const sign of signs) {
      if (sign.type !== 'aliases') continue;
      aliases.join(sign.aliases, sign.name);
      for (const alias of sign.aliases) named.add(alias);
    }
  }
  const parts = read.flatMap((stream) => partsOf(stream, aliases));
  nameAnonymous(parts, aliases);
  const partsByGroup = new Map<AliasGroup, Part[]>();
  for (const part of parts) {
    const group = aliases.of(part.writer);
    partsByGroup.set(group, [...(partsByGroup.get(group) ?? []), part]);
  }
  for (const [group, own] of partsByGroup)
    if (own.every(({ lines }) => lines.length === 0)) partsByGroup.delete(group);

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
      const group = aliases.find(alias);
      return group !== undefined && (byGroup.has(group) || named.has(alias)) ? memberOf(group) : null;
    },
  };
  for (const [group, own] of partsByGroup) memberOf(group).log = logOf(memberOf(group), own, dialect, lookup);
  const names = namesOf(new Map([...byGroup.keys()].map((group) => [group, partsByGroup.get(group) ?? []])));
  for (const [group, member] of byGroup) {
    member.name = names.get(group) ?? '';
    member.isNamed = group.name !== null;
  }
  return all;
}

interface Lookup {
  readonly all: readonly Member[];
  /** For leaders, candidates and voters, which are members for certain. */
  readonly required: (alias: string) => Member;
  /** For the other end of a connection, which may be a client or a known member under another address. */
  readonly known: (alias: string) => Member | null;
}

function logOf(member: Member, parts: readonly Part[], dialect: Dialect, lookup: Lookup): MemberLog {
  const timed = parts.filter(({ span }) => span !== null);
  const lines = withoutCopies(timed.length > 0 ? timed : parts);
  const messages = lines.map(({ message }) => message);
  const newReader = dialect.readerFor(member.node, (alias) => lookup.required(alias).node, messages);
  let read = newReader();
  const events: LogEvent[] = [];
  for (const { kept, message, signs, atMs } of lines) {
    if (signs.some(({ type }) => type === 'started')) read = newReader();
    const facts = kept.signs === undefined ? (read(message)?.facts ?? []) : [];
    for (const sign of [...signs, ...facts.map((fact): Sign => ({ type: 'fact', fact }))]) {
      if (sign.type === 'self' || sign.type === 'aliases' || sign.type === 'leads') continue;
      events.push({ member, sign, peer: peerOf(sign, lookup), line: kept, atMs });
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
    isPartial: isMixed || parts.every(({ stream }) => stream.isFiltered),
    isMixed,
  };
}

/** In order of time. Excerpts of one log may overlap. */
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
  return sign.type === 'peerLost' ? lookup.known(sign.peer) : lookup.required(sign.peer);
}

function otherNodeIn(fact: Fact): number | null {
  if (fact.type === 'leaderRecognised') return fact.leader;
  if (fact.type === 'voteAnswered') return fact.candidate;
  return fact.type === 'voteCounted' ? fact.voter : null;
}
