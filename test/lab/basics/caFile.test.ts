import { X509Certificate } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { expect, it } from 'vitest';
import { readCaFile } from '../../../src/lab/basics/caFile';
import { folderForTest } from '../../folders';

const [first = '', second = ''] = rootCertificates;
const BUNDLE = `${first}\n${second}\n`;
const fingerprintOf = (pem: string): string => new X509Certificate(pem).fingerprint256;

async function read(content: string | Buffer): Promise<string[]> {
  const folder = folderForTest();
  await writeFile(join(folder, 'ca.pem'), content);
  return readCaFile(join(folder, 'ca.pem'));
}

it.each([
  ['a bundle', BUNDLE],
  ['text around the certificates', `subject=CN = one\n${first}${second}\n# the end`],
  ['an indented copy', BUNDLE.replaceAll('\n', '\n    ')],
  [
    'UTF-16 with CRLF, as PowerShell writes',
    Buffer.from(`\uFEFF${BUNDLE.replaceAll('\n', '\r\n')}`, 'utf16le'),
  ],
])('readCaFile reads %s', async (_form, content) => {
  expect((await read(content)).map(fingerprintOf)).toEqual([first, second].map(fingerprintOf));
});

it.each([
  ['an empty file', '', 'has no PEM certificate'],
  ['DER', new X509Certificate(first).raw, 'has no PEM certificate'],
  ['a key', first.replaceAll('CERTIFICATE', 'PRIVATE KEY'), 'has no PEM certificate'],
  ['a truncated bundle', BUNDLE.slice(0, -200), /^Certificate 2 in .* is damaged/],
])('readCaFile rejects %s', async (_form, content, message) => {
  await expect(read(content)).rejects.toThrow(message);
});
