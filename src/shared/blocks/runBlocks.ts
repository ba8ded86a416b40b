import type { QuantileInterval } from '../basics/estimates';
import { boundsInWords, capitalised, count, plural } from '../basics/format';
import { machineFacts } from '../delays/machineDelays';
import type { Experiment } from '../experiment/experiment';
import { skippedFaultsInWords } from '../experiment/skippedFaults';
import { addedDelayInWords, addedDelayOf } from '../predict/addedDelay';
import { adviceOnDifference, type Agreement, type RunAgreement, type Verdict } from '../predict/agreement';
import { disturbanceOf } from '../predict/doubtfulTrials';
import type { RunCaveats } from '../predict/rateCaveats';
import { remarksOnRun } from './machineRemarks';
import { predictedPercent } from '../predict/predictedRate';
import { cappedLoadInWords, caveatsInWords, judgedInWords } from '../predict/caveatWords';
import { whyNotCompared } from '../predict/unpredicted';
import { FAILED_TERM_IN_WORDS, FAILED_TERM_CLASSES } from '../results/failedTerms';
import { whyNoRate } from '../results/headlineRate';
import { surprisesIn } from '../results/surprises';
import { furtherMetricsOf } from '../results/metrics';
import { missedPrecisionInWords } from '../results/missedPrecision';
import {
  DOWNTIME_QUANTILES,
  startedOverInWords,
  unfinishedInWords,
  type DowntimeQuantiles,
  type RunSummary,
} from '../results/runStatistics';
import { unknownOutcomesInWords } from '../results/unknownOutcomes';
import { whoWins } from '../results/whoWins';
import { nodesDiffer } from '../results/wins';
import { availabilityCell } from './failureBlocks';
import { winRows } from './winBlocks';
import { runSafetyInWords, violationInWords } from '../safety/safetyReport';
import {
  blocksOf,
  facts,
  numbers,
  section,
  text,
  type Block,
  type Cell,
  type Tone,
  type Value,
} from './blocks';
import { withheldVotesWarning } from '../cluster/withheldVotes';
import { settingsOf } from '../experiment/liveSettings';
import { decimal, NOT_KNOWN, rateCell, readingCell } from './cells';

interface RunResult {
  readonly experiment: Experiment;
  readonly summary: RunSummary;
  readonly agreement: RunAgreement | null;
  readonly caveats?: RunCaveats;
  /** The 95% confidence intervals of the downtime quantiles. Defaults to `summary.downtimeIntervals`. */
  readonly intervals?: Partial<Record<keyof DowntimeQuantiles, QuantileInterval | null>>;
}

const NOT_IN_CSV: Value = { ...NOT_KNOWN, detail: 'not in the compact CSV' };
const TONES: Readonly<Record<Verdict, Tone>> = { agrees: 'good', differs: 'warn', 'too-few': 'soft' };

/** Builds the line that states a safety violation. Every result puts it first, above `runBlocks` and any heading. */
export function violationBlocks({ safety }: RunSummary): Block[] {
  return text(violationInWords(safety), 'bad');
}

export function runBlocks(run: RunResult): Block[] {
  return blocksOf(
    withheldVotesBlocks(run),
    runFacts(run),
    warningBlocks(run),
    caveatBlocks(run.experiment, run.summary),
    downtimeTable(run),
    closingBlocks(run),
  );
}

/** Builds `runBlocks` in two parts for a report: the warnings and the table for its first page, and then the rest. */
export function reportedRunBlocks(run: RunResult): { readonly opening: Block[]; readonly rest: Block[] } {
  return {
    opening: blocksOf(withheldVotesBlocks(run), warningBlocks(run), downtimeTable(run)),
    rest: blocksOf(runFacts(run), caveatBlocks(run.experiment, run.summary), closingBlocks(run)),
  };
}

function withheldVotesBlocks({ experiment }: RunResult): Block[] {
  return text(withheldVotesWarning(settingsOf(experiment), experiment.conditions.down), 'warn');
}

function warningBlocks({ experiment, summary, caveats = {} }: RunResult): Block[] {
  return blocksOf(
    text(judgedInWords(caveats, experiment.cluster), caveats.keepsLeader ? 'soft' : 'warn'),
    text(caveatsInWords(caveats, experiment.cluster), 'warn'),
    text(disturbanceOf({ experiment, summary }), 'warn'),
    text(missedPrecisionInWords(experiment.precision, summary), 'warn'),
    text(unfinishedInWords(summary), 'warn'),
  );
}

function closingBlocks({ experiment, summary, agreement }: RunResult): Block[] {
  const { trials, clean, capped, safety, unfinished = 0 } = summary;
  const of = (some: number) => `${count(some)} of ${plural(trials, 'trial')}`;
  return blocksOf(
    agreement === null ? text(whyNotCompared(experiment)) : agreementSection(agreement),
    agreement && text(cappedLoadInWords({ ...experiment.cluster, system: experiment.system }), 'soft'),
    text([
      clean === trials
        ? null
        : `${of(trials - clean)} were contaminated by a late timer, write, message or fault.`,
      startedOverInWords(summary),
      capped === 0
        ? null
        : `${of(capped)} reached the time cap${unfinished > 0 ? ' or were cut off,' : ''} and have no downtime value.`,
      safety === undefined ? null : `Safety checks: ${runSafetyInWords(safety)}.`,
    ]),
  );
}

/** Builds caveats on a result: unknown outcomes, skipped faults, and effects of settings, the machine or fast mode. */
export function caveatBlocks(experiment: Experiment | null, summary: RunSummary): Block[] {
  return blocksOf(
    experiment && text(surprisesIn([{ experiment, summary }])),
    text(unknownOutcomesInWords(summary.splitVoteRate), 'warn'),
    text(skippedFaultsInWords(summary), 'warn'),
    experiment && text(remarksOnRun(experiment, summary)),
  );
}

function runFacts({ experiment, summary, agreement }: RunResult): Block | null {
  const { splitVoteRate, firstTermSplitRate, failedTerms, termsUsed } = summary;
  const whyNot = whyNoRate(experiment.kind, summary);
  const predicted = agreement?.predicted.splitVoteRate ?? null;
  const added = addedDelayOf(experiment, summary);
  const beside =
    predicted === null ? [] : [`predicted ${predictedPercent(predicted, agreement?.predicted.elections)}`];
  const failed = FAILED_TERM_CLASSES.flatMap((why) =>
    failedTerms[why] === null ? [] : `${count(failedTerms[why])} ${FAILED_TERM_IN_WORDS[why].name}`,
  );
  const isCompact = failed.length === 0;
  const further = furtherMetricsOf(experiment).flatMap((metric): (readonly [Cell, Cell])[] => {
    const reading = metric.read(summary);
    const details = reading === null ? [] : (metric.details?.(summary, experiment) ?? []);
    return [
      [{ text: capitalised(metric.name), tip: metric.about }, readingCell(metric, reading)],
      ...details.map(([name, words]) => [{ text: name, isMinor: true }, words] as const),
    ];
  });
  const availability = availabilityCell(summary);
  return facts([
    availability && ['Availability', availability],
    isCompact && experiment.failure !== undefined && ['Availability', NOT_IN_CSV],
    [
      'Split-vote rate',
      whyNot === null ? rateCell(splitVoteRate, ...beside) : { ...NOT_KNOWN, detail: whyNot },
    ],
    whyNot === null && ['First-term split rate', isCompact ? NOT_IN_CSV : rateCell(firstTermSplitRate)],
    isCompact && whyNot === null && nodesDiffer(experiment) && ['Who wins', NOT_IN_CSV],
    ...winRows(whyNot === null ? whoWins(experiment, summary) : null),
    ...winRows(whoWins(experiment, agreement?.predicted ?? {}, { isPredicted: true }), 'Predicted to win'),
    added && ['Added by this machine', addedDelayInWords(added)],
    ['Failed terms', isCompact ? NOT_IN_CSV : failed.join(' · ')],
    ['Terms used', `mean ${decimal(termsUsed.mean, 2)} · max ${decimal(termsUsed.max, 0)}`],
    ...further,
  ]);
}

/** The header of a table whose rows come from `quantileRow`. */
export const QUANTILE_HEAD = ['Downtime, ms', ...DOWNTIME_QUANTILES];

export function quantileRow(name: string, downtimeMs: DowntimeQuantiles): string[] {
  return [name, ...DOWNTIME_QUANTILES.map((quantile) => decimal(downtimeMs[quantile]))];
}

function downtimeTable({ summary, agreement, intervals = summary.downtimeIntervals }: RunResult): Block {
  const { trials, clean, cleanOnly, clients } = summary;
  const bounds = DOWNTIME_QUANTILES.map((name): Value => {
    const interval = intervals[name];
    return { text: interval ? (boundsInWords(interval, decimal) ?? '') : '', tone: 'soft' };
  });
  // Omit the predicted minimum and maximum: extremes depend on the number of trials, so they are not comparable.
  const predicted = DOWNTIME_QUANTILES.map((name) =>
    name === 'min' || name === 'max' ? '' : decimal(agreement?.predicted.downtimeMs[name] ?? null),
  );
  return numbers(QUANTILE_HEAD, [
    quantileRow(`all ${count(trials)}`, summary.downtimeMs),
    bounds.some((cell) => cell.text !== '') && ['95% CI', ...bounds],
    clean < trials && quantileRow(`clean ${count(clean)}`, cleanOnly.downtimeMs),
    clients !== undefined && quantileRow('for clients', clients.downtimeMs),
    agreement !== null && ['predicted', ...predicted],
  ]);
}

export function agreementSection(agreement: RunAgreement): Block | null {
  const { all, clean, machine, withMachine } = agreement;
  const measured = machineFacts(machine).map(([what, ms]) => `${what} ${decimal(ms, 2)} ms`);
  const rows = (which: string, { verdict, downtimeInWords, splitVoteRate, splitVotesInWords }: Agreement) =>
    [
      [`Downtime${which}`, { text: downtimeInWords, tone: TONES[verdict] }],
      [`Split votes${which}`, { text: splitVotesInWords, tone: TONES[splitVoteRate.verdict] }],
    ] as const;
  return section(
    {
      text: 'Compared with the model',
      detail: [
        `${count(withMachine.elections)} simulated elections with the machine’s delays`,
        ...measured,
      ].join(' · '),
    },
    facts(
      clean.trials === all.trials
        ? rows('', all)
        : [...rows(`, clean ${count(clean.trials)}`, clean), ...rows(`, all ${count(all.trials)}`, all)],
    ),
    text(bothPredictionsInWords(agreement), 'soft'),
    text(adviceOnDifference(agreement)),
  );
}

/** Says how the two predicted split-vote rates of a run differ, or returns null if they read the same. */
function bothPredictionsInWords({ predicted, all }: RunAgreement): string | null {
  const withMachine = all.splitVoteRate.predicted;
  if (predicted.splitVoteRate === null || withMachine === null) return null;
  const [alone, here] = [
    predictedPercent(predicted.splitVoteRate, predicted.elections),
    predictedPercent(withMachine),
  ];
  return alone === here
    ? null
    : `The predicted ${alone} is for the settings alone. The model’s ${here} here is another sample, which also has this machine’s delays.`;
}
