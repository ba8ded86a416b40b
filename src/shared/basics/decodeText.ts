import { checkSize, type FileKind } from './limits';

/** How much of a file is read to find its encoding, bytes. */
const SAMPLE = 1000;

/** A decoder for a saved file, chosen from its beginning: UTF-16 if it looks like that, else UTF-8. */
export function decoderFor(beginning: Uint8Array): TextDecoder {
  return new TextDecoder(utf16Of(beginning) ?? 'utf-8');
}

/**
 * The text of a file that someone saved: UTF-8, UTF-16 as spreadsheets write it, or else the Windows code page of
 * western Europe. Byte-order marks are not part of the text.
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

/** The text of a file chosen in a window. @throws LimitError, whose sentence begins with `name` */
export async function textOfFile(file: Blob, kind: FileKind, name = 'The file'): Promise<string> {
  checkSize(name, file.size, kind);
  return decodeText(new Uint8Array(await file.arrayBuffer()));
}

/** By its mark, or by the zero that every second byte of plain text is. */
function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const zeros = [0, 0];
  for (const [at, byte] of bytes.subarray(0, SAMPLE).entries())
    if (byte === 0) zeros[at % 2] = (zeros[at % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  const many = Math.min(SAMPLE, bytes.length) / 4;
  if (odd > many && even === 0) return 'utf-16le';
  return even > many && odd === 0 ? 'utf-16be' : null;
}
