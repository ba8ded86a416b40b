import { REPLAY_HEADING } from '../../../shared/diagnosis/replayFile';
import { ownCsvOf } from '../../../shared/results/ownCsv';

const HEAD_BYTES = 2000;

/**
 * Whether the chunk starts a CSV file, report or replay written by Raft Lab. These are often saved beside the logs, and
 * the lines and settings that they quote must not be read again.
 */
export function isOwnExport(firstChunk: Uint8Array): boolean {
  const head = new TextDecoder().decode(firstChunk.subarray(0, HEAD_BYTES));
  const [firstLine = ''] = head.split('\n', 1);
  return (
    ownCsvOf(firstLine) !== null ||
    head.startsWith(REPLAY_HEADING) ||
    (head.startsWith('<!doctype html>') && head.includes('· Raft Lab</title>'))
  );
}
