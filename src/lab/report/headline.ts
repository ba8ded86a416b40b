import { capitalised, count, duration, percent } from '../../shared/basics/format';
import { facts, lead, type Block, type Parts } from '../../shared/blocks/blocks';
import { readingCell } from '../../shared/blocks/cells';
import { availabilityCell } from '../../shared/blocks/failureBlocks';
import { KIND_TRAITS, trialsInWords } from '../../shared/experiment/experimentKinds';
import { predictedPercent } from '../../shared/predict/predictedRate';
import { hasHeadlineRate, tooFewInWords } from '../../shared/results/headlineRate';
import { headlinesOfKind, metricsOfRun, type MetricId } from '../../shared/results/metrics';
import type { RunReport } from './runReport';

const MOST_FIGURES = 3;

export function headline(report: RunReport): Parts<Block> {
  const { summary, file } = report;
  const { experiment } = file;
  if (KIND_TRAITS[experiment.kind].elects && !hasHeadlineRate(summary))
    return [lead(`This run was ${tooFewInWords(summary)}.`)];
  const metrics = headlinesOfKind(experiment.kind, metricsOfRun(experiment))
    .slice(0, MOST_FIGURES)
    // The downtime of a stuck cluster is only the length of its trials.
    .filter(({ id }) => id !== 'clientP50' || summary.availability?.outcome !== 'stuck');
  const rows = metrics.map((metric) => {
    const value = readingCell(metric, metric.read(summary));
    const detail = [value.detail, predictedInWords(metric.id, report)].filter(Boolean).join(' · ');
    return [capitalised(metric.name), { ...value, detail }] as const;
  });
  const availability = availabilityCell(summary);
  return [facts([availability && ['Availability', availability], ...rows], true), lead(inASentence(report))];
}

/** Formats a metric's predicted value, or returns null if it has no prediction. */
function predictedInWords(id: MetricId, { theory, agreement }: RunReport): string | null {
  const predicted = agreement?.predicted;
  if (id === 'split') {
    if (predicted !== undefined)
      return `predicted ${predictedPercent(predicted.splitVoteRate, predicted.elections)}`;
    const expected = theory?.splitProbability ?? null;
    return expected === null ? null : `theory ${percent(expected)}`;
  }
  return predicted !== undefined && (id === 'p50' || id === 'p99')
    ? `predicted ${duration(predicted.downtimeMs[id])}`
    : null;
}

function inASentence({ summary: { trials, splitVoteRate }, file: { experiment } }: RunReport): string {
  const many = trialsInWords(experiment.kind, trials);
  if (trials === 0) return 'This run has no completed trials.';
  if (!KIND_TRAITS[experiment.kind].elects) return `The run has ${many}.`;
  const { successes, unknown = 0 } = splitVoteRate;
  if (unknown > 0)
    return `A split vote occurred in ${count(successes)} of ${many}, and the outcome of ${count(unknown)} is unknown.`;
  return successes === 0
    ? `In ${many} there was no split vote: the rate is at most ${percent(splitVoteRate.high)}, with 95% confidence.`
    : `A split vote occurred in ${count(successes)} of ${many}.`;
}
