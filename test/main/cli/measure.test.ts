// @module-tag slow
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { verdictOn } from '../../../src/shared/results/target';
import { folderForSuite } from '../../folders';
import { raftLab } from './raftLab';

const folder = folderForSuite();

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
  ])('reports what it reached instead of %s, and exits with 0', async (precision, words) => {
    const { code, out } = await measure(`--trials 300 --precision ${precision}`);
    expect(out.replaceAll('\n', ' ')).toMatch(words);
    expect(code).toBe(0);
  });

  it('warns on standard error when the output is JSON, also for an experiment file', async () => {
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

describe('--target', () => {
  it.each([
    ['--election-timeout 150-950', 'met', 0],
    ['--election-timeout 150-300', 'missed', 1],
    ['--election-timeout 150-510 --trials 500', 'undecided', 1],
  ])('with %s is %s, and the exit code is %i', async (line, verdict, code) => {
    const said = await measure(`${line} --target 1%`);
    expect(said.out).toContain(`The target of 1% split votes is ${verdict} at 95% confidence`);
    expect(said.err.includes(`Failed: the target of 1% is ${verdict}`)).toBe(code === 1);
    expect(said.code).toBe(code);
  });

  it('ends a simulation at its first verdict, on any number of threads', async () => {
    const line = '--election-timeout 150-950 --target 0.01 --json --concurrency';
    const { trials, splitVoteRate, target } = JSON.parse((await measure(line, '1')).out);
    expect(target).toMatchObject({ rate: 0.01, verdict: 'met', confidence: 0.95 });
    expect(verdictOn({ successes: Math.round(splitVoteRate.value * trials), n: trials - 1 }, 0.01)).toBe(
      'undecided',
    );
    expect(JSON.parse((await measure(line, '7')).out)).toMatchObject({ trials, splitVoteRate });
  });

  it('continues until a requested precision is reached as well', async () => {
    const { splitVoteRate, target } = JSON.parse((await measure('--target 20% --precision 1% --json')).out);
    expect(target.verdict).toBe('met');
    expect(splitVoteRate.high - splitVoteRate.low).toBeLessThanOrEqual(0.02);
  });

  it('leaves --fail-if enough trials for its quantile, and its exit code', async () => {
    expect((await measure('--target 50% --fail-if', 'downtime p99 > 10s')).code).toBe(0);
    expect((await measure('--target 50% --fail-if', 'downtime p99 > 10')).code).toBe(1);
  });

  it('runs a file until the verdict, or up to the trials that the file states', async () => {
    expect((await runFile('', '--target 1%')).code).toBe(0);
    expect(JSON.parse((await runFile('trials: 2500', '--target 0.2% --json')).out)).toMatchObject({
      trials: 2500,
      target: { verdict: 'undecided' },
    });
  });

  it.each([
    ['--target 1', 'from 0.05% to 50%'],
    ['--target 0', 'from 0.05% to 50%'],
    ['--target 0.01%', 'from 0.05% to 50%'],
    ['--target low', 'got "low"'],
    ['--target 0.5', 'ambiguous: write 0.5% or 50%'],
    ['--target 1% --kind steady', 'steady does not force an election'],
    ['--target 1% --trials 472', 'needs at least 473 trials'],
  ])('is refused in %s', async (line, words) => {
    expect(await measure(line)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(words) });
  });
});

it.each([
  ['150-400', 0, /Passed, but undecided: .* Use --target 1%/],
  ['150-300', 1, /Failed: the split-vote rate is .* undecided\. .* Use --target 3%/],
])(
  '--fail-if at %s keeps exit code %i, and says that the interval contains the limit',
  async (range, code, words) => {
    const limit = `split votes > ${code === 0 ? 1 : 3}%`;
    const said = await measure(`--election-timeout ${range} --seed 5 --json --fail-if`, limit);
    expect(said).toMatchObject({ code, err: expect.stringMatching(words) });
    expect(JSON.parse(said.out).checks).toMatchObject([{ limit, failed: code === 1, undecided: true }]);
  },
);

describe('--strict', () => {
  it.each([
    ['--election-timeout 150-500 --trials 30', 3],
    ['--election-timeout 150-950 --trials 300', 0],
    ['--election-timeout 150-190 --trials 30', 1],
  ])('with %s exits with %i', async (line, code) => {
    const said = await measure(`${line} --strict --fail-if`, 'split votes > 5%');
    expect(said.code).toBe(code);
    expect(said.err.includes('undecided')).toBe(code === 3);
  });

  it('keeps exit code 1 for a check that fails while undecided', async () => {
    expect((await measure('--seed 5 --strict --fail-if', 'split votes > 3%')).code).toBe(1);
  });

  it('applies to a file too, and is refused without --fail-if', async () => {
    expect((await runFile('trials: 30', '--strict --fail-if split-votes>5%')).code).toBe(3);
    expect(await runFile('', '--strict')).toMatchObject({
      code: 2,
      err: expect.stringContaining('--fail-if'),
    });
  });
});

it.each([
  ['--trials 4000', 0, 'Passed: downtime p99.9 is '],
  ['--trials 999', 2, 'needs at least 1000 trials, not 999'],
  ['--precision 1%', 2, 'can end the run after 100'],
])('a limit on p99.9 with %s exits with %i', async (line, code, words) => {
  expect(await measure(`${line} --strict --fail-if`, 'downtime p99.9 > 5s')).toMatchObject({
    code,
    err: expect.stringContaining(words),
  });
});

it('a simulation names its assumed write time in the first line', async () => {
  const measured = await raftLab('measure --engine simulation --trials 10 --out', folder);
  expect(measured.out.trim().split('\n')[0]).toContain('write 1 ms · PreVote off · CheckQuorum off');
  const swept = await raftLab('sweep --engine simulation --vary latency=1,15 --trials 10 --out', folder);
  expect(swept.out.split('\n')[0]).toBe(
    '# simulation · 5 nodes · heartbeat 75 ms · write 1 ms · PreVote off · CheckQuorum off · seed 1',
  );
});

// The pause begins within 75 ms of a heartbeat, and the timeouts are 150 to 300 ms.
it.each([
  ['leader-pause', 50, 0],
  ['leader-pause', 1000, 20],
  ['leader-partition', 1000, 20],
])('a %s of %i ms says that the leader was replaced in %i of 20 trials', async (kind, outage, times) => {
  const line = `--kind ${kind} --outage ${outage} --trials 20`;
  expect((await measure(line)).out).toMatch(new RegExp(`Leaders replaced .* ${times} of 20`));
  expect(JSON.parse((await measure(`${line} --json`)).out).oldLeader.replaced.successes).toBe(times);
});
