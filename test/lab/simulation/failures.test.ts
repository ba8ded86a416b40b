// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FAILURE_NAMES, FAILURES } from '../../../src/shared/cluster/failures';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { mayEndEarly, whyNotFailureIn } from '../../../src/shared/experiment/failureTrials';
import { experimentIn } from '../../main/cli/raftLab';
import { summaryOf, trialsOf } from './experiments';

const DESIGNS = ['', '--check-quorum', '--pre-vote', '--pre-vote --check-quorum'];
const EXPECTED = {
  'leader-crash': ['recovers', 'recovers', 'recovers', 'recovers'],
  'leader-isolated': ['recovers', 'recovers', 'recovers', 'recovers'],
  'leader-deaf': ['stuck', 'recovers', 'stuck', 'recovers'],
  'leader-disk': ['unaffected', 'unaffected', 'unaffected', 'unaffected'],
  'one-hub': ['recovers', 'recovers', 'stuck', 'recovers'],
  'link-cut': ['recovers', 'unaffected', 'unaffected', 'unaffected'],
  'follower-deaf': ['repeats', 'unaffected', 'unaffected', 'unaffected'],
  'follower-returns': ['recovers', 'recovers', 'unaffected', 'unaffected'],
};

const failing = (failure: string, flags: string) =>
  experimentIn(`--engine simulation --trials 7 --failure ${failure} ${flags}`);

it.each([
  '--nodes 5 --latency 1 --heartbeat 30',
  '--nodes 3 --latency 1 --heartbeat 30 --blocking-writes',
  '--nodes 5 --latency 15 --election-timeout 1000-2000 --heartbeat 100 --transport tcp',
  '--places us-east+us-east+london+london+singapore --election-timeout 500-1000 --persist 2',
])('each failure has the published outcome in each design: %s', (flags) => {
  const possible = FAILURE_NAMES.filter((name) => whyNotFailureIn(name, failing(name, flags)) === null);
  expect(possible).toHaveLength(flags.includes('--nodes 3') ? 7 : 8);
  for (const name of possible) {
    const outcomes = DESIGNS.map(
      (design) => summaryOf(failing(name, `${flags} ${design}`)).availability?.outcome,
    );
    const isLikeCrash = name === 'leader-disk' && flags.includes('--blocking-writes');
    expect(outcomes, name).toEqual(EXPECTED[isLikeCrash ? 'leader-crash' : name]);
  }
});

it('docs/failures.md has each failure with its description and its outcomes', () => {
  const rows = readFileSync('docs/failures.md', 'utf8')
    .split('\n')
    .map((line) =>
      line.split('|').map((cell) =>
        cell
          .replaceAll(/[`*]/g, '')
          .trim()
          .replace(/^\d+ ms$/, 'recovers'),
      ),
    );
  for (const name of FAILURE_NAMES)
    expect(rows).toContainEqual(['', name, FAILURES[name].about, ...EXPECTED[name], '']);
});

describe('a trial that ends early', () => {
  it.each(FAILURE_NAMES)('has the outcome and the client downtime of a full one: %s', (name) => {
    for (const design of DESIGNS) {
      const early = failing(name, `--nodes 4 --latency 5 --jitter 3 --persist 2 ${design}`);
      const full = experimentSchema.parse({ ...early, observeMs: early.observeMs! + 0.001 });
      expect([mayEndEarly(early), mayEndEarly(full)]).toEqual([true, false]);
      const results = (experiment) =>
        trialsOf(experiment).map(({ availability, clientDowntimeMs, shareWithoutCommits }) => [
          availability,
          availability === 'unaffected' ? null : Math.round(clientDowntimeMs!),
          shareWithoutCommits!.toFixed(3),
        ]);
      expect(results(early)).toEqual(results(full));
    }
  });

  it('takes a fraction of the observation time, unless it is stuck', () => {
    const observed = (name) =>
      trialsOf(failing(name, '--latency 1')).map(({ observedMs }) => Math.round(observedMs!));
    expect(Math.max(...observed('leader-crash'))).toBeLessThan(1500);
    expect(new Set(observed('leader-deaf'))).toEqual(new Set([3600]));
  });

  it.each([
    '--loss 1%',
    '--persist lognormal:20:1',
    '--latency 40',
    '--load 5',
    '--observe 5000',
    '--timer-noise 3',
  ])('is ruled out by %s', (flags) => {
    expect(mayEndEarly(failing('link-cut', flags))).toBe(false);
  });
});

it.each([
  ['leader-crash', 'recovers'],
  ['leader-disk', 'unaffected'],
  ['leader-deaf', 'stuck'],
])('a load of two writes per second does not change the outcome of %s', (name, outcome) => {
  expect(summaryOf(failing(name, '--latency 1 --load 2')).availability?.trials[outcome]).toBe(7);
});

it.each([
  ['leader-crash', '--nodes 1'],
  ['leader-disk', '--nodes 2'],
  ['leader-isolated', '--nodes 3 --down 1'],
])('%s leaves %s stuck, because it takes the majority', (name, flags) => {
  expect(summaryOf(failing(name, `--latency 1 ${flags}`)).availability?.outcome).toBe('stuck');
});

it('a preferred leader makes a cut link repeat, because it keeps winning and losing', () => {
  const flags = '--nodes 3 --latency 1 --node-timeout A=100-110 --leader A';
  expect(summaryOf(failing('link-cut', flags)).availability?.outcome).toBe('repeats');
});
