import { inSeries } from '../../../shared/basics/format';
import { same } from '../../../shared/basics/same';
import { ASSUMED_STALLS, machineSettingsOf } from '../../../shared/cluster/machineSettings';
import { DEFAULT_SETTINGS, type ClusterSettings, type Timing } from '../../../shared/cluster/settings';
import type { MeasuredSystem, WantedCluster } from '../../../shared/cluster/wantedCluster';
import { delayInShort } from '../../../shared/delays/delayWords';
import { NO_FAULTS, predictedExperimentOf } from '../../../shared/pools/setup';
import type { AdviceRequest } from '../../../shared/predict/adviceRequest';
import { sourceOf } from '../../../shared/predict/evidence';
import { goalsOf, type Goals } from '../../../shared/predict/goals';
import { targetSchema } from '../../../shared/results/target';
import { ALL_SETTINGS } from '../../../shared/settings/describe';
import { settingsWith } from '../../../shared/systems/measured';
import { whyNotSet } from '../../../shared/systems/support';
import type { SystemSetting } from '../../../shared/systems/system';

/** This file builds the clusters on which a system's setting is tested. */

const isDiskAssumed = ({ evidence }: AdviceRequest): boolean => sourceOf(evidence, 'persist') === 'assumed';

/** Returns the request's environment as settings for Live, without clients. */
function environmentOn({ environment }: AdviceRequest, takesDisk: boolean) {
  const { nodes, latency, places, loss, persist, stalls } = environment;
  const machines = machineSettingsOf({
    ...environment,
    persist: takesDisk ? persist : null,
    stalls: same(stalls, ASSUMED_STALLS) ? null : stalls,
  });
  return { nodes, latency, places, loss, ...machines, clientLoadPerSecond: 0 };
}

/** Returns built-in nodes with this timing in the request's environment. Of Live's settings, only the durability stays. */
export function withAdvised(live: ClusterSettings, timing: Timing, request: AdviceRequest): ClusterSettings {
  return { ...DEFAULT_SETTINGS, durability: live.durability, ...timing, ...environmentOn(request, true) };
}

/** Names every setting of Live that `withAdvised` replaced, and what it assumed. */
export function triedRemarks(
  before: ClusterSettings,
  after: ClusterSettings,
  request: AdviceRequest,
): string[] {
  const experimentWith = (settings: ClusterSettings) =>
    predictedExperimentOf({ settings, system: undefined, own: NO_FAULTS });
  const [was, now] = [experimentWith(before), experimentWith(after)];
  const replaced = ALL_SETTINGS.filter(({ listed, read }) => listed !== 'never' && read(was) !== read(now));
  return [
    replaced.length > 0 && `They replace ${inSeries(replaced.map(({ phrase }) => phrase(was)))}.`,
    isDiskAssumed(request) &&
      `The disk write of ${delayInShort(request.environment.persist)} is the Advisor’s assumption.`,
  ].filter((remark) => remark !== false);
}

/** Returns the request's goals as far as Live can judge by them, with a remark on each change and omission. */
export function goalsForLive(request: AdviceRequest, before: Goals) {
  const stated = goalsOf(request);
  const goals = { ...stated, splitVotes: targetSchema.safeParse(stated.splitVotes).data ?? null };
  const remarks = [
    !same(goals, before) && 'The Advisor’s goals replace those of Live.',
    goals.splitVotes !== stated.splitVotes && 'The goal for split votes is beyond what Live can measure.',
    (request.pauseMs ?? 0) > 0 && 'Live’s verdict leaves out the stall to survive.',
  ];
  return { goals, remarks: remarks.filter((remark) => remark !== false) };
}

/** Returns a cluster of the advised system itself. Its own disk is delayed only to a write time that the user gave. */
export function advisedMembers(
  system: MeasuredSystem,
  setting: SystemSetting,
  request: AdviceRequest,
): WantedCluster {
  const takesDisk = !isDiskAssumed(request) && whyNotSet('persist', system) === null;
  return { ...settingsWith(system, setting), ...environmentOn(request, takesDisk), system };
}

/** Says that `advisedMembers` leaves out the user's disk, or returns null if it does not. */
export function membersRemark(members: WantedCluster, request: AdviceRequest): string | null {
  return isDiskAssumed(request) || members.persist
    ? null
    : 'The members write to this machine’s disk: the lab cannot give them your write time.';
}
