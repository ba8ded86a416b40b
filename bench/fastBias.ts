import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { loadTrials } from '../src/lab/runs/library';
import { hasSplitVote } from '../src/shared/results/trialColumns';
import { SETTINGS } from './fastAgainstKill';
import { atMost, quantile, told, type Figure } from './figure';
import { ROOT } from './lab';
import { inWords, measureCommand, type Measured } from './measureCommand';

const TRIALS = { measured: 20_000, simulated: 200_000 };
/** Short runs at the first setting, in which no code is optimised yet. */
const COLD = { runs: 20, trials: 500 };

/** Whether fast mode measures what the simulation does with the same write time. */
export async function fastBias(): Promise<Figure[]> {
  const runs = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  const measure = (flags: string): Promise<Measured> => measureCommand(ROOT, flags, runs);
  const figures: Figure[] = [];
  try {
    for (const [at, { flags }] of SETTINGS.entries()) {
      const model = await measure(`${flags} --engine simulation --trials ${TRIALS.simulated}`);
      const real = await measure(`${flags} --fast --trials ${TRIALS.measured}`);
      figures.push(
        told(`${flags}: simulated`, inWords(model)),
        told(`${flags}: fast`, `${inWords(real)}, ${real.peakMb?.toFixed(0) ?? 'n/a'} MB`),
        ...biasOf(flags, real.splitVoteRate.value, real.downtimeMs.p50, model),
      );
      if (at > 0) continue;
      const trials = [];
      for (let run = 0; run < COLD.runs; run += 1) {
        const { runFolder } = await measure(`${flags} --fast --trials ${COLD.trials}`);
        trials.push(...(await loadTrials(runs, basename(runFolder))));
      }
      const rate = trials.filter(hasSplitVote).length / trials.length;
      const clean = trials.filter((trial) => trial.clean).length / trials.length;
      const p50 = quantile(
        trials.map(({ downtimeMs }) => downtimeMs ?? Infinity),
        0.5,
      );
      const what = `${flags}, ${COLD.runs} runs of ${COLD.trials}`;
      figures.push(
        told(
          what,
          `${(100 * rate).toFixed(2)}%, p50 ${p50.toFixed(1)} ms, ${(100 * clean).toFixed(1)}% clean`,
        ),
        ...biasOf(what, rate, p50, model),
      );
    }
    return figures;
  } finally {
    await rm(runs, { recursive: true });
  }
}

export function biasOf(
  what: string,
  rate: number,
  p50Ms: number,
  model: Measured,
  most = { points: 0.5, percent: 1.5 },
): Figure[] {
  return [
    atMost(
      `${what}: split votes off by`,
      100 * Math.abs(rate - model.splitVoteRate.value),
      most.points,
      'points',
    ),
    atMost(
      `${what}: median downtime off by`,
      100 * Math.abs(p50Ms / model.downtimeMs.p50 - 1),
      most.percent,
      '%',
    ),
  ];
}
