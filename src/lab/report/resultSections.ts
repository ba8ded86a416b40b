import { addedDelayInWords, addedDelayOf } from '../../shared/predict/addedDelay';
import { hostingFor } from '../processes/hosting';
import { experimentSetup } from '../trial/trialContext';
import {
  DOWNTIME_QUANTILES,
  startedOverInWords,
  type RunSummary,
  type TrialStatistics,
} from '../../shared/results/runStatistics';
import { furtherMetricsOf } from '../../shared/results/metrics';
import { readingWords } from '../../shared/results/metricWords';
import type { FailedTermClass } from '../../shared/results/trialRecord';
import { KIND_TRAITS, trialsInWords } from '../../shared/experiment/experimentKinds';
import { FAILED_TERM_IN_WORDS } from '../../shared/results/failedTerms';
import { count, interval, percent, plural, threeDigits, UNKNOWN } from '../../shared/basics/format';
import { downtimeAxis, downtimeFigure } from '../../shared/figures/downtimeFigure';
import { splitRateFigure } from '../../shared/figures/splitRateFigure';
import { termsUsedFigure } from '../../shared/figures/termsUsedFigure';
import { trialsFigure } from '../../shared/figures/trialsFigure';
import { figure } from './htmlPage';
import { html, type Content, type Markup } from './markup';
import { ms, msInterval, rateInFull } from './numbers';
import type { RunReport } from './runReport';
import { table } from './table';
import { SYSTEMS } from '../../shared/systems';

/** The parts of the report that show what came out. */

export function downtimeSection(report: RunReport): Markup {
  const { summary, downtime, agreement, file } = report;
  const predictedMs = agreement?.predicted.downtimesMs ?? [];
  const shown = { downtimesMs: downtime.sortedMs, predictedMs };
  const [, toMs] = downtimeAxis(shown);
  const beyond = downtime.sortedMs.filter((value) => value > toMs).length;
  const svg = downtimeFigure({ ...shown, capped: summary.capped, bandHalfWidth: downtime.bandHalfWidth });
  const predicted = agreement?.predicted.downtimeMs;
  const allClean = summary.clean === summary.trials;
  return html`<section>
    <h2>Downtime</h2>
    ${figure(svg, [
      `Downtime of ${trialsInWords(file.experiment.kind, summary.trials)}. Bars: trials; line: the fraction of trials that had recovered by this time, in a band that contains the whole true curve with 95% confidence.`,
      predicted === undefined || agreement === null
        ? null
        : ` Dashed: ${count(agreement.predicted.elections)} simulated elections.`,
      beyond === 0
        ? null
        : ` ${plural(beyond, 'trial')} ${beyond === 1 ? 'lies' : 'lie'} beyond the axis; the longest took ${ms(summary.downtimeMs.max)} ms.`,
    ])}
    ${table({
      kind: 'numbers',
      caption: 'Downtime quantiles, ms',
      head: [
        '',
        `all ${count(summary.trials)}`,
        '95% CI',
        ...(allClean ? [] : [`clean ${count(summary.clean)}`]),
        ...(predicted === undefined ? [] : ['predicted']),
      ],
      rows: DOWNTIME_QUANTILES.map((name) => [
        name,
        html`<b>${ms(summary.downtimeMs[name])}</b>`,
        msInterval(downtime.intervals[name]),
        ...(allClean ? [] : [ms(summary.cleanOnly.downtimeMs[name])]),
        ...(predicted === undefined ? [] : [ms(predicted[name])]),
      ]),
    })}
    ${summary.capped === 0 ? null : html`<p class="note">${plural(summary.capped, 'trial')} hit the time cap and ${summary.capped === 1 ? 'is' : 'are'} only known to be longer: a quantile among them is ${UNKNOWN}, and so is the mean.</p>`}
  </section>`;
}

export function splitVotesSection({ summary, rates, theory, agreement }: RunReport): Markup {
  const svg = splitRateFigure({ rates, predicted: theory?.splitProbability ?? null });
  return html`<section>
    <h2>Split votes</h2>
    ${figure(svg, [
      'The split-vote rate after each trial, with its 95% CI.',
      theory?.splitProbability == null
        ? null
        : ` Dashed: the theoretical probability of a split vote per term, ${percent(theory.splitProbability)}.`,
    ])}
    <p>
      Split-vote rate ${rateInFull(summary.splitVoteRate)}. In the first term only, which is what theory
      describes:
      ${rateInFull(summary.firstTermSplitRate)}.${
        agreement?.predicted.splitVoteRate == null
          ? null
          : ` Predicted per trial: ${percent(agreement.predicted.splitVoteRate)}.`
      }
    </p>
    ${theory === null ? null : html`<p class="note">Theory (Ongaro’s thesis, chapter 9) assumes ${inARow(theory.assumptions)}.</p>`}
  </section>`;
}

export function termsSection({ summary, termsUsed, moreTerms }: RunReport): Markup {
  const failed = Object.entries(FAILED_TERM_IN_WORDS) as [
    FailedTermClass,
    { name: string; meaning: string },
  ][];
  const { mean, max } = summary.termsUsed;
  return html`<section>
    <h2>Terms</h2>
    ${
      termsUsed.length === 0
        ? null
        : figure(termsUsedFigure({ shares: termsUsed }), [
            `Terms per trial until a new leader was elected: ${mean === null ? UNKNOWN : mean.toFixed(2)} on average, ${max ?? UNKNOWN} at most. Whiskers: 95% CIs.`,
            moreTerms === 0 ? null : ` ${plural(moreTerms, 'trial')} used more terms than are shown.`,
          ])
    }
    ${table({
      kind: 'words',
      caption: 'Failed terms: those that had a candidate but elected no leader',
      head: ['Class', 'Terms', 'Why it failed'],
      rows: failed.map(([key, { name, meaning }]) => [name, count(summary.failedTerms[key]), meaning]),
    })}
  </section>`;
}

/** What clean means here, how many trials are, and both tables. */
export function cleanTrialsSection({ file, summary, shownTrials }: RunReport): Markup {
  const { experiment } = file;
  const added = addedDelayOf(experiment, summary);
  const thinned = shownTrials.length < summary.trials;
  return html`<section>
    <h2>Timer accuracy</h2>
    <p>
      ${contaminationInWords(experiment)} ${count(summary.clean)} of ${plural(summary.trials, 'trial')}
      ${summary.clean === 1 ? 'is' : 'are'} clean. Nothing was dropped. ${startedOverInWords(summary)}
      ${added === null ? null : `On average, the machine added ${addedDelayInWords(added)}.`}
    </p>
    ${
      KIND_TRAITS[experiment.kind].observes
        ? null
        : figure(trialsFigure({ trials: shownTrials }), [
            thinned
              ? `${count(shownTrials.length)} of ${count(summary.trials)} trials, evenly sampled, in order.`
              : 'Every trial, in order.',
            ' Drift or temporary interference on the machine shows up here.',
          ])
    }
    ${summary.clean === summary.trials ? null : allAndClean(summary, KIND_TRAITS[experiment.kind].elects)}
  </section>`;
}

function contaminationInWords(experiment: RunReport['file']['experiment']): Markup | string {
  const { engine, system } = experiment;
  if (engine === 'simulation')
    return 'In virtual time a timer is late only by the timer noise in the settings.';
  if (system !== undefined) return `${SYSTEMS[system].name} does not report how late its timers are.`;
  const absorbedMs = experiment.fast === true ? hostingFor([experiment]).absorbedMs : 0;
  const setup = experimentSetup(experiment, absorbedMs);
  const absorbed =
    absorbedMs === 0 ? '' : `, plus ${threeDigits(absorbedMs)} ms that the latency absorbs in fast mode`;
  return html`Timers that fire late look like simultaneous timeouts, which cause split votes. A trial is
    <em>contaminated</em> when a relevant timer, or the crash itself, was late by more than
    ${threeDigits(setup.contaminationThresholdMs)} ms: the smaller of the one-way latency and a twentieth of
    the range width, but at least 0.25 ms${absorbed}. It is also contaminated when writing a term and vote
    took more than ${threeDigits(setup.slowWriteMs)} ms.`;
}

/** What only some kinds of experiment measure; null where this one measured none of it. */
export function furtherMetricsSection({ summary, file: { experiment } }: RunReport): Markup | null {
  const rows = furtherMetricsOf(experiment).flatMap((metric) => {
    const reading = metric.read(summary);
    if (reading === null) return [];
    const value = reading.proportion ? rateInFull(reading.proportion) : readingWords(metric, reading);
    return [[metric.name, value], ...(metric.details?.(summary, experiment) ?? [])];
  });
  return rows.length === 0
    ? null
    : html`<section>
        <h2>Other metrics</h2>
        ${table({ kind: 'numbers', head: ['', 'all trials'], rows })}
      </section>`;
}

function allAndClean(summary: RunSummary, elects: boolean): Markup {
  const columns: readonly (readonly [string, TrialStatistics])[] = [
    [`all ${count(summary.trials)}`, summary],
    [`clean ${count(summary.clean)}`, summary.cleanOnly],
  ];
  const row = (name: string, of: (statistics: TrialStatistics) => Content) => [
    name,
    ...columns.map(([, statistics]) => of(statistics)),
  ];
  const rate = (of: TrialStatistics['splitVoteRate']) =>
    html`${of.value === null ? UNKNOWN : percent(of.value)} <span class="soft">${interval(of)}</span>`;
  return table({
    kind: 'numbers',
    caption: 'All trials and clean trials only',
    head: ['', ...columns.map(([name]) => name)],
    rows: [
      ...(elects
        ? [
            row('split-vote rate', ({ splitVoteRate }) => rate(splitVoteRate)),
            row('first-term split rate', ({ firstTermSplitRate }) => rate(firstTermSplitRate)),
          ]
        : []),
      row('downtime p50, ms', ({ downtimeMs }) => ms(downtimeMs.p50)),
      row('downtime p90, ms', ({ downtimeMs }) => ms(downtimeMs.p90)),
      row('downtime p99, ms', ({ downtimeMs }) => ms(downtimeMs.p99)),
      row('downtime mean, ms', ({ downtimeMs }) => ms(downtimeMs.mean)),
      row('terms used, mean', ({ termsUsed }) =>
        termsUsed.mean === null ? UNKNOWN : termsUsed.mean.toFixed(2),
      ),
      row('capped', ({ capped }) => count(capped)),
    ],
  });
}

/** "a; b; and c". */
function inARow(phrases: readonly string[]): string {
  return phrases
    .map((phrase, i) => (i > 0 && i === phrases.length - 1 ? `and ${phrase}` : phrase))
    .join('; ');
}
