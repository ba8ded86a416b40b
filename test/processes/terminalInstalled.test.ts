import { spawnSync } from 'node:child_process';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { builtFrom } from '../../scripts/lib/commit.mjs';
import { scratchFolder } from './support';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
let folder: Awaited<ReturnType<typeof scratchFolder>>;

function npm(cwd: string, ...words: string[]): { status: number | null; stdout: string; stderr: string } {
  return spawnSync('npm', words, { cwd, encoding: 'utf8', shell: process.platform === 'win32' });
}

function installedLab(...words: string[]): { status: number | null; stdout: string; stderr: string } {
  const lab = join(folder.path, 'node_modules/raft-lab/scripts/lab.mjs');
  return spawnSync(process.execPath, [lab, ...words], { cwd: folder.path, encoding: 'utf8' });
}

beforeAll(async () => {
  folder = await scratchFolder();
});

afterAll(() => folder.remove());

describe('a packed raft-lab', () => {
  it('installs without a registry, and without a warning', async () => {
    const packed = npm(ROOT, 'pack', '--pack-destination', folder.path);
    expect(packed.status, packed.stderr).toBe(0);
    const [file = ''] = await readdir(folder.path);
    // Without a manifest here, npm would install into any project above the temporary folder.
    await writeFile(join(folder.path, 'package.json'), '{}');
    const installed = npm(folder.path, 'install', '--offline', `./${file}`);
    // Some versions of npm also warn about the machine's own .npmrc.
    expect(installed.stderr.replace(/^npm warn Unknown (env|user|global) config .*\n/gm, '')).toBe('');
    expect(installed.status).toBe(0);
    const packages = await readdir(join(folder.path, 'node_modules'));
    expect(packages.filter((name) => !name.startsWith('.'))).toEqual(['raft-lab']);
  });

  it('includes its man page and completions, and reports what it was built from', async () => {
    const share = join(folder.path, 'node_modules/raft-lab/out/share');
    const manual = await readFile(join(share, 'raft-lab.1'), 'utf8');
    expect(manual).toMatch(/^\.TH RAFT-LAB 1 /);
    expect(manual).toContain('.SS "measure"\n');
    expect(manual).toContain('.B RAFT_LAB_RUNS\n');
    expect(await readFile(join(share, 'raft-lab.bash'), 'utf8')).toContain('complete -o default');
    const from = builtFrom() === null ? '' : ' built from [0-9a-f]{7,}(?: with changes)?';
    expect(installedLab('--version').stdout).toMatch(new RegExp(`^raft-lab/\\S+ \\S+ node-v\\S+${from}\\n$`));
  });

  it.skipIf(process.platform === 'win32')(
    'is on the PATH and has a man page after a global install',
    async () => {
      const [file = ''] = (await readdir(folder.path)).filter((name) => name.endsWith('.tgz'));
      const prefix = join(folder.path, 'prefix');
      const { status, stderr } = npm(
        folder.path,
        'install',
        '--global',
        '--prefix',
        prefix,
        '--offline',
        file,
      );
      expect(status, stderr).toBe(0);
      expect(await readdir(join(prefix, 'bin'))).toEqual(['raft-lab']);
      expect(await readFile(join(prefix, 'share/man/man1/raft-lab.1'), 'utf8')).toMatch(/^\.TH RAFT-LAB 1 /);
    },
  );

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
