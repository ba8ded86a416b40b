import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { SafetyOfRun } from '../../src/lab/processes/runSafety';
import { childSpawner } from '../../src/lab/spawn/childSpawner';
import { settingsLine } from '../../src/shared/results/runs/settingsLine';
import { messageOf } from '../../src/shared/basics/errors';
import { plural } from '../../src/shared/basics/format';
import { measuredOrdeal } from './measuredOrdeal';
import type { Ordeal } from './ordeal';
import { randomExperiment } from './randomExperiment';
import { realOrdeal } from './realOrdeal';
import { virtualOrdeal } from './virtualOrdeal';

const FAULTS_ON_REAL_NODES = 30;
const MEASURED_FOR_MS = 15_000;

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '1' },
    seed: { type: 'string' },
    real: { type: 'boolean', default: false },
  },
});
const minutes = Number(values.minutes);
const first = values.seed === undefined ? Math.floor(Math.random() * 2 ** 31) : Number(values.seed);
if (!(minutes > 0) || !Number.isSafeInteger(first)) {
  console.error('--minutes takes a number above 0, --seed a whole number.');
  process.exit(2);
}

/** This program is in out/torture. */
const nodeProgram = fileURLToPath(new URL('../main/node.cjs', import.meta.url));

/** Runs the seed's random settings: an odd seed under random faults, an even seed as a measurement. */
async function onRealNodes(seed: number): Promise<Ordeal> {
  const experiment = randomExperiment(seed);
  const isMeasured = seed % 2 === 0;
  const { kind, cluster } = experiment;
  const load = `values ${cluster.valueBytes ?? 0} bytes · reads ${cluster.reads ?? 0}`;
  console.log(`${isMeasured ? kind : 'random faults'} · ${load} · ${settingsLine(experiment, null)}`);
  const dataFolder = await mkdtemp(join(tmpdir(), 'raft-lab-torture-'));
  try {
    const options = { spawner: childSpawner(nodeProgram), dataFolder, experiment };
    return await (isMeasured
      ? measuredOrdeal(options, MEASURED_FOR_MS)
      : realOrdeal(options, FAULTS_ON_REAL_NODES));
  } catch (error) {
    return { report: new SafetyOfRun().result, problems: [messageOf(error)] };
  } finally {
    await rm(dataFolder, { recursive: true, force: true });
  }
}

const endMs = performance.now() + minutes * 60_000;
const checked = new Map<string, number>();
let undecided = 0;
let compacted = 0;
let clusters = 0;
let failed = 0;
// With a seed: that one alone.
for (
  let seed = first;
  clusters === 0 || (values.seed === undefined && performance.now() < endMs);
  seed += 1
) {
  const { report, problems, compactions = 0 } = await (values.real ? onRealNodes(seed) : virtualOrdeal(seed));
  clusters += 1;
  compacted += compactions;
  undecided += report.undecided;
  for (const [property, count] of Object.entries(report.checked))
    checked.set(property, (checked.get(property) ?? 0) + count);
  if (problems.length === 0) continue;
  failed += 1;
  console.log(`Seed ${seed}:\n${problems.map((problem) => `  ${problem}`).join('\n')}`);
  console.log(`  Again: npm run torture -- --seed ${seed}${values.real ? ' --real' : ''}`);
}
for (const [property, count] of checked) console.log(`${property}: ${count} checked`);
if (values.real) console.log(`compactions: ${compacted} seen`);
if (undecided > 0) console.log(`linearizability: ${undecided} overlap too much to tell`);
console.log(`${plural(clusters, 'cluster')} went through it, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
