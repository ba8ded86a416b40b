import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { listRuns } from '../../../src/lab/runs/library';
import { settingsFile } from '../../../src/service/preferences/settingsFile';
import { StoredPreferences } from '../../../src/service/preferences/storedPreferences';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';

let folder: string;
let alerts: string[];
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-settings-'));
  alerts = [];
});
afterEach(() => rm(folder, { recursive: true, force: true }));

const open = () => new StoredPreferences(settingsFile(folder), (message) => alerts.push(message));
const put = (text: string) => writeFile(join(folder, 'settings.json'), text);
const preset = (name: string) => ({ name, cluster: FIRST_SETTINGS });

it('keeps simultaneous changes, those of another lab, and sections that it does not know', async () => {
  await put('\uFEFF{ "format": 1, "bookmarks": [1] }');
  const [one, other] = [open(), open()];
  await Promise.all([one.remember({ theme: 'dark' }), one.calls.savePreset(preset('a'))]);
  await other.calls.savePreset(preset('b'));
  await one.calls.deletePreset('a');
  expect(await open().read()).toMatchObject({ theme: 'dark', presets: [preset('b')], bookmarks: [1] });
  expect([alerts, await listRuns(folder)]).toEqual([[], []]);
});

it('does not overwrite a preset', async () => {
  await open().calls.savePreset(preset('a'));
  await expect(open().calls.savePreset(preset('a'))).rejects.toThrow('A preset named “a” already exists');
});

it.each(['', '{"format":1,"theme":"da', '[]', '{"format":2}'])(
  'sets %j aside, with one message',
  async (text) => {
    await put(text);
    expect(await open().read()).toEqual({});
    await open().read();
    const aside = join(
      folder,
      (await readdir(folder)).find((name) => name.includes('damaged'))!,
    );
    expect(await readFile(aside, 'utf8')).toBe(text);
    expect(alerts).toEqual([expect.stringContaining(aside)]);
  },
);

it('keeps the presets when another section is invalid', async () => {
  await put(JSON.stringify({ format: 1, cluster: { nodes: 99 }, presets: [preset('a')] }));
  await open().read();
  expect(await open().read()).toEqual({ format: 1, presets: [preset('a')] });
  expect(alerts).toEqual([expect.stringContaining('Defaults are used for cluster.')]);
});

it('says once that settings cannot be saved, and refuses a preset', async () => {
  await rm(folder, { recursive: true });
  const stored = open();
  await stored.remember({ theme: 'dark' });
  await stored.remember({ theme: 'light' });
  expect(alerts).toEqual([expect.stringContaining('Settings are not being saved')]);
  await expect(stored.calls.savePreset(preset('a'))).rejects.toThrow('settings.json');
});
