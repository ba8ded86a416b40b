import { expect, it } from 'vitest';
import { parsePlaces } from '../../src/shared/delays/placesText';
import { play } from './play';

it('leader-crash: candidates and voters wait for their slow disks', async () => {
  const persist = { kind: 'fixed', ms: 30 };
  const { trials } = await play({ environment: { persist } }, { electionTimeoutMaxMs: 600 });
  for (const trial of trials) {
    expect(trial).toMatchObject({ outcome: 'recovered', alive: 2 });
    expect(trial.electedMs! - trial.detectedMs!).toBeGreaterThan(2 * 30);
  }
});

it('leader-crash: the chosen leader crashes, and votes take the round trip between sites', async () => {
  const places = parsePlaces('ny+ny+london@100');
  const range = { electionTimeoutMinMs: 300, electionTimeoutMaxMs: 1200 };
  for (const leader of [1, 3]) {
    const { trials } = await play({ conditions: { leader } }, { ...range, places });
    expect(trials.map(({ oldLeader }) => oldLeader)).toEqual([leader, leader]);
    // Without New York’s leader, a majority needs London.
    if (leader === 1) {
      for (const { detectedMs, electedMs } of trials) expect(electedMs! - detectedMs!).toBeGreaterThan(100);
    }
  }
});

it('leader-crash: a fault that is due after the recovery is reported as skipped', async () => {
  const timeline = [
    { atMs: 0, action: { type: 'isolate', node: 'oldLeader' } },
    { atMs: 600_000, action: { type: 'heal' } },
  ];
  const { trials } = await play({ trials: 1, conditions: { timeline } });
  expect(trials[0].skippedFaults).toBe('heal@600000:trialEnded');
});

it('cold-start: all nodes start from disk in their saved terms and elect a leader', async () => {
  const { trials } = await play({ kind: 'cold-start' });
  for (const trial of trials) {
    expect(trial).toMatchObject({ kind: 'cold-start', oldLeader: null, alive: 3, outcome: 'recovered' });
    expect(trial.oldTerm).toBeGreaterThan(0);
    expect(trial.newTerm).toBeGreaterThan(trial.oldTerm);
    expect(trial.downtimeMs).toBeGreaterThan(150);
  }
});
