import { execFile } from 'node:child_process';
import { mkdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { quantile } from './figure';
import { ROOT } from './lab';

/** The cost of whole commands, as ratios between processes that run in turn. */

const run = promisify(execFile);

export const BASELINE = '9588bcb';
const ROUNDS = 3;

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

export function hasBaseline(commit = BASELINE): Promise<boolean> {
  return run('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: ROOT }).then(
    () => true,
    () => false,
  );
}

/** Builds with this checkout's packages. @returns the baseline's project folder */
export async function buildBaseline(folder: string, commit = BASELINE): Promise<string> {
  const cwd = join(folder, 'baseline');
  await mkdir(cwd);
  await run('git', ['archive', '--output', join(cwd, 'source.tar'), commit], { cwd: ROOT });
  await run('tar', ['-xf', 'source.tar'], { cwd });
  await symlink(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  await run(process.execPath, ['node_modules/electron-vite/bin/electron-vite.js', 'build'], { cwd });
  return cwd;
}

export async function medianRatios(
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

/** @throws unless the command exits with `exitCode` */
export function usageOf(root: string, words: readonly string[], exitCode = 0): Promise<Usage> {
  return usageOfScript(join(root, 'out/main/cli.js'), words, exitCode);
}

export async function usageOfScript(script: string, words: readonly string[], exitCode = 0): Promise<Usage> {
  const command = ['--import', REPORT_USAGE, script, ...words];
  const { code, stderr } = await new Promise<{ code: unknown; stderr: string }>((resolve) => {
    execFile(process.execPath, command, { maxBuffer: Infinity }, (error, _, stderr) => {
      resolve({ code: error?.code ?? 0, stderr });
    });
  });
  const usage = /usage (\d+) (\d+)/.exec(stderr);
  if (code !== exitCode || usage === null)
    throw new Error(`${script} ${words.join(' ')} exited with ${String(code)}:\n${stderr}`);
  return { cpuUs: Number(usage[1]), peakKb: Number(usage[2]) };
}
