import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { findElectron } from '../../scripts/lib/electron.mjs';
import { ROOT } from '../../scripts/lib/project.mjs';
import { AppFolder, errorsIn } from './appFolder';
import { APP_WINDOW, x11Windows } from './x11Window';
import { needs } from '../needs';

describe('raft-lab app', needs('X11 and xprop', 'a user other than root'), () => {
  it('opens the desktop app from a read-only installation, with its icon and the released profile', async () => {
    const { path } = AppFolder.forTest();
    const prefix = join(path, 'prefix');
    const npm = (...words: string[]) => execFileSync('npm', [...words, '--silent'], { cwd: path });
    const file = String(npm('pack', ROOT, '--ignore-scripts')).trim();
    npm('install', '--global', '--offline', `--prefix=${prefix}`, file);
    execFileSync('chmod', ['-R', 'a-w', prefix]);
    onTestFinished(() => void execFileSync('chmod', ['-R', 'u+w', prefix]));

    const env = { XDG_CONFIG_HOME: path, TMPDIR: path, RAFT_LAB_RUNS: 'my-runs', BROWSER: 'true' };
    const lab = spawn(join(prefix, 'bin/raft-lab'), ['app'], {
      cwd: path,
      env: { ...process.env, ...env, ELECTRON_EXEC_PATH: (await findElectron(ROOT))! },
    });
    const closed = once(lab, 'close');
    onTestFinished(async () => {
      lab.kill();
      await closed;
    });
    let printed = '';
    lab.stderr.setEncoding('utf8').on('data', (text: string) => (printed += text));
    await expect.poll(() => printed).toContain('Raft Lab is ready in its own window.');

    const launch = readdirSync(path).find((name) => name.startsWith('raft-lab-launch-'))!;
    const { pid } = JSON.parse(readFileSync(join(path, launch, 'stages.jsonl'), 'utf8').split('\n')[0]!);
    await expect.poll(() => x11Windows(pid)).toEqual([APP_WINDOW]);
    expect(existsSync(join(path, 'my-runs'))).toBe(true);
    expect(errorsIn(readFileSync(join(path, 'raft-lab/raft-lab.log'), 'utf8'))).toEqual([]);
  });
});
