import { LabError } from '../basics/errors';
import { duration, percent } from '../basics/format';
import { plainLine } from '../basics/plainLine';
import { medianOf, p99Of } from './delayTail';
import { delayOfSamples } from './distribution';
import type { Measured } from './measured';
import type { PingSeries } from './pingEpisode';
import type { PingLoss } from './pingLoss';

/** This file decides which pings count if one file has pings to several hosts. */

export interface Answers {
  readonly valuesMs: readonly number[];
  readonly loss: PingLoss | null;
  readonly series: readonly PingSeries[];
}

export interface HostAnswers extends Answers {
  readonly host: string;
}

export interface UsedAnswers extends Answers, Pick<Measured, 'choices'> {
  /** The host that answered, or the number of hosts in words. Undefined if the file has only one. */
  readonly from?: string;
  readonly remarks?: readonly string[];
}

/** Hosts differ if one median is both `times` as long as another and `apartMs` longer. Pooled, that would be jitter. */
const CLEAR_DIFFERENCE = { times: 1.25, apartMs: 1 };
const MOST_LISTED = 4;

/**
 * Pools hosts that are alike. If they differ or one never answered, returns the round trips of the slowest, with the
 * highest loss and the episodes of any that answered.
 *
 * @param wanted the only host to use
 * @throws LabError `bad-file` if the file lacks that host
 */
export function answersToUse(pooled: Answers, found: readonly HostAnswers[], wanted?: string): UsedAnswers {
  const silent = found.filter((one) => one.valuesMs.length === 0 && lostShare(one) === 1);
  const ranked = slowestFirst(found.filter(({ valuesMs }) => valuesMs.length > 0));
  const hosts = [...ranked, ...silent];
  const [slowest] = ranked;
  if (slowest === undefined || hosts.length < 2) return pooled;
  if (wanted !== undefined) return { ...hostNamed(wanted, hosts), from: wanted };
  const each = shortList([
    ...silent.map(({ host }) => `${host}: no response, so it is left out`),
    ...ranked.map(({ words }) => words),
  ]);
  const mediansMs = ranked.map(({ medianMs }) => medianMs);
  const [leastMs, mostMs] = [Math.min(...mediansMs), Math.max(...mediansMs)];
  const { times, apartMs } = CLEAR_DIFFERENCE;
  if (silent.length === 0 && mostMs < Math.max(times * leastMs, leastMs + apartMs))
    return {
      ...pooled,
      from: `${hosts.length} hosts`,
      remarks: ['their medians are alike, so they are pooled', ...each],
    };
  return {
    valuesMs: slowest.valuesMs,
    loss: ranked.reduce((a, b) => (lostShare(b) > lostShare(a) ? b : a)).loss,
    series: pooled.series,
    from: slowest.host,
    remarks: [
      `the file’s ${hosts.length} hosts differ, so it counts as the slowest, with the highest loss`,
      ...each,
    ],
    ...(ranked.length > 1 && {
      choices: ranked.map(({ host, words }) => ({ value: host, name: plainLine(words) })),
    }),
  };
}

function slowestFirst(hosts: readonly HostAnswers[]) {
  return hosts
    .map((one) => {
      const delay = delayOfSamples(one.valuesMs);
      const medianMs = medianOf(delay);
      const lost = lostShare(one) > 0 ? `, ${percent(lostShare(one))} lost` : '';
      const words = `${one.host}: median ${duration(medianMs)}${lost}`;
      return { ...one, medianMs, slowness: medianMs + p99Of(delay), words };
    })
    .sort((a, b) => b.slowness - a.slowness);
}

function lostShare({ loss }: Answers): number {
  return loss === null ? 0 : loss.lost / loss.sent;
}

function hostNamed(wanted: string, hosts: readonly HostAnswers[]): HostAnswers {
  const named = hosts.find(({ host }) => host === wanted);
  if (named !== undefined) return named;
  const names = shortList(hosts.map(({ host }) => host)).join(', ');
  throw new LabError('bad-file', `There is no host ${wanted}. Available hosts: ${names}.`);
}

function shortList(items: readonly string[]): readonly string[] {
  const more = items.length - MOST_LISTED;
  return more > 0 ? [...items.slice(0, MOST_LISTED), `and ${more} more`] : items;
}
