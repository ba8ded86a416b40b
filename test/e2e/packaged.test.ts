import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';
import { run } from '../../scripts/lib/run.mjs';
import { startStandInApp, type StandInApp } from './standInApp';
import { launchSharedChromium, type SharedChromium } from './support';

/** The installed app without Electron's binary: what electron-builder puts together, run as in electron.test.ts. */
const APP = join(ROOT, 'dist/check/linux-unpacked');

interface Asar {
  extractAll(archive: string, folder: string): void;
  listPackage(archive: string): string[];
}
interface Fuses {
  getCurrentFuseWire(binary: string): Promise<Record<string, string | number>>;
}

let folder: string;
let asar: Asar;
let fuses: Fuses;
let browser: SharedChromium | null = null;
let app: StandInApp | null = null;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-packaged-'));
  let log = '';
  const onOutput = (text: string) => (log += text);
  const code = await run(process.execPath, ['scripts/package.mjs', '--check'], { onOutput });
  expect(code, log).toBe(0);
  const installed = createRequire(join(ROOT, 'packaging/package.json'));
  asar = installed('@electron/asar') as Asar;
  fuses = installed('@electron/fuses') as Fuses;
});

afterAll(async () => {
  await app?.kill();
  await browser?.close();
  await rm(folder, { recursive: true, force: true });
});

it('the package contains the built app and no other packages', () => {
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

it('the packaged app has the fuses that Electron’s security checklist asks for', async () => {
  const wire = await fuses.getCurrentFuseWire(join(APP, 'raft-lab-desktop'));
  const [off, on] = ['0', '1'].map((digit) => digit.charCodeAt(0));
  // In the order of the wire: running as plain Node, encrypted cookies, NODE_OPTIONS, --inspect, the archive's
  // integrity, no app but the archive, a V8 snapshot of its own, more rights for file://.
  expect([0, 1, 2, 3, 4, 5, 6, 7].map((fuse) => wire[fuse])).toEqual([off, off, off, off, on, on, off, off]);
});

it('the packaged app passes its self-test, with nodes run from files outside the archive', async () => {
  const archive = join(folder, 'app.asar');
  asar.extractAll(join(APP, 'resources/app.asar'), archive);
  // As in the archive: these are not to be had from it.
  for (const file of ['node.cjs', 'raftNode.cjs']) await rm(join(archive, 'out/main', file));
  await cp(join(APP, 'resources/app.asar.unpacked'), `${archive}.unpacked`, { recursive: true });
  browser = await launchSharedChromium();
  // A packaged app ignores the variable; any other refuses this value.
  const env = { ELECTRON_RENDERER_URL: 'not an address' };
  app = startStandInApp(browser, { userData: folder, out: join(archive, 'out'), args: ['--self-test'], env });
  const exitCode = await app.exitCode;
  expect(exitCode, await readFile(join(folder, 'self-test.json.log'), 'utf8')).toBe(0);
});
