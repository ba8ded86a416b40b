import { expect, it } from 'vitest';
import { FIRST_ENVIRONMENT } from '../../../src/renderer/state/advisor/environment';
import { DEFAULT_OPTIONS } from '../../../src/renderer/state/measurement/options';
import { storedPreferencesSchema, withFastMode } from '../../../src/shared/migrations/settings';
import { DEFAULT_GOAL, DEFAULT_TIMEOUTS } from '../../../src/shared/predict/advice';

const FIRST = { goal: DEFAULT_GOAL, form: FIRST_ENVIRONMENT, presentKeys: {} };
const opened = (advisor) => storedPreferencesSchema.parse({ advisor: { ...FIRST, ...advisor } }).advisor!;

it('the Advisor’s first inputs gain the later ones, with nothing entered', () => {
  expect(opened({})).toEqual({
    ...FIRST,
    form: { ...FIRST_ENVIRONMENT, entered: [] },
    system: null,
    statedGoals: [],
    observed: {},
    observedForMs: {},
    pausesMs: {},
    loggedPauses: {},
    followsLive: false,
  });
});

it('a changed goal counts as stated, unless the stated goals are listed', () => {
  const goal = { ...DEFAULT_GOAL, splitVotes: 0.05 };
  expect(opened({ goal }).statedGoals).toEqual(['splitVotes']);
  expect(opened({ goal, statedGoals: [] }).statedGoals).toEqual([]);
});

it.each([
  [{ nodes: 3 }, ['nodes']],
  [{ current: { ...DEFAULT_TIMEOUTS, maxMs: 400 }, entered: ['loss'] }, ['loss', 'range']],
  [{ current: { ...DEFAULT_TIMEOUTS, heartbeatMs: 50 }, entered: ['heartbeat'] }, ['heartbeat']],
])('a form with %j has entered %j', (change, entered) => {
  expect(opened({ form: { ...FIRST_ENVIRONMENT, ...change } }).form.entered).toEqual(entered);
});

it('measurement options are kept, except the default seed of a version without fast mode', () => {
  const stored = { ...DEFAULT_OPTIONS, until: 'trials', trials: 250, fast: undefined } as const;
  expect(withFastMode({ ...stored, seed: 1 })).toEqual({ ...stored, fast: true, seed: null });
  expect(withFastMode({ ...stored, seed: 7 }).seed).toBe(7);
  expect(withFastMode({ ...stored, fast: false, seed: 1 })).toMatchObject({ fast: false, seed: 1 });
});
