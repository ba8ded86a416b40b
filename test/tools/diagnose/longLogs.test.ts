// @module-tag slow
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { readFindings } from '../../../src/tools/diagnose/diagnosis/readFindings';
import { MAX_TIMELINES } from '../../../src/shared/diagnosis/findings';
import { busyLog, type BusyLog } from './busyLog';
import { findingsOf } from './incidents';

function journalOf(log: BusyLog): string {
  return Array.from(busyLog({ ...log, hasJournalPrefix: true }), ([, line]) => line).join('');
}

it('each of thousands of elections gets its cause', async () => {
  const { elections, stalls } = await findingsOf({
    journal: journalOf({ elections: 3000, linesBetween: 10 }),
  });
  expect(elections.map(({ term }) => term)).toEqual(Array.from({ length: 3001 }, (_, at) => at + 1));
  expect(new Set(elections.slice(1).map(({ cause, stall }) => `${cause} ${stall?.ms}`))).toEqual(
    new Set(['leader-stall 2500']),
  );
  expect(stalls).toHaveLength(3000);
  expect(elections.filter(({ timeline }) => timeline !== null)).toHaveLength(MAX_TIMELINES);
});

it('an election is found among repeated errors', async () => {
  const { elections, files } = await findingsOf({
    journal: journalOf({ elections: 2, linesBetween: 30_000 }),
  });
  expect(elections.slice(1).map(({ cause }) => cause)).toEqual(['leader-stall', 'leader-stall']);
  expect(files[0]?.understood).toBe(files[0]!.lines);
});

it('logs past the limit are refused', async () => {
  await expect(findingsOf({ journal: journalOf({ elections: 51_000, linesBetween: 0 }) })).rejects.toThrow(
    /more than 300,000 lines about elections/,
  );
});

it('terms that restart after a restore are listed after the earlier terms', async () => {
  const before = journalOf({ elections: 4, linesBetween: 3 });
  const { elections } = await findingsOf({ journal: before + before.replaceAll('2026-03-03', '2026-03-04') });
  expect(elections.map(({ term }) => term)).toEqual([1, 2, 3, 4, 5, 1, 2, 3, 4, 5]);
});

it('the log reader reports its progress and stops when aborted', async () => {
  const chunks = Array.from({ length: 5 }, () => Buffer.from(journalOf({ elections: 1, linesBetween: 100 })));
  const stop = new AbortController();
  const progress: number[] = [];
  const onProgress = (bytes: number): void => {
    if (progress.push(bytes) === 2) stop.abort();
  };
  const reading = readFindings([{ name: 'a', chunks: Readable.from(chunks) }], {
    onProgress,
    signal: stop.signal,
  });
  await expect(reading).rejects.toThrow(/aborted/);
  expect(progress).toEqual([chunks[0]!.length, 2 * chunks[0]!.length]);
});
