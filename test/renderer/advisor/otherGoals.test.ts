import { mount } from '@vue/test-utils';
import { expect, it } from 'vitest';
import OtherGoals from '../../../src/renderer/screens/advisor/OtherGoals.vue';
import { FIRST_ENVIRONMENT, inputsOf } from '../../../src/renderer/state/advisor/environment';
import { DEFAULT_GOAL } from '../../../src/shared/predict/advice';
import { fakeAdvice } from '../fakeAdvice';

it('another goal is listed if its setting differs from the recommended one, even in the heartbeat alone', () => {
  const { environment } = inputsOf(FIRST_ENVIRONMENT);
  const advice = fakeAdvice({ goal: DEFAULT_GOAL, environment, seed: 1 });
  const { recommended } = advice;
  const alternatives = [
    { instead: 'same setting', point: { ...recommended } },
    { instead: 'other heartbeat', point: { ...recommended, heartbeatMs: recommended.heartbeatMs / 2 } },
  ];
  const table = mount(OtherGoals, { props: { advice: { ...advice, alternatives } } });
  expect(table.findAll('th').map((heading) => heading.text())).toEqual(['other heartbeat']);
});
