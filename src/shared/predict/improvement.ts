import { unreachable } from '../basics/errors';
import { duration, inSeries, rangeInWords, UNKNOWN } from '../basics/format';
import type { ClusterSettings } from '../cluster/settings';
import {
  addsStuckFailure,
  isStuckWithOneHub,
  NEEDS_CHECK_QUORUM,
  type ElectionDesign,
} from '../cluster/stuckFailures';
import { sitesOf } from '../delays/places';
import { NEGLIGIBLE_SPLITS, SAME_P99 } from '../results/rangeRule';
import type { AdvicePoint, Change, Improvement } from './advice';
import { settingInWords } from './adviceFigures';
import type { CauseName } from './causes';
import { splitVotesInWords } from './predictedRate';
import { isSameSetting } from './sameSetting';

/** The changes that would help a cluster beyond its recommended range, and the causes of its split votes. */
export interface WhatHelps {
  /** The improvements, best first. */
  readonly improvements: readonly Improvement[];
  /** The inputs without which the current range would mostly split no votes. Empty if it splits too few to tell. */
  readonly splitCauses: readonly CauseName[];
}

type Changeable = ElectionDesign & Pick<ClusterSettings, 'places' | 'blockingWrites' | 'persist'>;

export function withChange<T extends Changeable>(before: T, change: Change): T {
  const settings = change.checkQuorum ? { ...before, checkQuorum: true } : before;
  switch (change.kind) {
    case 'pre-vote':
      return { ...settings, preVote: true };
    case 'no-blocking-writes':
      return { ...settings, blockingWrites: false };
    case 'voter': {
      const { places, nodes } = settings;
      const placed = places && { ...places, sites: [...sitesOf(places, nodes), ...(change.sites ?? [])] };
      return { ...settings, nodes: change.nodes, ...(placed && { places: placed }) };
    }
    case 'disk':
      return { ...settings, persist: { kind: 'fixed', ms: change.writeMs } };
    default:
      return unreachable(change);
  }
}

/** Adds CheckQuorum to a change that would otherwise add a stuck failure, or turn on PreVote where that causes one. */
export function withNeededCheckQuorum(settings: Changeable, change: Change): Change {
  const changed = withChange(settings, change);
  const isNeeded =
    change.kind === 'pre-vote' ? isStuckWithOneHub(changed) : addsStuckFailure(settings, changed);
  return isNeeded ? { ...change, checkQuorum: true } : change;
}

/** Formats a difference in the number of servers: "two more servers". */
export function serversInWords(servers: number, direction: 'more' | 'fewer'): string {
  return `${['one', 'two'][servers - 1] ?? servers} ${direction} server${servers === 1 ? '' : 's'}`;
}

export function changeInWords(change: Change): { readonly action: string; readonly price: string } {
  switch (change.kind) {
    case 'pre-vote':
      return {
        action: `Turn on PreVote${change.checkQuorum ? ' and CheckQuorum' : ''}`,
        price: 'one more round trip',
      };
    case 'no-blocking-writes':
      return { action: 'Remove blocking writes', price: 'a heartbeat path that bypasses the disk' };
    case 'voter':
      return {
        action: `Use ${change.nodes} nodes${change.checkQuorum ? ' with CheckQuorum' : ''}`,
        price: `${serversInWords(change.added, 'more')}${change.sites ? ` in ${inSeries([...new Set(change.sites)])}` : ''}`,
      };
    case 'disk':
      return { action: `Use disks with ${change.writeMs} ms writes`, price: 'new hardware' };
    default:
      return unreachable(change);
  }
}

/**
 * Formats an improvement as a sentence: what to do, its gain and its cost. A second one says why CheckQuorum is part of it.
 *
 * @param advised the recommended setting without the change
 */
export function improvementSentence(
  { change, recommended }: Improvement,
  advised: Omit<AdvicePoint, 'feasible'>,
): string {
  const { action, price } = changeInWords(change);
  const [from, to] = [advised.outlook, recommended.outlook];
  const falls = (before: string, after: string): string =>
    before !== UNKNOWN ? `from ${before} to ${after}` : `to ${after}`;
  const splitsMoreThan = (a: number, b: number): boolean => a > SAME_P99 * b + NEGLIGIBLE_SPLITS;
  const [fromMs, toMs] = [from.p99DowntimeMs ?? Infinity, to.p99DowntimeMs ?? Infinity];
  const gains = [
    splitsMoreThan(from.splitVotes, to.splitVotes) &&
      `split votes ${falls(splitVotesInWords(from), splitVotesInWords(to))}`,
    fromMs > SAME_P99 * toMs && `p99 downtime ${falls(duration(from.p99DowntimeMs), duration(toMs))}`,
  ].filter((gain) => gain !== false);
  const [fromMedianMs, toMedianMs] = [from.p50DowntimeMs ?? Infinity, to.p50DowntimeMs ?? 0];
  const costs = [
    price,
    toMedianMs > SAME_P99 * fromMedianMs && `a median ${duration(toMedianMs - fromMedianMs)} longer`,
    splitsMoreThan(to.splitVotes, from.splitVotes) && `${splitVotesInWords(to)} split votes`,
  ].filter((cost) => cost !== false);
  const timeouts = (recommended.heartbeatMs === advised.heartbeatMs ? rangeInWords : settingInWords)(
    recommended,
  );
  const at = isSameSetting(recommended, advised) ? '' : `at ${timeouts} `;
  const why = change.checkQuorum ? ` ${NEEDS_CHECK_QUORUM}` : '';
  return `${action} ${at}to cut ${inSeries(gains)}, for ${inSeries(costs)}.${why}`;
}

/** Returns improvements as `--json` has them. */
export function improvementsAsJson(improvements: readonly Improvement[], advised: AdvicePoint) {
  return improvements.map((one) => {
    const { change } = one;
    const site = change.kind === 'voter' && change.added === 1 ? change.sites?.[0] : undefined;
    return { ...one, change: { ...change, ...(site && { site }) }, text: improvementSentence(one, advised) };
  });
}
