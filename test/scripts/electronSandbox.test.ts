import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { tryElectron } from '../../scripts/lib/openApp.mjs';
import { needs } from '../needs';
import { folderForTest } from '../folders';

const SANDBOX_ABORT =
  '[7:0101/120000.000000:FATAL:setuid_sandbox_host.cc:166] The SUID sandbox helper binary was found, but is not ' +
  "configured correctly. You need to make sure that /home/o'neil/dist/chrome-sandbox is owned by root and has mode 4755.";

describe('an Electron that aborts at startup', needs('Linux'), () => {
  let folder: string;
  let printed: string;

  beforeEach(() => {
    folder = folderForTest();
    vi.stubEnv('DISPLAY', ':0').stubEnv('ELECTRON_EXEC_PATH', join(folder, 'electron'));
    vi.stubEnv('ELECTRON_RUN_AS_NODE', '1');
    printed = '';
    vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((printed += String(text))));
  });

  afterEach(() => {
    vi.unstubAllEnvs();
  });

  async function abortWith(message: string, signal: string): Promise<void> {
    const script = `#!/bin/sh\nulimit -c 0\n[ -z "$ELECTRON_RUN_AS_NODE" ] || exit 0\necho "$@" >> "$0.arguments"\necho "${message}" >&2\nkill -${signal} $$\n`;
    await writeFile(join(folder, 'electron'), script, { mode: 0o755 });
  }

  const inShell = (line: string) => (binary: string) => ({ command: '/bin/sh', args: ['-c', line, binary] });
  const start = inShell('exec "$0" app 2>/dev/null');

  it.each([
    ['npm start', start],
    ['npm run dev, where the signal is lost', inShell('exec 2>/dev/null; "$0" app || exit 1')],
  ])('because of its sandbox is reported with the signal, cause and fix by %s', async (command, host) => {
    await abortWith(SANDBOX_ABORT, 'TRAP');
    expect(await tryElectron(`${command} -- --browser`, host)).toBe(
      'Electron exited before Raft Lab was ready (signal SIGTRAP)',
    );
    expect(printed).toContain('restricts user namespaces');
    const helper = String.raw`'/home/o'\''neil/dist/chrome-sandbox'`;
    expect(printed).toContain(`  sudo chown root ${helper}\n  sudo chmod 4755 ${helper}\n`);
    expect(printed + (await readFile(join(folder, 'electron.arguments'), 'utf8'))).not.toContain(
      'no-sandbox',
    );
  });

  it('for another reason is reported with its signal and no sandbox advice', async () => {
    await abortWith('Missing X server', 'SEGV');
    expect(await tryElectron('npm start -- --browser', start)).toBe(
      'Electron exited before Raft Lab was ready (signal SIGSEGV)',
    );
    expect(printed).toBe('');
  });
});
