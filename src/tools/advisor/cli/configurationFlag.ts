import { existsSync, statSync } from 'node:fs';
import { readTextFile, systemCodeOf } from '../../../lab/basics/inputFile';
import { LabError } from '../../../shared/basics/errors';
import { SYSTEMS } from '../../../shared/systems';

/** Matches what no path has, and most configurations do: an assignment, a flag, a comment or a second line. */
const OF_TEXT = /[=#{\n]|(?<!^[a-z]):|(?:^| )-|\S \d+(?:ms|s)?(?: |$)/i;
/** Matches a path with its root, or a name with an extension. */
const PATH = /^(?:[.~]{0,2}|[a-z]:)[/\\]\S*$|\.[a-z][a-z\d]{1,9}$/i;

/**
 * Returns the configuration text of `--present`, whose value is either a file path or the text itself.
 *
 * @throws LabError `bad-file` for a path that leads to no readable file
 */
export function configurationIn(given: string): string {
  const isFile = existsSync(given) && !statSync(given).isDirectory();
  if (!isFile && !isMeantAsPath(given)) return given;
  try {
    return readTextFile(given, 'configuration');
  } catch (error) {
    if (!(error instanceof LabError) || systemCodeOf(error.cause) !== 'ENOENT') throw error;
    throw new LabError(
      'bad-file',
      `--present: the file ${given} does not exist. Give the path of a configuration file, or its settings as text.`,
      { cause: error },
    );
  }
}

/** A path may name its system, as `/etc/rancher/k3s/config.yaml` does, and would then pass as a text without options. */
function isMeantAsPath(given: string): boolean {
  if (OF_TEXT.test(given)) return false;
  const isNoConfiguration = (): boolean =>
    Object.values(SYSTEMS).every((one) => 'problem' in one.read(given));
  return PATH.test(given) || (/^\S+$/.test(given) && isNoConfiguration());
}
