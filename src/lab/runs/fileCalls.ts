import { access, appendFile, mkdir, readdir } from 'node:fs/promises';
import { LabError, messageOf } from '../../shared/basics/errors';

/** Creates a folder. Returns false if it already exists. */
export async function madeFresh(folder: string): Promise<boolean> {
  try {
    await mkdir(folder);
    return true;
  } catch (error) {
    if (isSystemError(error, 'EEXIST')) return false;
    throw error;
  }
}

export function isThere(path: string): Promise<boolean> {
  return access(path).then(
    () => true,
    () => false,
  );
}

/** Appends to a file, which is created if needed. @throws LabError `io` */
export async function appendTo(path: string, content: string | Uint8Array): Promise<void> {
  await appendFile(path, content).catch((error: unknown) => {
    throw cannotWrite(path, error);
  });
}

/** Lists a folder of runs or sweeps, which is empty if it is missing. @throws LabError `io` */
export function namesIn(resultsFolder: string): Promise<string[]> {
  return readdir(resultsFolder).catch((cause: unknown) => {
    if (isSystemError(cause, 'ENOENT')) return [];
    throw new LabError('io', `Cannot read ${resultsFolder}. Choose a readable folder.`, { cause });
  });
}

export function cannotWrite(path: string, cause: unknown): LabError {
  const remedy = isHeldOpen(cause)
    ? 'Another program probably has the file open: close it there, and try again.'
    : 'Choose a writable folder with free disk space.';
  return new LabError('io', `Cannot write to ${path} (${messageOf(cause)}). ${remedy}`, { cause });
}

/**
 * Whether an error, or its cause, is one with which Windows refuses to change a file that another program has open.
 * Other calls fail with EPERM only for lack of permission.
 */
export function isHeldOpen(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const replaces = 'syscall' in error && (error.syscall === 'rename' || error.syscall === 'unlink');
  return (
    isSystemError(error, 'EBUSY') || (replaces && isSystemError(error, 'EPERM')) || isHeldOpen(error.cause)
  );
}

export function isSystemError(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code;
}
