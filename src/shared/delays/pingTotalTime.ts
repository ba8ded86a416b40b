/**
 * This file checks the total time in the summary of ping on Linux. iputils s20180629 counts each whole second as one
 * millisecond, and so prints 119.312 s as 431 ms (https://github.com/iputils/iputils/pull/140).
 */

/** Captures the pings sent and the run's duration in ms. */
const ELAPSED = /(?:^|\s)(\d+) [^\d,]+, \d+ [^\d,]+,.{0,200}%.{0,40} (\d+) ?ms\s*$/;
/** Matches the line of round trips. Captures `pipe N`, in any language: the most pings in flight, printed if above 1. */
const PIPE = /\d\/[\d.,]{1,20} \p{L}+(?:, +\p{L}+ (\d+))?/u;
/** The short intervals that people give to `-i`. */
const ROUND_INTERVALS_MS = [2, 5, 10, 20, 50, 100, 200, 250, 500];
/** The factor by which late timers can lengthen an interval. */
const DRIFT = 1.03;

/**
 * Returns the interval that a run's total time implies, or null if the summary gives none. The total is not credible
 * if the command or the number of pings in flight contradicts it. Without such evidence, a total that is short enough
 * to be miscounted is credible only if it gives a round interval.
 *
 * @param statistics the line after the summary
 * @param commandMs the interval in the command, or NaN
 */
export function totalTimeIn(
  summary: string,
  statistics: string,
  roundTripsMs: readonly number[],
  commandMs: number,
): { readonly intervalMs: number; readonly isCredible: boolean } | null {
  const [, sent = 0, totalMs = 0] = ELAPSED.exec(summary)?.map(Number) ?? [];
  if (sent < 2) return null;
  const intervalMs = totalMs / (sent - 1);
  // Flood and adaptive pings have no fixed interval, and print their mean gap.
  const gapMs = Number(/ipg\/ewma (\d+\.\d+)/.exec(statistics)?.[1]);
  if (gapMs > 0) return { intervalMs: gapMs, isCredible: true };
  if (commandMs > 0) return { intervalMs, isCredible: intervalMs > commandMs / 2 };

  const inFlight = (Float64Array.from(roundTripsMs).sort()[roundTripsMs.length >> 1] ?? 0) / intervalMs;
  const [line, pipe = '1'] = PIPE.exec(statistics) ?? [];
  if (line !== undefined && inFlight > DRIFT)
    return { intervalMs, isCredible: inFlight <= DRIFT * Number(pipe) };

  const mayBeMiscounted = totalMs <= DRIFT * sent + 1000;
  const isRound = ROUND_INTERVALS_MS.some((ms) => intervalMs >= ms && intervalMs <= DRIFT * ms);
  return { intervalMs, isCredible: !mayBeMiscounted || isRound };
}
