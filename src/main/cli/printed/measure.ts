import colors from 'picocolors';
import type { Proportion } from '../../../shared/basics/estimates';
import type { RunAgreement } from '../../../shared/predict/agreement';
import { delayInWords } from '../../../shared/delays/delayWords';
import { placesInWords } from '../../../shared/delays/placesText';
import { crashOf, type Experiment } from '../../../shared/experiment/experiment';
import {
  DOWNTIME_QUANTILES,
  startedOverInWords,
  type DowntimeQuantiles,
  type RunSummary,
  type TrialStatistics,
} from '../../../shared/results/runStatistics';
import { furtherMetricsOf, type MetricId } from '../../../shared/results/metrics';
import { readingWords } from '../../../shared/results/metricWords';
import { trialsInWords, whyNoSplitRate } from '../../../shared/experiment/experimentKinds';
import { capitalised, percent, plural, UNKNOWN } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import { runSafetyInWords } from '../../../shared/safety/safetyReport';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { addedDelayInWords, addedDelayOf } from '../../../shared/predict/addedDelay';
import { remarksOnRun } from '../../../shared/predict/machineRemarks';
import { whyNotCompared } from '../../../shared/predict/unpredicted';
import { nonDefaults } from '../../../shared/settings/describe';
import { SYSTEMS } from '../../../shared/systems';
import { decimal, proportion, quantileNames, quantiles, row } from '../../../terminal/io/rows';
import { skippedFaultsInWords } from '../../../shared/experiment/skippedFaults';
import { hasClients, loadInWords } from '../../../shared/cluster/load';

/**
 * The summary of trials for machines: just these keys, in this order; those of `spurious`, `rejoin`, `clients`
 * if measured, `startedOver` and `skippedFaults` if there are any, and `safety` of real nodes. With the
 * experiment also `addedDelay` if measured, and `fast` and `crash` in fast mode.
 */
export function summaryAsJson(summary: RunSummary, experiment: Experiment | null = null): object {
  const addedDelay = experiment && addedDelayOf(experiment, summary);
  const bounded = ({ value, low, high }: Proportion) => ({ value, low, high });
  const { min, p50, p90, p95, p99, max, mean } = summary.downtimeMs;
  const { split, preempted, refused, noQuorum, lost } = summary.failedTerms;
  const { startedOver = 0 } = summary;
  return {
    trials: summary.trials,
    clean: summary.clean,
    splitVoteRate: bounded(summary.splitVoteRate),
    firstTermSplitRate: bounded(summary.firstTermSplitRate),
    downtimeMs: { min, p50, p90, p95, p99, max, mean },
    termsUsed: { mean: summary.termsUsed.mean, max: summary.termsUsed.max },
    failedTerms: { split, preempted, refused, noQuorum, lost },
    ...(summary.spurious && { spurious: summary.spurious }),
    ...(summary.rejoin && { rejoin: summary.rejoin }),
    ...(summary.clients && { clients: summary.clients }),
    ...(summary.calculatedSpuriousPerDay !== undefined && {
      calculatedSpuriousPerDay: summary.calculatedSpuriousPerDay,
    }),
    ...(summary.stallsObservedMs !== undefined && { stallsObservedMs: summary.stallsObservedMs }),
    ...(experiment?.fast === true && { fast: true, crash: crashOf(experiment) }),
    ...(addedDelay && { addedDelay }),
    ...(startedOver > 0 && { startedOver }),
    ...(summary.skippedFaults && { skippedFaults: summary.skippedFaults }),
    ...(summary.safety && { safety: summary.safety }),
    runFolder: summary.runFolder,
  };
}

/** A prediction for a summary, and how the two compare, line by line. */
export interface ComparedWith {
  readonly predicted: RunAgreement['predicted'];
  readonly inWords: readonly string[];
}

/** The summary for people, beside what was predicted. */
export function summaryAsText(
  summary: RunSummary,
  experiment: Experiment,
  compared: ComparedWith | null = null,
): string {
  const predictedRate = compared?.predicted.splitVoteRate ?? null;
  const whyNot = whyNoSplitRate(experiment.kind);
  const contaminated = summary.trials - summary.clean;
  const added = addedDelayOf(experiment, summary);
  const lines = [
    '',
    `${colors.bold(trialsInWords(experiment.kind, summary.trials))}  ${colors.dim(settingsLine(experiment))}`,
    '',
    ...(whyNot === null
      ? [
          row(
            'Split-vote rate',
            proportion(summary.splitVoteRate) +
              (predictedRate === null ? '' : ` · predicted ${percent(predictedRate)}`),
          ),
          row('First-term split rate', proportion(summary.firstTermSplitRate)),
        ]
      : [row('Split-vote rate', `${UNKNOWN}  ${colors.dim(whyNot)}`)]),
    ...(added === null ? [] : [row('Added by this machine', addedDelayInWords(added))]),
    row('Failed terms', failedTerms(summary)),
    row(
      'Terms used',
      `mean ${decimal(summary.termsUsed.mean, 2)} · max ${decimal(summary.termsUsed.max, 0)}`,
    ),
    ...furtherRows(summary, experiment),
    '',
    row('Downtime, ms', quantileNames()),
    row(`  all ${summary.trials}`, quantiles(summary.downtimeMs)),
    row(`  clean ${summary.clean}`, quantiles(summary.cleanOnly.downtimeMs)),
    ...(summary.clients === undefined ? [] : [row('  for clients', quantiles(summary.clients.downtimeMs))]),
    ...(compared === null
      ? []
      : [row('  predicted', predictedQuantiles(compared.predicted.downtimeMs)), '', ...compared.inWords]),
  ];
  const whyNotPredicted = compared === null ? whyNotCompared(experiment) : null;
  if (whyNotPredicted !== null) lines.push('', whyNotPredicted);
  for (const remark of remarksOnRun(experiment, summary)) lines.push('', remark);
  if (contaminated > 0)
    lines.push(
      '',
      `${contaminated} of ${summary.trials} trials were contaminated by a late timer or a slow write.`,
    );
  const startedOver = startedOverInWords(summary);
  if (startedOver !== null) lines.push('', startedOver);
  if (summary.skippedFaults) lines.push('', ...skippedFaultsInWords(summary));
  if (summary.capped > 0)
    lines.push(
      '',
      `${summary.capped} of ${summary.trials} trials reached the time cap and have no downtime value.`,
    );
  if (summary.safety !== undefined)
    lines.push('', `Safety checks: ${plainLine(runSafetyInWords(summary.safety))}.`);
  if (summary.runFolder !== null) lines.push('', `Saved to ${colors.underline(summary.runFolder)}`);
  return `${lines.join('\n')}\n`;
}

/** These are printed with the downtimes. */
const OF_CLIENTS: readonly MetricId[] = ['clientP50', 'clientP99'];

/** What only some kinds of experiment measure. */
function furtherRows(summary: RunSummary, experiment: Experiment): string[] {
  return furtherMetricsOf(experiment)
    .filter(({ id }) => !OF_CLIENTS.includes(id))
    .flatMap((metric) => {
      const reading = metric.read(summary);
      const details = reading === null ? [] : (metric.details?.(summary, experiment) ?? []);
      return [
        row(
          capitalised(metric.name),
          reading?.proportion ? proportion(reading.proportion) : readingWords(metric, reading),
        ),
        ...details.map(([name, words]) => row(`  ${name}`, words)),
      ];
    });
}

/** The settings in a line: `simulated · 5 nodes · 150–300 ms · …`. */
export function settingsLine(experiment: Experiment): string {
  const { engine, system, cluster, kind, outageMs, observeMs, seed } = experiment;
  return [
    ...(system === undefined ? [] : [SYSTEMS[system].name]),
    ...(engine === 'simulation' ? ['simulated'] : []),
    ...clusterInWords(cluster),
    ...nonDefaults(experiment),
    ...(kind === 'leader-crash'
      ? [experiment.fast === true ? `fast (${crashOf(experiment)})` : experiment.crash]
      : []),
    ...(outageMs === null ? [] : [`for ${outageMs} ms`]),
    ...(observeMs === null ? [] : [`${observeMs} ms each`]),
    `seed ${seed}`,
  ].join(' · ');
}

export function clusterInWords(cluster: ClusterSettings): string[] {
  return [
    plural(cluster.nodes, 'node'),
    `${cluster.electionTimeoutMinMs}–${cluster.electionTimeoutMaxMs} ms`,
    `heartbeat ${cluster.heartbeatMs} ms`,
    `latency ${delayInWords(cluster.latency)}`,
    ...(cluster.places ? [placesInWords(cluster.places)] : []),
    ...(cluster.loss > 0 ? [`loss ${percent(cluster.loss)}`] : []),
    ...(cluster.preVote ? ['PreVote'] : []),
    ...(cluster.checkQuorum ? ['CheckQuorum'] : []),
    ...(hasClients(cluster) ? [`load ${loadInWords(cluster)}`] : []),
  ];
}

function failedTerms({
  failedTerms: { split, preempted, refused, noQuorum, lost },
}: TrialStatistics): string {
  return `${split} split · ${preempted} preempted · ${refused} refused · ${noQuorum} no quorum · ${lost} lost`;
}

/** Extremes depend on how many there are, and say nothing beside those of fewer. */
function predictedQuantiles(downtime: DowntimeQuantiles): string {
  return DOWNTIME_QUANTILES.map((name) =>
    (name === 'min' || name === 'max' ? '' : decimal(downtime[name], 1)).padStart(8),
  ).join('');
}
