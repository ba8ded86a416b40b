import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { QUIET, storeCluster } from '../e2e/support';
import { isAlive } from '../processes/support';
import { AppFolder } from './appFolder';
import { DesktopWindow } from './desktopWindow';

describe.each<{ kind: string; env: Record<string, string> }>([
  { kind: 'child', env: {} },
  // Without this variable, `app.isPackaged` depends on the executable's name.
  { kind: 'utility', env: { ELECTRON_FORCE_IS_PACKAGED: 'true' } },
])('nodes in $kind processes', ({ kind, env }) => {
  async function buildNodesWith(folder: AppFolder, firstLine: string): Promise<string> {
    await storeCluster(folder.runs, { ...QUIET, nodes: 3 });
    return folder.buildWith('main/node.cjs', (text) => `${firstLine}\n${text}`);
  }

  it('have their stderr in the log when they cannot start, and the window stays open', async () => {
    const folder = AppFolder.forTest();
    const root = await buildNodesWith(folder, `throw new Error('broken ' + (process.type ?? 'child'));`);
    // After the stored three nodes fail, the lab tries the default five.
    const expectedErrors = /^(raft-lab node [A-E]|Raft Lab cannot start its nodes): /;
    const window = await DesktopWindow.forTest(folder, { root, env, expectedErrors });
    await expect
      .poll(() => folder.calls('dialog'))
      .toEqual([expect.stringMatching(/^Raft Lab cannot start its nodes: Node . did not start/)]);
    await expect.poll(() => folder.errors().join()).toContain(`Error: broken ${kind}`);
    await window.button('Experiments').click();
    expect(await window.close()).toBe(0);
  });

  it('leave no orphan after SIGKILL of the app, although one is paused', async () => {
    const folder = AppFolder.forTest();
    // Each process reports itself, because the window does not list the spare ones.
    const file = join(folder.path, 'processes');
    const report = `require('fs').appendFileSync(${JSON.stringify(file)}, process.pid + ' ' + (process.type ?? 'child') + '\\n');`;
    const running = () => Array.from(readFileSync(file, 'utf8').matchAll(/\d+/g), Number).filter(isAlive);
    const window = await DesktopWindow.forTest(folder, { root: await buildNodesWith(folder, report), env });
    await window.leader();
    await window.page.getByLabel(/^Node C, (follower|leader)/).click({ button: 'right' });
    await window.page.getByRole('menuitem', { name: 'Pause' }).click();
    await window.page.getByLabel(/^Node C, paused/).waitFor();
    expect(new Set(readFileSync(file, 'utf8').match(/[a-z]+/g))).toEqual(new Set([kind]));
    expect(running().length).toBeGreaterThanOrEqual(3);
    onTestFinished(() => {
      for (const pid of running()) process.kill(pid, 'SIGKILL');
    });
    await window.kill();
    await expect.poll(running).toEqual([]);
  });
});
