import { spawnSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ownIdentity, type ProcessIdentity } from '../../src/lab/basics/processIdentity';

export function endedPid(): number {
  return spawnSync(process.execPath, ['--version']).pid;
}

/** Writes the empty lock of a process that differs from this one as given. Returns its path. */
export async function leaveLock(folder: string, owner: Partial<ProcessIdentity>): Promise<string> {
  const { pid, started, machine, boot, namespace } = { ...(await ownIdentity()), ...owner };
  const path = join(folder, `${[pid, started, machine, boot, namespace, 0].join('-')}.lock`);
  await writeFile(path, '');
  return path;
}
