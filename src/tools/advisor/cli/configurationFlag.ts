import { existsSync, statSync } from 'node:fs';
import { readTextFile } from '../../../lab/basics/inputFile';

/** Returns the configuration text of `--present`, whose value is either a file path or the text itself. */
export function configurationIn(given: string): string {
  return existsSync(given) && !statSync(given).isDirectory() ? readTextFile(given, 'configuration') : given;
}
