import { same } from '../../../shared/basics/same';
import { hasClients } from '../../../shared/cluster/load';
import { ASSUMED_STALLS, machineSettingsOf } from '../../../shared/cluster/machineSettings';
import { hasNodeTimeouts, withNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import type { ClusterSettings, Timing } from '../../../shared/cluster/settings';
import { statedTraits, TRAIT_KEYS, traitsInWords, withTraits } from '../../../shared/cluster/traits';
import type { MeasuredSystem, WantedCluster } from '../../../shared/cluster/wantedCluster';
import { delayInShort } from '../../../shared/delays/delayWords';
import { predictedWrite } from '../../../shared/experiment/chargedWrites';
import { DEFAULT_GOAL, type AdviceRequest } from '../../../shared/predict/advice';
import { describeAdvised } from '../../../shared/predict/adviceEnvironment';
import { asSimulated, describeCluster } from '../../../shared/predict/description';
import { sourceOf } from '../../../shared/predict/evidence';
import { settingsWith } from '../../../shared/systems/measured';
import { whyNotSet } from '../../../shared/systems/support';
import type { SystemSetting } from '../../../shared/systems/system';

/** This file gives Live the Advisor's cluster, so that both predict the same figures. */

const isDiskAssumed = ({ evidence }: AdviceRequest): boolean => sourceOf(evidence, 'persist') === 'assumed';

const statedStalls = ({ environment: { stalls } }: AdviceRequest) =>
  same(stalls, ASSUMED_STALLS) ? null : stalls;

/** Returns Live's settings with this timing and the request's environment. What the Advisor lacks stays as on Live. */
export function withAdvised(live: ClusterSettings, timing: Timing, request: AdviceRequest): ClusterSettings {
  const { nodes, latency, places = null, loss, persist, leasesOnly } = request.environment;
  const { clientLoadPerSecond, writesPerSecond } = describeAdvised(request);
  // The Advisor has only the simulated part of a high or closed-loop load.
  const isLiveLoad = asSimulated(live).clientLoadPerSecond === clientLoadPerSecond;
  const hasOnlyLeases = request.system === undefined && leasesOnly === true;
  const unstated: ClusterSettings = {
    ...withTraits(withNodeTimeouts(live, []), request.environment),
    ...timing,
    nodes,
    latency,
    places,
    loss,
    ...(!isLiveLoad && { clientLoadPerSecond, clients: null }),
    ...(!timing.checkQuorum && { leaseReads: null }),
    ...(hasOnlyLeases && { checkQuorum: false, leaseReads: true }),
    persist: null,
    stalls: statedStalls(request),
    writesPerSecond: null,
  };
  const isSameAssumption = isDiskAssumed(request) && same(persist, predictedWrite(unstated));
  const withDisk = isSameAssumption ? unstated : { ...unstated, persist };
  return describeCluster(withDisk).writesPerSecond === writesPerSecond
    ? withDisk
    : { ...withDisk, writesPerSecond };
}

/**
 * Names what `withAdvised` assumed or removed on Live, and what Live cannot take.
 *
 * @param target Live's split-vote target, or null
 */
export function triedRemarks(
  before: ClusterSettings,
  after: ClusterSettings,
  request: AdviceRequest,
  target: number | null,
): string[] {
  const { goal, statedGoals = [], pauseMs = 0 } = request;
  const assumedDisk = isDiskAssumed(request) && after.persist ? delayInShort(after.persist) : null;
  const dropped = TRAIT_KEYS.filter((key) => !(key in statedTraits(after))).flatMap((key) =>
    traitsInWords({ [key]: before[key] }),
  );
  const hasOtherGoals =
    statedGoals.some((name) => name !== 'splitVotes' || goal.splitVotes !== target) ||
    goal.spuriousPerDay !== DEFAULT_GOAL.spuriousPerDay ||
    goal.heartbeatsPerSecond !== null ||
    pauseMs > 0;
  return [
    assumedDisk !== null && `The disk write of ${assumedDisk} is the Advisor’s assumption.`,
    hasNodeTimeouts(before) && 'The ranges per node are removed, because the advice is for one range.',
    hasClients(before) && !hasClients(after) && 'The client load is off, as in the advice.',
    before.leaseReads === true && after.leaseReads !== true && 'Lease reads are off, as in the advice.',
    dropped.length > 0 && `Live’s statement of ${dropped.join(' and ')} is removed, as the advice has none.`,
    hasOtherGoals && 'Live’s verdict does not apply the Advisor’s goals.',
  ].filter((remark) => remark !== false);
}

/** Returns a cluster of the advised system itself. Its own disk is delayed only to a write time that the user gave. */
export function advisedMembers(
  system: MeasuredSystem,
  setting: SystemSetting,
  request: AdviceRequest,
): WantedCluster {
  const { latency, places, loss, nodes, persist, writesPerSecond } = request.environment;
  const takesDisk = !isDiskAssumed(request) && whyNotSet('persist', system) === null;
  const machines = machineSettingsOf({
    persist: takesDisk ? persist : null,
    stalls: statedStalls(request),
    writesPerSecond,
  });
  return {
    ...settingsWith(system, setting),
    latency,
    places,
    loss,
    nodes,
    ...machines,
    clientLoadPerSecond: 0,
    system,
  };
}

/** Says that `advisedMembers` leaves out the user's disk, or returns null if it does not. */
export function membersRemark(members: WantedCluster, request: AdviceRequest): string | null {
  return isDiskAssumed(request) || members.persist
    ? null
    : 'The members write to this machine’s disk: the lab cannot give them your write time.';
}
