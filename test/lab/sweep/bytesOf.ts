import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';

/** All bytes of the trials, terms and cells in a sweep's folder, except for the sweep's id. */
export async function bytesOf(sweep: string): Promise<Record<string, string>> {
  const read = async (...path: string[]) =>
    (await readFile(join(sweep, ...path), 'utf8')).replaceAll(basename(sweep), 'SWEEP');
  const texts: Record<string, string> = { cells: await read('cells.csv') };
  for (const cell of await readdir(join(sweep, 'cells'))) {
    for (const file of ['trials.csv', 'terms.csv'])
      texts[`${cell}/${file}`] = await read('cells', cell, file);
  }
  return texts;
}
