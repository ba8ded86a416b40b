import { isEpisode } from './pingEpisode';

/** This file finds the outages in runs of ping, which are episodes even at the edge of a run or across several. */

/** Pings that were lost in a row: the positions from `start`, up to but not including `end`. */
export interface Gap {
  readonly start: number;
  readonly end: number;
}

export interface Gaps {
  readonly gaps: readonly Gap[];
  readonly sent: number;
}

export const lengthOf = ({ start, end }: Gap): number => end - start;

/** @param answered the positions of the pings that were answered, ascending from 0 */
export function gapsIn(answered: readonly number[], sent: number): Gap[] {
  return [...answered, sent].flatMap((end, at) => {
    const start = (answered[at - 1] ?? -1) + 1;
    return end > start ? { start, end } : [];
  });
}

/** Returns the gaps of consecutive runs as if they were one run. */
export function joinedGaps(runs: readonly Gaps[]): Gaps {
  const gaps: Gap[] = [];
  let sent = 0;
  for (const run of runs) {
    for (const { start, end } of run.gaps) {
      const earlier = gaps.at(-1)?.end === sent + start ? gaps.pop() : undefined;
      gaps.push({ start: earlier?.start ?? sent + start, end: sent + end });
    }
    sent += run.sent;
  }
  return { gaps, sent };
}

/** Returns the gaps that are longer than the run's other losses explain. A run without a reply has none. */
export function outagesIn({ gaps, sent }: Gaps): Gap[] {
  const answered = gaps.reduce((rest, gap) => rest - lengthOf(gap), sent);
  return answered === 0 ? [] : gaps.filter((gap) => isEpisode(lengthOf(gap), gaps.length, answered));
}

/** Returns the number of pings in the longest outage of consecutive runs, which may go on from one run into others. */
export function longestOutage(runs: readonly Gaps[]): number {
  const starts: number[] = [];
  let sent = 0;
  for (const run of runs) {
    for (const { start } of outagesIn(run)) starts.push(sent + start);
    sent += run.sent;
  }
  let longest = 0;
  for (const gap of joinedGaps(runs).gaps.toReversed()) {
    while ((starts.at(-1) ?? -1) >= gap.start) {
      starts.pop();
      longest = Math.max(longest, lengthOf(gap));
    }
  }
  return longest;
}
