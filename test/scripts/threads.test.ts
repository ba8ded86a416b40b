import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const SRC = fileURLToPath(new URL('../../src', import.meta.url));

/** Every simulation runs on one of these. */
const SIMULATORS = ['lab/predict/failovers/failover.ts', 'lab/simulation/virtualCluster.ts'];

/** The files that pass their work to a worker thread. They do it themselves only when run from source. */
const TO_WORKER_THREADS = [
  'lab/predict/predict.ts',
  'lab/replay/replayInThread.ts',
  'lab/simulation/simulatorPool.ts',
  'tools/advisor/advisor.ts',
  'tools/diagnose/logReading.ts',
];

const ofTools = (name: string): string[] =>
  readdirSync(join(SRC, 'tools'))
    .map((tool) => `tools/${tool}/${name}`)
    .filter((file) => existsSync(join(SRC, file)));

/** The files whose code a file can run. A tool's index.ts also loads its commands and its calls for worker threads. */
function importsOf(file: string): string[] {
  const text = readFileSync(join(SRC, file), 'utf8');
  const sources = [
    ...text.matchAll(/^(?:import|export) (?!type )[^;]*?'(\.[^']+)';/gm),
    ...(ofTools('index.ts').includes(file) ? [] : text.matchAll(/\bimport\('(\.[^']+)'\)/g)),
  ];
  return sources
    .map(([, source]) => join(dirname(file), source).replaceAll('\\', '/'))
    .flatMap((target) => [target, `${target}.ts`, `${target}/index.ts`])
    .filter((one) => /\.(ts|vue)$/.test(one) && existsSync(join(SRC, one)));
}

/** Returns the shortest chain of imports from `root` to each simulator that it reaches on its own thread. */
function chainsToSimulators(root: string): string[] {
  const chains = new Map([[root, root]]);
  for (const [file, chain] of chains) {
    if (TO_WORKER_THREADS.includes(file)) continue;
    for (const next of importsOf(file)) if (!chains.has(next)) chains.set(next, `${chain} → ${next}`);
  }
  return SIMULATORS.flatMap((simulator) => chains.get(simulator) ?? []);
}

it.each([
  'main/index.ts',
  'main/server/browserHost.ts',
  ...ofTools('service.ts'),
  'renderer/main.ts',
  'main/cli/commands/up.ts',
  'lab/processes/runOnNewClusters.ts',
  'lab/sweep/runSweep.ts',
  'tools/workers/shareSweep.ts',
  'tools/workers/worker.ts',
])('%s serves the window or times nodes, and so simulates nothing on its own thread', (root) => {
  expect(chainsToSimulators(root)).toEqual([]);
});

it('the worker thread reaches every simulator', () => {
  expect(chainsToSimulators('main/worker.ts')).toHaveLength(SIMULATORS.length);
});

it.each(TO_WORKER_THREADS)('%s starts the built worker thread', (file) => {
  expect(readFileSync(join(SRC, file), 'utf8')).toContain('builtWorkerEntry()');
});
