import { percent, plural, rangeInWords } from '../../basics/format';
import { hasClients, loadInWords } from '../../cluster/load';
import type { CommonSettings } from '../../cluster/settings';
import { delayInWords } from '../../delays/delayWords';
import { hasLatencyLink } from '../../delays/places';
import { placesInWords } from '../../delays/placesText';
import type { Experiment } from '../../experiment/experiment';
import { mayEndEarly } from '../../experiment/failureTrials';
import { assumptionsInWords, switchesInWords } from '../../settings/assumptions';
import { SYSTEMS } from '../../systems';
import type { RunSummary } from '../runStatistics';
import { hasUnknownLinks } from './inexactSettings';

/** Formats an experiment's settings as one line: `simulated · 5 nodes · 150–300 ms · …`. */
export function settingsLine(
  experiment: Experiment,
  summary: RunSummary | null,
  unknownSettings: readonly string[] = [],
): string {
  const { engine, system, cluster, kind, failure, outageMs, observeMs, seed } = experiment;
  return [
    ...(failure === undefined ? [] : [failure]),
    ...(system === undefined ? [] : [SYSTEMS[system].name]),
    ...(engine === 'simulation' ? ['simulated'] : []),
    ...clusterInWords(cluster, assumptionsInWords(experiment, unknownSettings, summary), {
      areLinksUnknown: hasUnknownLinks({ unknownSettings }),
    }),
    ...(kind === 'leader-crash' ? [experiment.fast === true ? 'fast mode' : experiment.crash] : []),
    ...(outageMs === null ? [] : [`for ${outageMs} ms`]),
    ...(observeMs === null
      ? []
      : [`${failure && mayEndEarly(experiment) ? 'up to ' : ''}${observeMs} ms each`]),
    `seed ${seed}`,
  ].join(' · ');
}

/** @param assumptions phrases from `assumptionsInWords`; by default, only those for PreVote and CheckQuorum */
export function clusterInWords(
  cluster: CommonSettings,
  assumptions = switchesInWords(cluster),
  { assumesHeartbeat = false, areLinksUnknown = false } = {},
): string[] {
  return [
    plural(cluster.nodes, 'node'),
    rangeInWords(cluster),
    `heartbeat ${cluster.heartbeatMs} ms${assumesHeartbeat ? ' (assumed)' : ''}`,
    ...(areLinksUnknown ? ['latency unknown'] : []),
    ...(hasLatencyLink(cluster) && !areLinksUnknown
      ? [`latency ${delayInWords(cluster.latency)}${cluster.places ? ' within a site' : ''}`]
      : []),
    ...(cluster.places ? [placesInWords(cluster.places)] : []),
    ...(cluster.loss > 0 ? [`loss ${percent(cluster.loss)}`] : []),
    ...(hasClients(cluster) ? [`load ${loadInWords(cluster)}`] : []),
    ...assumptions,
  ];
}
