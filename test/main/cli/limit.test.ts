import { describe, expect, it } from 'vitest';
import { summarise } from '../../../src/lab/trial/summary';
import { parseLimit } from '../../../src/terminal/flags/limit';
import { trialWith } from '../../lab/trial/trials';

const DOWNTIMES_MS = Array.from({ length: 100 }, (_, i) => (i + 1) * 10);
const summary = summarise(
  DOWNTIMES_MS.map((downtimeMs) => trialWith({ downtimeMs })),
  null,
);

describe('a limit on a run', () => {
  it.each([
    ['downtime p99 > 991', false],
    ['downtime p99 > 0.98s', true],
    ['downtime p50 >= 500', true],
    ['downtime max > 1000', false],
    ['split votes > 10%', false],
    ['split-votes >= 0', true],
  ])('written as %s gives failed = %s', (text, failed) => {
    expect(parseLimit(text).check(summary)).toMatchObject({ failed });
  });

  it('also fails if its metric is unknown, since an undecidable check must not pass', () => {
    const check = parseLimit('clients p99 > 2000').check(summary);
    expect(check).toEqual({
      failed: true,
      value: null,
      inWords: 'clients’ downtime p99 is unknown',
      undecided: null,
      advice: null,
    });
  });

  it.each([
    ['split votes > 1%', false, /0–3\.7%, contains the limit\. Use --target 1% /],
    ['split votes > 0', false, /--target, which decides limits from 0\.05% to 50%/],
    ['downtime p50 > 550', false, /400\.0–610\.0 ms, contains the limit\..*--precision p50:/],
    ['downtime p50 > 450', true, /--precision p50:/],
    ['downtime p99 > 5s', false, /at least 970\.0 ms/],
  ])('is undecided where the interval contains it: %s', (text, failed, advice) => {
    expect(parseLimit(text).check(summary)).toMatchObject({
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
    expect(parseLimit(text).check(summary)).toMatchObject({ undecided, advice: null });
  });

  it('does not suggest the target that the run already has', () => {
    expect(parseLimit('split votes > 1%').check(summary, 0.01).advice).toMatch(/limit\. Run more trials\.$/);
  });

  it.each([
    '',
    'downtime > 2000',
    'downtime p99 < 2000',
    'split votes p99 > 3',
    'downtime p99 > soon',
    'latency p99 > 3',
  ])('in an invalid form is refused with the expected format: %j', (text) => {
    expect(() => parseLimit(text)).toThrow('Use a threshold such as "downtime p99 > 2000"');
  });
});
