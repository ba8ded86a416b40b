import type { Proportion } from '../../shared/basics/estimates';
import { count, percentTick } from '../../shared/basics/format';
import { nodeLetter } from '../../shared/basics/ids';
import { lead, text, type Tone } from '../../shared/blocks/blocks';
import { runBlocks, violationBlocks } from '../../shared/blocks/runBlocks';
import { durabilityOf } from '../../shared/experiment/chargedWrites';
import { crashOf, type Experiment } from '../../shared/experiment/experiment';
import { trialsInWords } from '../../shared/experiment/experimentKinds';
import { stretchOf } from '../../shared/experiment/stretching';
import { addedDelayOf } from '../../shared/predict/addedDelay';
import type { RunAgreement } from '../../shared/predict/agreement';
import { doubtOn } from '../../shared/predict/doubtfulTrials';
import type { RunCaveats } from '../../shared/predict/rateCaveats';
import type { RunSummary } from '../../shared/results/runStatistics';
import {
  isUndecidable,
  TARGET_CONFIDENCE,
  trialsToSettle,
  verdictOn,
  type TargetVerdict,
} from '../../shared/results/target';
import { winnersOf, type Winner } from '../../shared/results/wins';
import { blocksAsText } from './blockLines';
import { distributionLabel } from '../../shared/delays/distribution';
import { settingsLine } from '../../shared/results/runs/settingsLine';

/**
 * Returns a run summary as the object that `--json` prints, with its keys in a fixed order. Optional results, such as
 * `spurious`, `rejoin`, `clients` and `safety`, appear if the summary has them. Passing the experiment adds
 * `wins` if the nodes differ, `addedDelay` if measured, any `doubt`, and `fast`, `crash`, `durability`, `persist` and `stretch` in
 * fast mode.
 */
export function summaryAsJson(summary: RunSummary, experiment: Experiment | null = null): object {
  const addedDelay = experiment && addedDelayOf(experiment, summary);
  const doubt = experiment && doubtOn({ experiment, summary });
  const { min, p50, p90, p95, p99, max, mean } = summary.downtimeMs;
  const { split, preempted, refused, noQuorum, lost } = summary.failedTerms;
  const { startedOver = 0 } = summary;
  return {
    trials: summary.trials,
    clean: summary.clean,
    splitVoteRate: rateAsJson(summary.splitVoteRate),
    firstTermSplitRate: rateAsJson(summary.firstTermSplitRate),
    downtimeMs: { min, p50, p90, p95, p99, max, mean },
    termsUsed: { mean: summary.termsUsed.mean, max: summary.termsUsed.max },
    failedTerms: { split, preempted, refused, noQuorum, lost },
    ...winnersAsJson(experiment ? winnersOf(experiment, summary) : []),
    ...(summary.spurious && { spurious: summary.spurious }),
    ...(summary.rejoin && { rejoin: summary.rejoin }),
    ...(summary.oldLeader && { oldLeader: summary.oldLeader }),
    ...(summary.clients && { clients: summary.clients }),
    ...(experiment?.failure && { failure: experiment.failure }),
    ...(summary.availability && {
      availability: summary.availability.outcome,
      availabilityTrials: summary.availability.trials,
      shareWithoutCommits: summary.availability.shareWithoutCommits,
    }),
    ...(summary.calculatedSpuriousPerDay !== undefined && {
      calculatedSpuriousPerDay: summary.calculatedSpuriousPerDay,
    }),
    ...(summary.stallsObservedMs !== undefined && { stallsObservedMs: summary.stallsObservedMs }),
    ...(experiment?.fast === true && {
      fast: true,
      crash: crashOf(experiment),
      durability: durabilityOf(experiment),
      persist: distributionLabel(experiment.environment.persist),
      stretch: stretchOf(experiment).factor,
    }),
    ...(addedDelay && { addedDelay }),
    ...(doubt && { doubt }),
    ...(summary.unfinished !== undefined && { unfinished: summary.unfinished }),
    ...(startedOver > 0 && { startedOver }),
    ...(summary.skippedFaults && { skippedFaults: summary.skippedFaults }),
    ...(summary.safety && { safety: summary.safety }),
    runFolder: summary.runFolder,
  };
}

/** The verdict on `--target`, as `--json` prints it. */
interface Decision {
  readonly rate: number;
  readonly verdict: TargetVerdict;
  readonly confidence: number;
  readonly inWords: string;
}

const VERDICT_TONES: Readonly<Record<TargetVerdict, Tone>> = {
  met: 'good',
  missed: 'bad',
  undecided: 'warn',
};

export function decisionOn(splitVotes: Proportion, rate: number): Decision {
  const verdict = verdictOn(splitVotes, rate);
  const found = `The target of ${percentTick(rate)} split votes is ${verdict} at ${percentTick(TARGET_CONFIDENCE)} confidence (sequential test).`;
  const inWords = verdict === 'undecided' ? `${found} ${howToDecide(splitVotes, rate)}` : found;
  return { rate, verdict, confidence: TARGET_CONFIDENCE, inWords };
}

function howToDecide(splitVotes: Proportion, rate: number): string {
  if (isUndecidable(splitVotes, rate)) return 'Too many outcomes are unknown for more trials to help.';
  const needed = trialsToSettle(splitVotes, rate);
  return needed === Infinity
    ? 'The rate is too close to the target: change the settings or the target.'
    : `At this rate, a verdict takes about ${count(needed)} trials.`;
}

/** Formats a run summary for the terminal, with the comparison to the prediction and the target verdict if given. */
export function summaryAsText(
  summary: RunSummary,
  experiment: Experiment,
  agreement: RunAgreement | null = null,
  decision: Decision | null = null,
  caveats: RunCaveats = {},
): string {
  return blocksAsText([
    violationBlocks(summary),
    lead({ text: trialsInWords(experiment.kind, summary.trials), detail: settingsLine(experiment, summary) }),
    runBlocks({ experiment, summary, agreement, caveats }),
    decision && text(decision.inWords, VERDICT_TONES[decision.verdict]),
    text(summary.runFolder && `Saved to ${summary.runFolder}`),
  ]);
}

/** Returns the `wins` key of `--json`, by node letter, or no key if all nodes are alike. */
export function winnersAsJson(winners: readonly Winner[]): object {
  const shares = winners.map(({ node, share }) => [
    nodeLetter(node),
    { ...rateAsJson(share), won: share.successes, trials: share.n },
  ]);
  return winners.length === 0 ? {} : { wins: Object.fromEntries(shares) as object };
}

export function rateAsJson({
  value,
  low,
  high,
  unknown = 0,
}: Proportion): Omit<Proportion, 'successes' | 'n'> {
  return { value, low, high, ...(unknown > 0 && { unknown }) };
}
