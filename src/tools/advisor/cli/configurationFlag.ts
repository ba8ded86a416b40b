import { existsSync, statSync } from 'node:fs';
import { readTextFile } from '../../../lab/basics/inputFile';

/** The text of `--present`. @param given a file's name, or the text itself */
export function configurationIn(given: string): string {
  return existsSync(given) && !statSync(given).isDirectory() ? readTextFile(given, 'configuration') : given;
}
