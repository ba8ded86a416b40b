import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { beforeEach, describe, expect, it } from 'vitest';
import lock from '../../package-lock.json';
import manifest from '../../package.json';
import { builtFrom } from '../../scripts/lib/commit.mjs';
import { folderForSuite } from '../folders';
import { mockRegistry } from './mockRegistry';
import { needs } from '../needs';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const folder = folderForSuite();

function npm(cwd: string, ...words: string[]): { status: number | null; stdout: string; stderr: string } {
  return spawnSync('npm', words, { cwd, encoding: 'utf8', shell: process.platform === 'win32' });
}

function installedLab(...words: string[]): { status: number | null; stdout: string; stderr: string } {
  const lab = join(folder, 'node_modules/raft-lab/scripts/lab.mjs');
  return spawnSync(process.execPath, [lab, ...words], { cwd: folder, encoding: 'utf8' });
}

const isNpm12 = () => Number.parseInt(npm(folder, '--version').stdout, 10) >= 12;

describe('a packed raft-lab', () => {
  it('installs without a registry, and without a warning', async () => {
    const packed = npm(ROOT, 'pack', '--pack-destination', folder);
    expect(packed.status, packed.stderr).toBe(0);
    const [file = ''] = await readdir(folder);
    // Without a manifest here, npm would install into any project above the temporary folder.
    await writeFile(join(folder, 'package.json'), '{}');
    const installed = npm(folder, 'install', '--offline', `./${file}`);
    // Some versions of npm also warn about the machine's own .npmrc.
    expect(installed.stderr.replace(/^npm warn Unknown (env|user|global) config .*\n/gm, '')).toBe('');
    expect(installed.status).toBe(0);
    const packages = await readdir(join(folder, 'node_modules'));
    expect(packages.filter((name) => !name.startsWith('.'))).toEqual(['raft-lab']);
  });

  it('includes its man page and completions, and reports what it was built from', async () => {
    const share = join(folder, 'node_modules/raft-lab/out/share');
    const manual = await readFile(join(share, 'raft-lab.1'), 'utf8');
    expect(manual).toMatch(/^\.TH RAFT-LAB 1 /);
    expect(manual).toContain('.SS "measure"\n');
    expect(manual).toContain('.B RAFT_LAB_RUNS\n');
    expect(await readFile(join(share, 'raft-lab.bash'), 'utf8')).toContain('complete -o default');
    const from = builtFrom() === null ? '' : ' built from [0-9a-f]{7,}(?: with changes)?';
    expect(installedLab('--version').stdout).toMatch(new RegExp(`^raft-lab/\\S+ \\S+ node-v\\S+${from}\\n$`));
  });

  it('is on the PATH and has a man page after a global install', needs('POSIX'), async () => {
    const [file = ''] = (await readdir(folder)).filter((name) => name.endsWith('.tgz'));
    const prefix = join(folder, 'prefix');
    const { status, stderr } = npm(folder, 'install', '--global', '--prefix', prefix, '--offline', file);
    expect(status, stderr).toBe(0);
    expect(await readdir(join(prefix, 'bin'))).toEqual(['raft-lab']);
    // npm 12 leaves man pages in the package.
    const manFolder = isNpm12() ? 'lib/node_modules/raft-lab/out/share' : 'share/man/man1';
    expect(await readFile(join(prefix, manFolder, 'raft-lab.1'), 'utf8')).toMatch(/^\.TH RAFT-LAB 1 /);
  });

  it('measures five crashes of real nodes', () => {
    const line = 'measure --nodes 3 --election-timeout 50-100 --durability memory --trials 5 --json';
    const { status, stdout, stderr } = installedLab(...line.split(' '));
    expect(status, stderr).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ trials: 5 });
  });

  it('runs predictions in worker threads', () => {
    const { status, stdout } = installedLab('measure', '--engine', 'simulation', '--trials', '50', '--json');
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ trials: 50 });
  });
});

describe('raft-lab app in that package', needs('Linux'), () => {
  const { version, engines } = lock.packages['node_modules/electron'];
  const BINARY = `#!/bin/sh\necho "opened $1"\necho '{"stage":"ready"}' > "$RAFT_LAB_LAUNCH_FILE"\nexit $APP_EXIT`;
  const INSTALLER = `const fs = require('node:fs');
    if (process.env.DOWNLOAD_FAILS) console.error('TypeError: fetch failed'), process.exit(1);
    fs.mkdirSync(__dirname + '/dist');
    fs.writeFileSync(__dirname + '/dist/electron', ${JSON.stringify(BINARY)}, { mode: 0o755 });
    fs.writeFileSync(__dirname + '/path.txt', 'electron');`;
  let registry: Awaited<ReturnType<typeof mockRegistry>>;
  let home: string;

  beforeEach(async () => {
    const electron = { name: 'electron', version, engines };
    registry = await mockRegistry(electron, { 'install.js': INSTALLER });
    home = await mkdtemp(join(folder, 'home-'));
    await writeFile(join(home, 'xdg-open'), '#!/bin/sh\necho "$1" > "$HOME/opened"', { mode: 0o755 });
  });

  /** Runs the command until it exits, or has served the window's page. */
  async function app(variables: NodeJS.ProcessEnv = {}, ...flags: string[]) {
    const env = { PATH: `${home}:${process.env['PATH']!}`, HOME: home, DISPLAY: 'mock', ...variables };
    const child = spawn(join(folder, 'node_modules/.bin/raft-lab'), ['app', ...flags], {
      cwd: home,
      env: { ...env, npm_config_registry: registry.url, npm_config_engine_strict: 'true' },
    });
    const closed = once(child, 'close');
    let printed = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (printed += String(text)));
    const address = () => /^Raft Lab: (\S+)\n/m.exec(printed)?.[1];
    try {
      await expect.poll(() => address() ?? child.exitCode).not.toBeNull();
      const isServed =
        child.exitCode === null && (await fetch(address()!, { redirect: 'manual' })).status < 400;
      child.kill();
      await closed;
      return { printed, isServed, code: child.exitCode };
    } finally {
      child.kill();
    }
  }

  const OPENED = { code: 0, isServed: false, printed: expect.stringMatching(/^opened .*\/raft-lab\/$/m) };
  const served = (why: RegExp) => ({ isServed: true, printed: expect.stringMatching(why) });

  it('fetches the locked version of Electron into the user’s cache, once', async () => {
    expect(await Promise.all([app(), app()])).toEqual([OPENED, OPENED]);
    expect(await readdir(join(home, '.cache/raft-lab'))).toEqual([`electron-${version}-${process.arch}`]);
    registry.isDown = true;
    expect(await app()).toEqual({ ...OPENED, printed: expect.stringMatching(/^opened /) });
  });

  it('opens the browser if the registry or the download fails, and tries again at the next start', async () => {
    registry.isDown = true;
    expect(await app()).toMatchObject(served(/`raft-lab app --browser`.*\n.*could not be fetched \(.*503/));
    await expect.poll(() => readFile(join(home, 'opened'), 'utf8')).toMatch(/^http:\/\/127\.0\.0\.1:/);
    registry.isDown = false;
    expect(await app({ DOWNLOAD_FAILS: '1' })).toMatchObject(served(/fetch failed\): the lab opens in your/));
    expect(await app()).toEqual(OPENED);
  });

  it('runs the Electron of ELECTRON_EXEC_PATH, and passes its exit code on', async () => {
    await writeFile(join(home, 'mine'), BINARY, { mode: 0o755 });
    const { code, printed } = await app({ ELECTRON_EXEC_PATH: 'mine', APP_EXIT: '3' });
    expect([code, registry.requests]).toEqual([3, 0]);
    expect(printed).toContain('To use your browser instead, run `raft-lab app --browser`.');
  });

  it.each([
    [{ ELECTRON_EXEC_PATH: 'gone' }, [], /is not at gone, which ELECTRON_EXEC_PATH names/],
    [{ XDG_CACHE_HOME: '/dev/null' }, [], /could not be fetched \(ENOTDIR/],
    [{ DISPLAY: '' }, [], /^No display is available/],
    [{}, ['--browser'], /^Raft Lab: /],
    [{}, ['--no-open'], /^Raft Lab: /],
    [{}, ['--port', '0'], /^Raft Lab: /],
  ])('serves the browser without a download, given %j and %j', async (env, flags, why) => {
    expect(await app(env, ...flags)).toMatchObject(served(why));
    expect(registry.requests).toBe(0);
  });
});

it('raft-lab has its man page when installed from a git URL', needs('POSIX'), async () => {
  // The repository has the build in place of the sources, whose build would need a registry.
  const repository = join(folder, 'repository');
  const filter = (path: string) => !/\.(map|cache)\b/.test(path);
  for (const name of ['scripts', 'out/main'])
    await cp(join(ROOT, name), join(repository, name), { recursive: true, filter });
  await writeFile(join(repository, 'scripts/build.mjs'), '');
  await writeFile(join(repository, 'package.json'), JSON.stringify({ ...manifest, devDependencies: {} }));
  const commit = '-c user.name=test -c user.email=test@example.org commit --no-gpg-sign -m all';
  for (const line of ['init', 'add --force .', commit])
    execFileSync('git', line.split(' '), { cwd: repository, stdio: 'pipe' });
  const prefix = join(folder, 'from-git');
  const url = `git+${pathToFileURL(repository).href}`;
  const allowed = isNpm12() ? ['--allow-git=all'] : [];
  const { status, stderr } = npm(folder, 'install', ...allowed, '--prefix', prefix, '--offline', url);
  expect(status, stderr).toBe(0);
  expect(await readFile(join(prefix, 'node_modules/raft-lab', ...manifest.man), 'utf8')).toContain(
    '.SS "app"\n',
  );
});
