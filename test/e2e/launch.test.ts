import { once } from 'node:events';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { SelfTestResult } from '../../src/main/electron/selfTest';
import { listStaticFiles } from '../../src/service/windows/staticFiles';
import { npmStart } from './npmStart';
import { startStandInApp, type StandInApp, type StandInOptions } from './standInApp';
import { launchSharedChromium, OUT, type SharedChromium } from './support';

let browser: SharedChromium;
let folder: string;
let userData: string;
let app: StandInApp | undefined;

beforeAll(async () => {
  browser = await launchSharedChromium();
});
afterAll(() => browser.close());

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-launch-'));
  userData = join(folder, 'user data');
  await mkdir(userData);
});
afterEach(async () => {
  await app?.kill();
  for (const page of browser.context.pages().slice(1)) await page.close();
  await rm(folder, { recursive: true, force: true, maxRetries: 3 });
});

const start = (options: Partial<StandInOptions>) =>
  (app = startStandInApp(browser, { userData, ...options }));

/** The self-test writes until the nodes compact their logs. One test keeps the real threshold of 8 MiB. */
function compactSooner(program: string): string {
  const threshold = 'LOG_BYTES = 8 * 2 ** 20';
  expect(program).toContain(threshold);
  return program.replace(threshold, 'LOG_BYTES = 2 ** 19');
}

/** A copy of the build in which one file is changed; null removes it. */
async function buildWith(file: string, change: ((text: string) => string) | null): Promise<string> {
  const out = join(folder, 'app/out');
  await cp(OUT, out, { recursive: true, filter: (path) => !/\.(map|cache)$/.test(path) });
  await cp(join(OUT, '../scenarios'), join(out, '../scenarios'), { recursive: true });
  await writeFile(join(out, '../package.json'), '{ "type": "module" }');
  const path = join(out, file);
  await (change === null ? rm(path) : writeFile(path, change(await readFile(path, 'utf8'))));
  return out;
}

const brokenNodes = () => buildWith('main/node.cjs', () => 'throw new Error("broken on purpose");');

/** The text of the log file that the only dialog names. */
async function namedLog({ dialogs }: StandInApp): Promise<string> {
  expect(dialogs).toHaveLength(1);
  return readFile(/Details are in (.+)$/.exec(dialogs[0]!)![1]!, 'utf8');
}

describe('a failed launch', () => {
  it.each<[string, string, ((text: string) => string) | null, string]>([
    ['the page is missing', 'renderer/index.html', null, 'page did not start'],
    [
      'an error is not caught',
      'main/index.js',
      (text) => `${text}\nsetImmediate(() => { throw new Error('nobody catches this'); });`,
      'nobody catches this',
    ],
  ])('names the log in a dialog and exits with 1 when %s', async (_case, file, change, expected) => {
    const failed = start({ out: await buildWith(file, change) });
    expect(await failed.exitCode).toBe(1);
    expect(await namedLog(failed)).toContain(expected);
    expect(failed.dialogs[0]).toMatch(/^Raft Lab cannot start: /);
    expect(failed.dialogs[0]).toContain(expected);
  });

  it('continues in the browser if the user chooses that when the preload script is missing', async () => {
    const out = await buildWith('preload/index.cjs', null);
    const failed = start({ out, env: { STAND_IN_BUTTON: 'Open in Browser' } });
    await expect.poll(() => failed.opened).toHaveLength(1);
    expect(failed.dialogs[0]).toMatch(/^Raft Lab cannot start: .*preload script/);
    expect(await namedLog(failed)).toContain('preload script');
    expect((await fetch(failed.opened[0]!, { redirect: 'manual' })).status).toBe(303);
    expect(failed.process.exitCode).toBeNull();
  });

  it('names a profile that cannot be written, and a log in a temporary folder', async () => {
    await writeFile(join(folder, 'file'), '');
    const failed = start({ userData: join(folder, 'file'), env: { TMPDIR: folder } });
    expect(await failed.exitCode).toBe(1);
    expect(await namedLog(failed)).toContain(
      `The profile folder ${join(folder, 'file')} cannot be written to`,
    );
  });

  it('logs the nodes’ own output when they cannot start, and keeps the window open', async () => {
    const opened = browser.context.waitForEvent('page');
    const failed = start({ out: await brokenNodes() });
    await expect
      .poll(() => failed.dialogs[0])
      .toMatch(/^Raft Lab cannot start its nodes: Node . did not start/);
    await expect.poll(() => namedLog(failed)).toContain('broken on purpose');
    await (await opened).close();
    expect(await failed.exitCode).toBe(0);
  });
});

it.each([
  ['STAND_IN_CLOSE_WHILE_LOADING', 'closed'],
  ['STAND_IN_SECOND_INSTANCE', 'second-instance'],
])('with %s, the app tells its launcher "%s" and exits with 0', async (variable, stage) => {
  const stages = join(folder, 'stages');
  const ended = start({ env: { [variable]: '1', RAFT_LAB_LAUNCH_FILE: stages } });
  expect([await ended.exitCode, ended.dialogs]).toEqual([0, []]);
  expect((await readFile(stages, 'utf8')).match(/(?<="stage":")[\w-]+/g)?.at(-1)).toBe(stage);
});

// electronSmoke.test.ts makes this check with real Electron.
it.skipIf(process.platform === 'win32').each([
  ['works', 'user data', 'Raft Lab is ready in its own window.'],
  ['has no profile', 'electron', /profile folder .* cannot be written to .*: the lab opens in your browser/],
])('npm start says where the lab opens if the desktop app %s', async (_what, profile, outcome) => {
  const binary = join(folder, 'electron');
  const register = new URL('./standIn/register.mjs', import.meta.url).href;
  await writeFile(binary, `#!/bin/sh\nexec "${process.execPath}" --import "${register}" "$@"\n`, {
    mode: 0o755,
  });
  const printed = await npmStart({
    ELECTRON_EXEC_PATH: binary,
    DISPLAY: ':none',
    BROWSER: 'true',
    TMPDIR: folder,
    RAFT_LAB_RUNS: join(folder, 'runs'),
    STAND_IN_CDP: browser.address,
    STAND_IN_USER_DATA: join(folder, profile),
  });
  expect(printed).toMatch(outcome);
});

describe('--self-test', () => {
  async function selfTest(options: Partial<StandInOptions>, ...more: string[]) {
    const file = join(folder, 'results', 'result.json');
    const tested = start({ args: ['--no-sandbox', `--self-test=${file}`, ...more], ...options });
    const exitCode = await tested.exitCode;
    expect(tested.dialogs).toEqual([]);
    const result = JSON.parse(await readFile(file, 'utf8')) as SelfTestResult;
    const failedAt = result.steps.find(({ passed }) => !passed)?.name;
    const screenshot = await readFile(`${file}.png`, 'latin1').catch(() => '');
    return { exitCode, ...result, failedAt, log: await readFile(`${file}.log`, 'utf8'), screenshot };
  }

  it('passes beside a running app, reports late timers, and writes neither to the user’s files nor into the app', async () => {
    // Real lateness cannot be provoked reliably, because a node polls for its deadlines.
    const lateness = 'lateMs: state.nowMs - deadlineMs';
    const out = await buildWith('main/raftNode.cjs', (text) => text.replace(lateness, `${lateness} + 500`));
    const installed = await readdir(out, { recursive: true });
    const env = { STAND_IN_SECOND_INSTANCE: '1', RAFT_LAB_RUNS: join(userData, 'my runs') };
    const result = await selfTest({ out, env });
    expect(result, result.log).toMatchObject({ exitCode: 0, passed: true, error: null, failedAt: undefined });
    expect(result.screenshot.slice(1, 4)).toBe('PNG');
    expect(result.steps.at(-1)?.name).toBe('read the scenarios');
    expect(result.maxTimerLateMs).toBeGreaterThanOrEqual(500);
    expect(await readdir(userData)).toEqual([]);
    // An added file, such as the nodes' code cache, would break the signature of a macOS bundle.
    expect(await readdir(out, { recursive: true })).toEqual(installed);
  });

  // selfTestSteps.test.ts has a failure of each step.
  it('fails when nodes cannot start', async () => {
    const result = await selfTest({ out: await brokenNodes() });
    expect(result).toMatchObject({ exitCode: 1, passed: false, failedAt: 'start the nodes' });
    expect(result.log).toContain('broken on purpose');
    expect(result.screenshot.slice(1, 4)).toBe('PNG');
  });

  it('fails at its time limit when nodes hang', async () => {
    const out = await buildWith('main/node.cjs', () => 'setInterval(() => {}, 1000);');
    const result = await selfTest({ out }, '--self-test-limit', '3');
    expect(result).toMatchObject({ exitCode: 1, error: 'The self-test exceeded its time limit of 3 s.' });
  });

  it('fails when its window is closed', async () => {
    const out = await buildWith('main/node.cjs', () => 'setInterval(() => {}, 1000);');
    const opened = browser.context.waitForEvent('page');
    const tested = selfTest({ out });
    const page = await opened;
    await page.getByRole('button', { name: 'Experiments', exact: true }).waitFor();
    await page.close();
    expect(await tested).toMatchObject({ exitCode: 1, passed: false });
  });

  it('does not write its result over a file of a stored run', async () => {
    const file = join(folder, 'experiment.json');
    await writeFile(file, '{ "startedAt": "2026-11-21T07:56:12Z" }');
    expect(await start({ args: [`--self-test=${file}`] }).exitCode).toBe(1);
    expect(await readFile(file, 'utf8')).toContain('startedAt');
  });

  it('rejects a non-numeric time limit and writes the error to its default file', async () => {
    expect(await start({ args: ['--self-test', '--self-test-limit=soon'] }).exitCode).toBe(1);
    expect(await readFile(join(userData, 'self-test.json'), 'utf8')).toContain('must be a number of seconds');
  });

  it('works with a development server, which gets no request for an export', async () => {
    const files = await listStaticFiles(join(OUT, 'renderer'));
    const requested: string[] = [];
    const server = createServer(({ url = '' }, response) => {
      requested.push(url);
      // Vite answers every unknown path with the page.
      const { path, contentType } = files.get(url) ?? files.get('/')!;
      void readFile(path).then((body) => response.setHeader('Content-Type', contentType).end(body));
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const env = { ELECTRON_RENDERER_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
    const result = await selfTest({ env, out: await buildWith('main/raftNode.cjs', compactSooner) });
    expect(result, result.log).toMatchObject({ exitCode: 0, passed: true });
    expect(requested).toContain('/');
    expect(requested.map(dirname)).not.toContain('/files');
  });
});
