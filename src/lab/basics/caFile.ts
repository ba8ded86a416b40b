import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { decodeText } from '../../shared/basics/decodeText';
import { LabError } from '../../shared/basics/errors';
import { unreadable } from './unreadable';

const CERTIFICATE = /-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----([^]*?)(?:-----END \1-----|$)/g;

/**
 * The certificates in a PEM file, for the `ca` option of TLS, which would ignore anything that it cannot parse.
 *
 * @throws LabError `bad-file`
 */
export async function readCaFile(path: string): Promise<string[]> {
  const bytes = await readFile(path).catch((error: unknown) => {
    throw unreadable(path, error);
  });
  const blocks = [...decodeText(bytes).matchAll(CERTIFICATE)];
  if (blocks.length === 0) {
    throw new LabError(
      'bad-file',
      `${path} has no PEM certificate: a CA file contains -----BEGIN CERTIFICATE-----.`,
    );
  }
  return blocks.map(([, , base64 = ''], index) => {
    try {
      return new X509Certificate(Buffer.from(base64, 'base64')).toString();
    } catch (cause) {
      throw new LabError('bad-file', `Certificate ${index + 1} in ${path} is damaged.`, { cause });
    }
  });
}
