import { execFile } from 'node:child_process';
import { access, constants } from 'node:fs/promises';
import { delimiter, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { LabError } from '../../shared/basics/errors';
import type { SystemAdapter } from './adapter';

/** A system's program on this machine. */
export interface Program {
  readonly path: string;
  readonly version: string;
}

const ANSWER_MS = 10_000;

/**
 * Finds a system's program and asks for its version.
 *
 * @param given its path; absent: the first on the PATH
 * @throws LabError `unsupported` that says how to get it
 */
export async function findProgram(adapter: SystemAdapter, given?: string): Promise<Program> {
  const { name, program, howToGet, versionFlag, versionIn } = adapter;
  const path = given === undefined ? await onThePath(program) : resolve(given);
  if (path === null) {
    throw new LabError(
      'unsupported',
      `${program} was not found on the PATH: ${howToGet}, or give its path with --binary.`,
    );
  }
  if (!(await isExecutable(path))) {
    throw new LabError('unsupported', `There is no program ${path}: check --binary, or ${howToGet}.`);
  }
  const answer = await promisify(execFile)(path, [versionFlag], { timeout: ANSWER_MS }).catch(() => null);
  const version = answer && versionIn(answer.stdout + answer.stderr);
  if (version === null) {
    throw new LabError('unsupported', `${path} is not ${name}: it does not tell its version.`);
  }
  return { path, version };
}

async function onThePath(program: string): Promise<string | null> {
  // Debian has servers in /usr/sbin, which is not on everybody's PATH.
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/usr/local/sbin'];
  for (const folder of folders) {
    if (folder === '') continue;
    const path = join(folder, program);
    if (await isExecutable(path)) return path;
  }
  return null;
}

async function isExecutable(path: string): Promise<boolean> {
  try {
    await access(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
