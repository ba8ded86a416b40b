import { expect, it } from 'vitest';
import { hasFallenBehind, isFirstTimeoutStalled } from '../../../src/lab/processes/spoiledTrial';
import { experimentSetup } from '../../../src/lab/trial/trialContext';
import { Stretch } from '../../../src/shared/basics/stretch';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';

const setupOf = (text = '') => experimentSetup(parseExperiment(`fast: true\n${text}`, 'test.yaml'));

it.each([
  { why: 'a short stall after the first timeout', lateMs: 60, downtimeMs: 400, isRetried: false },
  { why: 'a long stall in a short election', lateMs: 150, downtimeMs: 500, isRetried: true },
  { why: 'the same stall in a long election', lateMs: 150, downtimeMs: 3000, isRetried: false },
  { why: 'the same stall in a capped election', lateMs: 150, downtimeMs: null, isRetried: false },
  { why: 'saturated hosts', lateMs: 3600, downtimeMs: 10_400, isRetried: true },
  { why: 'saturated hosts until the cap', lateMs: 600, downtimeMs: null, isRetried: true },
  { why: '150 real ms in slow motion', lateMs: 30, downtimeMs: 220, stretch: 5, isRetried: true },
])('$why: retried is $isRetried', ({ lateMs, downtimeMs, stretch = 1, isRetried }) => {
  const trial = { maxTimerLateMs: lateMs, downtimeMs };
  expect(hasFallenBehind(trial, setupOf(), new Stretch(stretch))).toBe(isRetried);
});

it('a short stall is retried if it delays the first timeout', () => {
  expect([8, 12].map((ms) => isFirstTimeoutStalled(ms, setupOf(), new Stretch(1)))).toEqual([false, true]);
});

it('a scheduled pause is no stall', () => {
  const setup = setupOf('conditions: { timeline: [{ atMs: 50, action: { type: pause, node: 1 } }] }');
  expect(hasFallenBehind({ maxTimerLateMs: 900, downtimeMs: 1200 }, setup, new Stretch(1))).toBe(false);
  expect(isFirstTimeoutStalled(900, setup, new Stretch(1))).toBe(false);
});
