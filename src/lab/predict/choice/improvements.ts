import { MAX_NODES } from '../../../shared/basics/ids';
import { medianOf } from '../../../shared/delays/delayTail';
import { safestSites } from '../../../shared/delays/siteLoss';
import { isSlowDisk } from '../../../shared/delays/slowDisk';
import { ASSUMED_WRITE } from '../../../shared/experiment/chargedWrites';
import {
  GOAL_NAMES,
  meets,
  type AdvicePoint,
  type Change,
  type GoalName,
  type Improvement,
} from '../../../shared/predict/advice';
import { goalsInForce } from '../../../shared/predict/adviceRequest';
import { timeoutsOf, withTimeouts } from '../../../shared/predict/timeouts';
import type { RangeQuestion } from '../../../shared/predict/adviceInputs';
import type { CauseName } from '../../../shared/predict/causes';
import type { ClusterDescription } from '../../../shared/predict/description';
import {
  splitsNotablyMore,
  withChange,
  withNeededCheckQuorum,
  type WhatHelps,
} from '../../../shared/predict/improvement';
import { isSameMinAndHeartbeat } from '../../../shared/predict/sameSetting';
import { isWorthChanging, splitsClearlyLess } from '../../../shared/results/rangeRule';
import { isFragile } from './fragility';
import { chooseRange, missesDowntimeGoal } from './recommendRange';
import { causesOf } from '../removedInputs';
import { withShownFigures } from '../shownFigures';
import { modelOf, type ClusterModel } from '../clusterModel';
import type { Crashes } from '../failovers/crashes';
import { MEDIUM, USUAL_SAMPLE, type SampleSize } from '../failovers/sampleSize';
import { usualVoteMs } from './stabilityRule';

/**
 * This file tries single changes to a cluster (docs/advisor.md). Each gets a range of its own, by the same rule and on
 * the same random numbers as the unchanged cluster, but from a fifth of the sample, to save time.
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

/** Returns the changes of a setting, and then those of the hardware. Each list is in the order of the effort. */
function changesToTry(cluster: ClusterDescription, isGoalMissed: boolean): Change[][] {
  const { nodes, places, preVote, blockingWrites, persist, assumed } = cluster;
  // With three nodes or an even number, a crash leaves the fewest votes to spare.
  const added = nodes === 3 ? 2 : 1 - (nodes % 2);
  const settings: (Change | false)[] = [
    !preVote && { kind: 'pre-vote' },
    blockingWrites === true && { kind: 'no-blocking-writes' },
  ];
  const hardware: (Change | false)[] = [
    added > 0 &&
      nodes < MAX_NODES && {
        kind: 'voter',
        nodes: nodes + added,
        added,
        ...(places && { sites: safestSites(places, nodes, added) }),
      },
    !assumed.persist &&
      (isSlowDisk(persist) || (isGoalMissed && medianOf(persist) > ASSUMED_WRITE.ms)) && {
        kind: 'disk',
        writeMs: ASSUMED_WRITE.ms,
      },
  ];
  return [settings, hardware].map((changes) =>
    changes.flatMap((change) => (change ? withNeededCheckQuorum(cluster, change) : [])),
  );
}

/** Judges a change by the figures that are shown. Split votes count only if its sentence can name them as a gain. */
function isWorthAsShown({ outlook: from }: AdvicePoint, { outlook: to }: AdvicePoint): boolean {
  const { splitVotes } = splitsNotablyMore(from, to) ? to : from;
  return isWorthChanging(
    { p99Ms: from.p99DowntimeMs ?? Infinity, splitVotes: from.splitVotes },
    { p99Ms: to.p99DowntimeMs ?? Infinity, splitVotes },
  );
}

interface Advised {
  readonly point: AdvicePoint;
  readonly estimate: Crashes;
}

/** Returns the setting for a changed cluster if that is stable and may be clearly better, or else null. */
function betterWith(change: Change, question: RangeQuestion, before: Advised, size = MEDIUM): Advised | null {
  const cluster = withChange(question.cluster, change);
  const model = modelOf(cluster);
  if (isHopeless(model, question, before)) return null;
  const { choice, recommended: point, instabilities } = chooseRange({ ...question, cluster }, size);
  const goal = goalsInForce(question);
  const isStable =
    choice !== null &&
    instabilities.left.length === 0 &&
    point.minMs >= usualVoteMs(cluster) &&
    meets(goal, 'spuriousPerDay', point.outlook) &&
    !(goal.p99DowntimeMs < Infinity && isFragile(withTimeouts(cluster, point)));
  if (!isStable) return null;
  const estimate = model.crashesAt(point, size);
  const [from, to] = [before.estimate.compared(), estimate.compared()];
  const mostTail = splitsClearlyLess(from.splitVotes, to.splitVotes) ? 1 : SHORTER_TAIL;
  if (point.feasible && missesDowntimeGoal(question, before.point.outlook)) return { point, estimate };
  const isBetter =
    estimate.p99Ms() < Infinity &&
    estimate.tailMs <= mostTail * before.estimate.tailMs &&
    mayBeBetter(estimate, before);
  return isBetter ? { point, estimate } : null;
}

function mayBeBetter(small: Crashes, before: Advised): boolean {
  return isWorthChanging(before.estimate.compared(DOUBT), small.compared(-DOUBT));
}

/**
 * Whether a small sample at the advised range shows that a change is not worth a search of its own. That does not
 * follow if the advice had to raise the minimum, which the change may make unnecessary, or if it misses a downtime goal.
 */
function isHopeless(changed: ClusterModel, question: RangeQuestion, before: Advised): boolean {
  const { point } = before;
  return (
    !missesDowntimeGoal(question, point.outlook) &&
    isSameMinAndHeartbeat(point, timeoutsOf(question.cluster)) &&
    !mayBeBetter(changed.crashesAt(point, MEDIUM), before)
  );
}

type Tried = Advised & { readonly change: Change };

/** Returns the changes that may be clearly better, the best first. Changes that help alike keep their order. */
function ranked(changes: readonly Change[], question: RangeQuestion, before: Advised): Tried[] {
  const found: Tried[] = [];
  for (const change of changes) {
    const after = betterWith(change, question, before);
    if (after === null) continue;
    const at = found.findIndex(({ estimate }) =>
      isWorthChanging(estimate.compared(), after.estimate.compared()),
    );
    found.splice(at < 0 ? found.length : at, 0, { ...after, change });
  }
  return found;
}

/**
 * Returns up to two changes that are clearly better than the recommended range alone and keep a stable leader, settings
 * before hardware. A change that meets a missed downtime goal comes first, however little it gains. After `recommendRange` for the same question, this reuses its samples.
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
  const before = { point: advised, estimate: modelOf(cluster).crashesAt(advised, USUAL_SAMPLE) };
  const isGoalMissed = missesDowntimeGoal(question, advised.outlook);
  const isRemedy = ({ point }: Advised): number => Number(isGoalMissed && point.feasible);
  const promising = changesToTry(cluster, isGoalMissed)
    .flatMap((changes) => ranked(changes, question, before))
    .sort((a, b) => isRemedy(b) - isRemedy(a));
  const goal = goalsInForce(question);
  const limited = { ...size, budgetEvents: undefined };
  // The figures that are shown decide: their sample is larger than the search's, and includes the client load.
  const offerOf = (change: Change, after: Advised | null): Improvement | null => {
    if (after === null) return null;
    const recommended = withShownFigures(after.point, withChange(cluster, change), limited);
    const isMet = (name: GoalName): boolean => meets(goal, name, recommended.outlook);
    const keepsGoals = GOAL_NAMES.every((name) => isMet(name) || !meets(goal, name, advised.outlook));
    const elects = recommended.outlook.p99DowntimeMs !== null;
    const feasible = GOAL_NAMES.every(isMet);
    const isWorthIt = isWorthAsShown(advised, recommended) || (feasible && isGoalMissed);
    return elects && keepsGoals && isWorthIt ? { change, recommended: { ...recommended, feasible } } : null;
  };
  const offered: Improvement[] = [];
  for (const { change, ...after } of promising) {
    if (offered.length === MOST_OFFERED) break;
    // A change that narrowly fails may have only the wrong range.
    const offer =
      offerOf(change, after) ?? offerOf(change, betterWith(change, question, before, USUAL_SAMPLE));
    if (offer !== null) offered.push(offer);
  }
  return offered;
}

/** Returns whether the disk or the network splits the votes of a cluster's own range. */
function splitCausesOf(cluster: ClusterDescription): readonly CauseName[] {
  const timeouts = timeoutsOf(cluster);
  if (timeouts.heartbeatMs > timeouts.minMs) return [];
  const size = [MEDIUM, USUAL_SAMPLE].find(
    (one) => modelOf(cluster).crashesAt(timeouts, one).split >= FEWEST_SPLITS,
  );
  if (size === undefined) return [];
  const shareOf = (varied: ClusterDescription): number =>
    modelOf(varied).crashesAt(timeouts, size).splitVotes.value ?? 0;
  return causesOf(cluster, shareOf, ['network', 'disk']);
}

/** @throws LabError as `chooseRange` does */
export function whatHelps(question: RangeQuestion): WhatHelps {
  const { cluster } = question;
  const advised = withShownFigures(chooseRange(question).recommended, cluster, USUAL_SAMPLE);
  return { improvements: improvementsFor(question, advised), splitCauses: splitCausesOf(cluster) };
}
