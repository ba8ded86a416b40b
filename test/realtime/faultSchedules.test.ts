import { describe, expect, it } from 'vitest';
import { at, CHANGE_MS, NEVER, onBothEngines, SLOW_DISK_MS, type Given } from './bothEngines';

const SERVING = { skipped: [], endsServing: true, endsLed: true, wasAlwaysLed: true };

describe('on both engines', () => {
  it.each<[string, Given, object]>([
    [
      'a majority is counted among the current voters',
      {
        nodes: 5,
        timeline: [
          at(0, { type: 'remove', node: 5 }),
          at(0, { type: 'remove', node: 4 }),
          at(CHANGE_MS, { type: 'crash', node: 3 }),
        ],
      },
      SERVING,
    ],
    [
      'a removal without a leader is skipped, and stays so',
      {
        nodes: 3,
        // A leader sends entries while it writes them, so A can restart with the shortest log and never be elected.
        // Its slow disk makes that the usual case, and C then has to time out.
        conditions: {
          slowDisks: [{ node: 1, delay: { kind: 'fixed', ms: 60 } }],
          nodeTimeouts: [
            { node: 2, range: NEVER },
            { node: 3, range: { minMs: 1000, maxMs: 1200 } },
          ],
        },
        timeline: [
          at(300, { type: 'crash', node: 1 }),
          at(350, { type: 'remove', node: 3 }),
          at(400, { type: 'restart', node: 1 }),
          at(1500, { type: 'crash', node: 2 }),
        ],
      },
      { skipped: ['remove@350:noLeader'], endsServing: true, endsLed: true, wasAlwaysLed: false },
    ],
    [
      'a fault waits for its node to start, and a link change for the faults before it',
      {
        nodes: 3,
        timeline: [
          at(100, { type: 'crash', node: 2 }),
          at(101, { type: 'restart', node: 2 }),
          at(102, { type: 'pause', node: 2 }),
          at(103, { type: 'resume', node: 2 }),
          at(1000, { type: 'crash', node: 1 }),
          at(1001, { type: 'isolate', node: 'leader' }),
        ],
      },
      { skipped: ['isolate@1001:noLeader'], endsServing: false, endsLed: false },
    ],
    [
      'a disk without a delay is as slow as when the trial began',
      {
        nodes: 3,
        conditions: { slowDisks: [{ node: 2, delay: { kind: 'fixed', ms: SLOW_DISK_MS } }] },
        timeline: [
          at(0, { type: 'crash', node: 3 }),
          at(0, { type: 'slowDisk', node: 2, delay: { kind: 'fixed', ms: 1 } }),
          at(100, { type: 'slowDisk', node: 2, delay: null }),
        ],
      },
      { ...SERVING, commitsSlowly: true },
    ],
    [
      'each trial begins with all voters, also with one that was down and cut off when it was removed',
      {
        nodes: 3,
        trials: 2,
        conditions: { down: [3] },
        timeline: [
          at(0, { type: 'isolate', node: 3 }),
          at(0, { type: 'remove', node: 3 }),
          at(CHANGE_MS, { type: 'crash', node: 1 }),
        ],
      },
      { alive: 2, skipped: [], endsServing: false, endsLed: false },
    ],
  ])('%s', async (_, given, expected) => {
    const { real, simulated } = await onBothEngines(given);
    expect(real).toEqual(simulated);
    expect(real).toMatchObject(Array.from({ length: given.trials ?? 1 }, () => expected));
  });
});
