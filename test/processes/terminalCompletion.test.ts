import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { folderForSuite } from '../folders';
import { needs } from '../needs';

const CLI = fileURLToPath(new URL('../../out/main/cli.js', import.meta.url));
const folder = folderForSuite();

beforeAll(() => {
  writeFileSync(join(folder, 'raft-lab'), `#!/bin/sh\nexec "${process.execPath}" "${CLI}" "$@"\n`, {
    mode: 0o755,
  });
});

function run(command: string, ...words: string[]): { status: number | null; stdout: string; stderr: string } {
  const PATH = [folder, process.env['PATH']].join(delimiter);
  return spawnSync(command, words, { encoding: 'utf8', cwd: folder, env: { ...process.env, PATH } });
}

/** For each shell: what to run so that it prints what the Tab key would propose after these words. */
const SHELLS: Readonly<Record<string, (words: readonly string[]) => string[]>> = {
  bash: (words) => [
    '-c',
    `source <(raft-lab completion bash)
     COMP_WORDS=(raft-lab "$@"); COMP_CWORD=$#
     _raft_lab; printf '%s\\n' "\${COMPREPLY[@]}"`,
    'bash',
    ...words,
  ],
  zsh: (words) => [
    '-fc',
    `compdef() { }; _files() { print files }
     _describe() { print -lr -- "\${(@P)2}" }
     source <(raft-lab completion zsh)
     words=(raft-lab "$@"); CURRENT=$#words
     _raft_lab`,
    'zsh',
    ...words,
  ],
  // From a file in the fpath, whose first run is at the Tab key.
  'zsh (fpath)': (words) => [
    '-fc',
    `compdef() { }; _files() { print files }
     _describe() { print -lr -- "\${(@P)2}" }
     raft-lab completion zsh > _raft-lab; fpath=(.); autoload -Uz _raft-lab
     words=(raft-lab "$@"); CURRENT=$#words
     _raft-lab`,
    'zsh',
    ...words,
  ],
  fish: (words) => [
    '--no-config',
    '-c',
    `raft-lab completion fish | source; complete -C "raft-lab ${words.join(' ')}"`,
  ],
};

describe.each(Object.entries(SHELLS))('tab completion in %s proposes', (name, line) => {
  const [shell = ''] = name.split(' ');
  // The test's launcher is a POSIX shell script with POSIX paths.
  const proposed = (...words: string[]): string[] => {
    const { stdout, stderr } = run(shell, ...line(words));
    expect(stderr).toBe('');
    return stdout
      .trim()
      .split('\n')
      .map((each) => each.split(/[\t:]/)[0] ?? '');
  };

  it('commands, flags and the values of flags', needs('POSIX', shell), () => {
    expect(proposed('me')).toEqual(['measure']);
    expect(proposed('diagnose', '--replay-on', 'e')).toEqual(['etcd']);
    expect(proposed('measure', '--elec')).toEqual(['--election-timeout']);
    expect(proposed('measure', '--engine', '')).toEqual(['processes', 'simulation']);
    expect(proposed('reproduce', 'f')).toEqual(['fig16']);
  });
});
