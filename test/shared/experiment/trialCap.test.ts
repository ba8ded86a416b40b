// @module-tag slow
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { measureWords } from '../../../src/lab/report/measureCommand';
import { loadSweep } from '../../../src/lab/sweep/library';
import { planCells, planNewSweep } from '../../../src/lab/sweep/plan';
import { whyCapIsTooShort } from '../../../src/shared/experiment/trialCap';
import { parseExperiment, parseSweep } from '../../../src/shared/sweep/experimentFile';
import { experimentIn, raftLab, sweepIn } from '../../main/cli/raftLab';
import { folderForTest } from '../../folders';

const LONG = '--election-timeout 31000-31050';

describe('a time cap that nobody entered', () => {
  it.each([
    ['', 30_000],
    ['--election-timeout 5000-10000 --latency 100', 30_000],
    ['--election-timeout 10000-20000', 200_000],
    [`${LONG} --latency 15`, 312_000],
    [`${LONG} --kind steady`, 30_000],
    ['--kind rejoin-after-partition --outage 29900', 33_000],
  ])('with "%s" is %i ms', (line, capMs) => {
    expect(experimentIn(line).trialCapMs).toBe(capMs);
  });

  it('grows in files and sweeps too, and an entered one does not', () => {
    const cluster = 'cluster: { electionTimeout: 10000-20000 }';
    const axes = 'axes: [{ parameter: electionTimeout, values: "150-300,10000-20000" }]';
    const vary = '--vary election-timeout=150-300,10000-20000';
    const capsWith = (flag: string, field: string) => [
      experimentIn(`--election-timeout 10000-20000 ${flag}`).trialCapMs,
      parseExperiment(`{ ${cluster}, ${field} }`, 'a.yaml').trialCapMs,
      sweepIn(`${vary} ${flag}`).base.trialCapMs,
      parseSweep(`{ ${axes}, base: { ${field} } }`, 'a.yaml').base.trialCapMs,
    ];
    expect(capsWith('', '')).toEqual(Array(4).fill(200_000));
    expect(capsWith('--trial-cap 30000', 'trialCapMs: 30s')).toEqual(Array(4).fill(30_000));
  });

  it('follows a flag that overrides a sweep file', async () => {
    const folder = folderForTest();
    const file = join(folder, 'sweep.yaml');
    await writeFile(file, '{ base: { engine: simulation }, axes: [{ parameter: nodes, values: "3" }] }');
    const { out } = await raftLab(`sweep ${LONG} --trials 5 --json --out`, folder, file);
    expect((await loadSweep(folder, JSON.parse(out).sweepId)).sweep.base.trialCapMs).toBe(311_000);
  });

  it.each(['', '--trial-cap 30000'])('is told from an entered one by a report’s command line: %j', (cap) => {
    const experiment = experimentIn(`--election-timeout 10000-20000 ${cap}`);
    expect(experimentIn('', ...measureWords(experiment)!.slice(2))).toEqual(experiment);
  });
});

describe('a time cap that is too short for the first election', () => {
  it.each([
    ['--latency 15', 360],
    ['--latency 15 --pre-vote --persist 5', 400],
    ['--latency 50 --kind leader-removal', 200],
    ['--kind cold-start', 300],
    ['--kind rejoin-after-partition --outage 1000', 1300],
  ])('with %s is one below %i ms', (line, leastMs) => {
    const why = (capMs: number) => whyCapIsTooShort(experimentIn(`${line} --trial-cap ${capMs}`));
    expect(why(leastMs - 1)).toContain(`after ${leastMs} ms`);
    expect(why(leastMs)).toBeNull();
  });

  it('does not depend on one slow node, or on a cap that is not used', () => {
    const slowNode = 'conditions: { nodeTimeouts: [{ node: 1, range: { minMs: 9000, maxMs: 9900 } }] }';
    expect(whyCapIsTooShort(parseExperiment(`{ trialCapMs: 500, ${slowNode} }`, 'a.yaml'))).toBeNull();
    expect(whyCapIsTooShort(experimentIn('--kind steady --trial-cap 100'))).toBeNull();
  });

  it.each([
    'measure --fast --trial-cap 100 --target 1%',
    `measure --engine simulation ${LONG} --trial-cap 30000`,
    'sweep --engine simulation --vary trial-cap=1000,100',
    'sweep --trial-cap 500 --vary election-timeout=150-300,150-600',
  ])('is refused: %s', async (line) => {
    const { code, err } = await raftLab(`${line} --out`, folderForTest());
    expect([code, err]).toEqual([2, expect.stringMatching(/would cut off the first election.*--trial-cap/)]);
  });

  it('is refused when a file is run, but not when it is read', async () => {
    const folder = folderForTest();
    const file = join(folder, 'short.yaml');
    await writeFile(file, 'trialCapMs: 100');
    expect(await raftLab('run --out', folder, file)).toMatchObject({
      code: 2,
      err: expect.stringContaining('trialCapMs'),
    });
    expect(parseExperiment('trialCapMs: 100', 'short.yaml').trialCapMs).toBe(100);
    const sweep = sweepIn('--vary trial-cap=100');
    expect(planCells(sweep)).toHaveLength(1);
    expect(() => planNewSweep(sweep)).toThrow('The cell with Time cap 100 ms is invalid');
  });
});

it('a run whose elections mostly outlast the cap decides nothing, and says why', async () => {
  const line =
    'measure --engine simulation --latency 15 --election-timeout 150-600 --loss 50% --pre-vote --trial-cap 700 --target 5% --json --out';
  const { code, out, err } = await raftLab(line, folderForTest());
  const { trials, splitVoteRate, target } = JSON.parse(out);
  expect({ code, value: splitVoteRate.value, verdict: target.verdict }).toEqual({
    code: 1,
    value: null,
    verdict: 'undecided',
  });
  expect(splitVoteRate.unknown).toBeGreaterThan(trials / 2);
  expect(trials).toBeLessThan(2000);
  expect(err).toMatch(/capped before a split vote.*--trial-cap/);
});
