import { expect, it } from 'vitest';
import { rangeOrigin } from '../../../src/renderer/state/advisor/rangeOrigin';
import { nearestTiming, type ElectionRules } from '../../../src/shared/systems/elections';
import { SYSTEMS } from '../../../src/shared/systems';

it.each<[Partial<ElectionRules>, string]>([
  [
    { follower: { kind: 'looks', silentMs: 1000, everyMinMs: 1000, everyMaxMs: 2000 } },
    'X checks every 1000–2000 ms whether the leader has been silent for 1000 ms, so the built-in nodes use 1000–2500 ms.',
  ],
  [
    { follower: { kind: 'timer', minMs: 2000, maxMs: 2000 }, heartbeatMs: 500, heartbeatsApart: true },
    'X waits 2000 ms for a silent leader, and its followers hear the leader at different moments, so the built-in nodes use 1750–2250 ms.',
  ],
])('rangeOrigin explains the timeout range for %j', (rules, sentence) => {
  const { installed } = SYSTEMS.etcd;
  const elections = { ...installed.elections, ...rules };
  expect(rangeOrigin('X', { ...installed, elections, timing: nearestTiming(elections) })).toBe(sentence);
});
