import { unreachable } from '../../shared/basics/errors';
import { duration, inSeries, percent } from '../../shared/basics/format';
import { medianOf, p99Of } from '../../shared/delays/delayTail';
import { slowestLink } from '../../shared/delays/places';
import { valueOf } from '../../shared/predict/advice';
import { goalInWords, NO_LOST_HEARTBEAT } from '../../shared/predict/adviceFigures';
import { sourceOf } from '../../shared/predict/evidence';
import { areAssumed } from '../../shared/predict/inputSources';
import type { JudgedSetting } from '../../shared/predict/systemAdvice';
import type { Guideline, HeartbeatGuideline, Network } from '../../shared/systems/guideline';
import { candidatesFor, DEFAULT_SHAPE, timeoutOf } from './candidates';
import type { Finding } from './warnings';

/** Returns a remark for each vendor's guideline that the advice departs from: the guideline, the advice and why. */
export function guidanceOf(found: Finding): readonly string[] {
  const finding = found.advised.point.feasible ? found : { ...found, advised: found.present };
  const { environment } = finding.judge.request;
  const link = slowestLink(environment);
  // Round, so that a round trip entered at a limit counts as exactly that limit.
  const twice = (ms: number): number => Number((2 * ms).toPrecision(3));
  const network = {
    roundTripMs: twice(medianOf(link)),
    roundTripP99Ms: twice(p99Of(link)),
    loss: environment.loss,
  };
  return finding.system.guidelines.flatMap((guideline) => {
    const departure = departureFrom(guideline, network, finding);
    return departure === null ? [] : [`${guideline.says}. ${departure}`];
  });
}

function departureFrom(guideline: Guideline, network: Network, finding: Finding): string | null {
  switch (guideline.about) {
    case 'timeout':
      return otherTimeout(guideline.nearestMs(timeoutOf(finding.advised.setting), network), finding);
    case 'heartbeat':
      return otherHeartbeat(guideline, network, finding);
    case 'network':
      return guideline.allows(network) ? null : otherNetwork(network, finding);
    default:
      return unreachable(guideline);
  }
}

function otherTimeout(vendorMs: number, finding: Finding): string | null {
  const { system, present, advised, judge } = finding;
  const advisedMs = timeoutOf(advised.setting);
  if (vendorMs === advisedMs) return null;
  const candidates = candidatesFor(system, present.setting, DEFAULT_SHAPE);
  const setting =
    vendorMs > advisedMs
      ? candidates.find((each) => timeoutOf(each) >= vendorMs)
      : candidates.findLast((each) => timeoutOf(each) <= vendorMs);
  if (setting === undefined) return `That is ${duration(vendorMs)} here, more than ${system.name} accepts.`;
  const [ours, theirs] = [advised.setting, setting].map((each) => `${timeoutOf(each)} ms`);
  if (!advised.point.feasible)
    return `That is a timeout of ${theirs} instead of ${ours}, which does not meet the goals either.`;
  return `The advice is a timeout of ${ours}, not ${theirs}, because ${reasonAgainst(judge.judge(setting), finding)}.`;
}

function reasonAgainst(vendor: JudgedSetting, { advised, judge }: Finding): string {
  const [ours, theirs] = [advised.point.outlook, vendor.point.outlook];
  if (!judge.isStable(vendor.setting)) return 'the latter would not keep the leader stable with these inputs';
  const downtime = `a p99 downtime of ${duration(valueOf(theirs, 'p99DowntimeMs'))} instead of ${duration(valueOf(ours, 'p99DowntimeMs'))}`;
  const missed = [...judge.goalsWith('fails', vendor), ...judge.goalsWith('unclear', vendor)].filter(
    (name) => judge.goal[name] !== Infinity,
  );
  if (missed.length > 0) {
    const goals = inSeries(missed.map((name) => goalInWords(name, judge.goal)));
    return `the latter ${vendor.point.feasible ? 'may miss' : 'misses'} your goal (${goals}), with ${downtime}`;
  }
  const pause = `survives a pause of ${duration(theirs.survivesPauseMs)} instead of ${duration(ours.survivesPauseMs)}, ${NO_LOST_HEARTBEAT}`;
  return timeoutOf(vendor.setting) > timeoutOf(advised.setting)
    ? `it meets the goals with the delays ${areAssumed(judge.request, 'latency') ? 'assumed' : 'given'}; the latter leaves more margin for worse ones, at ${downtime}`
    : `no goal calls for a shorter one; the latter gives ${downtime}, but ${pause}`;
}

/** A heartbeat interval up to the default is never too long: the vendor endorses its defaults on a fast network. */
function otherHeartbeat(
  { roundTrips: [least, most] }: HeartbeatGuideline,
  { roundTripMs }: Network,
  { system, present, advised, judge: { request } }: Finding,
): string | null {
  if (sourceOf(request.evidence, 'latency') === 'assumed' && !request.environment.places) return null;
  const { heartbeatMs } = advised.setting.elections;
  const ours = `${heartbeatMs} ms at a round trip of ${duration(roundTripMs)}`;
  if (heartbeatMs < least * roundTripMs)
    return `The advice is ${ours}: the extra heartbeats cost processor time and traffic, but cause no elections.`;
  const usualMs = Math.max(system.installed.elections.heartbeatMs, present.setting.elections.heartbeatMs);
  return heartbeatMs > Math.max(most * roundTripMs, usualMs)
    ? `The advice is ${ours}, because it scales the interval with the timeout; the predicted figures allow for that.`
    : null;
}

function otherNetwork(
  { roundTripMs, roundTripP99Ms, loss }: Network,
  { judge: { request } }: Finding,
): string {
  const whose = areAssumed(request, 'latency') ? 'The slowest assumed' : 'Your slowest';
  const lost =
    loss === 0 ? '' : ` with ${percent(loss)} ${areAssumed(request, 'loss') ? 'assumed ' : ''}loss`;
  return `${whose} round trip is ${duration(roundTripMs)} (p99 ${duration(roundTripP99Ms)})${lost}; the advice covers only elections on that network, not write latency or throughput.`;
}
