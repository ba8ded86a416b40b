import { once } from 'node:events';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { listStaticFiles } from '../../src/service/windows/staticFiles';
import { OUT } from '../e2e/support';
import { copyRun } from '../lab/runs/copiedRuns';
import { AppFolder, type Change } from './appFolder';
import { startApp } from './appProcess';
import { atPageEvent } from './pageEvent';
import { PASSED, selfTest } from './selfTest';

// npmStart.test.ts and packaged.test.ts run the self-test on the unchanged app.

let folder: AppFolder;

beforeEach(() => {
  folder = AppFolder.forTest();
});

/** Serves the built page in place of Vite, which answers every unknown path with the page. */
async function startDevServer() {
  const files = await listStaticFiles(join(OUT, 'renderer'));
  const requested: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    requested.push(url);
    const { path, contentType } = files.get(url) ?? files.get('/')!;
    void readFile(path).then((body) => response.setHeader('Content-Type', contentType).end(body));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requested };
}

/** Holds the profile's lock as a running app does, without the load of its window and nodes. */
async function lockProfile(): Promise<void> {
  const root = join(folder.path, 'lock.cjs');
  const script = `if (require('electron').app.requestSingleInstanceLock()) require('fs').mkdirSync(__dirname + '/locked');`;
  await writeFile(root, script);
  startApp(folder, { root });
  await expect.poll(() => readdir(folder.path)).toContain('locked');
}

describe('--self-test', () => {
  it('passes beside a running app, with late timers, and with a development server that gets no export', async () => {
    // Real lateness cannot be provoked reliably, because a node polls for its deadlines.
    const lateness = 'lateMs: state.nowMs - deadlineMs';
    const root = await folder.buildWith('main/raftNode.cjs', (text) =>
      text.replace(lateness, `${lateness} + 500`),
    );
    const { url, requested } = await startDevServer();
    await lockProfile();
    const result = await selfTest(folder, { root, env: { ELECTRON_RENDERER_URL: url } });
    expect(result).toMatchObject({ ...PASSED, exitCode: 0 });
    expect(result.maxTimerLateMs).toBeGreaterThanOrEqual(500);
    expect(requested).toContain('/');
    expect(requested.map(dirname)).not.toContain('/files');
  });

  const inPage = (code: string) =>
    atPageEvent('dom-ready', `window.webContents.executeJavaScript('${code}')`);

  // selfTestSteps.test.ts has a failure of each step.
  it.each<[string, string, Change, RegExp]>([
    [
      'the page throws',
      'main/index.js',
      inPage('setTimeout(() => { throw new Error("on purpose"); })'),
      /^An error was logged: window: Uncaught Error: on purpose/,
    ],
    [
      'a working node writes to stderr',
      'main/node.cjs',
      (text) => `${text}\nconsole.error('on purpose');`,
      /^An error was logged: raft-lab node .: on purpose/,
    ],
    ['nodes cannot start', 'main/node.cjs', () => 'process.exit(1);', /^Node . did not start/],
  ])('fails, and saves a screenshot, when %s', async (_case, file, change, error) => {
    const result = await selfTest(folder, { root: await folder.buildWith(file, change) });
    expect(result).toMatchObject({ exitCode: 1, passed: false, hasScreenshot: true });
    expect(result.error).toMatch(error);
    expect(result.steps.at(-1)?.passed).toBe(false);
  });

  it('fails at its time limit when nodes hang', async () => {
    const root = await folder.buildWith('main/node.cjs', () => `process.on('message', () => {});`);
    const result = await selfTest(folder, { root, args: ['--self-test-limit', '3'] });
    expect(result).toMatchObject({ exitCode: 1, error: 'The self-test exceeded its time limit of 3 s.' });
  });

  it('fails when its window is closed', async () => {
    const root = await folder.buildWith('main/index.js', atPageEvent('did-finish-load', 'window.close()'));
    expect(await selfTest(folder, { root })).toMatchObject({ exitCode: 1, passed: false });
  });

  it('does not write its result over a file of a stored run', async () => {
    const file = join(folder.path, copyRun(folder.path, 0), 'experiment.json');
    expect(await startApp(folder, { args: [`--self-test=${file}`] }).exitCode).toBe(1);
    expect(await readFile(file, 'utf8')).toContain('startedAt');
  });

  it('rejects a non-numeric time limit and writes the error to its default file', async () => {
    expect(await startApp(folder, { args: ['--self-test', '--self-test-limit=soon'] }).exitCode).toBe(1);
    expect(await readFile(join(folder.profile, 'self-test.json'), 'utf8')).toContain(
      'must be a number of seconds',
    );
  });
});
