import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildBaseline, usageOf } from './commandCost';
import { atMost, quantile, told, type Figure } from './figure';
import { delay, ROOT } from './lab';
import { enter, onLive, timeMs, untilText } from './onLive';

/** This file measures what trying other changes than the timeouts costs, against a version that tried none. */

/** Version 0.8.0. */
const BASELINE = '4bff18c9';
const ROUNDS = 5;
const COMMANDS = [
  'predict --nodes 5 --latency 15',
  'predict --nodes 3 --latency 0.3 --persist lognormal:5:0.7',
  'predict --nodes 4 --latency 15',
  'predict --nodes 4 --latency 1 --persist lognormal:12:0.8',
  'advise --nodes 4 --latency 15',
  'advise --nodes 4 --no-pre-vote --persist lognormal:12:0.8 --goal-p99 1500',
];
/** Time for the previous predictions to end, ms. */
const SETTLE_MS = 4000;
/** Two runs of one version differ by up to a tenth. */
const NO_LATER = 1.1;

async function withBaseline(use: (baseline: string) => Promise<Figure[]>): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    return await use(await buildBaseline(folder, BASELINE));
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** Takes each named time in turn from the baseline and from this checkout, and compares their medians. */
async function compared(
  baseline: string,
  timesOf: (root: string) => Promise<ReadonlyMap<string, number>>,
  limit: number,
): Promise<Figure[]> {
  const rounds: Record<'theirs' | 'ours', ReadonlyMap<string, number>>[] = [];
  for (let round = 0; round < ROUNDS; round++)
    rounds.push({ theirs: await timesOf(baseline), ours: await timesOf(ROOT) });
  return [...(rounds[0]?.ours.keys() ?? [])].flatMap((name) => {
    const medianMs = (whose: 'ours' | 'theirs'): number =>
      quantile(
        rounds.flatMap((round) => round[whose].get(name) ?? []),
        0.5,
      );
    return [
      atMost(`${name} ÷ ${BASELINE}`, medianMs('ours') / medianMs('theirs'), limit, '×'),
      told('  in ms', `${medianMs('ours').toFixed(0)} ÷ ${medianMs('theirs').toFixed(0)}`),
    ];
  });
}

export function improvements(): Promise<Figure[]> {
  return withBaseline((baseline) => compared(baseline, commandTimes, 1.5));
}

export function improvementsOnLive(): Promise<Figure[]> {
  return withBaseline((baseline) => compared(baseline, rangeTimes, NO_LATER));
}

async function commandTimes(root: string): Promise<Map<string, number>> {
  const times = new Map<string, number>();
  for (const command of COMMANDS) times.set(command, await timeMs(() => usageOf(root, command.split(' '))));
  return times;
}

/** The second edit follows the first one's range at once, and so arrives while the changes are tried. */
function rangeTimes(root: string): Promise<Map<string, number>> {
  return onLive(root, {}, async (page) => {
    const untilRange = (latencyMs: number): Promise<number> =>
      timeMs(async () => {
        await enter(page, /^Latency/, latencyMs);
        await untilText(page, '.verdict', 'Looking for the best range');
        await untilText(page, '.verdict', 'Recommended');
      });
    await enter(page, /^Nodes/, 4);
    await delay(SETTLE_MS);
    return new Map([
      ['the range after an edit', await untilRange(14)],
      ['the range after an edit during the extra work', await untilRange(16)],
    ]);
  });
}
