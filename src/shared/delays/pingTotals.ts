import { withDecimalPoint } from '../basics/numberFormat';
import { RUN_START, type PingRun } from './pingLoss';
import { checkReadWhole, totalsOf } from './statedTotals';

/** This file checks the replies of ping against its summaries. Output without replies is left to the caller. */

const SOURCE = 'The summary of ping';
const NOUN = 'responses';
/** Captures the longest round trip in ms, from `min/avg/max/mdev = 1.0/1.1/1.2/0.1 ms` or `Maximum = 12ms`. */
const MAXIMUM =
  /\bmin\/avg\/max[\w/-]{0,20} = [\d.,]+\/[\d.,]+\/(\d+(?:[.,]\d+)?)|\bMaximum = (\d+(?:[.,]\d+)?) ?ms/;

/** @throws LabError `bad-file` if a summary has a longer round trip than any reply */
export function checkLongestReply(lines: readonly string[], valuesMs: readonly number[]): void {
  if (valuesMs.length === 0) return;
  const stated = lines.flatMap((line) => {
    const written = MAXIMUM.exec(line)?.slice(1).join('');
    return written === undefined ? [] : Number(withDecimalPoint(written));
  });
  checkReadWhole(SOURCE, NOUN, { maxMs: totalsOf(stated).maxMs }, totalsOf(valuesMs));
}

/**
 * @param runs the runs to one host
 * @param duplicates the number of skipped duplicates, which hping counts as received
 * @throws LabError `bad-file` if a run lacks replies that its summary counts
 */
export function checkReplyCounts(runs: readonly PingRun[], duplicates: number): void {
  const repliesIn = ({ lines }: PingRun): number => lines.filter(({ ms }) => ms !== null).length;
  if (!runs.some(repliesIn)) return;
  // On Windows, Ctrl+Break prints a summary of the run so far.
  let count = 0;
  for (const run of runs) {
    count += repliesIn(run);
    const { sent = 0, lost = 0 } = run.summary ?? {};
    checkReadWhole(SOURCE, NOUN, { count: sent - lost - duplicates }, { count, maxMs: 0 });
    if (RUN_START.test(run.lines.at(-1)?.text ?? '')) count = 0;
  }
}
