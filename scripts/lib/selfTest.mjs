import { mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { electronEnvironment } from './electron.mjs';
import { diagnoseSandbox } from './electronSandbox.mjs';
import { messageOf, ROOT, say, SetupError } from './project.mjs';
import { describeExit, run } from './run.mjs';

/** @typedef {import('../../src/main/electron/selfTest').SelfTestResult} SelfTestResult */

/** Longer than the self-test's own limit, which cannot end an Electron that hangs before it runs the app. */
const LIMIT_MS = 240_000;

/**
 * Runs the desktop app's self-test in a clone. Only the result file counts as a pass, because Electron can also exit
 * with 0 without having run the app.
 *
 * @param {import('./electronWatch.mjs').ElectronCommand} electron
 * @param {string} [folder] receives the result, the log and a screenshot
 * @throws {SetupError} if the self-test does not pass
 */
export async function runSelfTest({ command, args }, folder = join(ROOT, 'test-artifacts/self-test')) {
  const file = join(folder, 'result.json');
  await mkdir(folder, { recursive: true });
  for (const ending of ['', '.log', '.png']) await rm(file + ending, { force: true });
  const options = { env: electronEnvironment(), timeoutMs: LIMIT_MS };
  const code = await run(command, [...args, `--self-test=${file}`], options).catch((error) => {
    throw new SetupError(`Electron could not be started (${messageOf(error)}).`);
  });
  /** @type {SelfTestResult | null} */
  const result = await readFile(file, 'utf8')
    .then(JSON.parse)
    .catch(() => null);
  if (result === null) {
    const sandbox = await diagnoseSandbox(command);
    if (sandbox !== null) say(sandbox.remedy);
    throw new SetupError(`Electron exited before the self-test began (${describeExit(code)}).`);
  }
  const details = `Details are in ${folder}`;
  if (result.passed && code === 0) return say(`The desktop app works on this machine. ${details}`);
  const step = result.steps.find(({ passed }) => !passed);
  const where = step === undefined ? '' : ` at the step "${step.name}"`;
  const why = result.error ?? `Electron exited (${describeExit(code)}).`;
  throw new SetupError(`The desktop app failed its self-test${where}: ${why} ${details}`);
}
