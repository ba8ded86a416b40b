// @module-tag slow
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { measureWords } from '../../../src/lab/report/measureCommand';
import { experimentOfCell } from '../../../src/shared/sweep/grid';
import { folderForSuite } from '../../folders';
import { clusterIn, experimentIn, raftLab, sweepIn } from './raftLab';

const out = folderForSuite();

const simulate = (flags) =>
  raftLab(`measure --engine simulation --persist 1 ${flags} --out`, join(out, 'runs'));
const asJson = async (said) => JSON.parse((await said).out);
const PREFERS_A = '--election-timeout 400-800 --latency 1 --node-timeout A=150-200';

describe('--jitter', () => {
  it('is shorthand for a uniform latency', () => {
    expect(experimentIn('--seed 1 --latency 15 --jitter 3')).toEqual(
      experimentIn('--seed 1 --latency uniform:12:18'),
    );
    expect(clusterIn('--places a+a+b@30 --jitter 3')).toEqual(clusterIn('--places a+a+b@uniform:24:36'));
  });

  it('reaches the varied latencies and sites of a sweep', () => {
    expect(sweepIn('--vary latency=0,2,15 --jitter 3').axes[0].values).toEqual([
      '0',
      'uniform:0:4',
      'uniform:12:18',
    ]);
    expect(sweepIn('--vary places=a+b+c@30,a+a+b@8 --jitter 3').axes[0].values[1]).toBe(
      'a+a+b@a:b=uniform:2:14',
    );
  });

  it.each([
    'predict --jitter 1',
    'up --latency lognormal:5:0.5 --jitter 1',
    'sweep --vary latency=1,2 --jitter 3',
    'measure --places a+b+c@4 --jitter 3',
  ])('is refused if no link can take it: %s', async (line) => {
    expect(await raftLab(line)).toMatchObject({ code: 2, err: expect.stringMatching(/^--jitter: /) });
  });
});

describe('the line on jitter', () => {
  const LINE = /constant latency is the best case: with ±20% of jitter \(--jitter 3\).* split 5\.\d%/;

  it('stands beside a predicted, a simulated and an advised rate of nine nodes, and in the report', async () => {
    expect((await raftLab('predict --nodes 9 --latency 15')).out).toMatch(LINE);
    expect((await raftLab('advise --nodes 9 --latency 15 --persist 1')).out).toMatch(LINE);
    expect((await simulate('--nodes 9 --latency 15')).out).toMatch(LINE);
    const { runFolder, withJitter } = await asJson(simulate('--nodes 9 --latency 15 --json'));
    expect(withJitter.splitVotes).toBeCloseTo(0.057, 2);
    await raftLab('report', runFolder);
    expect(await readFile(join(runFolder, 'report.html'), 'utf8')).toMatch(LINE);
  });

  it('names the cell of a sweep that it is about', async () => {
    const { err } = await raftLab(
      'sweep --engine simulation --latency 15 --trials 20 --vary nodes=3,9 --out',
      join(out, 'sweeps'),
    );
    expect(err).toContain('For nodes 9: a constant latency is the best case');
  });

  it.each([
    '--nodes 3 --latency 15',
    '--latency 15',
    '--latency 2',
    '--nodes 9 --latency 15 --jitter 1',
    '--nodes 9',
  ])('is left out where jitter would not double the rate and add a point: %s', async (flags) => {
    expect((await simulate(flags)).out).not.toMatch(/best case/);
  });
});

it('constant round trips between sites are an assumption, and not the best case', async () => {
  const line = 'predict --places us-east+london+singapore --nodes 5 --latency 0.5';
  const [constant, varying] = [(await raftLab(line)).out, (await raftLab(`${line} --jitter 20`)).out];
  const rateIn = (out) => Number(/\(current\) +([\d.]+)%/.exec(out)[1]);
  expect(rateIn(varying)).toBeLessThan(rateIn(constant));
  expect(constant).toContain('round trips between sites are assumed constant');
  expect(constant).not.toContain('best case');
  expect(varying).not.toContain('assumed constant');
});

it('a rate that no simulated crash shows is printed as a bound', async () => {
  const line = 'predict --nodes 15 --latency 1 --trials 1000';
  expect((await raftLab(line)).out).toMatch(/\(current\)\s+<0\.38%/);
  expect((await asJson(raftLab(`${line} --json`))).recommendation.current.outlook.splitVotes).toBe(0);
  expect((await raftLab('predict --nodes 25 --latency 15 --trials 0')).out).toMatch(/per term\s+<0\.019%/);
});

describe('--node-timeout', () => {
  it('takes letters, numbers and groups, and sets the default heartbeat by the shortest range', () => {
    const settings = clusterIn(
      '--election-timeout 600-900 --node-timeout 4=300-400 --node-timeout a+B=200-300',
    );
    expect(settings.nodeTimeouts.map(({ node, range }) => [node, range.minMs])).toEqual([
      [1, 200],
      [2, 200],
      [4, 300],
    ]);
    expect(settings.heartbeatMs).toBe(100);
  });

  it('keeps the heartbeat below the shortest range in every cell of a sweep', () => {
    const sweep = sweepIn('--vary election-timeout=400-800,1000-2000 --node-timeout A=200-300');
    expect([0, 1].map((cell) => experimentOfCell(sweep, cell).cluster.heartbeatMs)).toEqual([100, 100]);
  });

  it('is part of the command that repeats a run', () => {
    const experiment = experimentIn(
      `--engine simulation ${PREFERS_A} --timer-quantum 5 --timer-phase own --leader B`,
    );
    expect(experimentIn(measureWords(experiment).slice(2).join(' '))).toEqual(experiment);
  });

  it.each([
    ['measure --node-timeout A=150', /letter and its range in ms, such as A=150-300; got "A=150"/],
    ['up --nodes 3 --node-timeout D=150-300', /^--node-timeout: .* there is no node D/],
    ['predict --node-timeout A=1-2 --node-timeout A=2-3', /at most one range per node/],
    ['predict --system nats --node-timeout A=1-2', /one timeout for all members.* raft-lab predict --nodes/],
    ['sweep --vary node-timeouts=A=100-200,none --node-timeout B=1-2', /the sweep varies this setting/],
  ])('is refused in %s', async (line, why) => {
    expect(await raftLab(line)).toMatchObject({ code: 2, err: expect.stringMatching(why) });
  });

  it('gets a prediction and no recommendation', async () => {
    const { out: text } = await raftLab(`predict ${PREFERS_A}`);
    expect(text).toMatch(
      /Who wins\s+A is predicted to win 100% of the elections in which it can stand\s+of all elections\s+A 50% · B 1[23]%/,
    );
    expect(text).toMatch(/survives a pause of up to 75 ms[^]*No range is recommended/);
    const { recommendation, simulated } = await asJson(raftLab(`predict ${PREFERS_A} --json`));
    expect([recommendation, simulated.wins.A.value]).toEqual([null, 1]);
  });
});

describe('who wins', () => {
  it('is in the JSON, the report, a comparison and the table of ranges', async () => {
    const preferred = await asJson(simulate(`${PREFERS_A} --json`));
    const plain = await asJson(simulate('--latency 1 --json'));
    expect([preferred.wins.A.won, preferred.wins.A.trials, plain.wins]).toEqual([50, 50, undefined]);
    await raftLab('report', preferred.runFolder);
    expect(await readFile(join(preferred.runFolder, 'report.html'), 'utf8')).toMatch(
      /Who wins[^]{0,400}A won 100% of the elections in which it could stand[^]{0,400}A 50% · B/,
    );
    expect((await raftLab('compare', plain.runFolder, preferred.runFolder)).out).toMatch(
      /Who wins\s+all nodes alike\s+A won 100% of the elections in which it could stand\s+of all elections: A 50%/,
    );
    const csv = join(out, 'ranges.csv');
    await raftLab('report', preferred.runFolder, '--csv', 'ranges', '--out', csv);
    expect(await readFile(csv, 'utf8')).toMatch(
      /,node_timeouts,wins,persist,raft_lab_version,unstable,.*\r?\n.*,A=150-200,A=1 B=0\.\d+ /,
    );
  });

  it('is on each line of a sweep whose nodes differ', async () => {
    const line =
      'sweep --engine simulation --trials 100 --vary node-timeouts=none,E=76-100 --heartbeat 20 --out';
    const [, plain, preferred] = (await raftLab(line, join(out, 'sweeps'))).out.split('\n');
    expect([plain, preferred]).toEqual([
      expect.not.stringMatching(/Wins/),
      expect.stringMatching(/Wins .*E 50% +E won 100% of the elections/),
    ]);
  });
});

describe('timers that tick', () => {
  const TICKS = '--nodes 3 --election-timeout 3000-6000 --heartbeat 1000 --latency 0.5 --timer-quantum 1000';

  it('name the rate with separate ticks, unless they are separate', async () => {
    expect((await simulate(TICKS)).out).toMatch(/tick together.*--timer-phase own.* split 0\.\d+%/);
    expect((await simulate(`${TICKS} --kind cold-start`)).out).toMatch(/tick together.*far fewer votes/);
    expect((await simulate(`${TICKS} --timer-phase own`)).out).not.toMatch(/together/);
  });

  it('are needed for --timer-phase', async () => {
    expect(await raftLab('predict --timer-phase own')).toMatchObject({
      code: 2,
      err: expect.stringMatching(/add --timer-quantum/),
    });
  });
});

describe('a prediction for sites', () => {
  it('says that a latency reaches no link, and leaves it out of the settings', async () => {
    const { out: text, err } = await raftLab('predict --places us-east+london+india --latency 5 --trials 0');
    expect(err).toMatch(/--latency has no effect/);
    expect(text).not.toMatch(/latency 5 ms/);
  });

  it('warns first if one site holds the majority', async () => {
    expect((await raftLab('predict --places a+a+b@10 --trials 0')).out.trim()).toMatch(
      /^Losing the site a loses the majority/,
    );
  });
});
