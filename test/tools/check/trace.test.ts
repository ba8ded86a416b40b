import { describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src/tools/check/checkTrace';
import { RaftChecker } from '../../../src/lab/safety/raftChecker';
import type { TraceSource } from '../../../src/tools/check/traceReader';
import { asTrace } from '../../../src/shared/safety/traceFormat';
import { CheckedCluster } from '../../lab/safety/checkedCluster';

function trace(text: string | Uint8Array, name = 'trace.jsonl'): TraceSource {
  const bytes = typeof text === 'string' ? new TextEncoder().encode(text) : text;
  // In pieces that end anywhere.
  const pieces = Array.from({ length: Math.ceil(bytes.length / 7) }, (_, i) => bytes.slice(7 * i, 7 * i + 7));
  return { name, bytes: pieces };
}

const WROTE = '{"type":"wrote","node":"a","fromIndex":1,"entries":[{"term":1,"command":"é"}]}';

describe('a trace', () => {
  it('is read with any line endings, empty lines and encoding', async () => {
    const text = `\uFEFF${WROTE}\r\n\r\n${WROTE.replace('"a"', '"b"')}`;
    const inUtf8 = await checkTrace([trace(text)]);
    expect(inUtf8).toMatchObject({ events: 2, nodes: ['a', 'b'], report: { checked: { logMatching: 1 } } });
    expect(await checkTrace([trace(text.replaceAll('\n', ''))])).toEqual(inUtf8);
    // As PowerShell writes.
    const inUtf16 = { name: 'trace.jsonl', bytes: [Buffer.from(text, 'utf16le')] };
    expect(await checkTrace([inUtf16])).toEqual(inUtf8);
  });

  it('is read from chunks that split lines and characters', async () => {
    const lines: (number | undefined)[] = [];
    const text = `${WROTE}\n${WROTE.replace('"a"', '"é"')}\n`.repeat(300);
    const { nodes, report } = await checkTrace([trace(text)], { onEvent: ({ line }) => lines.push(line) });
    expect([nodes, report.violations]).toEqual([['a', 'é'], []]);
    expect(lines).toEqual(Array.from({ length: 600 }, (_, at) => at + 1));
  });

  it('of a broken cluster reproduces its violations, as do a violation’s own events', async () => {
    const events: Parameters<typeof asTrace>[0][number][] = [];
    const cluster = new CheckedCluster({
      nodes: 3,
      seed: 7,
      recovers: (disk) => ({ ...disk, votedFor: null }),
      told: (event) => events.push(event),
    }).disturb();
    cluster.run(60_000);
    const { report } = await checkTrace([trace(asTrace(events))]);
    expect(report.violations.map(({ text }) => text)).toEqual(
      cluster.checker.violations.map(({ text }) => text),
    );
    const again = await checkTrace([trace(asTrace(report.violations[0]!.events))]);
    expect(again.report.violations[0]?.text).toBe(report.violations[0]!.text);
  });

  it('of a cluster that lost its logs shows the logs as they were when entries were applied', async () => {
    const checker = new RaftChecker();
    const lose = { type: 'started', log: { afterIndex: 0, terms: [], digests: [] } } as const;
    const write = (term: number, digests: number[]) =>
      ({ type: 'wrote', fromIndex: 1, terms: digests.map(() => term), digests }) as const;
    for (const node of ['A', 'B']) {
      checker.take({ ...write(1, [1, 2, 3]), node });
      checker.take({ type: 'applied', node, index: 3, term: 1 });
    }
    for (const node of ['A', 'B']) checker.take({ ...lose, node });
    checker.take({ ...write(2, [7]), node: 'A' });
    checker.take({ ...write(2, [7, 8]), node: 'B' });
    checker.take({ type: 'applied', node: 'B', index: 2, term: 2 });
    const [violation] = checker.violations;
    expect(violation?.property).toBe('stateMachineSafety');
    const { report } = await checkTrace([trace(asTrace(violation!.events))]);
    expect(report.violations.map(({ text }) => text)).toContain(violation!.text);
  });

  it('with one file per node is merged by time', async () => {
    const of = (node: string, ...times: number[]) =>
      trace(
        times.map((atMs) => `{"type":"crashed","node":"${node}","atMs":${atMs}}\n`).join('') +
          WROTE.replace('"a"', `"${node}"`),
        node,
      );
    const order: (number | undefined)[] = [];
    await checkTrace([of('a', 1, 5), of('b', 2, 3)], { onEvent: ({ atMs }) => order.push(atMs) });
    expect(order).toEqual([1, 2, 3, undefined, 5, undefined]);
  });

  it.each([
    ['{"type":"voted"', /^trace.jsonl, line 2: this is not valid JSON: /],
    ['[1]', 'trace.jsonl, line 2: expected fields.'],
    ['{"type":"vote","node":"a"}', /^trace.jsonl, line 2: type: expected started, crashed, .* or gaveUp\.$/],
    ['{"type":"voted","node":"a","term":1}', 'trace.jsonl, line 2: candidate: missing, expected text.'],
    [
      '{"type":"voted","node":"a","term":1,"candidate":"b","trem":2}',
      'trace.jsonl, line 2: unknown field "trem".',
    ],
    ['{"type":"voted","node":"a","term":0,"candidate":"b"}', 'trace.jsonl, line 2: term: at least 1.'],
    [
      '{"type":"wrote","node":"a","fromIndex":4,"entries":[]}',
      'trace.jsonl, line 2: a writes entry 4, but its log ends at 1.',
    ],
    [
      '{"type":"applied","node":"b","index":2}',
      'trace.jsonl, line 2: b applies entry 2, but its log ends at 0.',
    ],
    ['{"type":"answered","client":"c"}', 'trace.jsonl, line 2: client c has a response but no pending call.'],
    ['x'.repeat(4_000_001), 'trace.jsonl, line 2: it is longer than 4 MB. A trace has one event per line.'],
  ])('is rejected with the number of the invalid line (%#)', async (line, message) => {
    await expect(
      checkTrace([{ name: 'trace.jsonl', bytes: [Buffer.from(`${WROTE}\n${line}\n`)] }]),
    ).rejects.toThrow(message);
  });

  it.each(['', '{"type":"crashed","node":"a"}'])('with nothing to check does not pass (%#)', async (text) => {
    await expect(checkTrace([trace(text)])).rejects.toThrow('Nothing here can be checked');
  });
});
