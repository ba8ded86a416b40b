import { shortened } from '../../shared/basics/issues';
import { readTextFile } from '../../lab/basics/inputFile';
import type { FileKind } from '../../shared/basics/limits';
import { LabError, messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { note } from '../io/output';

/**
 * Reads and parses a file named by a flag, and reports on standard error how the file was interpreted.
 *
 * @throws LabError `bad-file`, with the path in the message
 */
export function readFlagFile<Read extends { readonly readAs: string }>(
  path: string,
  kind: FileKind,
  read: (text: string) => Read,
): Read {
  const text = readTextFile(path, kind);
  try {
    const result = read(text);
    note(plainLine(shortened(`${path}: ${result.readAs}.`)));
    return result;
  } catch (error) {
    throw new LabError('bad-file', plainLine(shortened(`${path}: ${messageOf(error)}`)), { cause: error });
  }
}
