import { count, plural, threeDigits } from '../../shared/basics/format';
import { blocksOf, figure, section, table, text, type Block, type Cell } from '../../shared/blocks/blocks';
import { decimal, NOT_KNOWN, rateCell } from '../../shared/blocks/cells';
import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS, trialsInWords } from '../../shared/experiment/experimentKinds';
import { downtimeFigure } from '../../shared/figures/downtimeFigure';
import { splitRateFigure } from '../../shared/figures/splitRateFigure';
import { termsUsedFigure } from '../../shared/figures/termsUsedFigure';
import { trialsFigure } from '../../shared/figures/trialsFigure';
import { predictedPercent } from '../../shared/predict/predictedRate';
import { FAILED_TERM_CLASSES, FAILED_TERM_IN_WORDS } from '../../shared/results/failedTerms';
import type { TrialStatistics } from '../../shared/results/runStatistics';
import { SYSTEMS } from '../../shared/systems';
import { stretchOf } from '../../shared/experiment/stretching';
import { hostingFor } from '../processes/hosting';
import { experimentSetup } from '../trial/trialContext';
import type { RunReport } from './runReport';

export function downtimeBlocks({ summary, downtime, agreement, file }: RunReport): Block[] {
  const { spread, bandHalfWidth, beyond } = downtime;
  const name = file.experiment.engine === 'simulation' ? 'simulated' : 'measured';
  return blocksOf(
    figure(
      downtimeFigure({
        name,
        tested: file,
        spread,
        bandHalfWidth,
        predictedMs: agreement?.predicted.downtimesMs ?? [],
      }),
      `Downtime of ${trialsInWords(file.experiment.kind, summary.trials)}. Bars: trials; line: the fraction of trials that had recovered by this time, in a band that contains the whole true curve with 95% confidence.`,
      agreement !== null && `Dashed: ${count(agreement.predicted.elections)} simulated elections.`,
      beyond > 0 &&
        `The bars leave out the slowest ${plural(beyond, 'trial')}, up to ${decimal(spread.steps.at(-1)?.x ?? null)} ms.`,
    ),
    summary.capped > 0 &&
      text(
        'A capped trial is only known to be longer than the cap. A quantile among such trials is n/a, and so is the mean.',
        'soft',
      ),
  );
}

export function splitVotesSection({ file, summary, rates, theory, agreement }: RunReport): Block | null {
  const predicted = theory?.splitProbability ?? null;
  const { splitVoteRate: simulated = null, elections } = agreement?.predicted ?? {};
  return section(
    'Split votes',
    figure(
      splitRateFigure({
        name: 'rate so far, 95% CI',
        tested: file,
        rates,
        trials: summary.trials,
        predicted,
        predictedName: 'theory',
      }),
      'The split-vote rate after each trial, with its 95% CI.',
      predicted !== null &&
        `Dashed: the theoretical probability of a split vote per term, ${predictedPercent(predicted)}. Compare it with the first-term split rate.`,
      predicted !== null &&
        simulated !== null &&
        `It comes from a formula with the assumptions below. The predicted ${predictedPercent(simulated, elections)} comes from simulating this run’s settings, and counts split votes in any term.`,
    ),
    theory && text(`Theory (Ongaro’s thesis, chapter 9) assumes ${theory.assumptions.join('; ')}.`, 'soft'),
  );
}

export function termsSection({ summary, termsUsed, moreTerms }: RunReport): Block | null {
  return section(
    'Terms',
    termsUsed.length > 0 &&
      figure(
        termsUsedFigure(termsUsed),
        'Terms per trial until a new leader was elected. Whiskers: 95% CIs.',
        moreTerms > 0 && `${plural(moreTerms, 'trial')} used more terms than are shown.`,
      ),
    table(
      ['Class', 'Terms', 'Why it failed'],
      FAILED_TERM_CLASSES.map((why) => {
        const { name, meaning } = FAILED_TERM_IN_WORDS[why];
        const terms = summary.failedTerms[why];
        return [name, terms === null ? NOT_KNOWN : count(terms), { text: meaning, tone: 'soft' }];
      }),
      'Failed terms: those that had a candidate but elected no leader',
    ),
  );
}

/** Builds the "Timer accuracy" section: what makes a trial clean in this run, and the clean trials' results. */
export function cleanTrialsSection({ file: { experiment }, summary, shownTrials }: RunReport): Block | null {
  const { trials, clean, cleanOnly } = summary;
  const { observes, elects } = KIND_TRAITS[experiment.kind];
  const row = (name: string, of: (statistics: TrialStatistics) => Cell) => [name, of(summary), of(cleanOnly)];
  return section(
    'Timer accuracy',
    text(
      `${contaminationInWords(experiment)} ${count(clean)} of ${plural(trials, 'trial')} ${clean === 1 ? 'is' : 'are'} clean. Nothing was dropped.`,
    ),
    !observes &&
      figure(
        trialsFigure(shownTrials),
        shownTrials.length < trials
          ? `${count(shownTrials.length)} of ${count(trials)} trials, evenly sampled, in order.`
          : 'Every trial, in order.',
        'Drift or temporary interference on the machine shows up here.',
      ),
    clean < trials &&
      table(
        ['', `all ${count(trials)}`, `clean ${count(clean)}`],
        [
          elects && row('Split-vote rate', ({ splitVoteRate }) => rateCell(splitVoteRate)),
          elects && row('First-term split rate', ({ firstTermSplitRate }) => rateCell(firstTermSplitRate)),
          row('Terms used, mean', ({ termsUsed }) => decimal(termsUsed.mean, 2)),
          row('Capped', ({ capped }) => count(capped)),
        ],
        'All trials and clean trials only',
      ),
  );
}

function contaminationInWords(experiment: Experiment): string {
  const { engine, system } = experiment;
  if (engine === 'simulation')
    return 'In virtual time a timer is late only by the timer noise or tick in the settings.';
  if (system !== undefined)
    return `${SYSTEMS[system].name} does not report how late its timers are, so every trial counts as clean.`;
  const absorbedMs =
    experiment.fast === true ? stretchOf(experiment).clusterMs(hostingFor([experiment]).absorbedMs) : 0;
  const { contaminationThresholdMs, slowWriteMs } = experimentSetup(experiment, absorbedMs);
  const absorbed =
    absorbedMs === 0 ? '' : `, plus ${threeDigits(absorbedMs)} ms that the latency absorbs in fast mode`;
  return [
    'Timers that fire late look like simultaneous timeouts, which cause split votes.',
    `A trial is contaminated when a relevant timer, or the crash itself, was late by more than ${threeDigits(contaminationThresholdMs)} ms:`,
    `the smaller of the one-way latency and a twentieth of the range width, but at least 0.25 ms${absorbed}.`,
    `It is also contaminated when writing a term and vote took more than ${threeDigits(slowWriteMs)} ms.`,
  ].join(' ');
}
