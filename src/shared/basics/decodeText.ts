import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import isUtf8 from 'isutf8';
import { checkSize, type FileKind } from './limits';

/** Decodes a file by its byte-order mark. Without one it is UTF-8, or Windows-1252 as from Excel and `Set-Content`. */
export function decodeText(bytes: Uint8Array): string {
  return legacyHookDecode(bytes, isUtf8(bytes) ? 'utf-8' : 'windows-1252');
}

/** Returns a decoder for a file that is read in pieces: by its byte-order mark, or else UTF-8. */
export function decoderFor(beginning: Uint8Array): TextDecoder {
  return new TextDecoder(getBOMEncoding(beginning) ?? 'utf-8');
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
