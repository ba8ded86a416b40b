import { count, duration, inSeries, plural } from '../../../shared/basics/format';
import type {
  CurrentSetting,
  RatedSetting,
  RemedyAction,
  SettingChange,
} from '../../../shared/diagnosis/diagnosis';
import type { Cause, Election, Findings } from '../../../shared/diagnosis/findings';
import {
  incidentsOf,
  isHandover,
  lacksMajority,
  lastingComplaint,
  lengthsInWords,
} from '../../../shared/diagnosis/words';
import { SYSTEMS } from '../../../shared/systems';
import { addsPreVote, valuesInWords } from '../../../shared/systems/system';
import { NO_LOST_HEARTBEAT } from '../../../shared/predict/adviceFigures';
import { downRemedy, NO_MAJORITY, stallAdvice } from '../diagnosis/checks';
import { ANY_FAULT } from '../diagnosis/verdict';
import { offersPreVote, TRAITS } from '../systemTraits';
import { distinctSorted } from '../lists';
import type { Situation } from './askAdvisor';
import { ofKind, stallsBeyond, type StallElection } from './stallElections';

const UNAVOIDABLE: readonly Cause[] = ['crash', 'shutdown', 'transfer'];

/**
 * Returns the single most important action, such as the remedy for a cause stated in the logs, a change of settings, or
 * the step for the latest or most frequent leader loss. A request for more logs is the last resort.
 */
export function nextStep(
  situation: Situation,
  current: CurrentSetting,
  change: SettingChange | null,
  actions: readonly RemedyAction[],
): string {
  const { findings, stalls } = situation;
  const { unresolved } = findings;
  if (unresolved?.account?.statedCause) return unresolved.wouldDecide;
  const stated = actions.find(({ statedCause }) => statedCause !== null);
  if (stated !== undefined && stated.elections >= stalls.all.length + stalls.otherPausesMs.length)
    return stated.text;
  const lasting = lastingComplaint(findings)?.cause;
  const isBroken = lasting?.harms === 'elections' && lasting.id !== 'refused';
  const fatal = findings.complaints.find(({ role }) => role === 'fatal')?.cause?.remedy;
  // A stated fault, such as a damaged log, is more specific than the panic that it causes.
  if (fatal) return stated?.text ?? (isBroken ? lasting.remedy : null) ?? fatal;
  if (unresolved?.outageMs !== undefined) return lossStep(findings, unresolved);
  if (isBroken && lasting.remedy !== null && !change?.prevented.length && !unresolved?.account)
    return lasting.remedy;
  if (change !== null) return changeStep(situation, current, change, actions) + uncovered(findings, change);
  const forStalls = stallStep(situation);
  if (forStalls !== null) return forStalls;
  if (unresolved === null) return electionStep(findings, actions);
  if (unresolved.account === null) return faultStep(findings) ?? unresolved.wouldDecide;
  return lossStep(findings, unresolved);
}

/** If any fault could have caused the loss, a lasting error is the best lead, provided that it can concern a peer. */
function lossStep(findings: Findings, loss: NonNullable<Findings['unresolved']>): string {
  const { cause, example } = lastingComplaint(findings) ?? {};
  // An unreachable peer explains more than a message without a rule, unless that message is the peer's error.
  const isQuoted = loss.evidence.some(({ file, line }) => file === example?.file && line === example.line);
  const leads = cause ? cause.id !== 'other-connection' : isQuoted || findings.unreachable.length === 0;
  return (
    (leads && loss.candidates.length >= ANY_FAULT.length ? complaintStep(findings) : null) ?? loss.wouldDecide
  );
}

export function stepForOne(findings: Findings): string {
  if (findings.unresolved?.account?.statedCause) return findings.unresolved.wouldDecide;
  const lasting = lastingComplaint(findings)?.cause;
  if (lasting?.harms === 'elections' && lasting.remedy !== null) return lasting.remedy;
  return `A single server cannot lose an election, so its timeouts do not matter. ${faultStep(findings) ?? ''}`.trim();
}

function uncovered(findings: Findings, change: SettingChange): string {
  const lengthsMs = stallsBeyond(findings, change);
  if (lengthsMs.length === 0) return '';
  const verb = lengthsMs.length === 1 ? 'that stall needs' : 'those stalls need';
  return ` The advised timeouts do not outlast ${plural(lengthsMs.length, 'stall')} of ${lengthsInWords(lengthsMs)} in the logs, so ${verb} a fix first.`;
}

function changeStep(
  { findings, stalls }: Situation,
  current: CurrentSetting,
  change: SettingChange,
  actions: readonly RemedyAction[],
): string {
  const total = incidentsOf(findings).length;
  const prevented = change.prevented.length;
  const cost = costOf(current, change);
  const settings = changeInWords(current, change);
  const stall = change.isFallback ? findings.stalls.toSorted((a, b) => b.ms - a.ms)[0] : undefined;
  if (stall !== undefined) {
    const step =
      actions.find(({ cause }) => cause === 'leader-stall')?.text ?? stallAdvice(stall.member, [stall]);
    const gain =
      prevented > 0
        ? `with them, ${shareOf(prevented, total)} would not have happened`
        : `they outlast a stall of ${duration(change.survivesPauseMs, 'rough')}`;
    const preVote = addsPreVote(change.setting, current.setting) ? ' and PreVote' : '';
    return `${step} Change to the advised timeouts${preVote} only if stalls recur: ${gain}${cost.replace(';', ', but')}.`;
  }
  if (prevented > 0) return `With ${settings}, ${shareOf(prevented, total)} would not have happened${cost}.`;
  const pause = `${NO_LOST_HEARTBEAT}, the leader then survives a stall of ${duration(change.survivesPauseMs, 'rough')}`;
  if (stalls.otherPausesMs.length > 0)
    return `Raise the timeouts to ${settings}: ${pause} instead of ${duration(current.survivesPauseMs, 'rough')}${cost}.`;
  const caveat =
    total === 0 ? '' : ' The logs do not show that this would have prevented any of these elections.';
  return `The advisor recommends ${settings}: ${pause}${cost}.${caveat}`;
}

/**
 * Returns the next step for elections caused by stalls or a returning follower when no timeout change is advised, or
 * null.
 */
function stallStep({ findings, stalls, configuration }: Situation): string | null {
  const incidents = incidentsOf(findings);
  const { name, needs } = SYSTEMS[findings.system];
  const has = (kind: StallElection['kind']): boolean => ofKind(stalls, kind).length > 0;
  if (stalls.all.length > 0 && needs === null) return `Fix the stalls: ${name} has no timeout settings.`;
  if (has('too-long') || has('timeout'))
    return 'Fix the stalls: no reasonable timeout would have outlasted them.';
  const disruptions = incidents.filter(isDisruption).length;
  if (disruptions > 0 && offersPreVote(findings.system) && !configuration.setting.elections.preVote)
    return `${TRAITS[findings.system].preVoteBy === 'flag' ? 'Enable PreVote' : 'Run a version with PreVote enabled'}: in ${shareOf(disruptions, incidents.length)}, a follower that had lost contact deposed a working leader.`;
  if (has('unexplained') || has('unknown-length'))
    return 'Find out why members stall: the logs do not show which timeout would have been long enough.';
  if (!has('earlier') || findings.unresolved !== null) return null;
  return `Keep the current settings: with them, ${shareOf(stalls.all.length, incidents.length)} would not have happened.`;
}

function electionStep(findings: Findings, actions: readonly RemedyAction[]): string {
  const incidents = incidentsOf(findings);
  const unplanned = incidents.filter((election) => election.cause !== 'transfer' && !isHandover(election));
  const fault = faultStep(findings);
  if (unplanned.length === 0) {
    if (fault !== null) return fault;
    if (findings.cutOff.length > 0)
      return `Check the network between ${inSeries(findings.cutOff)} and the other members. The timeouts need no change.`;
    if (incidents.length > 0)
      return 'No change is needed: a handover is planned, and costs almost no downtime.';
    if (findings.otherGroups.length > 0)
      return 'Unless these streams and consumers were just created or moved, look for restarts, stalls and lost routes on their previous leaders.';
    return findings.lacksRaftLines === true
      ? 'Provide the unfiltered logs, at log level info.'
      : 'These logs give no reason to change the timeouts.';
  }
  const known = actions.find(
    ({ cause, what }) => cause !== 'transfer' && (cause !== 'unknown' || what !== null),
  );
  const down = inSeries(findings.unreachable.flatMap(({ member, isRefused }) => (isRefused ? member : [])));
  const restart =
    down !== '' && unplanned.at(-1)?.outage
      ? ` Start ${down}, which still refused connections when the logs ended.`
      : '';
  if (known !== undefined && unplanned.every(({ cause }) => UNAVOIDABLE.includes(cause)))
    return `No timeout would have prevented ${shareOf(incidents.length, incidents.length, 'any')}. ${known.text}${restart}`;
  if (known !== undefined) return known.text + restart;
  return fault ?? `Find the cause first. ${unplanned.at(-1)?.wouldDecide ?? ''}`.trim();
}

/** Returns the next step for a logged fault, whether or not it caused an election, or null if there is none. */
function faultStep(findings: Findings): string | null {
  const { stalls, unreachable } = findings;
  const away = inSeries(unreachable.map(({ member }) => member));
  const check = `Check that ${away} ${unreachable.length > 1 ? 'are' : 'is'} running, and check the network: routes and firewalls.`;
  const start = unreachable.every(({ isRefused }) => isRefused) ? downRemedy(away, false) : check;
  if (lacksMajority(findings)) return `${start} ${NO_MAJORITY}`;
  if (unreachable.some(({ isRefused }) => isRefused)) return start;
  const syncs = stalls.filter(({ kind }) => kind === 'disk');
  const members = inSeries(distinctSorted((syncs.length > 0 ? syncs : stalls).map(({ member }) => member)));
  if (stalls.length > 0) return stallAdvice(members, stalls);
  return complaintStep(findings) ?? (away === '' ? null : check);
}

function complaintStep(findings: Findings): string | null {
  const complaint = lastingComplaint(findings);
  if (complaint === undefined) return null;
  const members = inSeries(complaint.members.map(({ name }) => name));
  return (
    complaint.cause?.remedy ??
    `Start with that message, for which Raft Lab has no rule: look it up in the documentation and issues of ${SYSTEMS[findings.system].name}, and check what changed on ${members} before it began.`
  );
}

function isDisruption({ cause, member, previousLeader, account }: Election): boolean {
  if (account?.statedCause) return false;
  if (cause === 'follower-stall') return true;
  return cause === 'partition' && member !== null && previousLeader !== null && member !== previousLeader;
}

/** Formats a share of the elections, such as "8 of these 9 elections". */
function shareOf(part: number, total: number, all?: 'any'): string {
  if (total === 1) return 'this election';
  if (part < total) return `${count(part)} of these ${count(total)} elections`;
  return `${all === undefined ? '' : 'any of '}these ${count(total)} elections`;
}

function changeInWords(current: RatedSetting, { setting }: RatedSetting): string {
  const parts = valuesInWords(setting, current.setting)
    .split(', ')
    .filter((part) => !part.startsWith('no pre-vote'));
  if (addsPreVote(setting, current.setting)) parts.push('PreVote');
  return inSeries(parts);
}

function costOf(current: CurrentSetting, change: RatedSetting): string {
  const [from, to] = [current.crashDowntimeMs.p50, change.crashDowntimeMs.p50];
  if (from === null || to === null) return '';
  if (from === to) return '; a real crash would cost no more';
  const than = current.source === 'assumed' ? ' than with the assumed settings' : '';
  return `; a real crash would cost about ${duration(Math.abs(to - from), 'rough')} ${to < from ? 'less' : 'more'}${than}`;
}
