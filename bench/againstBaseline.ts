import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { geometricMean } from 'simple-statistics';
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
  /** The same for the geometric mean of the ratios. */
  readonly meanLimit?: number;
}

/** Takes times in turn from an earlier commit and from this checkout, and compares their medians. */
export async function againstBaseline(
  { commit, rounds, limit, meanLimit }: Plan,
  timesOf: (root: string) => Promise<Times>,
): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const baseline = await buildBaseline(folder, commit);
    const all: Record<'theirs' | 'ours', Times>[] = [];
    while (all.length < rounds) all.push({ theirs: await timesOf(baseline), ours: await timesOf(ROOT) });
    const names = Object.keys(all[0]?.ours ?? {});
    const medianMs = (whose: 'ours' | 'theirs', name: string): number =>
      quantile(
        all.flatMap((round) => round[whose][name] ?? []),
        0.5,
      );
    const ratioOf = (name: string): number => medianMs('ours', name) / medianMs('theirs', name);
    const figures = names.flatMap((name) => [
      atMost(`${name} ÷ ${commit}`, ratioOf(name), limit, '×'),
      told('  in ms', `${medianMs('ours', name).toFixed(0)} ÷ ${medianMs('theirs', name).toFixed(0)}`),
    ]);
    if (meanLimit === undefined) return figures;
    return [...figures, atMost('their geometric mean', geometricMean(names.map(ratioOf)), meanLimit, '×')];
  } finally {
    await rm(folder, { recursive: true });
  }
}
