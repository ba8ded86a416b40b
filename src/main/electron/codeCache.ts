import { randomUUID } from 'node:crypto';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '../../shared/basics/errors';
import type { AppLog } from './appLog';

/**
 * Prepares a folder for the nodes' V8 code cache, because a file added to a macOS bundle breaks the bundle's signature.
 * Each launch gets a new folder: V8 compares only the length of the source, so it could accept the cache of an earlier
 * version. If the folder cannot be created, nodes run without a cache.
 */
export async function newCodeCacheFolder(userData: string, log: Pick<AppLog, 'write'>): Promise<string> {
  const parent = join(userData, 'node-code-cache');
  const folder = join(parent, randomUUID());
  try {
    await rm(parent, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
  } catch (error) {
    log.write(`The nodes have no code cache: ${messageOf(error)}`);
  }
  return folder;
}
