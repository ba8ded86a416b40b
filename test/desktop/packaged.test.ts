import { execFileSync } from 'node:child_process';
import { readdir, readFile, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { version } from '../../package.json';
import { ROOT } from '../../scripts/lib/project.mjs';
import { run } from '../../scripts/lib/run.mjs';
import { AppFolder } from './appFolder';
import { startApp } from './appProcess';
import { PASSED, selfTest } from './selfTest';
import { APP_WINDOW, x11Windows } from './x11Window';
import { needs } from '../needs';

const NAME = `raft-lab-${version}-linux-x64`;
const ARCHIVE = join(ROOT, `dist/desktop/${NAME}.tar.gz`);

interface Asar {
  listPackage(archive: string): string[];
  extractFile(archive: string, path: string): Buffer;
}
interface Fuses {
  getCurrentFuseWire(binary: string): Promise<Record<string, string | number>>;
}

// On the other systems, release.yml runs the packaged app's self-test.
describe('the packaged app', needs('Linux', 'x64', 'the tools of `npm run package`'), () => {
  let asar: Asar;
  let fuses: Fuses;
  /** Has the extracted archive, and what recordFpm.cjs saves. */
  let built: AppFolder;
  let app: string;
  let executable: string;

  afterAll(() => built.remove());

  beforeAll(async () => {
    built = new AppFolder();
    app = join(built.path, NAME);
    executable = join(app, 'raft-lab-desktop');
    await rm(ARCHIVE, { force: true });
    let log = '';
    const fpm = {
      CUSTOM_FPM_PATH: join(import.meta.dirname, 'recordFpm.cjs'),
      RAFT_LAB_TEST_FPM: built.path,
    };
    const code = await run('sh', ['-c', 'umask 077 && npm run package -- tar.gz deb'], {
      env: { ...process.env, ...fpm },
      onOutput: (text) => (log += text),
    });
    expect(code, log).toBe(0);
    execFileSync('tar', ['-xzf', ARCHIVE, '-C', built.path]);
    const installed = createRequire(join(ROOT, 'packaging/package.json'));
    asar = installed('@electron/asar') as Asar;
    fuses = installed('@electron/fuses') as Fuses;
  });

  it('contains the built app and no other packages', () => {
    const files = asar.listPackage(join(app, 'resources/app.asar')).map((path) => path.replaceAll('\\', '/'));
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
    const wire = await fuses.getCurrentFuseWire(executable);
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
    const installed = await readdir(app, { recursive: true });
    // A packaged app ignores ELECTRON_RENDERER_URL; any other refuses this value.
    const env = { ELECTRON_RENDERER_URL: 'not an address', RAFT_LAB_RUNS: folder.runs };
    expect(await selfTest(folder, { packaged: executable, env })).toMatchObject({ ...PASSED, exitCode: 0 });
    expect(await readdir(folder.profile, { recursive: true })).toEqual(['runs']);
    // An added file, such as the nodes' code cache, would break the signature of a macOS bundle.
    expect(await readdir(app, { recursive: true })).toEqual(installed);
  });

  it('is archived for every user, whatever the umask, and without a setuid bit', () => {
    const listing = execFileSync('tar', ['--numeric-owner', '-tvzf', ARCHIVE], { encoding: 'utf8' });
    expect(new Set(listing.match(/^[-d]\S+ \S+/gm))).toEqual(
      new Set(['drwxr-xr-x 0/0', '-rwxr-xr-x 0/0', '-rw-r--r-- 0/0']),
    );
    expect(listing).toMatch(/^-rwxr-xr-x .*\/chrome-sandbox$/m);
  });

  it('keeps the name of the released user data folder, and has the same desktop name', () => {
    const manifest = JSON.parse(String(asar.extractFile(join(app, 'resources/app.asar'), 'package.json')));
    expect(manifest.productName ?? manifest.name).toBe('raft-lab');
    expect(manifest.desktopName).toBe('raft-lab.desktop');
  });

  const desktopEntry = () => readFile(join(built.path, 'usr/share/applications/raft-lab.desktop'), 'utf8');

  it('has a window with an icon and its desktop entry’s class', needs('X11 and xprop'), async () => {
    const folder = AppFolder.forTest();
    const started = startApp(folder, {
      packaged: executable,
      env: { RAFT_LAB_LAUNCH_FILE: folder.launchFile },
    });
    await expect.poll(() => folder.stages()).toContain('ready');
    await expect.poll(() => x11Windows(started.process.pid!)).toEqual([APP_WINDOW]);
    expect(await desktopEntry()).toContain(`\nStartupWMClass=${APP_WINDOW.classes[1]}\n`);
  });

  it('has a .deb that depends on ALSA and GBM, beside electron-builder’s defaults', async () => {
    const words: string[] = JSON.parse(await readFile(join(built.path, 'fpm.json'), 'utf8'));
    expect(words.filter((_, index) => words[index - 1] === '-d')).toEqual(
      expect.arrayContaining(['libasound2t64 | libasound2', 'libgbm1', 'libgtk-3-0', 'libnss3', 'xdg-utils']),
    );
  });

  it('has a .deb with its desktop entry’s icon in sizes of the hicolor theme', async () => {
    const hicolor = join(built.path, 'usr/share/icons/hicolor');
    const sizes = [16, 24, 32, 48, 64, 128, 256, 512].map((px) => `${px}x${px}`);
    expect((await readdir(hicolor)).sort()).toEqual(sizes.sort());
    const name = /^Icon=(.+)$/m.exec(await desktopEntry())![1]!;
    for (const size of sizes) {
      const png = await readFile(join(hicolor, size, `apps/${name}.png`));
      expect(`${png.readUInt32BE(16)}x${png.readUInt32BE(20)}`).toBe(size);
    }
  });

  it('can be assembled without Electron, around a placeholder', async () => {
    const checked = join(ROOT, 'dist/check/linux-unpacked');
    await rm(checked, { recursive: true, force: true });
    let log = '';
    const code = await run(process.execPath, ['scripts/package.mjs', '--check'], {
      env: { ...process.env, ELECTRON_EXEC_PATH: join(app, 'missing') },
      onOutput: (text) => (log += text),
    });
    expect([code, log]).toEqual([0, expect.stringContaining('gets a placeholder')]);
    expect(asar.listPackage(join(checked, 'resources/app.asar'))).toContain('/out/main/index.js');
  });
});
