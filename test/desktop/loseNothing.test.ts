import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { listRuns, runInfo } from '../../src/lab/runs/library';
import { listSweeps } from '../../src/lab/sweep/library';
import { QUIET, storeCluster } from '../e2e/support';
import { AppFolder } from './appFolder';
import { DesktopWindow } from './desktopWindow';
import { copyReleasedTo, FILE_NAME, openReleasedRun, RUN_ID } from './releasedProfile';

let folder: AppFolder;

beforeEach(async () => {
  folder = AppFolder.forTest();
  await storeCluster(folder.runs, { ...QUIET, nodes: 3 });
});

async function onReleasedRun(): Promise<DesktopWindow> {
  await copyReleasedTo(folder.profile);
  const window = await DesktopWindow.forTest(folder);
  await openReleasedRun(window);
  return window;
}

const storedTrials = async () => (await listRuns(folder.runs))[0]?.summary?.trials ?? 0;

async function expectMoreTrials(): Promise<void> {
  await expect.poll(storedTrials).toBeGreaterThan((await storedTrials()) + 1);
}

async function startLongMeasurement(window: DesktopWindow): Promise<void> {
  await window.leader();
  await window.button('Measurement options').click();
  await window.page.getByRole('group', { name: 'Crash mode' }).getByText('kill').click();
  await window.set('Trials', 5000);
  await expectMoreTrials();
}

it('an export proposes an unused name, and replaces a file only after a question', async () => {
  const window = await onReleasedRun();
  const downloads = join(folder.path, 'Downloads');
  await window.export(/^Export/);
  await window.export(/^Export/);
  expect((await readdir(downloads)).sort()).toEqual([
    `${FILE_NAME}-compact-2.csv`,
    `${FILE_NAME}-compact.csv`,
  ]);
  expect(folder.calls('dialog')).toEqual([]);
  await window.button('Show in folder').last().click();
  await expect.poll(() => folder.calls('shown')).toEqual([downloads]);

  const mine = join(folder.path, 'mine');
  await writeFile(`${mine}.csv`, 'precious');
  await window.willAnswer({ paths: [mine] });
  await window.export(/^Export/);
  expect(folder.calls('dialog')).toEqual([expect.stringMatching(/^Replace “mine.csv”\?/)]);
  expect(folder.calls('save').at(-1)).toBe(`${mine}-2.csv`);
  expect(await readFile(`${mine}.csv`, 'utf8')).toBe('precious');

  await window.willAnswer({ paths: [`${mine}.csv`], buttons: ['Replace'] });
  expect(await window.export(/^Export/)).toHaveLength(30);

  await window.close();
  const again = await DesktopWindow.forTest(folder);
  await openReleasedRun(again);
  await again.export(/^Export/);
  expect(folder.calls('save').at(-1)).toBe(join(folder.path, `${FILE_NAME}-compact.csv`));
});

it('changes that wait for a new cluster still wait after a quit', async () => {
  const window = await DesktopWindow.forTest(folder);
  await window.leader();
  await window.button(/^More settings/).click();
  await window.page.getByRole('group', { name: 'Durability' }).getByText('memory').click();
  await window.page.keyboard.press('Escape');
  await window.page.getByRole('textbox', { name: 'Nodes', exact: true }).fill('4');
  await window.close();

  const again = await DesktopWindow.forTest(folder);
  await again.button('Start 4 new nodes with no disk').click();
  const stored = async () => JSON.parse(await readFile(join(folder.runs, 'settings.json'), 'utf8')).cluster;
  await expect.poll(stored).toMatchObject({ nodes: 4, durability: 'memory' });
});

describe('typed text', () => {
  it('in a note is saved by Reload, by Back and by closing the window', async () => {
    const window = await onReleasedRun();
    const note = window.page.locator('textarea.note');
    const stored = async () => (await runInfo(folder.runs, RUN_ID)).note;
    await note.fill('before a reload');
    await Promise.all([window.page.waitForEvent('load'), window.chooseInMenu('reload')]);
    expect(await note.inputValue()).toBe('before a reload');
    await note.fill('before Back');
    await window.chooseInMenu('back');
    await expect.poll(stored).toBe('before Back');
    await openReleasedRun(window);
    await note.fill('before closing');
    expect(await window.close()).toBe(0);
    expect(await stored()).toBe('before closing');
  });

  it('in a setting is saved by closing the window', async () => {
    const window = await DesktopWindow.forTest(folder);
    await window.leader();
    await window.field('to').fill('640');
    await window.close();
    const { cluster } = JSON.parse(await readFile(join(folder.runs, 'settings.json'), 'utf8'));
    expect(cluster.electionTimeoutMaxMs).toBe(640);
  });

  it.each([
    ['to', 'Maximum timeout', '600', { electionTimeoutMaxMs: 600 }],
    ['Nodes', 'Nodes', '4', { nodes: 4 }],
  ])(
    'in “%s” is what Cluster > Measure measures, unless it is invalid',
    async (label, name, text, cluster) => {
      const window = await DesktopWindow.forTest(folder);
      await window.leader();
      await window.page.getByRole('textbox', { name: label, exact: true }).fill('many');
      await window.chooseInMenu('measure');
      await window.field('Messages').getByText(`“many” is not valid for “${name}”.`).waitFor();
      await window.page.getByRole('textbox', { name: label, exact: true }).fill(text);
      await window.chooseInMenu('measure');
      await expect.poll(() => listRuns(folder.runs)).toMatchObject([{ experiment: { cluster } }]);
    },
  );
});

describe('closing the window', () => {
  it('asks during a long measurement, which runs on behind the dialog until a signal ends the app', async () => {
    const window = await DesktopWindow.forTest(folder);
    await startLongMeasurement(window);
    await window.willAnswer({ buttons: [null] });
    await window.clickClose();
    const asked = [expect.stringMatching(/^Stop the measurement and quit\?: Finished trials are kept/)];
    await expect.poll(() => folder.calls('dialog')).toEqual(asked);
    await expectMoreTrials();
    const finished = await storedTrials();
    // Windows has no signals.
    await window.app.evaluate(() => {
      setImmediate(() =>
        process.platform === 'win32' ? process.emit('SIGTERM') : process.kill(process.pid),
      );
    });
    expect(await window.exitCode()).toBe(0);
    expect(folder.calls('dialog')).toEqual(asked);
    expect(await storedTrials()).toBeGreaterThanOrEqual(finished);
  });

  it('asks during a sweep, as Quit does, and keeps the finished trials', async () => {
    const window = await DesktopWindow.forTest(folder);
    const sweep = {
      base: { engine: 'simulation', seed: 1 },
      axes: [{ parameter: 'latency', values: '1..9/1' }],
      stop: { trials: 1_000_000 },
    };
    await window.field('Sweep or experiment file').setInputFiles({
      name: 'long.json',
      mimeType: 'application/json',
      buffer: Buffer.from(JSON.stringify(sweep)),
    });
    await window.button('Start sweep').click();
    const progress = () => Number(folder.calls('taskbar').at(-1));
    await expect.poll(progress).toSatisfy((share: number) => share > 0 && share < 1);
    await window.chooseInMenu('quit');
    await expect
      .poll(() => folder.calls('dialog'))
      .toEqual([expect.stringMatching(/^Stop the sweep and quit/)]);
    await expect.poll(progress).toBeGreaterThan(progress());
    await window.willAnswer({ buttons: ['Stop and quit'] });
    expect(await window.close()).toBe(0);
    const [stored] = await listSweeps(join(folder.profile, 'sweeps'));
    expect(stored!.trialsDone).toBeGreaterThanOrEqual(Math.floor(progress() * 9_000_000));
  });
});

it('a logout, as Windows announces it, ends a long measurement without a question, and keeps the finished trials', async () => {
  const window = await DesktopWindow.forTest(folder);
  await startLongMeasurement(window);
  const finished = await storedTrials();
  await window.app.evaluate(({ BrowserWindow }) => {
    setImmediate(() => BrowserWindow.getAllWindows()[0]!.emit('query-session-end', new Event('logout')));
  });
  expect(await window.exitCode()).toBe(0);
  expect(folder.calls('dialog')).toEqual([]);
  expect(await storedTrials()).toBeGreaterThanOrEqual(finished);
});

it('a crashed page is reloaded during a measurement, and only the third crash offers the browser', async () => {
  const window = await DesktopWindow.forTest(folder, { expectedErrors: /The window's process exited/ });
  await startLongMeasurement(window);
  // Playwright gives up a page that has crashed.
  const pageText = () =>
    window.app.evaluate(({ webContents }) =>
      webContents.getAllWebContents()[0]!.executeJavaScript('document.body.innerText'),
    );
  const crash = (awaited: string) =>
    window.app.evaluate(async ({ webContents }, event) => {
      const page = webContents.getAllWebContents()[0]!;
      process.kill(page.getOSProcessId(), 'SIGKILL');
      await new Promise((resolve) => page.once(event, resolve));
    }, awaited);
  for (let crashes = 0; crashes < 2; crashes++) {
    await crash('did-finish-load');
    await expect.poll(pageText).toMatch(/Measuring 150–300 ms[^]*The window crashed and was reloaded/);
  }
  expect(folder.calls('dialog')).toEqual([]);
  await window.willAnswer({ buttons: ['Open in Browser'] });
  await crash('render-process-gone');
  await expect.poll(() => folder.calls('browser')).toHaveLength(1);
  expect(folder.calls('dialog')).toEqual([expect.stringContaining('keeps crashing')]);
  await expectMoreTrials();
});

it('the app makes no network request, in a new profile or at the next start', async () => {
  for (const start of ['first', 'second']) {
    const netLog = join(folder.path, `${start}.json`);
    const window = await DesktopWindow.forTest(folder, { args: [`--log-net-log=${netLog}`] });
    await window.leader();
    await window.field('to').pressSequentially('mispeled ');
    for (const screen of ['Learn', 'Experiments', 'Advisor', 'Diagnose', 'Runs'])
      await window.button(screen).click();
    // One request of the test's own, to a server of its own, shows that the log records requests.
    await window.app.evaluate(async ({ net }) => {
      const server = process.getBuiltinModule('http').createServer((_request, response) => response.end());
      await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
      await net.fetch(`http://127.0.0.1:${server.address().port}/control`);
    });
    await window.close();
    await window.end();
    const urls = (await readFile(netLog, 'utf8')).match(/(?<="url":")[^"]+/g) ?? [];
    expect([...new Set(urls.map((url) => new URL(url).hostname))]).toEqual(['127.0.0.1']);
  }
});
