import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { SelfTestResult } from '../../src/main/electron/selfTest';
import { errorsIn, type AppFolder } from './appFolder';
import { startApp, type AppOptions } from './appProcess';

/** What `readSelfTest` returns after a pass. */
export const PASSED = {
  passed: true,
  error: null,
  lastStep: 'read the scenarios',
  logged: [],
  hasScreenshot: true,
};

/** Reads a self-test's result file, and the log and the screenshot beside it. */
export async function readSelfTest(file: string) {
  const result = JSON.parse(await readFile(file, 'utf8')) as SelfTestResult;
  const screenshot = await readFile(`${file}.png`, 'latin1').catch(() => '');
  // Windows cannot remove a profile that is in use.
  const isExpected = (error: string) =>
    process.platform === 'win32' && error.startsWith('Cleanup is incomplete');
  return {
    ...result,
    lastStep: result.steps.at(-1)?.name,
    logged: errorsIn(await readFile(`${file}.log`, 'utf8')).filter((error) => !isExpected(error)),
    hasScreenshot: screenshot.slice(1, 4) === 'PNG',
  };
}

export async function selfTest(folder: AppFolder, { args = [], ...options }: AppOptions) {
  const file = join(folder.path, 'results', 'result.json');
  const exitCode = await startApp(folder, { ...options, args: [`--self-test=${file}`, ...args] }).exitCode;
  expect(folder.calls('dialog')).toEqual([]);
  return { exitCode, ...(await readSelfTest(file)) };
}
