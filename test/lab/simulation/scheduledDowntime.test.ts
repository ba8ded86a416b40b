import { describe, expect, it } from 'vitest';
import { simulated, trialsOf } from './experiments';

const FAULT_MS = 500;
const OBSERVE_MS = 2500;
const DEAF = [2, 3].map((from) => ({ type: 'cut', from, to: 1, both: false }));
const HELD_DISK = [{ type: 'slowDisk', node: 1, delay: { kind: 'fixed', ms: 60_000 } }];

function trialsWith(actions, cluster = {}, { kind = 'workload', links = [] } = {}) {
  const timeline = actions.map((action) => ({ atMs: FAULT_MS, action }));
  return trialsOf(
    simulated(
      { kind, trials: 5, observeMs: OBSERVE_MS, conditions: { leader: 1, timeline, links } },
      {
        nodes: 3,
        heartbeatMs: 30,
        latency: { kind: 'fixed', ms: 1 },
        clientLoadPerSecond: kind === 'workload' ? 200 : 0,
        ...cluster,
      },
    ),
  );
}

describe.each([false, true])(
  'with CheckQuorum %s, downtime is the time for which clients are out',
  (checkQuorum) => {
    it.each([
      ['an isolated leader', [{ type: 'isolate', node: 1 }], {}],
      ['a deaf leader', DEAF, {}],
      ['a mute leader', [2, 3].map((to) => ({ type: 'cut', from: 1, to, both: false })), {}],
      ['a paused leader', [{ type: 'pause', node: 1 }], {}],
      ['paused followers', [2, 3].map((node) => ({ type: 'pause', node })), {}],
      ['a leader whose blocking writes never finish', HELD_DISK, { blockingWrites: true }],
    ])('%s', (_, actions, cluster) => {
      const trials = trialsWith(actions, { checkQuorum, ...cluster });
      expect(trials).toHaveLength(5);
      for (const { downtimeMs, clientDowntimeMs } of trials) {
        expect(clientDowntimeMs).toBeGreaterThan(140);
        expect(Math.abs(downtimeMs - clientDowntimeMs)).toBeLessThan(10);
      }
    });
  },
);

it('a deaf leader of an idle cluster is down until the end, and is not the final leader', () => {
  const [trial] = trialsWith(DEAF, {}, { kind: 'steady' });
  expect(trial.downtimeMs).toBeCloseTo(OBSERVE_MS - FAULT_MS);
  expect(trial.newLeader).toBeNull();
});

it('a link that loses every message counts as cut', () => {
  const links = [{ from: 3, to: 1, loss: 1 }];
  const [trial] = trialsWith([{ type: 'crash', node: 2 }], {}, { links });
  expect(trial.downtimeMs).toBeCloseTo(OBSERVE_MS - FAULT_MS);
});

it.each([
  ['its writes do not block', {}, 'workload'],
  ['it has nothing to write', { blockingWrites: true }, 'steady'],
])('a leader with a stalled disk still counts if %s', (_, cluster, kind) => {
  expect(trialsWith(HELD_DISK, cluster, { kind }).map(({ downtimeMs }) => downtimeMs)).toEqual([
    0, 0, 0, 0, 0,
  ]);
});
