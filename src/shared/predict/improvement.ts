import { unreachable } from '../basics/errors';
import { duration, inSeries, rangeInWords, UNKNOWN } from '../basics/format';
import { wilson } from '../basics/proportion';
import type { ClusterSettings } from '../cluster/settings';
import {
  addsStuckFailure,
  isStuckWithOneHub,
  NEEDS_CHECK_QUORUM,
  type ElectionDesign,
} from '../cluster/stuckFailures';
import { sitesOf } from '../delays/places';
import { NEGLIGIBLE_SPLITS, SAME_P99 } from '../results/rangeRule';
import type { AdvicePoint, Change, FailoverFigures, Improvement } from './advice';
import type { Timeouts } from './timeouts';
import { settingInWords } from './adviceFigures';
import type { CauseName } from './causes';
import { exceedsBeyondChance } from './measuredRanges';
import { splitVotesInWords } from './predictedRate';
import { PREDICTED_ELECTIONS } from './prediction';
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

type Splits = Pick<FailoverFigures, 'splitVotes' | 'crashes'>;

/** Whether one predicted split-vote rate is above another by enough to mention, and by more than chance in their samples. */
export function splitsNotablyMore(a: Splits, b: Splits): boolean {
  const bounded = ({ splitVotes: value, crashes = PREDICTED_ELECTIONS }: Splits) => ({
    ...wilson(value * crashes, crashes),
    value,
  });
  return (
    a.splitVotes > SAME_P99 * b.splitVotes + NEGLIGIBLE_SPLITS && exceedsBeyondChance(bounded(a), bounded(b))
  );
}

/** Returns " at" and a setting's range, with its heartbeat if that is not the other's; '' if the settings are equal. */
export function atSettingInWords(setting: Timeouts, other: Timeouts): string {
  if (isSameSetting(setting, other)) return '';
  return ` at ${(setting.heartbeatMs === other.heartbeatMs ? rangeInWords : settingInWords)(setting)}`;
}

/**
 * Formats an improvement as a sentence: what to do, its gain and its cost. A second one says why CheckQuorum is part of it.
 *
 * @param advised the recommended setting without the change
 */
export function improvementSentence({ change, recommended }: Improvement, advised: AdvicePoint): string {
  const { action, price } = changeInWords(change);
  const [from, to] = [advised.outlook, recommended.outlook];
  const falls = (before: string, after: string): string =>
    before !== UNKNOWN ? `from ${before} to ${after}` : `to ${after}`;
  const [fromMs, toMs] = [from.p99DowntimeMs ?? Infinity, to.p99DowntimeMs ?? Infinity];
  const gains = [
    splitsNotablyMore(from, to) && `split votes ${falls(splitVotesInWords(from), splitVotesInWords(to))}`,
    fromMs > SAME_P99 * toMs && `p99 downtime ${falls(duration(from.p99DowntimeMs), duration(toMs))}`,
  ].filter((gain) => gain !== false);
  const [fromMedianMs, toMedianMs] = [from.p50DowntimeMs ?? Infinity, to.p50DowntimeMs ?? 0];
  const costs = [
    price,
    toMedianMs > SAME_P99 * fromMedianMs && `a median ${duration(toMedianMs - fromMedianMs)} longer`,
    splitsNotablyMore(to, from) && `${splitVotesInWords(to)} split votes`,
  ].filter((cost) => cost !== false);
  // On Live, an offer stays for a moment beside a newer recommendation, against which it may gain nothing.
  const purposes = [
    ...(recommended.feasible && !advised.feasible ? [' to meet your goals'] : []),
    ...(gains.length === 0 ? [] : [` to cut ${inSeries(gains)}`]),
  ];
  const why = change.checkQuorum ? ` ${NEEDS_CHECK_QUORUM}` : '';
  return `${action}${atSettingInWords(recommended, advised)}${purposes.join(' and')}, for ${inSeries(costs)}.${why}`;
}

/** Returns improvements as `--json` has them. */
export function improvementsAsJson(improvements: readonly Improvement[], advised: AdvicePoint) {
  return improvements.map((one) => {
    const { change } = one;
    const site = change.kind === 'voter' && change.added === 1 ? change.sites?.[0] : undefined;
    return { ...one, change: { ...change, ...(site && { site }) }, text: improvementSentence(one, advised) };
  });
}
