import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { inspect, parseArgs } from 'node:util';
import { app, BrowserWindow } from 'electron';
import { LabError, messageOf } from '../../shared/basics/errors';
import { VERSION } from '../../service/version';
import { AppLog } from './appLog';
import { onUnhandledFailure } from './failures';
import type { Findings } from './selfTestSteps';
import { withinLimit } from './timeLimit';

const DEFAULT_LIMIT_S = 180;
const MAX_LIMIT_S = 3600;
const CLOSE_MS = 5000;
const SCREENSHOT_MS = 10_000;

/** Content of the self-test's result file, which is rewritten at every step so that it shows where a crash occurred. */
export interface SelfTestResult {
  passed: boolean;
  readonly version: string;
  readonly platform: string;
  readonly steps: { readonly name: string; passed: boolean; ms: number | null }[];
  /** The greatest lateness of a node's timer in the measured trials, ms. Null unless the self-test passed. */
  maxTimerLateMs: number | null;
  error: string | null;
}

export function wantsSelfTest(argv: readonly string[]): boolean {
  return argv.some((word) => word.startsWith('--self-test'));
}

/**
 * Tests the app in a temporary profile and exits with code 0 or 1. Shows no dialog. Call it before the app is ready.
 *
 * @param out path of the build output folder
 */
export async function selfTest(out: string, argv: readonly string[]): Promise<void> {
  const { file = join(app.getPath('userData'), 'self-test.json'), limit } = readArguments(argv);
  const log = new AppLog(`${file}.log`);
  const platform = `${process.platform}-${process.arch}`;
  const result: SelfTestResult = {
    passed: false,
    version: VERSION,
    platform,
    steps: [],
    maxTimerLateMs: null,
    error: null,
  };
  const save = async (): Promise<void> => {
    // Imported late, as the lab is, so that a damaged installation reaches the log.
    const { checkOutput } = await import('../../service/protectedFiles');
    await checkOutput(file);
    writeFileSync(file, `${JSON.stringify(result, null, 2)}\n`);
  };
  const cleanups: (() => unknown)[] = [];
  const interrupted = interruption();
  // Avoid an unhandled rejection if an interruption arrives during cleanup, when nothing awaits it.
  interrupted.catch(() => undefined);

  async function step<T>(name: string, work: () => Promise<T>): Promise<T> {
    if (result.error !== null) throw new Error('The self-test has ended.');
    const entry: SelfTestResult['steps'][number] = { name, passed: false, ms: null };
    result.steps.push(entry);
    log.info(`Step: ${name}`);
    await save();
    const startedMs = performance.now();
    const value = await work();
    if (log.firstError !== null) throw new Error(`An error was logged: ${log.firstError}`);
    entry.passed = true;
    entry.ms = Math.round(performance.now() - startedMs);
    return value;
  }

  async function run(): Promise<Findings> {
    // Use a temporary profile: Chromium locks its profile, and the user's app may be running.
    const profile = mkdtempSync(join(tmpdir(), `raft-lab-${process.pid}-`));
    app.setPath('userData', profile);
    cleanups.push(() => {
      rmSync(profile, { recursive: true, force: true });
    });
    const desktop = await step('set up the lab', async () => {
      const { setupDesktop } = await import('./desktop');
      const askForPath = (): Promise<string> => Promise.resolve(join(profile, 'export.csv'));
      return setupDesktop({ out, log, askForPath });
    });
    cleanups.unshift(() => withinLimit(desktop.close(), CLOSE_MS, 'The lab did not close.'));
    const { runSteps } = await import('./selfTestSteps');
    return runSteps(desktop, step);
  }

  try {
    const limitS = limitInSeconds(limit);
    const expired = `The self-test exceeded its time limit of ${limitS} s.`;
    const { maxTimerLateMs } = await withinLimit(Promise.race([run(), interrupted]), limitS * 1000, expired);
    result.maxTimerLateMs = maxTimerLateMs;
    result.passed = true;
    log.info(`The self-test passed. The nodes' timers were at most ${maxTimerLateMs} ms late.`);
  } catch (error) {
    result.error = messageOf(error);
    log.write(`The self-test failed: ${inspect(error)}`);
  }
  let exitCode = result.passed ? 0 : 1;
  try {
    await save();
  } catch (error) {
    log.write(`The result cannot be written: ${messageOf(error)}`);
    exitCode = 1;
  }
  await saveScreenshot(`${file}.png`).catch((error: unknown) => {
    log.write(`No screenshot was saved: ${messageOf(error)}`);
  });
  for (const cleanup of cleanups) {
    try {
      await cleanup();
    } catch (error) {
      // Windows cannot remove the files of a profile that is in use.
      log.write(`Cleanup is incomplete: ${messageOf(error)}`);
    }
  }
  app.exit(exitCode);
}

/** Saves the window as it is at the end of the test, whether the test passed or failed. */
async function saveScreenshot(path: string): Promise<void> {
  const [window] = BrowserWindow.getAllWindows();
  if (window === undefined) throw new Error('There is no window.');
  const image = await withinLimit(
    window.webContents.capturePage(),
    SCREENSHOT_MS,
    'The window does not draw.',
  );
  if (image.isEmpty()) throw new Error('The window is empty.');
  writeFileSync(path, image.toPNG());
}

/** Returns a promise that rejects on an unhandled error or a quit request, which would otherwise exit with code 0. */
function interruption(): Promise<never> {
  return new Promise((_resolve, reject) => {
    onUnhandledFailure(reject);
    app.on('before-quit', (event) => {
      event.preventDefault();
      reject(new Error('The self-test was interrupted.'));
    });
    app.on('window-all-closed', () => {
      reject(new Error('The window was closed.'));
    });
  });
}

/** Parses `--self-test` and `--self-test-limit`, ignoring other arguments such as Chromium's switches. */
function readArguments(argv: readonly string[]): { file?: string; limit: string | boolean | undefined } {
  const { values, tokens } = parseArgs({ args: argv.slice(1), strict: false, tokens: true });
  const valueOf = (name: string): string | boolean | undefined => {
    const next = tokens[tokens.findLastIndex((token) => token.kind === 'option' && token.name === name) + 1];
    return values[name] === true && next?.kind === 'positional' ? next.value : values[name];
  };
  const file = valueOf('self-test');
  return { ...(typeof file === 'string' && { file: resolve(file) }), limit: valueOf('self-test-limit') };
}

function limitInSeconds(given: string | boolean | undefined): number {
  if (given === undefined) return DEFAULT_LIMIT_S;
  const seconds = typeof given === 'string' ? Number(given) : NaN;
  if (seconds >= 1 && seconds <= MAX_LIMIT_S) return seconds;
  throw new LabError(
    'bad-argument',
    `--self-test-limit must be a number of seconds from 1 to ${MAX_LIMIT_S}.`,
  );
}
