import { capitalised, count, duration, percent, percentTick, perDay } from '../../shared/basics/format';
import { MS_PER_DAY } from '../../shared/basics/quantity';
import { longerThan } from '../../shared/delays/delayTail';
import { siteLossWarning } from '../../shared/delays/siteLoss';
import { writesPerDay } from '../../shared/predict/description';
import { NO_LOST_HEARTBEAT, onlyFragileInWords, periodOf } from '../../shared/predict/adviceFigures';
import { episodeWarning } from '../../shared/predict/episodeWarning';
import { sourceOf } from '../../shared/predict/evidence';
import { failureCasesInWords } from '../../shared/predict/failureCase';
import { areAssumed } from '../../shared/predict/inputSources';
import type { JudgedSetting } from '../../shared/predict/systemAdvice';
import { diskCanDepose, type ElectionRules } from '../../shared/systems/elections';
import type { Configuration, RaftSystem } from '../../shared/systems/system';
import { poissonInterval } from '../../lab/statistics/poisson';
import type { UnusedTimeouts } from './configuration/unusedTimeouts';
import { candidatesFor, DEFAULT_SHAPE, scaledSetting, timeoutOf, wantedFor } from './candidates';
import type { MixedSettings } from './configuration/mixedSettings';
import { linkWarnings } from './linkWords';
import { RARER_PER_TIMEOUT } from './observation';
import { slowDiskWarning } from './slowDisk';
import type { SystemJudge } from './systemJudge';

/** The advisor's result for one system, from which the verdict and warnings are written. */
export interface Finding extends UnusedTimeouts, Pick<Configuration, 'unsetVariables'> {
  readonly system: RaftSystem;
  readonly judge: SystemJudge;
  readonly present: JudgedSetting;
  /** True if the user gave no timeouts, so the system's defaults are assumed. */
  readonly isAssumed: boolean;
  /** Set if the servers differ. `present` then has the weakest combination of their settings. */
  readonly mixed?: MixedSettings | undefined;
  readonly advised: JudgedSetting;
}

/** Fraction of failovers with a lost term that no goal covers, above which a warning is shown. */
const NOTABLE_LOST_TERMS = 0.05;

/** A range counts as narrowed below this share of its usual width. Rounding to ticks takes off less. */
const NARROWED = 0.75;

/** Returns warnings about gaps in the evidence and about risks that no goal covers. */
export function warningsOf(found: Finding): readonly string[] {
  const finding = found.advised.point.feasible ? found : { ...found, advised: found.present };
  return [
    ({ judge }: Finding) => siteLossWarning(judge.request.environment),
    givenUp,
    unreadTimeouts,
    belowDefault,
    ({ judge }: Finding) => slowDiskWarning(judge.request),
    ({ judge }: Finding) => linkWarnings(judge.request),
    episode,
    unmodeledDisk,
    bursts,
    observation,
    extrapolation,
    thinEvidence,
    lostTerms,
  ].flatMap((warning) => warning(finding) ?? []);
}

export function givenUp(finding: Finding): string | null {
  const { judge, advised } = finding;
  if (!advised.point.feasible) return null;
  const left = judge.instabilitiesOf(advised.setting);
  if (left.length === 0) return narrowedToFragile(finding) ?? underPacketLoss(finding);
  return judge.goal.p99DowntimeMs < Infinity
    ? `For your downtime goal, this advice gives up a stable leader ${failureCasesInWords(left)}.`
    : `No setting keeps a stable leader ${failureCasesInWords(left)}.`;
}

/** A system's own proportions are its makers' choice, so only a range that the advice narrows counts as fragile. */
function narrowedToFragile({ system, judge, present, advised: { setting } }: Finding): string | null {
  const usual = scaledSetting(system, system.installed, timeoutOf(setting) / timeoutOf(system.installed));
  const isNarrowed =
    setting !== present.setting && wantedFor(setting).widthMs < NARROWED * wantedFor(usual).widthMs;
  const splitVotes = isNarrowed ? judge.fragileSplits(setting) : null;
  return splitVotes === null ? null : onlyFragileInWords(setting.inShort, percent(splitVotes));
}

/** Gives the elections that packet loss may cause once a site or a node is lost, and the setting that rules them out. */
function underPacketLoss({ system, judge, advised: { setting } }: Finding): string | null {
  const instability = judge.lossyInstability(setting);
  if (instability === undefined) return null;
  const safe = candidatesFor(system, setting, DEFAULT_SHAPE).find(
    (other) => timeoutOf(other) > timeoutOf(setting) && judge.lossyInstability(other) === undefined,
  );
  const when = capitalised(failureCasesInWords([instability]));
  const remedy = safe === undefined ? '' : ` To rule them out, use ${safe.inShort}.`;
  return `${when}, the packet loss of ${percentTick(judge.request.environment.loss)} may cause spurious elections: ${perDay(instability.spuriousPerDay)} with ${setting.inShort}. That is an upper estimate, as the leader has a second connection to each follower.${remedy}`;
}

function unreadTimeouts({ isAssumed, unused, present, advised }: Finding): string | null {
  if (unused !== undefined) return unused;
  if (!isAssumed || advised.setting.text === present.setting.text) return null;
  return 'No timeouts were given, so the defaults are assumed. If your servers use other values, enter them before applying this: they may be longer than the recommended ones.';
}

function episode({ judge: { request }, advised }: Finding): string | null {
  return episodeWarning(request.evidence?.episode, {
    survivesPauseMs: advised.point.outlook.survivesPauseMs,
    stall: request.environment.stalls.duration,
    field: 'Stall to survive',
  });
}

function slowSyncsPerDay({ judge, present, advised }: Finding): number {
  return (
    writesPerDay(judge.cluster) *
    longerThan(Math.min(timeoutOf(present.setting), timeoutOf(advised.setting)), judge.cluster.persist)
  );
}

/** Whether measured or entered syncs outlast the election timeout too often, in a system whose model ignores them. */
export function hasUnmodeledSlowDisk(finding: Finding): boolean {
  return (
    !areAssumed(finding.judge.request, 'persist') &&
    !diskCanDepose(finding.advised.setting.elections) &&
    slowSyncsPerDay(finding) > finding.judge.goal.spuriousPerDay
  );
}

function unmodeledDisk(finding: Finding): string | null {
  if (!hasUnmodeledSlowDisk(finding)) return null;
  return `Some disk syncs take longer than the election timeout (${perDay(slowSyncsPerDay(finding))}). Writes wait for them, and they are not counted as elections here. ${finding.system.slowDisk}`;
}

/** Returns the inputs that say for how long a leader can be silent. */
function pauseInputs({ diskStallsLeader }: ElectionRules): ('stalls' | 'persist')[] {
  return diskStallsLeader ? ['stalls', 'persist'] : ['stalls'];
}

function bursts({ judge, advised: { setting, point } }: Finding): string | null {
  if (!judge.isStable(setting) || judge.initialPerDay(setting.elections) <= judge.goal.spuriousPerDay)
    return null;
  const isAssumed = areAssumed(judge.request, ...pauseInputs(setting.elections));
  return `Some ${isAssumed ? 'of the assumed ' : ''}stalls outlast the ${duration(point.outlook.survivesPauseMs)} that the leader survives ${NO_LOST_HEARTBEAT}. Followers keep their random timeouts for a whole term, so such stalls can cause an election after a restart, and none once the followers have picked longer timeouts.`;
}

/** Whether the observed election count shows that the recommended setting meets the spurious-election goal. */
function isProven({ judge: { observed, goal }, advised, present }: Finding): boolean {
  return (
    (observed?.most ?? Infinity) <= goal.spuriousPerDay &&
    timeoutOf(advised.setting) >= timeoutOf(present.setting)
  );
}

function belowDefault(finding: Finding): string | null {
  const { system, advised } = finding;
  if (timeoutOf(advised.setting) >= timeoutOf(system.installed) || isProven(finding)) return null;
  const what = advised.setting.elections.diskStallsLeader ? 'stall or disk sync' : 'stall';
  return `This timeout is below the default of ${system.name}. One ${what} of more than ${duration(advised.point.outlook.survivesPauseMs)} can depose the leader.`;
}

function observation({ judge, present }: Finding): string | null {
  const given = judge.request.evidence?.observed;
  if (given === undefined || judge.observed === null) return null;
  const { least, most } = judge.observed;
  const limit = judge.goal.spuriousPerDay;
  const modeled = judge.modeled(present.setting.elections).perDay;
  if (least < given.perDay) {
    return `The elections observed${periodOf(given)} are too few for a daily rate: one rolling restart causes as many. If they were unplanned, enter the rate without its period, or observe for a day.`;
  }
  if (modeled > Math.max(most, limit)) {
    return `The model predicts more elections (${perDay(modeled)}) than were observed (${perDay(given.perDay)}). The observation overrides it: check the write rate and the stalls.`;
  }
  if (least > limit || most <= limit) return null;
  return `An observation${periodOf(given)} is too short to confirm the goal: it does not rule out ${count(Math.ceil(most))} elections per day (95% confidence).`;
}

function extrapolation({ judge, advised, present }: Finding): string | null {
  if (advised === present || (advised.point.outlook.spurious.unexplained ?? 0) === 0) return null;
  const knowsStalls = judge.pauseMs > 0 || sourceOf(judge.request.evidence, 'stalls') !== 'assumed';
  const basis = knowsStalls
    ? 'The election rate with the new timeout is extrapolated from the observed rate.'
    : 'An election count does not show how long the stalls were.';
  return `${basis} The estimate assumes ${RARER_PER_TIMEOUT} times fewer elections for each further multiple of your timeout. Count the elections again after the change.`;
}

function thinEvidence(finding: Finding): string | null {
  const { judge, advised } = finding;
  const { evidence } = judge.request;
  if (isProven(finding) || !judge.isStable(advised.setting)) return null;
  const usesDisk = advised.setting.elections.diskStallsLeader === true;
  if (usesDisk && evidence?.syncs !== undefined) {
    const days = evidence.syncs / writesPerDay(judge.cluster);
    if (poissonInterval(0).high / days <= judge.goal.spuriousPerDay) return null;
    return `The ${count(evidence.syncs)} measured syncs cover about ${duration(Math.max(1000, days * MS_PER_DAY), 'coarse')} at this write rate. They say nothing about rarer, longer ones.`;
  }
  const knowsStalls = sourceOf(evidence, 'stalls') === 'measured' || judge.pauseMs > 0;
  if (evidence?.observed !== undefined || knowsStalls) return null;
  const source = sourceOf(evidence, 'stalls');
  const pauses =
    usesDisk && sourceOf(evidence, 'persist') === source ? 'Stalls and slow disk syncs' : 'Stalls';
  return `${pauses} are a common cause of elections. Their length was ${source}, not measured, so this does not show that the cluster is stable. If it changes leaders, enter the elections that you see per day.`;
}

function lostTerms({ advised: { setting, point, lostTermRate }, judge }: Finding): string | null {
  const { splitVotes } = point.outlook;
  if (lostTermRate - (judge.goal.splitVotes < Infinity ? splitVotes : 0) <= NOTABLE_LOST_TERMS) return null;
  const remedy = setting.elections.preVote ? '' : ' PreVote is off: enable it if your version has it.';
  return `${percent(lostTermRate)} of failovers lose a term before a leader is elected (split votes: ${percent(splitVotes)}).${remedy}`;
}
