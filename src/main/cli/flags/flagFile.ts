import { readFileSync } from 'node:fs';
import { unreadable } from '../../../lab/basics/unreadable';
import { decodeText } from '../../../shared/basics/decodeText';
import { LabError, messageOf } from '../../../shared/basics/errors';
import { plainLine } from '../../../shared/basics/plainLine';
import { note } from '../terminal/output';

/**
 * Reads a file that a flag names, and says on standard error how it was understood.
 *
 * @throws LabError `bad-file` with the path
 */
export function readFlagFile<Read extends { readonly readAs: string }>(
  path: string,
  read: (text: string) => Read,
): Read {
  const text = textOf(path);
  try {
    const result = read(text);
    note(plainLine(`${path}: ${result.readAs}.`));
    return result;
  } catch (error) {
    throw new LabError('bad-file', plainLine(`${path}: ${messageOf(error)}`), { cause: error });
  }
}

function textOf(path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (error) {
    throw unreadable(path, error);
  }
}
