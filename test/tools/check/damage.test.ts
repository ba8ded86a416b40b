import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src/tools/check/checkTrace';
import type { CheckedTrace } from '../../../src/shared/safety/traceView';
import { get, jsonl, put, source } from './sources';

const CUT = '{"type":"called","cli';
const leader = (node: string): object => ({ type: 'becameLeader', node, term: 1 });

const check = (...texts: readonly string[]): Promise<CheckedTrace> =>
  checkTrace(texts.map((text, at) => source(text, 'abc'.charAt(at))));

const linearizability = ({ results }: CheckedTrace): string | undefined =>
  results.find(({ property }) => property === 'linearizability')?.verdict;

describe('a damaged trace file', () => {
  it('is checked up to a truncated last line', async () => {
    expect(await check(jsonl(leader('n1'), leader('n2')) + CUT)).toMatchObject({
      isCut: true,
      error: null,
      truncatedNodes: ['n1', 'n2'],
      warnings: ['a, line 3: the last line is truncated and was ignored.'],
      report: { violations: [{ property: 'electionSafety' }] },
    });
  });

  it.each(['oops\n', jsonl({ type: 'answered', client: 'z' })])(
    'yields only the violations before the bad line %j',
    async (bad) => {
      const trace = await check(jsonl(leader('n1'), ...get('c', '9', 1, 2)) + bad);
      expect(trace.error).toMatch(/^a, line 4: /);
      expect(linearizability(trace)).toBe('violated');
      expect(trace.results.map(({ verdict }) => verdict)).not.toContain('holds');
      await expect(check(jsonl(leader('n1')) + bad + jsonl(leader('n2')))).rejects.toThrow(/^a, line 2: /);
    },
  );

  it('leaves linearizability unchecked if it is truncated and not in time order', async () => {
    const trace = await check(jsonl(...get('c', null, 5, 6), ...get('d', '9', 1, 7)) + CUT);
    expect(linearizability(trace)).toBe('unchecked');
  });
});

describe('checking several trace files, one of them truncated,', () => {
  const writer = jsonl(...put('w', '1', 1, 2));

  it.each([2, 3])('does not blame a read at %i ms for a write that was lost at 2 ms', async (atMs) => {
    const reader = jsonl(...get('r', '2', 2, atMs));
    for (const trace of [await check(writer + CUT, reader), await check(reader, writer + CUT)]) {
      expect(trace.report.violations).toEqual([]);
      expect(trace.warnings.at(-1)).toContain('checked only before atMs 2');
    }
    await expect(check(reader, `${writer}oops\n`)).rejects.toThrow(/^b, line 3: /);
  });

  it('reports a violation from before the truncation', async () => {
    expect(linearizability(await check(writer + CUT, jsonl(...get('r', '2', 0, 0.5))))).toBe('violated');
  });

  it('warns if events have no times, and blames no read', async () => {
    const trace = await check(jsonl(...get('r', '2')), jsonl(...put('w', '1')) + CUT);
    expect(linearizability(trace)).toBe('unchecked');
    expect(trace.warnings.join()).toContain('some in a and b have no atMs');
  });

  it('checks the clients to the end if the truncated file is a node’s', async () => {
    const trace = await checkTrace(
      [
        source(`${jsonl(leader('n1'))}{"ty`, 'a'),
        source(jsonl({ type: 'crashed', node: 'n2' }, ...get('r', '2')), 'b'),
      ],
      { members: ['n1', 'n2', 'n3'] },
    );
    expect(linearizability(trace)).toBe('violated');
    expect(trace.truncatedNodes).toEqual(['n1', 'n3']);
  });

  it('reports no violation for a correct store, wherever the files are truncated', async () => {
    const step = fc.record({ file: fc.nat(2), isPut: fc.boolean() });
    await fc.assert(
      fc.property(
        fc.array(step, { minLength: 20, maxLength: 30 }),
        fc.array(fc.nat(), { minLength: 1, maxLength: 3 }),
        async (steps, cuts) => {
          const files = ['n1', 'n2', 'n3'].map((node) =>
            jsonl({ type: 'voted', node, term: 1, candidate: node }),
          );
          let value: string | null = null;
          for (const [at, { file, isPut }] of steps.entries()) {
            if (isPut) value = `v${at}`;
            const times = [2 * at, 2 * at + 1] as const;
            files[file] =
              files[file]! +
              jsonl(...(isPut ? put(`c${file}`, `v${at}`, ...times) : get(`c${file}`, value, ...times)));
          }
          const texts = files.map((text, at) => {
            const lines = text.split(/(?<=\n)/);
            const cut = cuts[at];
            return cut === undefined ? text : lines.slice(0, 1 + (cut % lines.length)).join('') + CUT;
          });
          expect((await check(...texts)).report.violations).toEqual([]);
        },
      ),
      { numRuns: 300 },
    );
  });
});
