import { readdir, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';
import { run } from '../../scripts/lib/run.mjs';
import { AppFolder } from './appFolder';
import { PASSED, selfTest } from './selfTest';

const APP = join(ROOT, 'dist/check/linux-unpacked');
const EXECUTABLE = join(APP, 'raft-lab-desktop');

interface Asar {
  listPackage(archive: string): string[];
}
interface Fuses {
  getCurrentFuseWire(binary: string): Promise<Record<string, string | number>>;
}

// On the other systems, release.yml runs the packaged app's self-test.
describe.runIf(process.platform === 'linux' && process.arch === 'x64')('the packaged app (Linux x64)', () => {
  let asar: Asar;
  let fuses: Fuses;

  beforeAll(async () => {
    let log = '';
    const onOutput = (text: string) => (log += text);
    const code = await run(process.execPath, ['scripts/package.mjs', '--check'], { onOutput });
    expect(code, log).toBe(0);
    const installed = createRequire(join(ROOT, 'packaging/package.json'));
    asar = installed('@electron/asar') as Asar;
    fuses = installed('@electron/fuses') as Fuses;
  });

  it('contains the built app and no other packages', () => {
    const files = asar.listPackage(join(APP, 'resources/app.asar')).map((path) => path.replaceAll('\\', '/'));
    expect(files).toEqual(
      expect.arrayContaining([
        '/package.json',
        '/LICENSE',
        '/out/main/index.js',
        '/out/main/worker.js',
        '/out/main/LICENSES.md',
        '/out/preload/index.cjs',
        '/out/renderer/index.html',
      ]),
    );
    expect(files.filter((path) => /node_modules|\.map$|\.cache$|^\/(?:src|test|scripts)/.test(path))).toEqual(
      [],
    );
  });

  it('has the fuses that Electron’s security checklist asks for', async () => {
    const wire = await fuses.getCurrentFuseWire(EXECUTABLE);
    const [off, on] = ['0', '1'].map((digit) => digit.charCodeAt(0));
    // In the order of the wire: running as plain Node, encrypted cookies, NODE_OPTIONS, --inspect, the archive's
    // integrity, no app but the archive, a V8 snapshot of its own, more rights for file://.
    expect([0, 1, 2, 3, 4, 5, 6, 7].map((fuse) => wire[fuse])).toEqual([
      off,
      off,
      off,
      off,
      on,
      on,
      off,
      off,
    ]);
  });

  it('passes its self-test, and writes neither to the user’s files nor into itself', async () => {
    const folder = AppFolder.forTest();
    const installed = await readdir(APP, { recursive: true });
    // A packaged app ignores ELECTRON_RENDERER_URL; any other refuses this value.
    const env = { ELECTRON_RENDERER_URL: 'not an address', RAFT_LAB_RUNS: folder.runs };
    expect(await selfTest(folder, { packaged: EXECUTABLE, env })).toMatchObject({ ...PASSED, exitCode: 0 });
    expect(await readdir(folder.profile, { recursive: true })).toEqual(['runs']);
    // An added file, such as the nodes' code cache, would break the signature of a macOS bundle.
    expect(await readdir(APP, { recursive: true })).toEqual(installed);
  });

  it('can be assembled without Electron, around a placeholder', async () => {
    await rm(APP, { recursive: true });
    let log = '';
    const code = await run(process.execPath, ['scripts/package.mjs', '--check'], {
      env: { ...process.env, ELECTRON_EXEC_PATH: join(APP, 'missing') },
      onOutput: (text) => (log += text),
    });
    expect([code, log]).toEqual([0, expect.stringContaining('gets a placeholder')]);
    expect(asar.listPackage(join(APP, 'resources/app.asar'))).toContain('/out/main/index.js');
  });
});
