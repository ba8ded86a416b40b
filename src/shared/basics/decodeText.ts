import { checkSize, type FileKind } from './limits';

/** Number of leading bytes examined to detect a file's encoding. */
const SAMPLE = 1000;

/** Returns a decoder based on a file's first bytes: UTF-16 if they look like it, otherwise UTF-8. */
export function decoderFor(beginning: Uint8Array): TextDecoder {
  return new TextDecoder(utf16Of(beginning) ?? 'utf-8');
}

/**
 * Decodes a file as UTF-8, as UTF-16 (written by spreadsheets), or failing that as Windows-1252. Strips any byte-order
 * mark.
 */
export function decodeText(bytes: Uint8Array): string {
  const utf16 = utf16Of(bytes);
  if (utf16 !== null) return new TextDecoder(utf16).decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

/**
 * Reads and decodes a file that the user picked in the window.
 *
 * @throws LimitError if the file is too large; the message begins with `name`
 */
export async function textOfFile(file: Blob, kind: FileKind, name = 'The file'): Promise<string> {
  checkSize(name, file.size, kind);
  return decodeText(new Uint8Array(await file.arrayBuffer()));
}

/** Detects UTF-16 from a byte-order mark, or from zeros in every second byte. Returns null otherwise. */
function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  if (!bytes.subarray(0, SAMPLE).includes(0)) return null;
  const zeros = [0, 0];
  for (const [at, byte] of bytes.subarray(0, SAMPLE).entries())
    if (byte === 0) zeros[at % 2] = (zeros[at % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  const many = Math.min(SAMPLE, bytes.length) / 4;
  if (odd > many && even === 0) return 'utf-16le';
  return even > many && odd === 0 ? 'utf-16be' : null;
}
