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
import type { RunInfo } from './run';

/** Formats an experiment's settings as one line: `simulated · 5 nodes · 150–300 ms · …`. */
export function settingsLine(experiment: Experiment, summary: RunSummary | null): string {
  return settingsPhrases(experiment, summary).join(' · ');
}

/** Returns the phrases of a stored run's line, without the placeholders for an unknown outage or load. */
export function listedSettings({
  experiment,
  summary = null,
  unknownSettings = [],
}: Pick<RunInfo, 'experiment' | 'unknownSettings'> & Partial<Pick<RunInfo, 'summary'>>): string[] {
  const known = {
    ...experiment,
    ...(unknownSettings.includes('outageMs') && { outageMs: null }),
    ...(unknownSettings.includes('observeMs') && { observeMs: null }),
    ...(unknownSettings.includes('cluster.clientLoadPerSecond') && {
      cluster: { ...experiment.cluster, clientLoadPerSecond: 0 },
    }),
  };
  return settingsPhrases(known, summary, unknownSettings);
}

function settingsPhrases(
  experiment: Experiment,
  summary: RunSummary | null,
  unknownSettings: readonly string[] = [],
): string[] {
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
    `seed ${unknownSettings.includes('seed') ? 'unknown' : seed}`,
  ];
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
