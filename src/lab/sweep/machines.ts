import { join } from 'node:path';
import { probit } from 'simple-statistics';
import { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import type { StoredTrial } from '../../shared/results/trialRecord';
import { sweepMachineSchema, type SweepMachine } from '../../shared/sweep/machines';
import { readJson } from '../runs/jsonFile';
import { loadTrials } from '../runs/library';
import { ascending, quantile } from '../../shared/basics/quantile';
import { stratifiedRanks } from '../statistics/stratifiedRanks';
import { cellRunId, CELLS_FOLDER, SWEEP_FILES } from './sweepFiles';

/** Significance level per sweep: the probability of reporting a difference between identical machines. */
const ERROR_RATE = 0.01;
/** Display name for trials without a host, which were measured locally. */
const OWN_MACHINE = 'the machine that started the sweep';

/** Reads the last saved comparison of the machines that ran a sweep, or returns null if there is none. */
export async function readMachines(folder: string): Promise<readonly SweepMachine[] | null> {
  const machines = await readJson(join(folder, SWEEP_FILES.machines), z.array(sweepMachineSchema));
  return typeof machines === 'string' ? null : machines;
}

/** Compares the downtimes that each machine measured in a sweep on real nodes. */
export async function compareMachines(folder: string, cells: number): Promise<readonly SweepMachine[]> {
  const ofCells: StoredTrial[][] = [];
  for (let cell = 0; cell < cells; cell += 1) ofCells.push(await trialsOf(folder, cell));
  return compared(ofCells);
}

async function trialsOf(folder: string, cell: number): Promise<StoredTrial[]> {
  try {
    return await loadTrials(join(folder, CELLS_FOLDER), cellRunId(cell));
  } catch (error) {
    if (error instanceof LabError && error.code === 'no-such-run') return [];
    throw error;
  }
}

function compared(ofCells: readonly (readonly StoredTrial[])[]): SweepMachine[] {
  const strata = ofCells.map((trials) =>
    trials.flatMap(({ host, downtimeMs }) =>
      downtimeMs === null ? [] : [{ group: host ?? OWN_MACHINE, value: downtimeMs }],
    ),
  );
  const excess = stratifiedRanks(strata);
  const limit = probit(1 - ERROR_RATE / 2 / Math.max(1, excess.size));
  const ratios = new Map<string, number[]>();
  for (const values of strata) {
    const median = medianOf(values.map(({ value }) => value));
    for (const { group, value } of values) {
      const known = ratios.get(group);
      if (known === undefined) ratios.set(group, [value / median]);
      else known.push(value / median);
    }
  }
  const counts = countsOf(ofCells.flat());
  return [...counts.keys()].sort().map((name) => {
    const { trials, clean } = counts.get(name) ?? { trials: 0, clean: 0 };
    const z = excess.get(name) ?? 0;
    const ofMachine = ratios.get(name);
    const differs = Math.abs(z) <= limit ? null : z > 0 ? 'longer' : 'shorter';
    return {
      name,
      trials,
      cells: [],
      problem: null,
      compared:
        ofMachine === undefined
          ? null
          : { downtimeRatio: medianOf(ofMachine), differs, clean: clean / trials },
    };
  });
}

function countsOf(trials: readonly StoredTrial[]): Map<string, { trials: number; clean: number }> {
  const counts = new Map<string, { trials: number; clean: number }>();
  for (const { host, clean } of trials) {
    const name = host ?? OWN_MACHINE;
    const before = counts.get(name) ?? { trials: 0, clean: 0 };
    counts.set(name, { trials: before.trials + 1, clean: before.clean + Number(clean) });
  }
  return counts;
}

function medianOf(values: readonly number[]): number {
  return quantile(ascending(values.toSorted((a, b) => a - b)), 0.5) ?? Number.NaN;
}
