// @module-tag slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { raftLab } from './raftLab';

const folder = mkdtempSync(join(tmpdir(), 'raft-lab-measure-'));
afterAll(() => rmSync(folder, { recursive: true }));

const SIMULATED = '--engine simulation --latency 15';
const measure = (line: string, ...more: string[]) =>
  raftLab(`measure ${SIMULATED} ${line}`, ...more, '--out', folder);

function runFile(fields: string, line = '') {
  const file = join(folder, 'experiment.yaml');
  writeFileSync(file, `engine: simulation\ncluster: { latency: 15, electionTimeout: 150-950 }\n${fields}`);
  return raftLab(`run ${line}`, file, '--out', folder);
}

describe('a run that ends before its precision', () => {
  it.each([
    [
      '0.1%',
      /precision of ± 0\.1% was not reached: after 300 trials, the split-vote rate is known to ± \d\.\d+%\. Allow about/,
    ],
    ['0.01%', /needs more than 1\s000\s000 trials/],
    ['p50:1', /precision of ± 1 ms was not reached: after 300 trials, downtime p50 is known to ± [\d.]+ ms/],
    ['p99:50', /the interval of downtime p99 is still unbounded\. Allow more trials\./],
  ])('says what it reached instead of %s, and exits with 0', async (precision, words) => {
    const { code, out } = await measure(`--trials 300 --precision ${precision}`);
    expect(out.replaceAll('\n', ' ')).toMatch(words);
    expect(code).toBe(0);
  });

  it('says so on standard error beside JSON, also for a file', async () => {
    const { out, err } = await runFile('trials: 200\nprecision: { halfWidth: 0.001 }', '--json');
    expect(JSON.parse(out).trials).toBe(200);
    expect(err).toContain('The precision of ± 0.1% was not reached');
  });

  it('is counted and named among the cells of a sweep', async () => {
    const sweep = (precision: string) =>
      raftLab(
        `sweep ${SIMULATED} --vary election-timeout=150-300,150-200,150-2000 --trials 300 --precision ${precision} --out`,
        folder,
      );
    const { code, err } = await sweep('1%');
    expect(err).toContain(
      '2 of 3 cells ended at the trial limit. The least precise is cell 1 (150-200). The precision of ± 1% was not reached',
    );
    expect(code).toBe(0);
    expect((await sweep('10%')).err).not.toContain('precis');
  });
});

it('a run that reaches its precision has no warning', async () => {
  const { out, err } = await measure('--trials 300 --precision 5%');
  expect(out + err).not.toContain('precision');
});
