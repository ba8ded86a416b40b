import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildBaseline } from './commandCost';
import { atMost, quantile, told, type Figure } from './figure';
import { ROOT } from './lab';

/** Times in ms, by the name of their figure. */
export type Times = Readonly<Record<string, number>>;

interface Plan {
  readonly commit: string;
  readonly rounds: number;
  /** The highest acceptable ratio of this checkout's time to the commit's. */
  readonly limit: number;
}

/** Takes times in turn from an earlier commit and from this checkout, and compares their medians. */
export async function againstBaseline(
  { commit, rounds, limit }: Plan,
  timesOf: (root: string) => Promise<Times>,
): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const baseline = await buildBaseline(folder, commit);
    const all: Record<'theirs' | 'ours', Times>[] = [];
    while (all.length < rounds) all.push({ theirs: await timesOf(baseline), ours: await timesOf(ROOT) });
    return Object.keys(all[0]?.ours ?? {}).flatMap((name) => {
      const medianMs = (whose: 'ours' | 'theirs'): number =>
        quantile(
          all.flatMap((round) => round[whose][name] ?? []),
          0.5,
        );
      return [
        atMost(`${name} ÷ ${commit}`, medianMs('ours') / medianMs('theirs'), limit, '×'),
        told('  in ms', `${medianMs('ours').toFixed(0)} ÷ ${medianMs('theirs').toFixed(0)}`),
      ];
    });
  } finally {
    await rm(folder, { recursive: true });
  }
}
