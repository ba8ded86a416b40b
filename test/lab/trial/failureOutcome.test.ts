import { describe, expect, it } from 'vitest';
import { FailureJudge } from '../../../src/lab/trial/failureOutcome';
import { summarise } from '../../../src/lab/trial/summary';
import { availabilityCell } from '../../../src/shared/blocks/failureBlocks';
import { simulated } from '../simulation/experiments';
import { trialWith } from './trials';

const END_MS = 3600;
const judge = new FailureJudge('leader-crash', simulated({ kind: 'workload', failure: 'leader-crash' }));

/** Judges a trial in which a write is due every `everyMs`, and commits at once or at the end of its gap. */
function judged(gaps: [number, number][], { everyMs = 20, losesLeader = true } = {}) {
  const due = Array.from({ length: END_MS / everyMs }, (_, nth) => 1 + nth * everyMs);
  const commitOf = (dueMs: number) =>
    gaps.find(([from, until]) => dueMs >= from && dueMs < until)?.[1] ?? dueMs;
  return judge.columns({
    fromMs: 0,
    untilMs: END_MS,
    acknowledged: due
      .filter((ms) => commitOf(ms) < END_MS)
      .map((ms) => ({ atMs: commitOf(ms), latencyMs: commitOf(ms) - ms })),
    oldestOpenMs: due.find((ms) => commitOf(ms) >= END_MS) ?? null,
    leaderless: losesLeader ? gaps.map(([fromMs, untilMs]) => ({ fromMs, untilMs })) : [],
  });
}

describe('a trial at 150–300 ms', () => {
  it.each([
    ['without a gap', [], 'unaffected'],
    ['with a handover of 30 ms', [[0, 30]], 'unaffected'],
    ['with one election', [[0, 200]], 'recovers'],
    [
      'with two elections in a row',
      [
        [0, 200],
        [400, 600],
      ],
      'recovers',
    ],
    ['with an election that takes most of the time', [[0, 3000]], 'recovers'],
    [
      'with another election near the end',
      [
        [0, 200],
        [3000, 3200],
      ],
      'repeats',
    ],
    [
      'that ends during another election',
      [
        [0, 200],
        [3400, END_MS],
      ],
      'repeats',
    ],
    ['without a commit', [[0, END_MS]], 'stuck'],
    ['with commits only at first', [[500, END_MS]], 'stuck'],
  ])('%s: %j is %s', (_, gaps, availability) => {
    expect(judged(gaps).availability).toBe(availability);
  });

  it('has the share of time that its outages took', () => {
    expect(
      judged([
        [0, 360],
        [1800, 2160],
      ]).shareWithoutCommits,
    ).toBeCloseTo(0.2, 2);
  });

  it('has an outage under a leader that stays only if a write waits for more than a maximum timeout', () => {
    expect(judged([[0, 250]], { losesLeader: false }).availability).toBe('unaffected');
    expect(judged([[0, 400]], { losesLeader: false }).availability).toBe('recovers');
  });

  it('counts an election between two rare writes, and not the time between them', () => {
    expect(judged([], { everyMs: 600 }).availability).toBe('unaffected');
    expect(judged([[100, 280]], { everyMs: 600 })).toEqual({
      availability: 'recovers',
      shareWithoutCommits: 0.05,
    });
  });
});

describe('a run', () => {
  const cellOf = (...outcomes: string[]) =>
    availabilityCell(
      summarise(
        outcomes.map((availability) =>
          trialWith({ availability, shareWithoutCommits: 0.4, clientDowntimeMs: 186 }),
        ),
        null,
      ),
    );

  it('has the outcome of its median trial, and counts the worse ones', () => {
    expect(cellOf('unaffected', 'recovers', 'recovers', 'repeats', 'stuck')).toMatchObject({
      text: 'recovers in 186 ms',
      detail: 'repeats in 1 and stuck in 1 of 5',
    });
  });

  it('takes the worse of two middle trials', () => {
    expect(cellOf('recovers', 'repeats')).toMatchObject({ text: 'repeats, out 40.0%', detail: '' });
  });

  it('has a client downtime after one trial', () => {
    expect(cellOf('recovers')?.text).toBe('recovers in 186 ms');
  });
});
