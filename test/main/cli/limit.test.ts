import { describe, expect, it } from 'vitest';
import { summarise } from '../../../src/lab/trial/summary';
import { parseLimit } from '../../../src/terminal/flags/limit';
import { trialWith } from '../../lab/trial/trials';
import { raftLab } from './raftLab';

const DOWNTIMES_MS = Array.from({ length: 100 }, (_, i) => (i + 1) * 10);
const trials = DOWNTIMES_MS.map((downtimeMs) => trialWith({ downtimeMs }));
const summary = summarise(trials, null);

/** Checks a run in which `slow` trials take 6 s and the others 200 ms, for the cluster and for its clients. */
function checkOf(text: string, all: number, slow: number) {
  const run = Array.from({ length: all }, (_, i) => (i < slow ? 6000 : 200)).map((ms) =>
    trialWith({ downtimeMs: ms, clientDowntimeMs: ms }),
  );
  return parseLimit(text).check(summarise(run, null), run);
}

describe('a limit on a run', () => {
  it.each([
    ['downtime p99 > 991', false],
    ['downtime p99 > 0.98s', true],
    ['downtime p50 >= 500', true],
    ['downtime max > 1000', false],
    ['split votes > 10%', false],
    ['split-votes >= 0', true],
  ])('written as %s gives failed = %s', (text, failed) => {
    expect(parseLimit(text).check(summary, trials)).toMatchObject({ failed });
  });

  it('also fails if its metric is unknown, since an undecidable check must not pass', () => {
    const check = parseLimit('clients p99 > 2000').check(summary, trials);
    expect(check).toEqual({
      failed: true,
      value: null,
      inWords: 'clients’ downtime p99 is unknown',
      undecided: null,
      advice: null,
    });
  });

  it.each([
    ['split votes > 1%', false, /0–3\.7%, contains the limit\. .* 381 trials\. Use --target 1% /],
    ['split votes > 0', false, /--target, which decides limits from 0\.05% to 50%/],
    ['downtime p50 > 550', false, /400\.0–610\.0 ms, contains the limit\..*--precision p50:/],
    ['downtime p50 > 450', true, /--precision p50:/],
    ['downtime p99 > 5s', false, /at least 970\.0 ms.* about 368 trials/],
    ['downtime p90 > 920', false, /840\.0–960\.0 ms.* trials\.$/],
    ['downtime mean > 520', false, /448\.1–561\.9 ms.* about 1\s?437 trials/],
    ['split votes > 0', false, /too close to the limit/],
  ])('is undecided where the interval contains it: %s', (text, failed, advice) => {
    expect(parseLimit(text).check(summary, trials)).toMatchObject({
      failed,
      undecided: true,
      advice: expect.stringMatching(advice),
    });
  });

  it.each([
    ['split votes > 10%', false],
    ['split votes >= 0', false],
    ['downtime p50 > 610', false],
    ['downtime p99 > 100', false],
    ['downtime max > 1000', null],
  ])('gives no advice outside the interval, or without one: %s', (text, undecided) => {
    expect(parseLimit(text).check(summary, trials)).toMatchObject({ undecided, advice: null });
  });

  // 0.999^3688 is the first power below 2.5%.
  it.each([
    [
      'downtime',
      1000,
      0,
      { failed: false, undecided: true, advice: expect.stringMatching(/about 3\s?688 trials/) },
    ],
    ['downtime', 3687, 0, { failed: false, undecided: true }],
    ['downtime', 3688, 0, { failed: false, undecided: false, value: 200 }],
    ['downtime', 4000, 2, { failed: false, undecided: true }],
    ['downtime', 4000, 8, { failed: true, undecided: true }],
    ['downtime', 4000, 9, { failed: true, undecided: false, value: 6000 }],
    ['clients', 1000, 0, { failed: false, undecided: true }],
  ])('on %s p99.9 has an exact interval: %i trials, %i of them slow', (what, all, slow, check) => {
    expect(checkOf(`${what} p99.9 > 5s`, all, slow)).toMatchObject(check);
  });

  it.each([
    ['split votes > 1', 'means 100% and can never fail: for 1%, write "split votes > 1%"'],
    ['split votes > 1.0', 'for 1.0%'],
    ['split votes > 5', 'for 5%'],
    ['split votes > 100%', 'can never fail'],
    ['split votes >= 101%', 'can never fail'],
    ['split votes > 200', 'can never fail'],
    ['downtime max > 1e999', 'Invalid threshold'],
  ])('that can never fail is refused: %s', (text, why) => {
    expect(() => parseLimit(text)).toThrow(why);
  });

  it.each([
    ['split votes > 0.05', '--fail-if "split votes > 0.05" is read as 5%, not 0.05%.'],
    ['split votes > 0.5', '--fail-if "split votes > 0.5" is read as 50%, not 0.5%.'],
    ['split votes >= 1', '--fail-if "split votes >= 1" is read as 100%, not 1%.'],
    ['split votes > 0', null],
    ['split votes >= 100%', null],
    ['downtime p50 > 1', null],
  ])('says how it reads a fraction: %s', (text, remark) => {
    expect(parseLimit(text).remark).toBe(remark);
  });

  it('that is longer than the observation is refused', async () => {
    const said = await raftLab('measure --engine simulation --kind steady --fail-if', 'downtime max > 10s');
    expect(said).toMatchObject({ code: 2, err: expect.stringMatching(/can never fail.*--observe/) });
  });

  it('does not suggest the target that the run already has', () => {
    expect(parseLimit('split votes > 1%').check(summary, trials, 0.01).advice).toMatch(
      /limit\. At this rate, a verdict takes about 381 trials\.$/,
    );
  });

  it.each([
    '',
    'downtime > 2000',
    'downtime p99 < 2000',
    'split votes p99 > 3',
    'downtime p99 > soon',
    'latency p99 > 3',
    'downtime p99.99 > 3',
    'split votes often > 3%',
  ])('in an invalid form is refused with the expected format: %j', (text) => {
    expect(() => parseLimit(text)).toThrow('Use a threshold such as "downtime p99 > 2000"');
  });
});
