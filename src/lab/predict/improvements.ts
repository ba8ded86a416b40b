import { MAX_NODES } from '../../shared/basics/ids';
import { siteOf } from '../../shared/delays/places';
import { isSlowDisk } from '../../shared/delays/slowDisk';
import { ASSUMED_WRITE } from '../../shared/experiment/chargedWrites';
import {
  GOAL_NAMES,
  goalsInForce,
  meets,
  timeoutsOf,
  type AdvicePoint,
  type Change,
  type GoalName,
  type Improvement,
} from '../../shared/predict/advice';
import type { RangeQuestion } from '../../shared/predict/adviceInputs';
import type { CauseName } from '../../shared/predict/causes';
import type { ClusterDescription } from '../../shared/predict/description';
import { withChange, type WhatHelps } from '../../shared/predict/improvement';
import { isSameMinAndHeartbeat } from '../../shared/predict/sameSetting';
import { isWorthChanging, splitsClearlyLess, type ComparedRange } from '../../shared/results/rangeRule';
import { USUAL_SAMPLE } from './predictedCrashes';
import type { RangeModel } from './rangeModel';
import { FINE, MEDIUM, type RangeEstimate } from './rangeSample';
import { chooseRange, rangeModel, uncachedModel } from './recommendRange';
import { causesOf } from './removedInputs';
import type { SampleSize } from './sampleSize';
import { withShownFigures } from './shownFigures';

/**
 * This file tries single changes to a cluster (docs/advisor.md). Each gets a range of its own, by the same rule and on
 * the same random numbers as the unchanged cluster, but from a quarter of the sample, to save time.
 */

const MOST_OFFERED = 2;
/** Standard errors by which a small sample gets the benefit of the doubt, before a large one decides. */
const DOUBT = 1.5;
/**
 * A gain in p99 alone counts only if the tail falls to this multiple too. The p99 jumps where the split-vote rate
 * crosses 1%, which chance alone can make it do.
 */
const SHORTER_TAIL = 0.95;
/** With fewer simulated split votes, chance would decide their cause. */
const FEWEST_SPLITS = 20;

function changesToTry(cluster: ClusterDescription): Change[] {
  const { nodes, places, preVote, blockingWrites, persist, assumed } = cluster;
  // The order is that of the effort, which decides between changes that help alike.
  const changes: (Change | false)[] = [
    !preVote && { kind: 'pre-vote' },
    blockingWrites === true && { kind: 'no-blocking-writes' },
    nodes % 2 === 0 &&
      nodes < MAX_NODES && {
        kind: 'voter',
        nodes: nodes + 1,
        ...(places && { site: siteOf(places, nodes + 1) }),
      },
    !assumed.persist && isSlowDisk(persist) && { kind: 'disk', writeMs: ASSUMED_WRITE.ms },
  ];
  return changes.filter((change) => change !== false);
}

/** @param errors standard errors by which to take the figures worse than they are, or better if negative */
function compared({ p99AtMs, tailMs, splitVotes }: RangeEstimate, errors = 0): ComparedRange {
  const share = splitVotes.successes / splitVotes.n;
  const error = Math.sqrt((share * (1 - share)) / splitVotes.n);
  return { p99Ms: p99AtMs(errors), tailMs, splitVotes: share + errors * error };
}

function comparedAsShown({ outlook: { p99DowntimeMs, splitVotes } }: AdvicePoint): ComparedRange {
  return { p99Ms: p99DowntimeMs ?? Infinity, splitVotes };
}

interface Advised {
  readonly point: AdvicePoint;
  readonly estimate: RangeEstimate;
}

/** Returns the setting for a changed cluster if that is stable and may be clearly better, or else null. */
function betterWith(change: Change, question: RangeQuestion, before: Advised): Advised | null {
  const cluster = withChange(question.cluster, change);
  const model = uncachedModel(cluster);
  if (isHopeless(model, question, before)) return null;
  const {
    choice,
    recommended: point,
    instabilities,
  } = chooseRange({ ...question, cluster }, () => model, MEDIUM);
  const goal = goalsInForce(question);
  const isStable =
    choice !== null &&
    instabilities.left.length === 0 &&
    point.minMs >= model.shortestMinMs &&
    meets(goal, 'spuriousPerDay', point.outlook);
  if (!isStable) return null;
  const estimate = model.estimate(point, MEDIUM);
  const [from, to] = [compared(before.estimate), compared(estimate)];
  const mostTail = splitsClearlyLess(from.splitVotes, to.splitVotes) ? 1 : SHORTER_TAIL;
  const isBetter =
    estimate.p99Ms < Infinity &&
    estimate.tailMs <= mostTail * before.estimate.tailMs &&
    mayBeBetter(estimate, before);
  return isBetter ? { point, estimate } : null;
}

function mayBeBetter(small: RangeEstimate, before: Advised): boolean {
  return isWorthChanging(compared(before.estimate, DOUBT), compared(small, -DOUBT));
}

/**
 * Whether a small sample at the advised range shows that a change is not worth a search of its own. That does not
 * follow if the advice had to raise the minimum, which the change may make unnecessary.
 */
function isHopeless(changed: RangeModel, { cluster }: RangeQuestion, before: Advised): boolean {
  const { point } = before;
  return (
    isSameMinAndHeartbeat(point, timeoutsOf(cluster)) && !mayBeBetter(changed.estimate(point, MEDIUM), before)
  );
}

/**
 * Returns up to two changes that are clearly better than the recommended range alone and keep a stable leader, the best
 * first. After `recommendRange` for the same question, this reuses its samples.
 *
 * @param advised the recommended setting, with the figures that are shown for it
 * @param size the sample behind those figures
 */
export function improvementsFor(
  question: RangeQuestion,
  advised: AdvicePoint,
  size: SampleSize = USUAL_SAMPLE,
): Improvement[] {
  const { cluster } = question;
  if (advised.heartbeatMs > advised.minMs) return [];
  const before = { point: advised, estimate: rangeModel(cluster).estimate(advised, FINE) };
  const ranked: (Advised & { readonly change: Change })[] = [];
  for (const change of changesToTry(cluster)) {
    const after = betterWith(change, question, before);
    if (after === null) continue;
    const at = ranked.findIndex(({ estimate }) =>
      isWorthChanging(compared(estimate), compared(after.estimate)),
    );
    ranked.splice(at < 0 ? ranked.length : at, 0, { ...after, change });
  }
  const goal = goalsInForce(question);
  const limited = { ...size, budgetEvents: undefined };
  const offered: Improvement[] = [];
  for (const { change, point } of ranked) {
    if (offered.length === MOST_OFFERED) break;
    // The figures that are shown decide: their sample is larger than the search's, and includes the client load.
    const recommended = withShownFigures(point, withChange(cluster, change), limited);
    const isMet = (name: GoalName): boolean => meets(goal, name, recommended.outlook);
    const keepsGoals = GOAL_NAMES.every((name) => isMet(name) || !meets(goal, name, advised.outlook));
    const elects = recommended.outlook.p99DowntimeMs !== null;
    if (elects && keepsGoals && isWorthChanging(comparedAsShown(advised), comparedAsShown(recommended)))
      offered.push({ change, recommended: { ...recommended, feasible: GOAL_NAMES.every(isMet) } });
  }
  return offered;
}

/** Returns whether the disk or the network splits the votes of a cluster's own range. */
function splitCausesOf(cluster: ClusterDescription): readonly CauseName[] {
  const timeouts = timeoutsOf(cluster);
  if (timeouts.heartbeatMs > timeouts.minMs) return [];
  const splitsOf = (varied: ClusterDescription) =>
    uncachedModel(varied).estimate(timeouts, MEDIUM).splitVotes;
  if (splitsOf(cluster).successes < FEWEST_SPLITS) return [];
  return causesOf(cluster, (varied) => splitsOf(varied).value ?? 0, ['network', 'disk']);
}

/** @throws LabError as `chooseRange` does */
export function whatHelps(question: RangeQuestion): WhatHelps {
  const { cluster } = question;
  const advised = withShownFigures(chooseRange(question).recommended, cluster, USUAL_SAMPLE);
  return { improvements: improvementsFor(question, advised), splitCauses: splitCausesOf(cluster) };
}
