import type { ClusterSettings } from '../../../shared/cluster/settings';
import { KIND_TRAITS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { settingsOf } from '../../../shared/experiment/liveSettings';
import {
  bestMeasured,
  chosenRange,
  chosenWithoutTraits,
  confirmedAgainst,
  isTradeOff,
  judgeRanges,
  type JudgedRange,
  type RangesVerdict,
} from '../../../shared/predict/measuredRanges';
import type { Pool } from '../../../shared/pools/pool';
import { comparablePools, judgedRange, standingIn } from '../../../shared/pools/rangeRows';
import { sameTimeouts } from '../../../shared/pools/setup';
import { withTimeouts } from '../../../shared/predict/advice';
import type { Forecast } from '../../../shared/predict/forecast';
import type { Stability } from '../../../shared/predict/stability';
import type { WithoutTraits } from '../../../shared/predict/unstatedTraits';
import { verdictOn } from '../../../shared/results/target';
import { predictedRange, type LiveRecommendation } from './recommendation';

/** The inputs of the Live screen's verdict: the settings, recommendation and trials of its cluster without faults. */
export interface Evidence {
  readonly current: ClusterSettings;
  readonly kind: ExperimentKind;
  /** The highest acceptable split-vote rate, or null. */
  readonly target: number | null;
  /** The recommendation for the current range, or null if there is none or it is pending. */
  readonly recommendation: LiveRecommendation | null;
  readonly isPending: boolean;
  /** Whether the current range has no leader to crash, so that it cannot be measured. */
  readonly isLeaderless?: boolean;
  /** The recommended settings or, while they are pending after a change of the range, the previous ones. */
  readonly recommended: ClusterSettings | null;
  /** The predicted median downtime of `recommended`, or null. */
  readonly recommendedP50Ms: number | null;
  /** The finished pools without faults, newest first. */
  readonly pools: readonly Pool[];
  /** Whether a new measurement would join a pool. */
  readonly isOwn: (pool: Pool) => boolean;
  /** Returns undefined while the stability is being calculated. */
  readonly stabilityOf: (settings: ClusterSettings) => Stability | undefined;
  /** Returns undefined while there is no prediction for a pool. */
  readonly forecastOf: (pool: Pool) => Forecast | undefined;
}

/** The main action. */
export type Step = 'decideTarget' | 'compare' | 'measure' | 'measureMore' | 'use' | 'export';

export interface Judgement {
  readonly step: Step;
  /** The pools that can be compared with each other. */
  readonly compared: readonly Pool[];
  /** The verdict of the measurements, or null while the prediction is shown instead. */
  readonly verdict: (RangesVerdict & { readonly chosen: JudgedRange }) | null;
  /** The range that ties with the recommended one, if the measurements confirm the latter. */
  readonly confirmedAgainst: JudgedRange | undefined;
  /** A measured range that is better than the prediction for the recommended one, if that is not measured. */
  readonly overruling: JudgedRange | undefined;
  /** The one range that the screen advises, or null if there is none yet. */
  readonly advised: ClusterSettings | null;
  /** The measured range that `verdict` would choose without the unstated traits, if they matter. */
  readonly withoutTraits: WithoutTraits | null;
}

export function poolAt(settings: ClusterSettings | null, among: readonly Pool[]): Pool | undefined {
  return among.find(({ experiment }) => settings !== null && sameTimeouts(experiment.cluster, settings));
}

/** Decides which range the Live screen advises, on what grounds, and what the user should do next. */
export function judge(evidence: Evidence): Judgement {
  const { current, recommended, isPending } = evidence;
  const compared = comparablePools(evidence.pools, evidence.isOwn);
  const judged = judgedRanges(compared, evidence);
  // Stored runs arrive before the first prediction, which can overturn their verdict.
  const measured = isPending && recommended === null ? null : bestMeasured(judged);
  const preferredIds = [recommended, current].map((settings) => poolAt(settings, compared)?.id);
  const chosen = measured === null ? undefined : chosenRange(measured, preferredIds);
  const predictedP50Ms = chosen?.id === preferredIds[0] ? evidence.recommendedP50Ms : null;
  const confirmed =
    measured && chosen && predictedP50Ms !== null
      ? confirmedAgainst(measured, chosen, predictedP50Ms)
      : undefined;
  const known = { compared, judged, measured, chosen, isConfirmed: confirmed !== undefined };
  const overruling = overrulingRange(evidence, known);
  const step = stepOf(evidence, known, overruling !== undefined);

  const isPredicted = step === 'decideTarget' || (step === 'compare' && !isPending);
  const verdict = isPredicted || measured === null || chosen === undefined ? null : { ...measured, chosen };
  const best = verdict?.chosen ?? overruling;
  const advised = best === undefined ? recommended : withTimeouts(current, best.timeouts);
  const withoutTraits = verdict && chosenWithoutTraits(judged, preferredIds);
  return { step, compared, verdict, confirmedAgainst: confirmed, overruling, advised, withoutTraits };
}

interface Known {
  readonly compared: readonly Pool[];
  readonly judged: readonly JudgedRange[];
  readonly measured: RangesVerdict | null;
  readonly chosen: JudgedRange | undefined;
  readonly isConfirmed: boolean;
}

/** Returns the pools with their figures, or none until the stability of all is known. */
function judgedRanges(pools: readonly Pool[], { stabilityOf, forecastOf, target }: Evidence): JudgedRange[] {
  const known = pools.flatMap((pool) => {
    const stability = stabilityOf(settingsOf(pool.experiment));
    const predictedP99Ms = forecastOf(pool)?.usual?.p99DowntimeMs;
    return stability === undefined ? [] : judgedRange(pool, { ...stability, predictedP99Ms }, target);
  });
  return known.length === pools.length ? known : [];
}

/** Whether a range has enough trials to be judged. */
function isMeasured(settings: ClusterSettings, { compared, measured }: Known, among = compared): boolean {
  return among.some(
    ({ id, experiment, summary }) =>
      sameTimeouts(experiment.cluster, settings) &&
      (summary.downtimeMs.p99 !== null || standingIn(measured, id) === 'loses'),
  );
}

function overrulingRange({ recommendation, target }: Evidence, known: Known): JudgedRange | undefined {
  if (recommendation === null || isMeasured(recommendation.settings, known)) return undefined;
  const predicted = predictedRange(recommendation, target);
  return judgeRanges(known.judged).best.find((range) =>
    judgeRanges([predicted, range]).losers.some((loser) => loser.range === predicted),
  );
}

/** Whether the recommended range is predicted to meet a target that no measurement has decided yet. */
function isTargetOpen({ recommendation, target }: Evidence, { judged, compared }: Known): boolean {
  if (target === null || recommendation === null || recommendation.outlook.splitVotes > target) return false;
  if (judged.some(({ lacksTarget, risk }) => !lacksTarget && risk === null)) return false;
  const counts = poolAt(recommendation.settings, compared)?.summary.splitVoteRate;
  return counts === undefined || verdictOn(counts, target) === 'undecided';
}

function stepOf(evidence: Evidence, known: Known, isOverruled: boolean): Step {
  const { current, kind, recommendation, isPending } = evidence;
  const { compared, measured, chosen, isConfirmed } = known;
  if (!KIND_TRAITS[kind].elects) return 'measure';
  if (evidence.isLeaderless === true && !sameTimeouts(recommendation?.settings ?? current, current))
    return 'use';
  // Measure could not add the current range to a verdict on trials of another method, so any method counts then.
  const isCurrentMeasured = isMeasured(current, known, measured === null ? compared : evidence.pools);
  if (kind === 'leader-crash') {
    if (isTargetOpen(evidence, known)) return 'decideTarget';
    if (isPending && !(isCurrentMeasured && measured !== null)) return 'compare';
    const rival = recommendation?.settings ?? current;
    if (!sameTimeouts(rival, current) && !isMeasured(rival, known) && !isOverruled) return 'compare';
  }
  if (!isCurrentMeasured) return 'measure';
  const id = poolAt(current, compared)?.id ?? '';
  if (standingIn(measured, id) === 'tied' && !isTradeOff(measured) && !isConfirmed)
    return kind === 'leader-crash' ? 'measureMore' : 'measure';
  return chosen === undefined || chosen.id === id ? 'export' : 'use';
}
