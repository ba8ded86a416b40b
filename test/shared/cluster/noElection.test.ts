import { expect, it } from 'vitest';
import { simulateTrial } from '../../../src/lab/simulation/simulateTrials';
import { whyNoElection } from '../../../src/shared/cluster/noElection';
import { remarksOn } from '../../../src/shared/cluster/remarks';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';

const fixed = (ms) => ({ kind: 'fixed', ms }) as const;
const STORM = { ...FIRST_SETTINGS, electionTimeoutMinMs: 12, electionTimeoutMaxMs: 24 };
const sites = (...sites) => ({ latency: fixed(1), places: { sites, roundTrips: { a: { b: fixed(80) } } } });

it('a range that ends before any vote returns has one warning, which does not blame the heartbeat', () => {
  expect(remarksOn(STORM, null, 1).map(({ text }) => text)).toEqual([
    'No leader can be elected: a vote takes at least 32 ms, but candidates give up within 24 ms. Raise the timeouts.',
  ]);
});

it('a latency beyond the longest timeout is what must change', () => {
  expect(whyNoElection({ ...STORM, latency: fixed(40_000) }, 1)).toMatch(/Lower the latency.$/);
});

it('a longer range for one node or for candidates leaves a chance', () => {
  const nodeTimeouts = [{ node: 2, range: { minMs: 12, maxMs: 90 } }];
  expect(whyNoElection({ ...STORM, nodeTimeouts }, 1)).toBeNull();
  expect(remarksOn(STORM, null, 1, true)[0]!.text).toMatch(/^A vote takes/);
});

it.each([
  [{}, false],
  [{ preVote: true, checkQuorum: true }, false],
  [{ nodes: 3, electionTimeoutMaxMs: 31.5 }, false],
  [{ nodes: 3, electionTimeoutMaxMs: 45 }, true],
  [{ nodes: 1 }, true],
  [{ nodes: 3, latency: { kind: 'uniform', minMs: 1, maxMs: 29 } }, true],
  [{ nodes: 4, ...sites('a', 'b') }, false],
  [{ nodes: 3, ...sites('a', 'b') }, true],
])('with %j, the rule and the Raft core agree on whether a node can win', (change, canWin) => {
  const cluster = { ...STORM, ...change };
  const experiment = experimentSchema.parse({
    engine: 'simulation',
    kind: 'cold-start',
    cluster,
    environment: { persist: fixed(1) },
    trials: 1,
    trialCapMs: 5000,
  });
  let hasWon = false;
  const fact = ({ fact }) => (hasWon ||= fact.role === 'leader');
  simulateTrial({ experiment }, 0, { fact, fault: () => undefined, cleared: () => undefined });
  expect([whyNoElection(cluster, 1) === null, hasWon]).toEqual([canWin, canWin]);
});
