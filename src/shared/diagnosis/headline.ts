import { capitalised, count, duration, inSeries, plural } from '../basics/format';
import type { Cause, Complaint, Election, Findings } from './findings';
import {
  accountShown,
  incidentGroups,
  incidentsOf,
  isHandover,
  lacksLogs,
  lacksMajority,
  lastingComplaint,
  lengthsInWords,
  logsReport,
  otherStallsInWords,
  shortened,
  timeInWords,
  votersIn,
} from './words';

/** A noun phrase for each election cause, to complete "3 followed …". */
const FOLLOWED: Readonly<Record<Exclude<Cause, 'startup' | 'unknown'>, string>> = {
  crash: 'a crash',
  shutdown: 'a shutdown',
  transfer: 'a leadership transfer',
  'leader-stall': 'a leader stall',
  'follower-stall': 'a follower stall',
  partition: 'a network partition',
};

/** Summarizes the findings, such as "9 elections in 3 h; 8 followed a leader stall; 1 followed a crash". */
export function headlineOf(findings: Findings): string {
  const { unresolved, complaints } = findings;
  const [fatal] = complaints.filter(({ role }) => role === 'fatal');
  const [outage] = findings.elections
    .flatMap((election) => election.outage ?? [])
    .sort((a, b) => b.ms - a.ms);
  const isOpen = unresolved?.outageMs !== undefined;
  const gravest = [
    ...(hasMoved(findings) ? complaintInHeadline(findings) : []),
    ...(fatal === undefined ? [] : [crashInWords(fatal)]),
    ...(isOpen ? [unresolved.summary] : []),
    ...(outage === undefined ? [] : [outage.summary]),
  ];
  const isSaid = isOpen || (fatal !== undefined && unresolved?.account?.statedCause === fatal.cause?.id);
  const rest = clausesOf(
    findings,
    isSaid || unresolved === null ? [] : [unresolved.summary],
    gravest.length > 0,
  );
  return capitalised([...gravest, ...rest].join('; '));
}

const hasMoved = (findings: Findings): boolean => lastingComplaint(findings)?.cause?.id === 'moved';

function crashInWords({ members, cause }: Complaint): string {
  const names = inSeries(members.map(({ name }) => name).sort());
  return `the ${members.length > 1 ? 'members' : 'member'} ${names} crashed with ${cause?.what ?? 'an error'}`;
}

/** @param hasLead whether a crash or an outage precedes the clauses, so that the absence of elections needs no mention */
function clausesOf(findings: Findings, loss: readonly string[], hasLead: boolean): string[] {
  const { span, elections, unresolved, cutOff, unexplainedTerms } = findings;
  const incidents = incidentsOf(findings);
  const period = span === null ? 'in these logs' : `in ${duration(span.toMs - span.fromMs, 'coarse')}`;
  const ending = [
    ...loss,
    ...(unexplainedTerms === undefined ? [] : [unexplainedTerms]),
    ...otherTroubleInWords(findings),
  ];
  const complaint = hasMoved(findings) ? [] : complaintInHeadline(findings);
  const away = cutOff.length === 0 ? [] : [`${inSeries(cutOff)} lost contact for a while`];
  if (incidents.length === 0) {
    // Avoid naming a stall twice: the summary of an unresolved leader stall already mentions it.
    const isNamed = findings.stalls.length === 1 && unresolved?.candidates.join() === 'leader-stall';
    const stalls = isNamed ? null : otherStallsInWords(findings);
    const shown = [...(stalls === null ? [] : [`the logs show ${stalls}`]), ...away];
    if (hasLead || ending.length + complaint.length > 0) return [...complaint, ...ending, ...shown];
    if (findings.lacksRaftLines === true)
      return [...shown, 'without lines about roles or votes, these logs cannot show elections'];
    const what = findings.system === 'nats' ? 'elections of the metadata leader' : 'elections';
    const startups = elections.length > 2 ? `${count(elections.length)} at startup` : 'startup';
    const caveat = lacksLogs(findings) ? ['the logs of some members are missing'] : [];
    const none = `No ${what} found ${period}${elections.length > 0 ? `, apart from ${startups}` : ''}`;
    return [none, ...shown, ...caveat];
  }
  const groups = incidentGroups(findings);
  const causes = groups.slice(0, MOST_CAUSES_NAMED).map((group) => groupInWords(group, groups.length === 1));
  const rest = groups.slice(MOST_CAUSES_NAMED).flat().length;
  const others = rest === 0 ? [] : [`${count(rest)} had other causes`];
  return [
    `${plural(incidents.length, 'election')} ${period}`,
    ...causes,
    ...others,
    ...complaint,
    ...ending,
    ...away,
  ];
}

const MOST_CAUSES_NAMED = 6;

/** Returns a headline clause on the persistent logged problem or, if the logs lack Raft lines, on a past fault. */
function complaintInHeadline(findings: Findings): string[] {
  const { complaints, unresolved, lacksRaftLines } = findings;
  const complaint =
    lastingComplaint(findings) ??
    (lacksRaftLines ? complaints.find(({ cause, role }) => role !== 'fatal' && cause?.remedy) : undefined);
  if (complaint === undefined || unresolved?.account?.statedCause) return [];
  const ending =
    complaint.role === 'lasts' || complaint.span === null
      ? ''
      : `, the last at ${timeInWords(complaint.span.toMs).slice(0, -4)}`;
  const { members, cause, pattern } = complaint;
  const says = `${logsReport(members.map(({ name }) => name).sort())} ${cause?.what ?? `“${shortened(pattern)}”`}`;
  return [`${says} (${plural(complaint.count, 'line')}${ending})`];
}

const MOST_GROUPS_NAMED = 3;

/** Returns clauses on unreachable members and other Raft groups. None starts with a name, so capitalizing is safe. */
function otherTroubleInWords(findings: Findings): string[] {
  const { unreachable, unresolved, otherGroups } = findings;
  const names = unreachable.map(({ member }) => member);
  const total = otherGroups.reduce((sum, { elections }) => sum + elections, 0);
  const afterStall = otherGroups.reduce((sum, group) => sum + group.afterStall, 0);
  const named = otherGroups.slice(0, MOST_GROUPS_NAMED).map(({ group }) => `'${group}'`);
  const groups = inSeries(
    otherGroups.length > named.length
      ? [...named, plural(otherGroups.length - named.length, 'other')]
      : named,
  );
  const assumed = findings.clusterSize === null ? ` if the cluster has ${votersIn(findings)} voters` : '';
  const stalled = afterStall === 0 ? '' : `, ${count(afterStall)} just after a stall`;
  return [
    ...(names.length === 0 || unresolved?.account
      ? []
      : [
          `the ${names.length === 1 ? 'member' : 'members'} ${inSeries(names)} could not be reached${lacksMajority(findings) ? `, so the majority is missing${assumed}` : ''}`,
        ]),
    ...(total === 0
      ? []
      : [`${plural(total, 'election')} of a stream or consumer leader (${groups})${stalled}`]),
  ];
}

function groupInWords(group: readonly Election[], isAll: boolean): string {
  const { 0: first, length } = group;
  const subject = isAll ? (['it', 'both'][length - 1] ?? 'all') : count(length);
  if (first !== undefined && isHandover(first)) return `${subject} followed a planned handover`;
  const account = first === undefined ? null : accountShown(first);
  if (account !== null) {
    // The headline has already given the length of an outage.
    const isAlike = group.every(({ account: own, outage }) => own?.summary === account.summary && !outage);
    return isAlike
      ? `before ${subject === 'all' ? 'each' : subject}${isAll ? '' : ' of them'}, ${account.summary}`
      : `${subject} followed ${account.what}`;
  }
  if (first === undefined || first.cause === 'unknown' || first.cause === 'startup')
    return `the logs do not show ${!isAll ? `the cause of ${plural(length, 'other')}` : length === 1 ? 'its cause' : 'their causes'}`;
  const lengthsMs = group.flatMap(({ stall }) => stall?.ms ?? []);
  if (first.cause !== 'leader-stall' || lengthsMs.length < group.length)
    return `${subject} followed ${FOLLOWED[first.cause]}`;
  const lengths = group.some(({ stall }) => stall?.kind === 'inferred')
    ? `up to ${duration(
        lengthsMs.reduce((a, b) => Math.max(a, b)),
        'rough',
      )}`
    : lengthsInWords(lengthsMs);
  const what = followsSlowSync(first) ? 'an fsync' : 'a stall';
  return `${subject} followed ${what} of ${lengths} on the leader`;
}

function followsSlowSync({ cause, stall }: Election): boolean {
  return cause === 'leader-stall' && stall?.kind === 'disk';
}
