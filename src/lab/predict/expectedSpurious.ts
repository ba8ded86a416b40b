import {
  ASSUMED_STALLS,
  dependsOnWrites,
  givenWriteRate,
  syncsPerDay,
  timeoutsOf,
  type SpuriousRate,
} from '../../shared/predict/advice';
import { clusterEnvironment } from '../../shared/predict/adviceInputs';
import { majorityOf } from '../../shared/basics/ids';
import { delayInWords } from '../../shared/delays/delayWords';
import { NO_LOST_HEARTBEAT, writeRateInWords } from '../../shared/predict/adviceFigures';
import { NO_DELAY, type Distribution } from '../../shared/delays/distribution';
import type { Experiment } from '../../shared/experiment/experiment';
import { settingsOf } from '../../shared/experiment/liveSettings';
import { STALL_FROM_MS, type MeasuredStalls } from '../../shared/delays/measuredStalls';
import { duration, plural, predictedPerDay, threeDigits } from '../../shared/basics/format';
import type { ExpectedSpurious, SimulatedSettings } from '../../shared/predict/prediction';
import { atShortestRange, hasNodeTimeouts, preferredNodes } from '../../shared/cluster/nodeTimeouts';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { labElections, onTicks, type ElectionRules } from '../../shared/systems/elections';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';
import { systemSetting } from '../../shared/systems/measured';
import { stabilityRulesIn } from './predictedCrashes';
import { SpuriousRates, type SpuriousEnvironment } from './spuriousModel';
import { measuredElectionsPerDay, survivesPauseMs } from './stallModel';
import { plainLoad } from '../../shared/cluster/load';
import { conditionsIn, downIn, heartbeatDelay, type RunningCluster } from './machineModel';

const STALLS = `${ASSUMED_STALLS.perDay} per day per node, ${ASSUMED_STALLS.duration.meanMs} ms on average`;

/**
 * Predicts the rate of spurious elections for these settings.
 *
 * @param running the live cluster, whose round trips and measured stalls are included, or null for an ideal machine
 * @param rules the election rules; defaults to those of the built-in nodes
 * @param given the timers and stalls of a simulated machine
 */
export function expectedSpurious(
  settings: ClusterSettings,
  running: RunningCluster | null,
  rules: ElectionRules = builtInRules(settings),
  given: SimulatedSettings = {},
): ExpectedSpurious {
  const { timerNoise, timerQuantumMs, stalls: stated, down = downIn(running, settings.nodes) } = given;
  const { leftOut = [] } = conditionsIn(running, settings.nodes);
  const elections = onTicks(rules, timerQuantumMs);
  if (leftOut.length > 0) return unknownWith(leftOut);
  const own = running === null ? NO_DELAY : heartbeatDelay(running);
  if (own === null) {
    return { rate: null, basis: ['Too few heartbeats have been answered to estimate their delays yet.'] };
  }
  const environment = clusterEnvironment(settings, given);
  const rate = spuriousRate(settings, elections, own, {
    stalls: stated ?? ASSUMED_STALLS,
    persist: environment.persist,
    writesPerSecond: givenWriteRate(environment),
    timerNoise,
    down,
  });
  if (rate === null) return { rate, basis: ['No leader can last when every message is lost.'] };
  const machine = running === null ? '' : ' and this cluster’s round trips';
  const stalls = running?.measured.stalls;
  const measuredPerDay = stalls === undefined ? 0 : measuredStallsPerDay(settings, stalls);
  const survives = `The leader survives a pause of up to ${duration(survivesPauseMs(elections))}, ${NO_LOST_HEARTBEAT}.`;
  return {
    rate: { ...rate, perDay: rate.perDay + measuredPerDay, stalls: rate.stalls + measuredPerDay },
    basis: [
      `Late or lost heartbeats, from the links’ delay and loss${machine}: ${predictedPerDay(rate.network)}.`,
      ...(elections.retransmits && settings.loss > 0
        ? ['This is an upper estimate: it assumes that TCP takes at least 200 ms to retransmit.']
        : []),
      ...(!elections.retransmits && dependsOnWrites(environment)
        ? [
            `Replies that wait for a follower’s write, at ${writeRateInWords(environment)}: ${predictedPerDay(rate.disk)}.`,
          ]
        : []),
      ...(stalls === undefined
        ? [
            `Stalls (${stated ? `${threeDigits(stated.perDay)} per day per node, of ${delayInWords(stated.duration)}` : `assumed: ${STALLS}`}): ${predictedPerDay(rate.stalls)}.`,
            `${survives} Stalls${elections.diskStallsLeader ? ' and slow disk syncs' : ''} were not measured: a longer one can depose it.`,
          ]
        : [
            `Stalls (${stallsInWords(stalls)}): ${predictedPerDay(measuredPerDay)}.`,
            `Stalls too rare to be seen in that time (assumed: ${STALLS}): ${predictedPerDay(rate.stalls)}.`,
            survives,
          ]),
      ...(hasNodeTimeouts(settings)
        ? [
            'While no further node is down, this is an upper estimate: it gives every follower the shortest of the ranges per node.',
          ]
        : []),
      ...(settings.nodes - down.length < majorityOf(settings.nodes)
        ? ['This assumes that all servers are running.']
        : []),
    ],
    ...(stalls !== undefined && { stallsObservedMs: stalls.observedMs }),
  };
}

function builtInRules(settings: ClusterSettings): ElectionRules {
  return stabilityRulesIn(timeoutsOf(settings), clusterEnvironment(settings));
}

/** Returns the spurious elections per day that the measured stalls cause for built-in nodes with these settings. */
export function measuredStallsPerDay(settings: ClusterSettings, stalls: MeasuredStalls): number {
  const followers = settings.nodes - 1;
  return followers === 0
    ? 0
    : measuredElectionsPerDay(labElections(atShortestRange(settings)), followers, stalls);
}

function stallsInWords({ observedMs, lateHeartbeats }: MeasuredStalls): string {
  const measured = `measured for ${duration(observedMs, 'coarse')}`;
  if (lateHeartbeats.length === 0) return `${measured}: no heartbeat was ${STALL_FROM_MS} ms late`;
  const late = lateHeartbeats.reduce((sum, { count }) => sum + count, 0);
  const longestMs = Math.max(...lateHeartbeats.map(({ lateMs }) => lateMs));
  return `${measured}: ${plural(late, 'heartbeat')} late by up to ${duration(longestMs)}`;
}

function unknownWith(leftOut: readonly string[]): ExpectedSpurious {
  return {
    rate: null,
    basis: [`Known only when all nodes and links are identical. Here: ${leftOut.join(', ')}.`],
  };
}

/**
 * Predicts spurious elections under another system's election rules. Its members report no heartbeat delays, so an
 * ideal machine is assumed.
 */
export function expectedSpuriousOf(
  system: MeasuredSystem,
  settings: ClusterSettings,
  leftOut: readonly string[] = [],
  given: SimulatedSettings = {},
): ExpectedSpurious {
  const setting = systemSetting(system, settings);
  if ('problem' in setting) return { rate: null, basis: [setting.problem] };
  if (leftOut.length > 0) return unknownWith(leftOut);
  return expectedSpurious(settings, null, setting.elections, given);
}

/**
 * Predicts the spurious elections per day for an experiment's settings, excluding a real machine's delays. With ranges
 * per node, every follower counts as having the shortest. Returns null if the rate cannot be calculated, as with
 * per-link conditions, nodes that are down, or bursty loss.
 */
export function expectedSpuriousPerDay(experiment: Experiment): number | null {
  const { system, environment, conditions } = experiment;
  const settings = settingsOf(experiment);
  const cluster = atShortestRange(settings);
  if (conditions.links.length + conditions.down.length > 0 || environment.lossBursts !== null) return null;
  const setting =
    system === undefined ? { elections: builtInRules(settings) } : systemSetting(system, cluster);
  if ('problem' in setting) return null;
  const perDay = syncsPerDay({ writesPerSecond: plainLoad(cluster).clientLoadPerSecond });
  return (
    spuriousRate(settings, onTicks(setting.elections, environment.timerQuantumMs), environment.ownLatency, {
      stalls: ASSUMED_STALLS,
      timerNoise: environment.timerNoise,
      syncs: { perDay, duration: environment.persist },
      persist: environment.persist,
      writesPerSecond: givenWriteRate(clusterEnvironment(settings, { persist: environment.persist })) ?? 0,
    })?.perDay ?? null
  );
}

/**
 * Computes the spurious election rate, or null if every message is lost. The links' delays and the machine's `added`
 * delay are modelled separately, and the highest rate is used.
 */
function spuriousRate(
  settings: ClusterSettings,
  elections: ElectionRules,
  added: Distribution,
  pauses: Pick<
    SpuriousEnvironment,
    'stalls' | 'syncs' | 'persist' | 'writesPerSecond' | 'timerNoise' | 'down'
  >,
): SpuriousRate | null {
  const { nodes, latency, places, loss } = settings;
  if (loss === 1) return null;
  if (nodes === 1) return { perDay: 0, network: 0, stalls: 0, disk: 0 };
  return new SpuriousRates(
    { nodes, latency, places, loss, preferred: preferredNodes(settings), ...pauses },
    added,
  ).rate(elections);
}
