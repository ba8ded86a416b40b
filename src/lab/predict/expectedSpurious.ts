import { ASSUMED_STALLS, type SpuriousRate } from '../../shared/predict/advice';
import { NO_DELAY, type Distribution } from '../../shared/delays/distribution';
import { distinctLinkDelays } from '../../shared/delays/places';
import type { Experiment } from '../../shared/experiment/experiment';
import { perDay } from '../../shared/basics/format';
import type { ExpectedSpurious } from '../../shared/predict/prediction';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { labElections, type ElectionRules } from '../../shared/systems/elections';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';
import { systemSetting } from '../../shared/systems/measured';
import { SpuriousRates } from './spuriousModel';
import { heartbeatDelay, type RunningCluster } from './machineModel';

const STALLS = `${ASSUMED_STALLS.perDay} a day of each node, ${ASSUMED_STALLS.duration.meanMs} ms on average`;

/**
 * The spurious elections to expect of these settings.
 *
 * @param running the live cluster, whose machine delays heartbeats, too; null: an ideal machine
 * @param elections by which rules servers elect; absent: those of the lab's own nodes
 */
export function expectedSpurious(
  settings: ClusterSettings,
  running: RunningCluster | null,
  elections: ElectionRules = labElections(settings),
): ExpectedSpurious {
  const { absent = 0, leftOut = [] } = running ?? {};
  if (leftOut.length > 0) {
    return {
      rate: null,
      basis: [`Only known if nodes and links are alike. Here: ${leftOut.join(', ')}.`],
    };
  }
  const own = running === null ? NO_DELAY : heartbeatDelay(running);
  if (own === null) {
    return { rate: null, basis: ['Too few heartbeats were answered yet to know their delays here.'] };
  }
  const rate = spuriousRate(settings, elections, [...distinctLinkDelays(settings), own]);
  if (rate === null) return { rate, basis: ['No leader lasts where every message is lost.'] };
  const machine = running === null ? '' : ' and this cluster’s round trips';
  return {
    rate,
    basis: [
      `Late or lost heartbeats, by the links’ delay and loss${machine}: ${perDay(rate.network)}.`,
      `Stalls (assumed: ${STALLS}): ${perDay(rate.stalls)}.`,
      ...(absent > 0 ? ['This assumes that all servers run.'] : []),
    ],
  };
}

/** The same for members of another system, by its own rules. They do not tell how long their heartbeats take. */
export function expectedSpuriousOf(system: MeasuredSystem, settings: ClusterSettings): ExpectedSpurious {
  const setting = systemSetting(system, settings);
  if ('problem' in setting) return { rate: null, basis: [setting.problem] };
  if (settings.loss > 0) {
    return {
      rate: null,
      basis: ['Not known with loss: over TCP one lost heartbeat holds up all that follow.'],
    };
  }
  return expectedSpurious(settings, null, setting.elections);
}

/**
 * The spurious elections a day to expect of an experiment's settings. Null where servers or links differ or are
 * missing, or loss comes in bursts: that cannot be calculated. The delays of a real machine are not included.
 */
export function expectedSpuriousPerDay({
  system,
  cluster,
  environment,
  conditions,
}: Experiment): number | null {
  const { nodeTimeouts, links, down } = conditions;
  const alike = nodeTimeouts.length + links.length + down.length === 0;
  if (!alike || environment.lossBursts !== null) return null;
  if (system !== undefined) return expectedSpuriousOf(system, cluster).rate?.perDay ?? null;
  const delays = [...distinctLinkDelays(cluster), environment.ownLatency];
  return spuriousRate(cluster, labElections(cluster), delays)?.perDay ?? null;
}

/**
 * A delay that all heartbeats share makes none of them late, so only variation matters. Of several delays that vary,
 * the worst counts.
 */
function spuriousRate(
  { nodes, loss }: ClusterSettings,
  elections: ElectionRules,
  delays: readonly Distribution[],
): SpuriousRate | null {
  if (loss === 1) return null;
  if (nodes === 1) return { perDay: 0, network: 0, stalls: 0 };
  return new SpuriousRates({ nodes, loss, stalls: ASSUMED_STALLS }, delays).rate(elections);
}
