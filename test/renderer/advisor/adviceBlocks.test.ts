import { expect, it } from 'vitest';
import { inputsOf } from '../../../src/shared/predict/statedEnvironment';
import { adviceEvidence, adviceTrade } from '../../../src/shared/blocks/adviceBlocks';
import { DEFAULT_GOAL } from '../../../src/shared/predict/adviceRequest';
import { fakeAdvice } from '../fakeAdvice';

it('an alternative goal is listed if its setting differs from the recommendation, even in heartbeat', () => {
  const { environment } = inputsOf({});
  const advice = fakeAdvice({ goal: DEFAULT_GOAL, environment, seed: 1 });
  const { recommended } = advice;
  const alternatives = [
    { instead: 'same setting', point: { ...recommended } },
    { instead: 'other heartbeat', point: { ...recommended, heartbeatMs: recommended.heartbeatMs / 2 } },
  ];
  expect(adviceEvidence({ ...advice, alternatives }).at(-1)).toMatchObject({
    title: { text: 'With other goals' },
    blocks: [{ rows: [[{ text: 'other heartbeat' }, {}]] }],
  });
});

it.each([
  [{ checkQuorum: false }, true],
  [{ checkQuorum: true, leasesOnly: true }, true],
  [{ checkQuorum: true }, false],
])('with %j, the window names the view of failures, and no command: %s', (switches, isWarned) => {
  const environment = { ...inputsOf({}).environment, ...switches };
  const said = JSON.stringify(adviceTrade(fakeAdvice({ goal: DEFAULT_GOAL, environment, seed: 1 })));
  expect(/blocks every write.*“Failures” on Live/.test(said)).toBe(isWarned);
  expect(said).not.toContain('raft-lab');
});
