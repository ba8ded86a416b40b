import { once } from '../../../shared/basics/cache';
import { majorityOf, type NodeId } from '../../../shared/basics/ids';
import { stating, TRAIT_KEYS, type TraitKey } from '../../../shared/cluster/traits';
import { medianOf } from '../../../shared/delays/delayTail';
import type { Distribution } from '../../../shared/delays/distribution';
import { USUAL_JITTER, withUsualJitter } from '../../../shared/delays/jitter';
import { majorityLink, runningNodes, withLinkDelays } from '../../../shared/delays/places';
import { siteLosses } from '../../../shared/delays/siteLoss';
import { DEFAULT_GOAL } from '../../../shared/predict/adviceRequest';
import {
  covers,
  isWithin,
  type AcceptedRisk,
  type FailureCase,
  type Instability,
} from '../../../shared/predict/failureCase';
import { onBadDay, voteRoundTripMs } from '../../../shared/results/rangeRule';
import { waitQuantile, type ElectionRules } from '../../../shared/systems/elections';
import { rulesWith } from '../electionRules';
import {
  excessPerDay,
  harshestVariants,
  usualDemands,
  variantsOf,
  type Demands,
  type Variant,
} from './demands';
import { beatsRival, SpuriousModel, type SpuriousEnvironment } from './spuriousModel';

/**
 * This file decides whether a setting keeps a leader after the loss of a site or a node, on a bad day, and with the
 * traits that the user has not stated (docs/advisor.md). Every recommendation, and every verdict on measured ranges,
 * asks here. Each case is combined with the traits but with no other case, and nodes that are already down stay down in
 * all. Links that are constant or nearly so get the usual jitter. Any other link, such as a ping file, keeps its
 * distribution.
 */

/** A node that is left in a failure case. */
interface Survivor {
  /** The median round trip to its nearest majority. */
  readonly roundTripMs: number;
  /** The time in which it hears from that majority: their votes, or on a bad day their first replies. */
  readonly replyMs: number;
  readonly isPreferred: boolean;
}

interface Case {
  readonly failureCase: FailureCase;
  /** The best-placed node first. */
  readonly survivors: readonly Survivor[];
  readonly spurious: () => SpuriousModel;
}

export class FailureCases {
  /** The lost sites, the one with the slowest votes first, then the lost nodes, and then the bad day. */
  readonly #cases: readonly Case[];
  readonly #usual: SpuriousEnvironment;
  readonly #usualDay: Case;

  constructor(usual: SpuriousEnvironment) {
    const { persist } = usual;
    // A candidate writes its own vote before it asks for others.
    const voteMs = (link: Distribution): number =>
      Math.max(medianOf(persist) + jitteredReplyMs(link, persist), voteRoundTripMs(link, persist));
    const jittered = withUsualJitter(usual);
    const without = (failureCase: FailureCase, lost: readonly NodeId[]): Case =>
      caseOf(failureCase, { ...jittered, down: [...usual.down, ...lost] }, voteMs);
    const slowestFirst = (a: Case, b: Case): number => nearestMs(b) - nearestMs(a);
    const lostSites = siteLosses(usual)
      .filter(({ spareNodes }) => spareNodes >= 0)
      .map(({ site, nodes }) => without({ kind: 'lost-site', site }, nodes))
      .sort(slowestFirst);
    const lostNodes = nodesToLose(usual)
      .map((node) => without({ kind: 'node-down' }, [node]))
      .sort(slowestFirst);
    const slow = onBadDay(usual);
    const badDay = caseOf({ kind: 'bad-day' }, slow, (link) => jitteredReplyMs(link, slow.persist));
    this.#cases = usual.nodes > 1 ? [...lostSites, ...lostNodes, badDay] : [];
    this.#usual = usual;
    this.#usualDay = {
      failureCase: { kind: 'usual-day' },
      survivors: [],
      spurious: once(() => new SpuriousModel(usual)),
    };
  }

  /**
   * Returns each case in which these rules keep no stable leader, with the fewest unstated traits that make it so. The
   * cases without such traits come first, and among them the lost sites.
   */
  instabilitiesOf(rules: ElectionRules, demands = usualDemands(this.#usual)): Instability[] {
    const found: Instability[] = [];
    for (const variant of variantsOf(rules, this.#usual, demands)) {
      const { traits } = variant;
      for (const one of this.#casesOf(demands.unstated)) {
        const failureCase = { ...one.failureCase, ...(traits.length > 0 && { traits }) };
        if (found.some((known) => covers(known, failureCase))) continue;
        const instability = lateReplies(one, variant.rules) ?? deposedLeaders(one, variant, demands);
        if (instability !== null) found.push({ ...instability, ...failureCase });
      }
    }
    return found.filter(({ kind, traits }) => kind !== 'usual-day' || traits !== undefined);
  }

  /**
   * Whether every instability is within the accepted risk. Quicker than `instabilitiesOf`, as it stops at the first
   * other one and tries the cheap tests first.
   */
  areSurvived(
    rules: ElectionRules,
    demands = usualDemands(this.#usual),
    acceptedRisk: AcceptedRisk = 'nothing',
  ): boolean {
    const counts = ({ failureCase }: Case): boolean => !isWithin(acceptedRisk, [failureCase]);
    return (
      this.areRepliesInTime(rules, acceptedRisk) &&
      harshestVariants(rules, this.#usual, demands).every((variant) =>
        this.#casesOf(variant.traits)
          .filter(counts)
          .every((one) => deposedLeaders(one, variant, demands) === null),
      )
    );
  }

  /** Returns the spurious elections per day in a failure case. Of several nodes that may be down, the worst counts. */
  perDayIn({ traits = [], ...failureCase }: FailureCase, rules: ElectionRules): number {
    const varied = rulesWith(traits, rules, this.#usual);
    const alike = this.#casesOf(traits).filter((one) => covers(one.failureCase, failureCase));
    return Math.max(0, ...alike.map(({ spurious }) => spurious().rate(varied).perDay));
  }

  /** The part of `areSurvived` that needs no rate. A wider range does not help with it. */
  areRepliesInTime(rules: ElectionRules, acceptedRisk: AcceptedRisk): boolean {
    return this.#cases.every(
      (one) => isWithin(acceptedRisk, [one.failureCase]) || lateReplies(one, rules) === null,
    );
  }

  /** Without traits, the usual day is no failure case: callers judge it themselves. */
  #casesOf(traits: readonly TraitKey[]): readonly Case[] {
    return traits.length > 0 ? [this.#usualDay, ...this.#cases] : this.#cases;
  }
}

/**
 * Returns one node for each different cluster that the loss of a node leaves, if a majority remains. A node that is
 * alone in its site counts as a lost site instead.
 */
function nodesToLose(environment: SpuriousEnvironment): NodeId[] {
  const running = runningNodes(environment, 0);
  if (running.length <= majorityOf(environment.nodes)) return [];
  const sites = environment.places ? siteLosses(environment).map(({ nodes }) => nodes) : [running];
  // A preferred node that runs takes the lead wherever it is, so another one is lost if possible.
  const isOrdinary = (node: NodeId): boolean => environment.preferred?.includes(node) !== true;
  return sites
    .filter(({ length }) => length > 1)
    .flatMap((nodes) => nodes.find(isOrdinary) ?? nodes.slice(0, 1));
}

/**
 * After the loss of a site or a node, the best-placed node must get its votes before it times out. If leaders step down
 * for lack of replies, so must a preferred node, and after the loss of a site every node that can win. A bad day asks
 * only that the best-placed leader lasts.
 */
function lateReplies({ failureCase, survivors }: Case, rules: ElectionRules): Instability | null {
  const { follower, stepsDown } = rules;
  const [nearest] = survivors;
  if (nearest === undefined) return null;
  const isLoss = failureCase.kind !== 'bad-day';
  const canWin = ({ roundTripMs }: Survivor): boolean =>
    beatsRival(rules, roundTripMs - nearest.roundTripMs) > 0;
  const leaders = survivors.filter(
    (one) =>
      one === nearest || (isLoss && one.isPreferred) || (failureCase.kind === 'lost-site' && canWin(one)),
  );
  const replyMs = Math.max(...leaders.map((one) => one.replyMs));
  if (stepsDown !== null && waitQuantile(stepsDown, 0) < replyMs) return { ...failureCase, replyMs };
  return isLoss && waitQuantile(follower, 0) < nearest.replyMs
    ? { ...failureCase, replyMs: nearest.replyMs }
    : null;
}

/** A bad day is rare, so its limit is at least the default. */
function deposedLeaders(
  { failureCase, spurious }: Case,
  variant: Variant,
  { limitPerDay }: Demands,
): Instability | null {
  const mostPerDay = Math.max(limitPerDay, failureCase.kind === 'bad-day' ? DEFAULT_GOAL.spuriousPerDay : 0);
  const spuriousPerDay = excessPerDay(spurious(), variant, mostPerDay);
  return spuriousPerDay === null ? null : { ...failureCase, spuriousPerDay };
}

/**
 * Returns another system's failure cases, at the median delays and without stalls, for which its advice has headroom.
 */
export function systemFailureCases(environment: SpuriousEnvironment): FailureCases {
  const { stalls, persist } = environment;
  return new FailureCases({
    ...withLinkDelays(environment, atMedian),
    stalls: { ...stalls, perDay: 0 },
    writesPerSecond: 0,
    // The system's rules have its traits.
    ...stating(TRAIT_KEYS, false),
    persist: atMedian(persist),
  });
}

const atMedian = (delay: Distribution): Distribution => ({ kind: 'fixed', ms: medianOf(delay) });

/** @param replyMsOf takes the link by which a node completes its nearest majority */
function caseOf(
  failureCase: FailureCase,
  environment: SpuriousEnvironment,
  replyMsOf: (link: Distribution) => number,
): Case {
  const running = runningNodes(environment, majorityOf(environment.nodes));
  const survivors = running
    .map((node) => {
      const link = majorityLink(environment, node, running);
      const isPreferred = environment.preferred?.includes(node) === true;
      return { roundTripMs: 2 * medianOf(link), replyMs: replyMsOf(link), isPreferred };
    })
    .sort((a, b) => a.roundTripMs - b.roundTripMs);
  return {
    failureCase,
    survivors,
    spurious: once(() => new SpuriousModel(environment)),
  };
}

const nearestMs = ({ survivors }: Case): number => survivors[0]?.replyMs ?? 0;

/** Returns the time for a request, a write and the reply at their medians, with one message late by `USUAL_JITTER`. */
function jitteredReplyMs(link: Distribution, persist: Distribution): number {
  return (2 + USUAL_JITTER) * medianOf(link) + medianOf(persist);
}
