import { StringDecoder } from 'node:string_decoder';
import { decoderFor } from '../../shared/basics/decodeText';

/** Number of leading bytes used to detect a file's encoding, line breaks and format. */
const HEAD_BYTES = 1 << 14;

/** Decodes the next bytes of a stream. Without an argument, flushes the remaining buffered text. */
type Decode = (piece?: Uint8Array) => string;

/**
 * Decodes a file into text chunks without a byte-order mark. The first chunk covers at least `HEAD_BYTES`, if possible.
 */
export async function* textChunks(
  bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<string, void> {
  let head: Buffer = Buffer.alloc(0);
  let decode: Decode | null = null;
  for await (const piece of bytes) {
    if (decode !== null) {
      yield decode(piece);
      continue;
    }
    head = Buffer.concat([head, piece]);
    if (head.length >= HEAD_BYTES) decode = yield* begin(head);
  }
  decode ??= yield* begin(head);
  yield decode();
}

/** Yields the decoded start of a file, and returns the decoder for the remaining bytes. */
function* begin(head: Uint8Array): Generator<string, Decode> {
  const decode = decodeLike(head);
  const text = decode(head).replace(/^\uFEFF/, '');
  const hasBareReturns = !text.includes('\n') && /\r./s.test(text);
  yield hasBareReturns ? text.replaceAll('\r', '\n') : text;
  return hasBareReturns ? (piece) => decode(piece).replaceAll('\r', '\n') : decode;
}

function decodeLike(head: Uint8Array): Decode {
  const decoder = decoderFor(head);
  if (decoder.encoding !== 'utf-8') return (piece) => decoder.decode(piece, { stream: piece !== undefined });
  // StringDecoder is faster than a streaming TextDecoder.
  const utf8 = new StringDecoder('utf8');
  return (piece) => (piece === undefined ? utf8.end() : utf8.write(piece));
}
