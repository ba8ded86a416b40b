import { asClause, count, inSeries, perDay, plural, predictedPerDay } from '../../../shared/basics/format';
import { MS_PER_DAY } from '../../../shared/basics/quantity';
import type { CurrentSetting, RatedSetting, SettingChange } from '../../../shared/diagnosis/diagnosis';
import { CAUSES, type Cause, type Election, type Findings } from '../../../shared/diagnosis/findings';
import {
  candidatesInWords,
  otherStallsInWords,
  incidentsOf,
  isHandover,
  lengthInWords,
  periodInWords,
  rangeInWords,
  timeInWords,
} from '../../../shared/diagnosis/words';
import { ASSUMED_ROUND_TRIP_MS } from '../../../shared/predict/adviceInputs';
import { sourceOf } from '../../../shared/predict/evidence';
import { SYSTEMS } from '../../../shared/systems';
import { diskRemedy, pauseRemedy, unreachableRemedy } from '../diagnosis/checks';
import { offersPreVote, TRAITS } from '../systemTraits';
import type { Answer, Situation } from './askAdvisor';
import { ofKind, type StallElection } from './stallElections';

/** No timeout has any effect on these. */
const UNAVOIDABLE: readonly Cause[] = ['crash', 'shutdown', 'transfer'];

export function headlineWithChange(
  findings: Findings,
  current: CurrentSetting,
  change: SettingChange,
): string {
  const total = incidentsOf(findings).length;
  const prevented = change.prevented.length;
  const cost = costOf(current, change);
  const settings = changeInWords(current, change);
  if (prevented > 0) return `With ${settings}, ${shareOf(prevented, total)} would not have happened${cost}.`;
  const pause = `the leader then survives a stall of ${lengthInWords(change.survivesPauseMs)}`;
  const caveat =
    total === 0 ? '' : ' The logs do not show that this would have prevented any of these elections.';
  return `The advisor recommends ${settings}: ${pause}${cost}.${caveat}`;
}

export function headlineWithoutChange({ findings, stalls, configuration }: Situation): string {
  const incidents = incidentsOf(findings);
  const { name, needs } = SYSTEMS[findings.system];
  const has = (kind: StallElection['kind']): boolean => ofKind(stalls, kind).length > 0;
  if (stalls.all.length > 0 && needs === null) return `Fix the stalls: ${name} has no timeout settings.`;
  if (has('too-long') || has('timeout'))
    return 'Fix the stalls: no reasonable timeout would have outlasted them.';
  const disruptions = incidents.filter(isDisruption).length;
  if (disruptions > 0 && lacksPreVote(findings, configuration))
    return `${TRAITS[findings.system].preVoteBy === 'flag' ? 'Enable PreVote' : 'Run a version with PreVote enabled'}: in ${shareOf(disruptions, incidents.length)}, a follower that had lost contact deposed a working leader.`;
  if (has('unexplained') || has('unknown-length'))
    return 'Find out why members stall: the logs do not show which timeout would have been long enough.';
  if (has('earlier'))
    return `Keep the current settings: with them, ${shareOf(stalls.all.length, incidents.length)} would not have happened.`;
  const { unresolved, unreachable, otherGroups } = findings;
  if (unresolved !== null) return unresolved.wouldDecide;
  const isPlanned = (election: Election): boolean => election.cause === 'transfer' || isHandover(election);
  const others = [
    ...unreachable.slice(0, 2).map(({ member, isRefused }) => unreachableRemedy(member, isRefused)),
    stallsHeadline(findings),
  ].filter((sentence) => sentence !== null);
  const withOthers = (sentence: string): string => [sentence, ...others].join(' ');
  if (incidents.length === 0) {
    if (others.length > 0) return others.join(' ');
    if (otherGroups.length > 0)
      return 'Unless these streams and consumers were just created or moved, look for restarts, stalls and lost routes on their previous leaders.';
    return findings.lacksRaftLines === true
      ? 'Provide the unfiltered logs, at log level info.'
      : 'These logs give no reason to change the timeouts.';
  }
  if (incidents.every(isPlanned))
    return withOthers('No change is needed: a handover is planned, and costs almost no downtime.');
  if (incidents.every((election) => UNAVOIDABLE.includes(election.cause) || isPlanned(election)))
    return `No timeout would have prevented ${shareOf(incidents.length, incidents.length, 'any')}.`;
  const unknown = incidents.filter((election) => election.cause === 'unknown' && !isPlanned(election));
  if (unknown.length === 0) return 'These logs give no reason to change the timeouts.';
  const candidates = CAUSES.filter((cause) =>
    unknown.some((election) => election.candidates.includes(cause)),
  );
  return withOthers(`Find the cause first: the logs allow for ${candidatesInWords({ candidates })}.`);
}

/** What to do about the logged stalls, whether or not they caused an election. Null without any. */
export function stallsHeadline({ stalls }: Findings): string | null {
  const syncs = stalls.filter(({ kind }) => kind === 'disk');
  const members = inSeries(
    [...new Set((syncs.length > 0 ? syncs : stalls).map(({ member }) => member))].sort(),
  );
  if (syncs.length > 0)
    return diskRemedy(
      members,
      syncs.map(({ ms }) => ms),
    );
  return stalls.length === 0 ? null : pauseRemedy(members);
}

function isDisruption({ cause, member, previousLeader }: Election): boolean {
  if (cause === 'follower-stall') return true;
  return cause === 'partition' && member !== null && previousLeader !== null && member !== previousLeader;
}

function lacksPreVote({ system }: Findings, { setting }: Situation['configuration']): boolean {
  return offersPreVote(system) && !setting.elections.preVote;
}

/** "8 of these 9 elections" */
function shareOf(part: number, total: number, all?: 'any'): string {
  if (total === 1) return 'this election';
  if (part < total) return `${count(part)} of these ${count(total)} elections`;
  return `${all === undefined ? '' : 'any of '}these ${count(total)} elections`;
}

function changeInWords(current: RatedSetting, { setting }: RatedSetting): string {
  const parts = setting.inShort.split(', ').filter((part) => !part.startsWith('no pre-vote'));
  if (setting.elections.preVote && !current.setting.elections.preVote) parts.push('PreVote');
  return inSeries(parts);
}

function costOf(current: CurrentSetting, change: RatedSetting): string {
  const [from, to] = [current.crashDowntimeMs.p50, change.crashDowntimeMs.p50];
  if (from === null || to === null) return '';
  const than = current.source === 'assumed' ? ' than with the assumed settings' : '';
  return `; a real crash would cost about ${lengthInWords(Math.abs(to - from))} ${to < from ? 'less' : 'more'}${than}`;
}

/** Why elections that stalls caused are not counted as prevented. */
export function stallNotes(
  { findings, stalls, configuration }: Situation,
  prevented: readonly number[],
): string[] {
  const counted = new Set(prevented);
  const { name, needs } = SYSTEMS[findings.system];
  const said = (kind: StallElection['kind'], words: (lengths: () => string) => string): string[] => {
    const group = ofKind(stalls, kind).filter(({ place }) => !counted.has(place));
    const lengths = () => rangeInWords(group.flatMap(({ election }) => election.stall?.ms ?? []));
    return group.length === 0 ? [] : [`${plural(group.length, 'election')} ${words(lengths)}`];
  };
  const limit =
    needs === null
      ? `The built-in timeouts of ${name} always survive only ${lengthInWords(stalls.longestPauseMs)}`
      : 'That is too long for any reasonable timeout';
  const doubt =
    configuration.source === 'assumed'
      ? 'the default timeouts survive. Either yours are shorter, or the stall was longer than logged'
      : 'the current timeouts survive. The stall was probably longer than logged';
  const { changedAtMs } = findings.settings;
  const others = otherStallsInWords(findings);
  return [
    ...said('too-long', (lengths) => `followed a stall of ${lengths()}. ${limit}.`),
    ...said(
      'unexplained',
      (lengths) => `followed a stall of ${lengths()}, which ${doubt}, so no timeout is certain to help.`,
    ),
    ...said(
      'unknown-length',
      () => 'followed a stall whose exact length the logs do not show, so no timeout is certain to help.',
    ),
    ...said('earlier', () => 'happened under shorter timeouts. The current ones survive such a stall.'),
    ...(changedAtMs === undefined
      ? []
      : [
          `The settings changed at ${timeInWords(changedAtMs)}. Earlier elections happened under different settings.`,
        ]),
    ...(others === null
      ? []
      : [
          `The logs ${stalls.all.length > 0 ? 'also ' : ''}show ${others}. Requests wait for such stalls at any timeout.`,
        ]),
  ];
}

/** What the advice rests on. */
export function adviceNotes({ advice, hasMeasurements, overruled }: Answer, isChanged: boolean): string[] {
  const { evidence } = advice.request;
  const notes: string[] = [];
  if (overruled !== null) {
    notes.push(
      `No reasonable timeout keeps elections under one per day with the measured delays and rates. The advisor says: ${asClause(overruled.headline)}.`,
    );
  }
  if (!isChanged)
    return hasMeasurements && evidence?.syncs !== undefined ? [...notes, ...advice.warnings] : notes;
  if (hasMeasurements) {
    const { observed } = evidence ?? {};
    const [from, to] = [advice.present, advice.advised].map(({ point }) => point.outlook.spurious.perDay);
    const now =
      observed?.forMs !== undefined && observed.perDay === from
        ? `${perDay(observed.perDay)} now, ${observed.forMs < MS_PER_DAY ? 'extrapolated from' : 'over'} ${periodInWords(observed.forMs)}`
        : `${predictedPerDay(from ?? 0)} now, according to the advisor’s model`;
    // Where the model predicts none, it is the stalls in the logs that call for the change.
    if ((from ?? 0) > advice.request.goal.spuriousPerDay)
      notes.push(`Elections against a live leader: ${now}. After the change: ${predictedPerDay(to ?? 0)}.`);
    notes.push(...advice.warnings);
  } else if (overruled === null) {
    notes.push(
      'These logs give no daily rate. The advice covers the stalls in them, and the next one may be longer.',
    );
  }
  const assumed = [
    ...(sourceOf(evidence, 'latency') === 'assumed' ? [`a round trip of ${ASSUMED_ROUND_TRIP_MS} ms`] : []),
    ...(sourceOf(evidence, 'persist') === 'assumed' ? ['fast disks on the other members'] : []),
  ];
  const basis = assumed.length === 0 ? '' : `, assuming ${inSeries(assumed)}`;
  return [...notes, `The cost of a crash is the median of simulated crashes${basis}.`];
}
