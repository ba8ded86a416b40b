import type { ClusterSettings } from '../../../shared/cluster/settings';
import { KIND_TRAITS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { judgeRanges } from '../../../shared/predict/measuredRanges';
import { areRivals, designBeside, hasDesign, sameCurve, sameDesign } from '../../../shared/pools/design';
import { verdictOnDesigns } from '../../../shared/pools/designVerdict';
import type { JudgedDesign } from '../../../shared/pools/hardwareWords';
import { wayOf, type Pool } from '../../../shared/pools/pool';
import { comparablePools, judgedRange } from '../../../shared/pools/rangeRows';
import type { Forecast } from '../../../shared/predict/forecast';
import type { Goals } from '../../../shared/predict/goals';
import type { Stability } from '../../../shared/predict/stability';
import { verdictOn } from '../../../shared/results/target';
import { judgedIn, trustedWinner, type Verdict } from '../../../shared/verdict/verdict';
import { predictedRange, type LiveRecommendation } from './recommendation';

/** The inputs of the Live screen's verdict: the settings, recommendation and trials of its cluster without faults. */
export interface Evidence {
  readonly current: ClusterSettings;
  readonly kind: ExperimentKind;
  readonly goals: Goals;
  /** The recommendation for the current design, or null if there is none or it is pending. */
  readonly recommendation: LiveRecommendation | null;
  readonly isPending: boolean;
  /** Whether the current design has no leader to crash, so that it cannot be measured. */
  readonly isLeaderless?: boolean;
  /** The recommended settings or, while they are pending after a change of the range, the previous ones. */
  readonly recommended: ClusterSettings | null;
  /** The predicted median downtime of `recommended`, or null. */
  readonly recommendedP50Ms: number | null;
  /** The designs of the offered changes. */
  readonly offered: readonly ClusterSettings[];
  /** The finished pools of all designs without faults, newest first. */
  readonly pools: readonly Pool[];
  /** Whether a new measurement would join a pool. */
  readonly isOwn: (pool: Pool) => boolean;
  /** Returns undefined while the stability is being calculated. */
  readonly stabilityOf: (settings: ClusterSettings) => Stability | undefined;
  /** Returns undefined while there is no prediction for a pool. */
  readonly forecastOf: (pool: Pool) => Forecast | undefined;
  readonly isForecastPending?: boolean;
}

/** The main action. */
type Step = 'decideTarget' | 'compare' | 'measure' | 'measureMore' | 'use' | 'export';

export interface Judgement {
  readonly step: Step;
  /** The pools on the current hardware that can be compared with each other. */
  readonly compared: readonly Pool[];
  /** The figures of `compared`, or none until all are known. */
  readonly judged: readonly JudgedDesign[];
  /** The verdict of the measurements, or null while the prediction is shown instead. */
  readonly verdict: Verdict<JudgedDesign> | null;
  /** A measured range that is better than the prediction for the recommended one, if that is not measured. */
  readonly overruling: JudgedDesign | undefined;
  /** The one design that the screen advises, or null if there is none yet. It has the current hardware. */
  readonly advised: ClusterSettings | null;
  /** The advised design with its measured figures, if it has any. */
  readonly own: JudgedDesign | undefined;
  /** The designs with other hardware that were measured in the same way as `own`. */
  readonly others: readonly JudgedDesign[];
}

export function poolOf(design: ClusterSettings | null, among: readonly Pool[]): Pool | undefined {
  return among.find((pool) => design !== null && hasDesign(pool, design));
}

/** Decides which design the Live screen advises, on what grounds, and what the user should do next. */
export function judge(evidence: Evidence): Judgement {
  const { current, recommended, isPending, pools } = evidence;
  const rivals = pools.filter((pool) => areRivals(designBeside(pool, current), current));
  const compared = comparablePools(rivals, evidence.isOwn);
  const judged = judgedDesigns(compared, evidence);
  // Stored runs arrive before the first prediction, which can overturn their verdict.
  const isEarly = isPending && recommended === null;
  const subjects = {
    currentId: poolOf(current, compared)?.id,
    recommendedId: poolOf(recommended, compared)?.id,
    recommendedP50Ms: evidence.recommendedP50Ms,
  };
  const otherPools = pools.filter((pool) => !rivals.includes(pool));
  const beside = [
    ...otherPools.map((pool) => ({ settings: designBeside(pool, current), experiment: pool.experiment })),
    ...evidence.offered.map((settings) => ({ settings })),
  ];
  const reached = isEarly ? null : verdictOnDesigns(judged, subjects, beside);
  // A verdict that has no design with the current switches would pass for one on them.
  const measured =
    reached && judgedIn(reached).some(({ settings }) => sameCurve(settings, current)) ? reached : null;
  const known = { rivals, compared, judged, measured };
  const overruling = overrulingRange(evidence, known);
  const predictedStep = stepByPrediction(evidence, known, overruling !== undefined);
  const step = predictedStep ?? stepByMeasurement(evidence, known);

  const isPredicted = predictedStep === 'decideTarget' || (predictedStep === 'compare' && !isPending);
  const verdict = isPredicted || measured?.winner === undefined ? null : measured;
  const advised = ((verdict && trustedWinner(verdict)) ?? overruling)?.settings ?? recommended;
  const ownPool = poolOf(advised, compared);
  const own = judged.find(({ id }) => id === ownPool?.id);
  const others = judgedDesigns(
    otherPools.filter((pool) => ownPool && wayOf(pool) === wayOf(ownPool)),
    evidence,
  );
  return { step, compared, judged, verdict, overruling, advised, own, others };
}

interface Known {
  /** The pools on the current hardware, of any method. */
  readonly rivals: readonly Pool[];
  readonly compared: readonly Pool[];
  readonly judged: readonly JudgedDesign[];
  readonly measured: Verdict<JudgedDesign> | null;
}

/** Returns the pools with their figures, or none until all are known that decide their stability and a downtime goal. */
function judgedDesigns(pools: readonly Pool[], evidence: Evidence): JudgedDesign[] {
  const { current, stabilityOf, forecastOf, isForecastPending = false, goals } = evidence;
  const known = pools.flatMap((pool) => {
    const settings = designBeside(pool, current);
    const stability = stabilityOf(settings);
    const { usual, forGoal } = forecastOf(pool) ?? {};
    const awaitsForecast = goals.p99DowntimeMs !== null && forGoal === undefined && isForecastPending;
    if (stability === undefined || awaitsForecast) return [];
    return {
      ...judgedRange(pool, { ...stability, predictedP99Ms: usual?.p99DowntimeMs, forGoal }, goals),
      settings,
      experiment: pool.experiment,
    };
  });
  return known.length === pools.length ? known : [];
}

const hasP99 = ({ summary }: Pool): boolean => summary.downtimeMs.p99 !== null;

/** Whether a design has enough trials to be judged. */
function isMeasured(design: ClusterSettings, { compared, measured }: Known, among = compared): boolean {
  return among.some(
    (pool) =>
      hasDesign(pool, design) && (hasP99(pool) || measured?.losers.some(({ range }) => range.id === pool.id)),
  );
}

function isCurrentMeasured({ current }: Evidence, known: Known): boolean {
  // Measure could not add the current design to a verdict on trials of another method, so any method counts then.
  return isMeasured(current, known, known.measured === null ? known.compared : known.rivals);
}

function overrulingRange(
  { current, recommendation, goals }: Evidence,
  known: Known,
): JudgedDesign | undefined {
  if (recommendation === null || isMeasured(recommendation.settings, known)) return undefined;
  const predicted = predictedRange(recommendation, goals);
  const trusted = known.judged.filter(({ settings, doubt }) => sameCurve(settings, current) && !doubt);
  return judgeRanges(trusted).best.find((range) =>
    judgeRanges([predicted, range]).losers.some((loser) => loser.range === predicted),
  );
}

/** Whether the recommended range is predicted to meet a target that no measurement has decided yet. */
function isTargetOpen({ current, recommendation, goals }: Evidence, { judged, compared }: Known): boolean {
  const target = goals.splitVotes;
  if (target === null || recommendation === null || recommendation.outlook.splitVotes > target) return false;
  const onCurve = judged.filter(({ settings }) =>
    [current, recommendation.settings].some((one) => sameCurve(settings, one)),
  );
  if (onCurve.some(({ missed = [], risk }) => missed.length === 0 && risk === null)) return false;
  const counts = poolOf(recommendation.settings, compared)?.summary.splitVoteRate;
  return counts === undefined || verdictOn(counts, target) === 'undecided';
}

/**
 * Whether an offered change is still to be measured. Once the current design has been weighed against other switches,
 * the offers that follow from it are a new question, and do not displace the export.
 */
function isOfferOpen({ current, kind, offered, pools }: Evidence, { compared }: Known): boolean {
  const isOnCurveOf = (design: ClusterSettings) => (pool: Pool) =>
    hasP99(pool) && sameCurve(designBeside(pool, design), design);
  const isWeighed =
    compared.some(isOnCurveOf(current)) && !compared.filter(hasP99).every(isOnCurveOf(current));
  return kind === 'leader-crash' && !isWeighed && offered.some((design) => !pools.some(isOnCurveOf(design)));
}

/** Returns the step that the recommendation calls for, or null if the measurements decide. */
function stepByPrediction(evidence: Evidence, known: Known, isOverruled: boolean): Step | null {
  const { current, kind, recommendation, isPending } = evidence;
  if (!KIND_TRAITS[kind].elects) return 'measure';
  const rival = recommendation?.settings ?? current;
  const isOther = !sameDesign(rival, current);
  if (evidence.isLeaderless === true && isOther) return 'use';
  if (kind !== 'leader-crash') return null;
  if (isTargetOpen(evidence, known)) return 'decideTarget';
  if (isPending && !(isCurrentMeasured(evidence, known) && known.measured !== null)) return 'compare';
  return isOther && !isMeasured(rival, known) && !isOverruled ? 'compare' : null;
}

function stepByMeasurement(evidence: Evidence, known: Known): Step {
  const { current, kind } = evidence;
  const { compared, measured } = known;
  const mayCompare = isOfferOpen(evidence, known) && evidence.isLeaderless !== true;
  if (!isCurrentMeasured(evidence, known)) return mayCompare ? 'compare' : 'measure';
  const id = poolOf(current, compared)?.id ?? '';
  const { best = [], reason } = measured ?? {};
  const winner = measured && trustedWinner(measured);
  const mayDecide = reason?.kind === 'alike' || reason?.kind === 'undecided';
  if (mayDecide && best.some((tied) => tied.id === id) && tiedWith(evidence, measured).length > 0)
    return kind === 'leader-crash' ? 'measureMore' : 'measure';
  if (winner && winner.id !== id) return 'use';
  return mayCompare ? 'compare' : 'export';
}

/**
 * Returns the tied designs that more trials may tell from the current one: other ranges, and offered changes. A switch
 * that is not offered is predicted to make no clear difference.
 */
export function tiedWith(
  { current, recommended, offered }: Evidence,
  verdict: Verdict<JudgedDesign> | null,
): ClusterSettings[] {
  return (verdict?.best ?? [])
    .map(({ settings }) => settings)
    .filter(
      (design) =>
        !sameDesign(design, current) &&
        [current, recommended ?? current, ...offered].some((one) => sameCurve(design, one)),
    );
}
