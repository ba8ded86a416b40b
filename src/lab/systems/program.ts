import { execFile } from 'node:child_process';
import { access, constants, stat } from 'node:fs/promises';
import { posix, resolve, win32 } from 'node:path';
import { promisify } from 'node:util';
import { LabError, messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import type { SystemAdapter } from './adapter';

export interface Program {
  readonly path: string;
  readonly version: string;
}

const ANSWER_MS = 10_000;

/** Debian installs servers in sbin, which is not on every user's PATH. */
const UNIX_FOLDERS = ['/usr/sbin', '/usr/local/sbin'];
/** Homebrew on Apple silicon and on Intel, and MacPorts: an app started from Finder has none of them on its PATH. */
const MAC_FOLDERS = ['/opt/homebrew/bin', '/opt/homebrew/sbin', '/usr/local/bin', '/opt/local/bin'];

/**
 * Locates an external system's executable and queries its version.
 *
 * @param given explicit path; by default, the PATH and the usual install folders are searched
 * @param howToGivePath advice that completes the error message "install it, or …"
 * @throws LabError `unsupported` with installation advice if the program is not found or is too old
 */
export async function findProgram(
  adapter: SystemAdapter,
  given?: string,
  howToGivePath = 'specify its path with --binary',
): Promise<Program> {
  const { program, howToGet } = adapter;
  const wanted = given === undefined ? undefined : resolve(given);
  for (const path of candidatePaths(program, wanted, process.platform, process.env['PATH'] ?? '')) {
    if (!(await isExecutableFile(path))) continue;
    const version = await versionOf(adapter, path);
    const lack = adapter.lackOf?.(version) ?? null;
    if (lack === null) return { path, version };
    throw new LabError(
      'unsupported',
      `${path} is ${adapter.name} ${version}, which ${lack}, or ${howToGivePath}.`,
    );
  }
  const problem =
    wanted === undefined ? `${program} was not found on the PATH` : `There is no program ${wanted}`;
  throw new LabError('unsupported', `${problem}: ${howToGet}, or ${howToGivePath}.`);
}

/** Returns the paths to try for a program, in search order. @param given an explicit absolute path, if any */
export function candidatePaths(
  program: string,
  given: string | undefined,
  platform: NodeJS.Platform,
  searchPath: string,
): string[] {
  if (platform === 'win32') {
    if (given !== undefined) return /\.exe$/i.test(given) ? [given] : [`${given}.exe`, given];
    const folders = searchPath.replaceAll('"', '').split(win32.delimiter).filter(Boolean);
    return folders.map((folder) => win32.join(folder, `${program}.exe`));
  }
  if (given !== undefined) return [given];
  const usual = platform === 'darwin' ? [...MAC_FOLDERS, ...UNIX_FOLDERS] : UNIX_FOLDERS;
  const folders = [...searchPath.split(posix.delimiter).filter(Boolean), ...usual];
  return folders.map((folder) => posix.join(folder, program));
}

async function versionOf({ name, versionFlag, versionIn }: SystemAdapter, path: string): Promise<string> {
  let reason = '';
  try {
    const options = { timeout: ANSWER_MS, windowsHide: true };
    const { stdout, stderr } = await promisify(execFile)(path, [versionFlag], options);
    const version = versionIn(stdout + stderr);
    if (version !== null) return version;
  } catch (error) {
    reason = ` (${plainLine(messageOf(error).trim().split('\n').at(-1) ?? '').slice(0, 200)})`;
  }
  throw new LabError('unsupported', `${path} is not ${name}: it does not report its version${reason}.`);
}

async function isExecutableFile(path: string): Promise<boolean> {
  try {
    await access(path, constants.X_OK);
    return (await stat(path)).isFile();
  } catch {
    return false;
  }
}
