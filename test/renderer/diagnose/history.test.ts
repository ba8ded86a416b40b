import { expect, it } from 'vitest';
import { toValue } from 'vue';
import { diagnosedInputs } from '../../../src/renderer/state/advisor/diagnosedInputs';
import { inputsOf } from '../../../src/shared/predict/statedEnvironment';
import { historyOfLogs } from '../../../src/renderer/state/diagnosis/electionHistory';
import { clockAxis } from '../../../src/renderer/widgets/charts/period';
import { wonTerms } from '../../../src/renderer/widgets/charts/wonTerms';
import { windowPreferencesSchema } from '../../../src/shared/contract/preferences';
import { DEFAULT_GOAL } from '../../../src/shared/predict/adviceRequest';
import {
  diagnosisOf,
  election,
  findingsOf,
  HOUR_MS,
  lasting,
  stalled,
  START_MS,
} from '../../tools/diagnose/findings';

it.each([
  [40_000, ['08:00:00', '08:00:10', '08:00:20', '08:00:30', '08:00:40']],
  [4 * HOUR_MS, ['08:00', '09:00', '10:00', '11:00', '12:00']],
  [50 * HOUR_MS, ['01-05 12:00', '01-06 00:00', '01-06 12:00', '01-07 00:00']],
  [96 * HOUR_MS, ['2026-01-06', '2026-01-07', '2026-01-08', '2026-01-09']],
])('an axis of %d ms has round times', (ms, labels) => {
  const { at, tick } = clockAxis(START_MS, START_MS + ms);
  expect(at!.map(tick)).toEqual(labels);
});

it('the terms chart draws each term in its winner’s line until the next term is won', () => {
  const terms = wonTerms(historyOfLogs(findingsOf([election('crash', { leader: 'm3' })])));
  const lines = toValue(terms.chart).layers.filter((layer) => layer.kind === 'line');
  const drawn = lines.map(({ points }) => points.map(({ x, y }) => `${x}:${y}`).join(' '));
  expect(drawn).toEqual(['', '-39:2 -39:2 -20:2 -20:NaN', '-20:2 -20:3 0:3 0:NaN']);
  expect(terms.reading(-21)).toBe('2026-01-05 08:00:19  term 2, won by m2');
});

it('the terms chart explains why it is empty for some logs', () => {
  const without = (changed: object) =>
    wonTerms(historyOfLogs(findingsOf([], { elections: [election('crash', changed)] }))).empty;
  expect(without({ term: null })).toBe('These logs have no terms.');
  expect(without({ atMs: null })).toBe('These logs have no timestamps.');
});

it('a diagnosis passes its measured stalls to the Advisor in a storable form', () => {
  const diagnosis = diagnosisOf(findingsOf([stalled(1200), stalled(1500)], lasting(3 * HOUR_MS)));
  const before = { goal: DEFAULT_GOAL, presentKeys: { consul: 'kept' } };
  const inputs = diagnosedInputs(diagnosis, before)!;
  const { environment, evidence } = inputsOf(inputs.environment);
  expect(evidence.sources).toMatchObject({ stalls: 'measured', stallRate: 'measured', persist: 'assumed' });
  expect(environment.stalls).toEqual(diagnosis.remedy.advice!.request.environment.stalls);
  expect(windowPreferencesSchema.parse({ advisor: inputs }).advisor?.presentKeys.consul).toBe('kept');
});

it('an outage that ends at a startup is a time without a leader', () => {
  const elections = [election('startup', { leaderless: { ms: 24_900, isLowerBound: true } })];
  expect(historyOfLogs(findingsOf([], { elections }))).toMatchObject({ gapsMs: [24_900], unknownGaps: 0 });
});
