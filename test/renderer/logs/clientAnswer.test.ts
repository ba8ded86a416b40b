import { mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { expect, it } from 'vitest';
import ClientAnswer from '../../../src/renderer/widgets/logs/ClientAnswer.vue';
import type { Detour, Operation } from '../../../src/shared/cluster/clientCommand';

const SET = { type: 'set', key: 'x', value: '5' } as const;
const GET = { type: 'get', key: 'x' } as const;
const ANSWER = {
  status: 'committed',
  index: 9,
  term: 3,
  answeredBy: 3,
  onDisk: [2, 3],
  value: '5',
  missing: false,
  tookMs: 31,
} as const;

function shown(operation: Operation, ...detours: Detour[]) {
  const sent = {
    number: 1,
    cluster: 1,
    nodes: 3,
    after: 8,
    command: { operation, through: 1 },
    outcome: { ...ANSWER, detours },
  };
  const answer = mount(ClientAnswer, {
    props: { sent },
    global: { plugins: [createPinia()], stubs: ['UiButton'] },
  });
  return { text: answer.text(), isGreen: answer.find('.committed, .read').exists() };
}

it.each([
  [
    SET,
    { why: 'gone', isCutOff: true },
    'A could not commit it without a majority · on retry, committed as entry 9 · C',
  ],
  [
    GET,
    { why: 'declined', isCutOff: true },
    'A could not read it without a majority · on retry, read x is 5',
  ],
  [SET, { why: 'gone' }, 'A did not confirm it · on retry, committed'],
  [SET, { why: 'declined' }, 'A declined it · on retry, committed'],
] as const)(
  'an answer begins with the node that failed, names it once, and is not green: %j, %j',
  (operation, how, start) => {
    const detour = { node: 1, ...how };
    expect(shown(operation, detour, detour)).toEqual({
      text: expect.stringMatching(`^${start}`),
      isGreen: false,
    });
  },
);

it('a redirect comes first, and is no failure', () => {
  expect(shown(SET, { node: 1, why: 'redirected' })).toEqual({
    text: 'A redirected it · committed as entry 9 · C answered in 31 ms · 2 of 3 had it on disk',
    isGreen: true,
  });
});
