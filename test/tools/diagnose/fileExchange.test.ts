import { buffer } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { FileExchange, type ReadFiles } from '../../../src/tools/diagnose/fileExchange';
import { CHUNK_BYTES, type ChunkRequest } from '../../../src/shared/contract/diagnosing';

const bytesOf = (length: number): Buffer => Buffer.alloc(length, 'abcdefg\xff', 'latin1');

async function exchange<Result>(
  files: readonly Buffer[],
  read: ReadFiles<Result>,
  asked: ChunkRequest[] = [],
) {
  const { calls } = new FileExchange(read);
  let step = await calls.startReading({ files: files.map((_, i) => `file ${i}`) });
  while (step.type === 'read') {
    asked.push(step);
    const chunk = files[step.file]!.subarray(step.offset, step.offset + CHUNK_BYTES);
    step = await calls.supplyChunk({ id: step.id, base64: chunk.toString('base64') });
  }
  return step.result;
}

it('FileExchange delivers every byte, even at chunk boundaries and with concurrent reads', async () => {
  const files = [0, 1, CHUNK_BYTES, 2 * CHUNK_BYTES + 1].map(bytesOf);
  const read = await exchange(files, (streams) => Promise.all(streams.map(({ chunks }) => buffer(chunks))));
  expect(read.map((bytes, i) => bytes.equals(files[i]!))).toEqual([true, true, true, true]);
});

it('FileExchange requests only one chunk ahead of the reader', async () => {
  const asked: ChunkRequest[] = [];
  await exchange(
    [bytesOf(10 * CHUNK_BYTES), bytesOf(1)],
    async (streams) => {
      for (const { chunks } of streams) await chunks[Symbol.asyncIterator]().next();
    },
    asked,
  );
  expect(asked.map(({ file, offset }) => [file, offset])).toEqual([
    [0, 0],
    [0, CHUNK_BYTES],
    [1, 0],
  ]);
});

it('FileExchange propagates the reader’s error', async () => {
  await expect(exchange([bytesOf(1)], () => Promise.reject(new Error('no log')))).rejects.toThrow('no log');
});

it('FileExchange rejects a chunk that it did not request', async () => {
  const { calls } = new FileExchange(([file]) => buffer(file!.chunks));
  await calls.startReading({ files: ['a'] });
  await expect(calls.supplyChunk({ id: 'other', base64: '' })).rejects.toThrow('not waiting');
});

it('closing a FileExchange fails a pending call and aborts the reader', async () => {
  let given: AbortSignal | undefined;
  const open = new FileExchange((_, { signal }) => new Promise(() => (given = signal)));
  const step = open.calls.startReading({ files: ['a'] });
  open.close();
  await expect(step).rejects.toThrow('cancelled');
  expect(given?.aborted).toBe(true);
});
