import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { atMost, quantile, told, type Figure } from './figure';
import { ROOT } from './lab';

const run = promisify(execFile);

const BASELINE = '9588bcb';
const ROUNDS = 3;
const MEASURE = ['measure', '--engine', 'simulation', '--latency', '15', '--trials', '200000'];

/** Loaded into a command's process. Its figures include all threads. */
const REPORT_USAGE = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs';
  import { isMainThread } from 'node:worker_threads';
  if (isMainThread) process.on('exit', () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    writeSync(2, 'usage ' + (userCPUTime + systemCPUTime) + ' ' + maxRSS);
  });
`)}`;

interface Usage {
  readonly cpuUs: number;
  readonly peakKb: number;
}

/** The cost of whole commands, as ratios between processes that run in turn. */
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

function hasBaseline(): Promise<boolean> {
  return run('git', ['cat-file', '-e', `${BASELINE}^{commit}`], { cwd: ROOT }).then(
    () => true,
    () => false,
  );
}

/** Builds with this checkout's packages. @returns the baseline's project folder */
async function buildBaseline(folder: string): Promise<string> {
  const cwd = join(folder, 'baseline');
  await mkdir(cwd);
  await run('git', ['archive', '--output', join(cwd, 'source.tar'), BASELINE], { cwd: ROOT });
  await run('tar', ['-xf', 'source.tar'], { cwd });
  await symlink(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  await run(process.execPath, ['node_modules/electron-vite/bin/electron-vite.js', 'build'], { cwd });
  return cwd;
}

async function medianRatios(
  measured: () => Promise<Usage>,
  reference: () => Promise<Usage>,
): Promise<{ cpu: number; memory: number }> {
  const cpu: number[] = [];
  const memory: number[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const theirs = await reference();
    const ours = await measured();
    cpu.push(ours.cpuUs / theirs.cpuUs);
    memory.push(ours.peakKb / theirs.peakKb);
  }
  return { cpu: quantile(cpu, 0.5), memory: quantile(memory, 0.5) };
}

async function usageOf(root: string, words: readonly string[]): Promise<Usage> {
  const { stderr } = await run(process.execPath, [
    '--import',
    REPORT_USAGE,
    join(root, 'out/main/cli.js'),
    ...words,
  ]);
  const usage = /usage (\d+) (\d+)/.exec(stderr);
  if (usage === null) throw new Error(`raft-lab ${words.join(' ')} reported no usage:\n${stderr}`);
  return { cpuUs: Number(usage[1]), peakKb: Number(usage[2]) };
}
