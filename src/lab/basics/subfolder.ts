import { mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { systemCodeOf } from './inputFile';

/**
 * Creates a folder and at most `parents` missing parents. A recursive `mkdir` would create a runs folder again that was
 * moved or unmounted, in the very place to which the user must bring it back.
 *
 * @throws the file system's error
 */
export async function makeSubfolder(path: string, parents: number): Promise<void> {
  try {
    await mkdir(path);
  } catch (error) {
    if (systemCodeOf(error) === 'EEXIST') return;
    if (systemCodeOf(error) !== 'ENOENT' || parents === 0) throw error;
    await makeSubfolder(dirname(path), parents - 1);
    await makeSubfolder(path, 0);
  }
}
