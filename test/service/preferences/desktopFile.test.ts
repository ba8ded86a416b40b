import { cp, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DesktopFile } from '../../../src/service/preferences/desktopFile';
import { userDataFolder } from '../../../src/service/preferences/userDataFolder';
import { raftLab } from '../../main/cli/raftLab';
import { folderForTest } from '../../folders';

let home: string;
let userData: string;
let problems: string[];

beforeEach(async () => {
  home = folderForTest();
  for (const name of ['HOME', 'APPDATA', 'XDG_CONFIG_HOME']) vi.stubEnv(name, home);
  userData = userDataFolder(process.platform, process.env, home);
  await mkdir(userData, { recursive: true });
  problems = [];
});
afterEach(() => {
  vi.unstubAllEnvs();
});

async function change(state): Promise<void> {
  const file = new DesktopFile(userData, (problem) => problems.push(problem));
  await file.load();
  file.update(state);
  await file.flush();
}

it('desktop.json keeps what a change leaves out, including the keys of a later version', async () => {
  const path = join(userData, 'desktop.json');
  await writeFile(path, '{"format":1,"zoomLevel":1,"later":true}');
  await change({ isMaximized: true });
  expect(JSON.parse(await readFile(path, 'utf8'))).toEqual({
    format: 1,
    zoomLevel: 1,
    later: true,
    isMaximized: true,
  });
  expect(problems).toEqual([]);
});

it('a desktop.json of version 0.6.0 opens whole', async () => {
  const stored = {
    isMaximized: false,
    bounds: { x: 1, y: 20, width: 1024, height: 600 },
    zoomLevel: 0.5,
    runsFolder: join(home, 'runs'),
    saveFolder: join(home, 'Downloads'),
  };
  await writeFile(join(userData, 'desktop.json'), JSON.stringify({ format: 1, ...stored }));
  const file = new DesktopFile(userData, (problem) => problems.push(problem));
  await file.load();
  expect(file.state).toMatchObject(stored);
  expect(problems).toEqual([]);
});

it.each(['{"form', '{"format":1,"zoomLevel":99}', '{"format":1,"runsFolder":"runs"}'])(
  'a desktop.json of %s is reported and moved aside',
  async (text) => {
    await writeFile(join(userData, 'desktop.json'), text);
    await change({ zoomLevel: 1 });
    const aside = join(
      userData,
      (await readdir(userData)).find((name) => name.includes('damaged'))!,
    );
    expect(problems).toEqual([expect.stringContaining(aside)]);
    expect(await readFile(aside, 'utf8')).toBe(text);
  },
);

it.each(['runs', 'sweeps'])('an empty `%s` points to the app’s folders that have any', async (command) => {
  const list = () => raftLab(`${command} --runs`, join(home, 'empty'));
  const fill = (folder: string) => cp('test/fixtures/released/format-5', folder, { recursive: true });
  expect((await list()).err).not.toContain('desktop app');
  await fill(userData);
  expect(await list()).toEqual({ code: 0, out: '', err: expect.stringContaining(join(userData, 'runs')) });
  await fill(join(home, 'my results'));
  await change({ runsFolder: join(home, 'my results/runs') });
  expect((await list()).err).toContain(`--runs '${join(home, 'my results/runs')}'`);
});
