import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BASELINE, buildBaseline, hasBaseline, medianRatios, usageOf } from './commandCost';
import { atMost, told, type Figure } from './figure';
import { ROOT } from './lab';

/** States the write time, whose default differs in the baseline. */
const MEASURE = 'measure --engine simulation --latency 15 --persist 0 --trials 200000'.split(' ');

export async function simulationCost(): Promise<Figure[]> {
  return [...(await againstBaseline()), await predictionUnderLoad()];
}

async function againstBaseline(): Promise<Figure[]> {
  const what = `200,000 simulated trials ÷ commit ${BASELINE}`;
  if (!(await hasBaseline())) return [told(what, `not run: no Git history with ${BASELINE} here`)];
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const baseline = await buildBaseline(folder);
    const words = [...MEASURE, '--out', join(folder, 'runs')];
    const { cpu, memory } = await medianRatios(
      () => usageOf(ROOT, words),
      () => usageOf(baseline, words),
    );
    return [atMost(`${what}: CPU time`, cpu, 0.6, '×'), atMost(`${what}: peak memory`, memory, 1, '×')];
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function predictionUnderLoad(): Promise<Figure> {
  const { cpu } = await medianRatios(
    () => usageOf(ROOT, ['predict', '--load', '20']),
    () => usageOf(ROOT, ['predict', '--load', '0']),
  );
  return atMost('predict --load 20 ÷ --load 0: CPU time', cpu, 1.5, '×');
}
