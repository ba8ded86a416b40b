import { LabError } from '../../../shared/basics/errors';
import { duration, inSeries, plural } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import { hasStallReports } from '../../../shared/delays/stallLines';
import type { Election, LoggedSystem } from '../../../shared/diagnosis/findings';
import { KEPT_OF_CAMPAIGNS } from '../logs/dialect';
import type { LogStream } from '../logs/logStream';
import { TRAITS } from '../systemTraits';
import type { ClockOffset } from './clocks';
import type { Cluster } from './episode';
import { skippedLinesOf, type Member } from './member';
import type { Sighting } from './sightings';
import { hasUnequalTimeouts } from './timing';

const MOST_UNLINKED = 3;

/** Returns notes for the user on what limits the diagnosis, such as missing, filtered or untimed logs. */
export function notesOn(
  cluster: Cluster,
  streams: readonly LogStream[],
  offsets: readonly ClockOffset[],
  elections: readonly Election[],
): string[] {
  const { system, members } = cluster;
  const names = (isWanted: (member: Member) => boolean): string =>
    inSeries(members.filter((member) => member.isCounted && isWanted(member)).map(({ name }) => name));
  const mixed = names(({ log }) => log?.isMixed === true);
  const stall = skippedLinesOf(members).find(({ text }) => hasStallReports(text));
  const filtered = names(({ log }) => log?.isPartial === true && !log.isMixed);
  const excerpted = names(({ log }) => log?.gaps.some((gap) => gap.missingBetween === undefined) === true);
  const untimed = names(({ log }) => log?.span === null);
  const lacksTerms = elections.some(({ term }) => term === null);
  const isCoarse =
    elections.length > 0 && streams.some(({ kept }) => kept.some(({ time }) => time?.isWholeSecond === true));
  const notes = [
    hasUnequalTimeouts(members) &&
      'The members last started with different election timeouts. The settings shown are those of the latest start.',
    mixed &&
      `The lines of ${mixed} are interleaved without a host or pod prefix, so those that name no member were skipped${stall === undefined ? '' : `, including a stall at ${stall.file}:${stall.line}`}. Provide one file per member.`,
    filtered &&
      hasRaftLines(members) &&
      `The lines of ${filtered} look like grep output, so a missing message is not treated as evidence.`,
    excerpted &&
      `The files or excerpts of ${excerpted} may not be consecutive, so silence between them is not treated as evidence.`,
    untimed && `The log of ${untimed} lacks full timestamps. Raft Lab needs a date and a time on each line.`,
    streams.some(({ firstTime }) => firstTime?.hasYear === false) &&
      'Some timestamps have no year or time zone. They were read as UTC in the latest possible year.',
    isCoarse && 'Some timestamps have only whole seconds, so times can be off by up to one second.',
    system === 'nats' &&
      "Causes are given for the elections of JetStream's metadata group. Those of streams and consumers are only counted.",
    system === 'nats' && lacksTerms && 'NATS logs terms and votes only with -D.',
    elections.some(({ failedTerms }) => failedTerms.length >= 2 * KEPT_OF_CAMPAIGNS) &&
      `In a long series of failed terms, only a member's first and last ${KEPT_OF_CAMPAIGNS} are checked for split votes.`,
  ];
  return [
    ...missingLogs(cluster),
    ...members
      .filter(({ isCounted }) => !isCounted)
      .slice(0, MOST_UNLINKED)
      .map((member) => unlinkedNote(member, members)),
    ...members
      .flatMap(({ log }) => log?.gaps ?? [])
      .flatMap(({ missingBetween }) => (missingBetween ? [inSeries(missingBetween)] : []))
      .map((files) => `A rotated file is missing between ${files}. Add it to cover that time.`),
    ...offsets.map(offsetNote),
    ...notes.flatMap((note) => note || []),
  ];
}

const ROLE_SIGNS =
  /^(?:fact|won|follows|quorumLost|leaderLost|higherTerm|deposed|refusedVote|rival|leadsGroup)$/;

export function hasRaftLines(members: readonly Member[]): boolean {
  return members.some(({ log }) => log?.events.some(({ sign }) => ROLE_SIGNS.test(sign.type)));
}

function missingLogs({ system, members: ever, size }: Cluster): string[] {
  const clusterSize = size.statedAt(Infinity);
  const members = ever.filter(({ isRemoved, isCounted }) => isCounted && isRemoved !== true);
  const logged = members.filter(({ log }) => log !== null).length;
  const missing = members.filter(({ log }) => log === null).map(({ name }) => name);
  const unnamed = Math.max(0, (clusterSize ?? 0) - members.length);
  if (unnamed > 0) missing.push(plural(unnamed, missing.length > 0 ? 'other member' : 'member'));
  const consequence =
    TRAITS[system].leaderLoggedBy === 'winner'
      ? 'Only the winner logs an election, so some may be missing.'
      : 'Some causes and elections appear only in the missing logs.';
  if (missing.length > 0) return [`There is no log of ${inSeries(missing)}. ${consequence}`];
  return clusterSize === null && logged === 1 ? [`This is the log of only one member. ${consequence}`] : [];
}

function unlinkedNote(member: Member, members: readonly Member[]): string {
  const others = members.filter((other) => other.isCounted && other.mayBe(member)).map(({ name }) => name);
  return `No line shows whether ${member.name} is another name for ${inSeries(others, 'or')}, so it is not counted as a further member.`;
}

function offsetNote({ member, reference, aheadMs }: ClockOffset): string {
  const length = duration(Math.abs(aheadMs));
  return `The clock of ${member.name} seems to be ${length} ${aheadMs > 0 ? 'ahead of' : 'behind'} that of ${reference.name}. Its times were corrected.`;
}

/**
 * Rejects logs of several clusters. In a system where every member logs every leader, groups of logs that mention no
 * member in common come from different clusters.
 *
 * @throws LabError `bad-file`
 */
export function refuseSeveralClusters(
  system: LoggedSystem,
  sightings: ReadonlyMap<Member, readonly Sighting[]>,
): void {
  if (TRAITS[system].leaderLoggedBy !== 'all') return;
  const groups: { readonly members: Set<Member>; readonly writer: Member }[] = [];
  for (const [writer, own] of sightings) {
    if (own.length === 0) continue;
    const members = new Set([writer, ...(writer.log?.events ?? []).flatMap(({ peer }) => peer ?? [])]);
    for (const group of groups.filter((other) => !other.members.isDisjointFrom(members))) {
      for (const member of group.members) members.add(member);
      groups.splice(groups.indexOf(group), 1);
    }
    groups.push({ members, writer });
  }
  // Require at least two logs per group: a short excerpt may simply not mention the other members.
  const [a, b] = groups.filter(({ members }) => [...members].filter(({ log }) => log !== null).length > 1);
  if (a === undefined || b === undefined) return;
  const names = (members: Set<Member>): string => plainLine(inSeries([...members].map(({ name }) => name)));
  throw new LabError(
    'bad-file',
    `These logs are from different clusters: one with ${names(a.members)}, another with ${names(b.members)}. Diagnose one cluster at a time.`,
  );
}
