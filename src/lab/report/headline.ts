import { KIND_TRAITS, trialsInWords } from '../../shared/experiment/experimentKinds';
import { capitalised, count, duration, percent } from '../../shared/basics/format';
import { headlinesOfKind, metricsOfRun, type Metric, type MetricId } from '../../shared/results/metrics';
import { readingParts } from '../../shared/results/metricWords';
import { adviceOnDifference } from '../../shared/predict/agreement';
import { whyNotCompared } from '../../shared/predict/unpredicted';
import { html, type Content, type Markup } from './markup';
import type { RunReport } from './runReport';
import { SYSTEMS } from '../../shared/systems';

interface Figure {
  readonly name: string;
  readonly value: string;
  readonly unit: string;
  readonly interval: string;
  readonly beside: string | null;
}

const MOST_FIGURES = 3;

/** The numbers that people came for, first. */
export function headline(report: RunReport): Markup {
  return html`<section class="answer">
    <dl class="figures">
      ${figuresOf(report).map(
        ({ name, value, unit, interval, beside }) =>
          html` <div>
            <dt>${name}</dt>
            <dd>
              <span class="value">${value}<small>${unit}</small></span>
              <span class="interval">${interval}</span><span class="beside">${beside}</span>
            </dd>
          </div>`,
      )}
    </dl>
    <p class="lead">${inASentence(report)}</p>
  </section>`;
}

function figuresOf(report: RunReport): Figure[] {
  const { experiment } = report.file;
  return headlinesOfKind(experiment.kind, metricsOfRun(experiment))
    .slice(0, MOST_FIGURES)
    .map((metric) => figureOf(metric, report));
}

function figureOf(metric: Metric, report: RunReport): Figure {
  const { summary, file } = report;
  const reading = metric.read(summary);
  const { value, interval } = readingParts(metric, reading);
  const [, number = value, unit = ''] = /^([\d.\u202f]+) ?(.+)$/.exec(value) ?? [];
  const detail = reading === null ? undefined : metric.details?.(summary, file.experiment)[0];
  return {
    name: capitalised(metric.name),
    value: number,
    unit,
    interval: `95% CI ${interval ?? 'n/a'}`,
    beside: predictedInWords(metric.id, report) ?? detail?.join(' ') ?? null,
  };
}

/** What was expected of a metric; null where nothing was. */
function predictedInWords(id: MetricId, { theory, agreement }: RunReport): string | null {
  const predicted = agreement?.predicted;
  if (id === 'split') {
    const expected = predicted?.splitVoteRate ?? theory?.splitProbability ?? null;
    return expected === null ? null : `${agreement === null ? 'theory' : 'predicted'} ${percent(expected)}`;
  }
  return predicted !== undefined && (id === 'p50' || id === 'p99')
    ? `predicted ${duration(predicted.downtimeMs[id])}`
    : null;
}

function inASentence(report: RunReport): Content {
  const { summary, agreement, file } = report;
  const { splitVoteRate: rate } = summary;
  const { elects } = KIND_TRAITS[file.experiment.kind];
  const many = trialsInWords(file.experiment.kind, summary.trials);
  if (summary.trials === 0) return 'This run has no completed trials.';
  const advice = agreement && adviceOnDifference(agreement);
  const contaminated = summary.trials - summary.clean;
  return [
    !elects
      ? `The run has ${many}. `
      : rate.successes === 0
        ? `In ${many} there was no split vote: the rate is at most ${percent(rate.high)}, with 95% confidence. `
        : `A split vote occurred in ${count(rate.successes)} of ${many}. `,
    agreement === null
      ? [whyNotCompared(file.experiment), ' ']
      : `Compared with ${count(agreement.predicted.elections)} simulated elections of ${modelInWords(file)}, downtime ${agreement.all.downtimeInWords}; split votes ${agreement.all.splitVotesInWords}. `,
    advice === null ? '' : `${advice} `,
    contaminated === 0
      ? allCleanInWords(file)
      : `${count(contaminated)} of the trials were contaminated by a late timer or a slow write; results for clean trials only are shown separately below.`,
  ];
}

function modelInWords({ experiment: { system }, unknownSettings }: RunReport['file']): string {
  if (system !== undefined) return `a model of ${SYSTEMS[system].name}`;
  return unknownSettings?.includes('system') ? 'the built-in nodes' : 'the same core';
}

function allCleanInWords({ experiment: { system } }: RunReport['file']): string {
  return system === undefined
    ? 'No relevant timer was late: every trial is clean.'
    : `${SYSTEMS[system].name} does not report how late its timers are, so every trial counts as clean.`;
}
