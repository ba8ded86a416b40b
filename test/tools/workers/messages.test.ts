import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { machineNameFrom, readAnswer, writeProblem, writeTrials } from '../../../src/tools/workers/messages';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { packTrials } from '../../../src/lab/trial/packedTrials';
import { LabError } from '../../../src/shared/basics/errors';
import { experimentSchema } from '../../../src/shared/experiment/experiment';

const experiment = experimentSchema.parse({ engine: 'simulation', trials: 20 });
const finished = [...simulateTrials({ experiment, runId: 'cell-0003' })];
const ANSWER = { job: 'a-1', machine: 'rack-3', cell: 3, from: 0, tookMs: 1.5, problem: null };
const BYTES = writeTrials(ANSWER, packTrials(finished));

describe('a worker’s response', () => {
  it('preserves its trials and terms bit for bit', () => {
    expect(readAnswer(BYTES)).toEqual({ kind: 'trials', ...ANSWER, finished });
    const none = { ...ANSWER, problem: 'No leader lasts.' };
    expect(readAnswer(writeTrials(none, packTrials([])))).toEqual({ kind: 'trials', ...none, finished: [] });
    const problem = { job: 'a-1', machine: 'rack-3', cell: 3, problem: 'No leader lasts.' };
    expect(readAnswer(writeProblem(problem))).toEqual({ kind: 'problem', ...problem });
  });

  it('that is truncated anywhere is rejected', () => {
    for (const length of BYTES.keys())
      expect(() => readAnswer(BYTES.subarray(0, length)), `${length} bytes`).toThrow(LabError);
  });

  it('with numbers but no first trial is rejected', () => {
    const bytes = writeTrials(ANSWER, { ...packTrials(finished), first: null });
    expect(() => readAnswer(bytes)).toThrow('These trials are incomplete.');
  });

  it('with any byte changed is either rejected or parsed as trials', async () => {
    await fc.assert(
      fc.property(fc.nat({ max: BYTES.length - 1 }), fc.integer({ min: 1, max: 255 }), (at, change) => {
        const changed = Buffer.from(BYTES);
        changed[at] = (changed[at] ?? 0) ^ change;
        try {
          expect(readAnswer(changed)).toMatchObject({ kind: 'trials' });
        } catch (error) {
          expect(error).toBeInstanceOf(LabError);
        }
      }),
      { numRuns: 500 },
    );
  });
});

it('a machine’s name is its sanitised host name, or "machine" if nothing remains', () => {
  expect(['rack-3.example', 'my host', '_-', 'ü'].map(machineNameFrom)).toEqual([
    'rack-3.example',
    'my-host',
    'machine',
    'machine',
  ]);
});
