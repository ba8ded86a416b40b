import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildBaseline } from './commandCost';
import { atMost, quantile, told, type Figure } from './figure';
import { delay, ROOT } from './lab';
import { enter, onLive, timeMs, untilText } from './onLive';

/** Version 0.7.0. */
const BASELINE = '8b60fd7f';
const ROUNDS = 3;
/** Time for the previous predictions to end, ms. */
const SETTLE_MS = 7000;
const MOMENTS = ['the first leader', 'a new minimum', 'a new latency'] as const;
type Times = Record<(typeof MOMENTS)[number], number>;

/** Compares the time until Live shows its curves with that of version 0.7.0, in alternating starts. */
export async function curves(): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const baseline = await buildBaseline(folder, BASELINE);
    const rounds: { theirs: Times; ours: Times }[] = [];
    for (let round = 0; round < ROUNDS; round++)
      rounds.push({ theirs: await timesOf(baseline), ours: await timesOf(ROOT) });
    return MOMENTS.flatMap((moment) => {
      const medianMs = (whose: 'ours' | 'theirs'): number =>
        quantile(
          rounds.map((round) => round[whose][moment]),
          0.5,
        );
      return [
        atMost(`curves after ${moment} ÷ ${BASELINE}`, medianMs('ours') / medianMs('theirs'), 0.5, '×'),
        told('  in ms', `${medianMs('ours').toFixed(0)} ÷ ${medianMs('theirs').toFixed(0)}`),
      ];
    });
  } finally {
    await rm(folder, { recursive: true });
  }
}

function timesOf(root: string): Promise<Times> {
  return onLive(root, {}, async (page) => {
    const untilDrawn = () => untilText(page, '.curve', 'Predicting…', false);
    const afterEdit = async (name: RegExp, value: number, until: () => Promise<void>): Promise<number> => {
      await delay(SETTLE_MS);
      await enter(page, name, value);
      return timeMs(until);
    };
    return {
      'the first leader': await timeMs(untilDrawn),
      'a new minimum': await afterEdit(/^from/, 170, () => untilText(page, '.curve', 'a minimum of 170 ms')),
      'a new latency': await afterEdit(/^Latency/, 12, untilDrawn),
    };
  });
}
