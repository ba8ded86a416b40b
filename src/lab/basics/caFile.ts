import { X509Certificate } from 'node:crypto';
import { readTextFile } from './inputFile';
import { LabError } from '../../shared/basics/errors';

const CERTIFICATE = /-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----([^]*?)(?:-----END \1-----|$)/g;

/**
 * Reads and validates the certificates in a PEM file for the TLS `ca` option, which silently ignores invalid ones.
 *
 * @throws LabError `bad-file`
 */
export function readCaFile(path: string): string[] {
  const blocks = [...readTextFile(path, 'pem').matchAll(CERTIFICATE)];
  if (blocks.length === 0) {
    throw new LabError(
      'bad-file',
      `${path} has no PEM certificate: a CA file must contain -----BEGIN CERTIFICATE-----.`,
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
