import { mkdtempSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { app } from 'electron';
import { LabError, messageOf } from '../../shared/basics/errors';

/**
 * Takes the lock that allows one app per profile. Returns false if another app holds it. Electron also refuses the lock
 * if it cannot create the lock's files, in the profile and in the temporary folder, and does not say which happened.
 *
 * @throws LabError `io` if one of these folders cannot be written to
 */
export function isOnlyInstance(profile: string): boolean {
  if (app.requestSingleInstanceLock()) return true;
  requireWritable(profile, 'profile');
  requireWritable(tmpdir(), 'temporary');
  return false;
}

/** Tries a write, because `access` sees neither a full disk nor a Windows ACL. */
function requireWritable(folder: string, role: string): void {
  try {
    rmdirSync(mkdtempSync(join(folder, 'probe-')));
  } catch (cause) {
    throw new LabError('io', `The ${role} folder ${folder} cannot be written to (${messageOf(cause)}).`, {
      cause,
    });
  }
}
