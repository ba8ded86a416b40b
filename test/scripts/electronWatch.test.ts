import { existsSync, readFileSync } from 'node:fs';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { tryElectron } from '../../scripts/lib/openApp.mjs';
import { folderForTest } from '../folders';

/** `tell` reports a stage. `hold` makes the process deaf to SIGTERM, and runs its argument when the test says so. */
const PRELUDE = `
  const fs = require('node:fs');
  const tell = (stage, problem) => fs.appendFileSync(
    process.env.RAFT_LAB_LAUNCH_FILE,
    JSON.stringify({ stage, problem, pid: process.pid, parentPid: process.ppid, logPath: 'app.log' }) + '\\n',
  );
  const hold = (then) => {
    process.on('SIGTERM', () => {});
    fs.writeFileSync(__dirname + '/pid.part', String(process.pid));
    fs.renameSync(__dirname + '/pid.part', __dirname + '/pid');
    setInterval(() => fs.existsSync(__dirname + '/go') && then(), 5);
  };`;
const HINT = 'To use your browser instead, run `npm start -- --browser`.';
const HUNG = 'The desktop app made no progress for 60 s and was ended';

let folder: string;
let printed: string;

beforeEach(() => {
  folder = folderForTest();
  vi.stubEnv('DISPLAY', ':0').stubEnv('ELECTRON_EXEC_PATH', process.execPath).stubEnv('TMPDIR', folder);
  printed = '';
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((printed += String(text))));
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] });
});

afterEach(() => {
  process.exitCode = undefined;
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

/** Starts a stand-in for Electron. Resolves to the reason for opening the browser, if there is one. */
async function start(program: string, before: readonly string[] = []): Promise<string | undefined> {
  const app = join(folder, 'app.cjs');
  await writeFile(app, `${PRELUDE}\n${program}`);
  return tryElectron('npm start -- --browser', (command) => ({ command, args: [...before, app] }));
}

/** Returns the stand-in's pid once it holds. Not `expect.poll`, which advances the fake clock. */
async function untilHeld(): Promise<number> {
  while (!existsSync(join(folder, 'pid'))) await delay(5);
  return Number(readFileSync(join(folder, 'pid'), 'utf8'));
}

const release = () => writeFile(join(folder, 'go'), '');

describe('the browser opens', () => {
  it.each([
    ['exits with 0 without a window', '', 'Electron exited before Raft Lab was ready (exit code 0)'],
    [
      'exits before its nodes run',
      "tell('window'); process.exit(3);",
      'Electron exited before Raft Lab was ready (exit code 3)',
    ],
    [
      'reports a failure',
      "tell('failed', 'Node A did not start.'); process.exit(1);",
      'The desktop app could not start (Node A did not start)',
    ],
  ])('if Electron %s', async (_what, program, why) => {
    expect(await start(program)).toBe(why);
    expect(process.exitCode).toBeUndefined();
    expect(await readdir(folder)).toEqual(['app.cjs']);
  });

  it('if Electron fails late, and each stage of the start has its own time limit', async () => {
    const why = start(`
      let stage = 'started';
      tell(stage);
      hold(() => {
        if (stage === 'window') process.exit(1);
        tell((stage = 'window'));
        fs.rmSync(__dirname + '/go');
      });`);
    await untilHeld();
    vi.advanceTimersByTime(55_000);
    await release();
    while (existsSync(join(folder, 'go'))) await delay(5);
    vi.advanceTimersByTime(55_000);
    await release();
    expect(await why).toBe('Electron exited before Raft Lab was ready (exit code 1)');
    expect(printed).toContain('Still waiting for the desktop app.');
    expect(printed).toContain('Details are in app.log');
  });

  it('if the binary cannot be executed', async () => {
    const why = await tryElectron('npm start -- --browser', () => ({ command: folder, args: [] }));
    expect(why).toMatch(/^Electron could not be started \(.+\)$/);
  });

  it.each([
    ['before the app runs', '', HUNG],
    ['before its nodes run', "tell('window');", HUNG],
    ['after a failure', "tell('failed', 'No page.');", 'The desktop app could not start (No page)'],
  ])('and Electron is killed if it hangs %s', async (_when, program, expected) => {
    const why = start(`${program} hold();`);
    const pid = await untilHeld();
    vi.advanceTimersByTime(70_000);
    expect(await why).toBe(expected);
    expect(() => process.kill(pid, 0)).toThrow('ESRCH');
  });

  it('and a hung Electron is killed along with the development server that started it', async () => {
    const server =
      "require('node:child_process').spawn(process.execPath, [process.argv[1]], { stdio: 'ignore' })";
    const why = start("tell('started'); hold();", ['-e', server]);
    const pid = await untilHeld();
    const kill = vi.spyOn(process, 'kill');
    vi.advanceTimersByTime(61_000);
    expect(await why).toBe(HUNG);
    expect(kill.mock.calls).toEqual([[pid, 'SIGKILL']]);
  });
});

describe('the browser does not open', () => {
  it.each([
    ['ready', ''],
    ['closed', `Raft Lab was closed before it was ready. ${HINT}\n`],
    ['second-instance', `Raft Lab is already running in another window. ${HINT}\n`],
  ])('if the app reports %s and exits', async (stage, message) => {
    expect(await start(`tell('${stage}');`)).toBeUndefined();
    expect([process.exitCode, printed]).toEqual([0, message]);
  });

  it('after a crash long after the start, which is reported', async () => {
    const why = start("tell('ready'); hold(() => process.exit(9));");
    await untilHeld();
    vi.advanceTimersByTime(3_600_000);
    await release();
    expect(await why).toBeUndefined();
    expect(process.exitCode).toBe(9);
    expect(printed).toBe(
      `Raft Lab is ready in its own window.\nRaft Lab ended unexpectedly (exit code 9). ${HINT}\nDetails are in app.log\n`,
    );
  });

  it('after Ctrl+C, which also ends an Electron that hangs', async () => {
    const others = process.listeners('SIGINT');
    const why = start("tell('started'); hold();");
    await untilHeld();
    for (const listener of process.listeners('SIGINT')) if (!others.includes(listener)) listener('SIGINT');
    vi.advanceTimersByTime(6000);
    expect(await why).toBeUndefined();
    expect(printed).toBe('');
  });

  it('because of an inherited ELECTRON_RUN_AS_NODE', async () => {
    vi.stubEnv('ELECTRON_RUN_AS_NODE', '1');
    expect(await start("if (!('ELECTRON_RUN_AS_NODE' in process.env)) tell('ready');")).toBeUndefined();
  });
});
