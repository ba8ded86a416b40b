import { execFile } from 'node:child_process';
import { mkdtemp, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it } from 'vitest';
import { folderForSuite } from '../folders';
import { bundle } from './bundle';
import { needs } from '../needs';

const folder = folderForSuite();
let program: string;

beforeAll(async () => {
  program = await bundle('test/processes/scarceLab.ts', folder);
});

/** What the lab says of it, in a shell with such a limit. */
async function under(limit: string, what: string): Promise<{ said: string; left: string[] }> {
  const path = await mkdtemp(join(folder, `${what}-`));
  const words = ['-c', `ulimit ${limit} && exec "$@"`, 'sh', process.execPath, program, what, path];
  const { stdout } = await promisify(execFile)('sh', words);
  return { said: stdout, left: await readdir(path) };
}

describe('under tight resource limits,', needs('POSIX'), () => {
  // In the shell's blocks of 512 or 1024 bytes.
  it.each([
    ['a run', 'run', 1],
    ['a sweep', 'sweep', 1],
    ['an imported run', 'import', 40],
  ])('%s that cannot be saved leaves no files behind', async (_, what, largestFile) => {
    const { said, left } = await under(`-f ${largestFile}`, what);
    expect(said).toMatch(/^Cannot write to .*EFBIG.* with free disk space\.$/);
    expect(left).toEqual([]);
    expect(await under('-f 10000', what)).toMatchObject({ said: 'kept', left: [expect.any(String)] });
  });

  it.each(['runs', 'sweeps'])(
    'all %s are listed even if they outnumber the open file limit',
    async (what) => {
      expect((await under('-n 100', what)).said).toBe('listed 200');
    },
  );
});
