import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../../shared/basics/errors';
import { RUN_FILES, SWEEP_FILES } from './folder';
import type { ResultKind } from './resultLock';

/**
 * Returns the error with which a job ends if its folder has vanished, or else null. Writing does not reveal the loss:
 * an open file still accepts data.
 */
export function vanishedError(folder: string, kind: ResultKind): LabError | null {
  if (existsSync(join(folder, kind === 'run' ? RUN_FILES.experiment : SWEEP_FILES.sweep))) return null;
  return new LabError(
    'io',
    `The folder ${folder} was moved, deleted or disconnected during the ${kind}. The trials so far are only in that folder. Bring it back, or start again.`,
  );
}

/** @throws LabError `io` if the folder of a running job has vanished */
export function requireInPlace(folder: string, kind: ResultKind): void {
  const error = vanishedError(folder, kind);
  if (error !== null) throw error;
}
