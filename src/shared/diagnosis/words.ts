import { capitalised, count, duration, inSeries, plural, rangeInWords, UNKNOWN } from '../basics/format';
import { majorityOf } from '../basics/ids';
import { plainLine } from '../basics/plainLine';
import { NO_LOST_HEARTBEAT } from '../predict/adviceFigures';
import { SYSTEMS } from '../systems';
import type { CurrentSetting, OtherFileUse, RatedSetting, RemedyAction } from './diagnosis';
import { CAUSES, type Account, type Cause, type Complaint, type Election, type Findings } from './findings';

export const CAUSE_LABELS: Readonly<Record<Cause, string>> = {
  startup: 'startup',
  crash: 'crash',
  shutdown: 'shutdown',
  transfer: 'transfer',
  'leader-stall': 'leader stall',
  'follower-stall': 'follower stall',
  partition: 'partition',
  unknown: 'unknown',
};

/** Returns the elections that need an explanation: all except those at startup. */
export function incidentsOf({ elections }: Pick<Findings, 'elections'>): readonly Election[] {
  return elections.filter(({ cause }) => cause !== 'startup');
}

/**
 * Returns the most important logged problem that explains no election, but persists or accompanies one. Refused
 * connections count only if no leader loss or unreachable member accounts for them.
 */
export function lastingComplaint(findings: Findings): Complaint | undefined {
  const { complaints, unresolved, unreachable } = findings;
  const isSaid = unresolved !== null || unreachable.length + incidentsOf(findings).length > 0;
  return complaints.find(({ role, cause }) => role === 'lasts' && !(isSaid && cause?.id === 'refused'));
}

/** Formats the start of a clause that cites members' logs, such as "the logs of m1 and m2 report". */
export function logsReport(members: readonly string[]): string {
  return members.length > 1
    ? `the logs of ${inSeries(members)} report`
    : `the log of ${inSeries(members)} reports`;
}

const MAX_PATTERN = 160;

export function shortened(pattern: string): string {
  return pattern.length > MAX_PATTERN ? `${pattern.slice(0, MAX_PATTERN)}…` : pattern;
}

/** Formats a group of log messages: "A cluster ID mismatch · 58 lines (m1: 50, m2: 8), since 2026-12-20 14:03:07". */
export function complaintInWords({ count: lines, members, cause, pattern, span, role }: Complaint): string {
  const each = members.map((member) =>
    members.length > 1 ? `${member.name}: ${count(member.count)}` : member.name,
  );
  const since =
    role === 'precedes'
      ? ', first just before a leader was lost'
      : span === null
        ? ''
        : `, since ${timeInWords(span.fromMs).slice(0, -4)}`;
  return `${cause === null ? `No rule for “${shortened(pattern)}”` : capitalised(cause.what)} · ${plural(lines, 'line')} (${each.join(', ')})${since}`;
}

/** Returns the explanation of the preceding leader loss if a log states its cause or none is known, else null. */
export function accountShown({ cause, account }: Election): Account | null {
  return cause === 'unknown' || account?.statedCause ? account : null;
}

/** Returns true if the possible causes indicate a planned leadership handover, on request or for a shutdown. */
export function isHandover({ candidates }: Pick<Election, 'candidates'>): boolean {
  return (
    candidates.includes('transfer') &&
    candidates.every((cause) => cause === 'transfer' || cause === 'shutdown')
  );
}

/** Describes the stalls that caused no election, such as "4 fsyncs of 2.5 s on m3". Null if there are none. */
export function otherStallsInWords({ stalls, elections }: Findings): string | null {
  const causes = new Set(
    elections.flatMap(({ stall }) => (stall === null ? [] : `${stall.atMs} ${stall.member}`)),
  );
  const others = stalls.filter(({ atMs, member }) => !causes.has(`${atMs} ${member}`));
  const groups = (['fsync', 'stall'] as const).flatMap((name) => {
    const group = others.filter(({ kind }) => (kind === 'disk') === (name === 'fsync'));
    const members = inSeries([...new Set(group.map(({ member }) => member))].sort());
    return group.length === 0
      ? []
      : `${plural(group.length, name)} of ${lengthsInWords(group.map(({ ms }) => ms))} on ${members}`;
  });
  return groups.length === 0 ? null : groups.join(', and ');
}

/** Returns true if some member's log is missing. If the cluster size is unknown, at least two members are assumed. */
export function lacksLogs({ members, clusterSize }: Findings): boolean {
  const present = members.filter(({ isRemoved }) => isRemoved !== true);
  return present.filter(({ hasLog }) => hasLog).length < (clusterSize ?? Math.max(2, present.length));
}

/** The longest time between two reports on a peer that stays unreachable. etcd probes every 5 s. */
const REPORT_INTERVAL_MS = 15_000;

/** Rounds a number of known servers up to an odd one, which clusters usually have. */
export const oddSize = (servers: number): number => servers + 1 - (servers % 2);

/** Returns the stated number of voters, or else the number that the logs name or imply, but at least three. */
export function votersIn({ unreachable, members, clusterSize, impliedSize = 0 }: Findings): number {
  const present = members.filter(({ isRemoved }) => isRemoved !== true).length;
  const reached = members.filter(
    ({ name, isRemoved }) =>
      isRemoved !== true && !unreachable.some(({ member }) => `${member} `.startsWith(`${name} `)),
  );
  return (
    clusterSize ??
    Math.max(3, present, impliedSize, oddSize(unreachable.length + Math.max(1, reached.length)))
  );
}

/** Whether so many members are unreachable at once that no majority remains. */
export function lacksMajority(findings: Findings): boolean {
  const { unreachable, elections } = findings;
  const voters = votersIn(findings);
  const reportsMs = unreachable.map(({ evidence }) => evidence[0]?.atMs ?? 0);
  const sinceMs = Math.max(Math.max(...reportsMs) - REPORT_INTERVAL_MS, elections.at(-1)?.atMs ?? 0);
  return voters - reportsMs.filter((ms) => ms >= sinceMs).length < majorityOf(voters);
}

/** Groups non-startup elections by cause, with slow disks and handovers apart. Largest first, unexplained last. */
export function incidentGroups(findings: Pick<Findings, 'elections'>): Election[][] {
  const incidents = incidentsOf(findings);
  const byCause = CAUSES.flatMap((cause) => incidents.filter((one) => one.cause === cause));
  const groups = Map.groupBy(byCause, (election) => accountShown(election)?.what ?? causeInWords(election));
  const size = ([key, group]: [string, Election[]]): number =>
    key === CAUSE_LABELS.unknown ? 0 : group.length;
  return [...groups].sort((a, b) => size(b) - size(a)).map(([, group]) => group);
}

/** Returns a short label for an election's cause, such as "leader stall (disk)". */
export function causeInWords({ cause, stall, candidates, account }: Election): string {
  if (account?.statedCause) return account.what.replace(/^an? /, '');
  if (isHandover({ candidates })) return 'handover';
  return `${CAUSE_LABELS[cause]}${stall?.kind === 'disk' ? ' (disk)' : ''}`;
}

export const ELECTION_COLUMNS = ['Term', 'Time', 'Winner', 'Without a leader', 'Split votes', 'Cause'];

export function electionInWords(election: Election): string[] {
  const { term, atMs, leader, splitVotes } = election;
  const row = [
    term,
    atMs === null ? null : timeInWords(atMs),
    leader,
    leaderlessInWords(election),
    splitVotes,
    causeInWords(election),
  ];
  return row.map((value) => plainLine(String(value ?? UNKNOWN)));
}

export function candidatesInWords({ candidates }: Pick<Election, 'candidates'>): string {
  return inSeries(
    candidates.map((cause) => CAUSE_LABELS[cause]),
    'or',
  );
}

/** Formats the time without a leader, such as "1.4 s" or "at least 12 ms". Null if unknown. */
export function leaderlessInWords({ leaderless }: Election): string | null {
  if (leaderless === null) return null;
  return `${leaderless.isLowerBound ? 'at least ' : ''}${duration(leaderless.ms, 'rough')}`;
}

/** Formats failed terms, such as "2 failed terms, 1 split vote". Null if the logs show none. */
export function failedTermsInWords({ failedTermCount, failedTerms, splitVotes }: Election): string | null {
  const shown = failedTermCount ?? failedTerms.length;
  if (shown === 0) return null;
  const terms = `${failedTermCount === null ? 'at least ' : ''}${plural(shown, 'failed term')}`;
  if (splitVotes === null) return terms;
  return `${terms}, ${splitVotes === 0 ? 'no split votes' : plural(splitVotes, 'split vote')}`;
}

export const SOURCE_LABELS: Readonly<Record<CurrentSetting['source'], string>> = {
  given: 'as given',
  logs: 'from the logs',
  file: 'from the configuration file',
  assumed: 'assumed',
};

/** Describes a setting's trade-off: the stall that it survives, and the downtime after a crash. */
export function ratingInWords({ survivesPauseMs, crashDowntimeMs: { p50, p99 } }: RatedSetting): string {
  const tail = p99 === null ? '' : ` (p99 ${duration(p99, 'rough')})`;
  const crash = p50 === null ? '' : `; a crash costs ${duration(p50, 'rough')}${tail}`;
  return `survives a stall of ${duration(survivesPauseMs, 'rough')} ${NO_LOST_HEARTBEAT}${crash}`;
}

export function actionTitle({ cause, what, elections }: RemedyAction): string {
  return `${capitalised(what ?? (cause === 'unknown' ? 'unknown cause' : CAUSE_LABELS[cause]))}, ${plural(elections, 'election')}`;
}

/** Describes how an input file was used, such as "Used for the disk. 1200 values in …". */
export function fileUseInWords({ usedAs, detail }: OtherFileUse): string {
  if (usedAs === null) return `Not used. ${detail}`;
  return `${usedAs === 'configuration' ? 'Used as the configuration' : `Used for the ${usedAs}`}. ${detail}`;
}

/** Formats the spread of a non-empty list of durations, such as "1.2–3.4 s", or one value if both ends round alike. */
export function lengthsInWords(lengthsMs: readonly number[]): string {
  const minMs = lengthsMs.reduce((a, b) => Math.min(a, b));
  const maxMs = lengthsMs.reduce((a, b) => Math.max(a, b));
  const words = (ms: number): string => duration(ms, 'rough');
  return words(minMs) === words(maxMs) ? words(maxMs) : rangeInWords({ minMs, maxMs }, words);
}

/** Formats a time as "2026-12-20 14:03:07.120" in UTC. Times from logs without a zone appear as logged. */
export function timeInWords(atMs: number): string {
  return new Date(atMs).toISOString().replace('T', ' ').replace('Z', '');
}

export function systemInWords({ system, version }: Findings): string {
  return version === null ? SYSTEMS[system].name : `${SYSTEMS[system].name} ${version}`;
}

export function coverageInWords({ files }: Findings): string {
  const understood = files.reduce((sum, file) => sum + file.understood, 0);
  const lines = files.reduce((sum, file) => sum + file.lines, 0);
  return `Read ${count(understood)} of ${plural(lines, 'line')} in ${plural(files.length, 'file')}`;
}
