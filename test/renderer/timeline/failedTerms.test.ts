import { describe, expect, it } from 'vitest';
import { replayTrial } from '../../../src/lab/replay/replayTrial';
import { failedTermsOf } from '../../../src/renderer/widgets/timeline/failedTerms';
import type { StampedFact } from '../../../src/shared/cluster/facts';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import type { TrialTrace } from '../../../src/shared/results/trace';
import { simulated } from '../../lab/simulation/experiments';
import { threeServers } from './trace';

const TERM = 2;

function stands(node: number, atMs: number): StampedFact {
  return {
    atMs,
    node,
    fact: { type: 'roleChanged', role: 'candidate', term: TERM, reason: 'electionTimeout' },
  };
}

function counted(node: number, voter: number): StampedFact {
  return { atMs: 280, node, fact: { type: 'voteCounted', voter, term: TERM, preVote: false, granted: true } };
}

function refuses(node: number, candidate: number, reason: 'logBehind' | 'leaderAlive'): StampedFact {
  const fact = { type: 'voteAnswered', candidate, term: TERM, preVote: false, granted: false } as const;
  return { atMs: 270, node, fact: { ...fact, reason } };
}

/** Five servers; A crashes at 100 ms. */
function five(facts: readonly StampedFact[]): TrialTrace {
  return threeServers({ nodes: 5, facts });
}

describe('a failed term', () => {
  it('says how close the candidates were, and where the votes went', () => {
    const [term] = failedTermsOf(five([stands(2, 260), stands(3, 262), stands(4, 264.2), counted(2, 5)]));
    expect(term).toMatchObject({ term: TERM, fromMs: 260, toMs: 300 });
    expect(term?.words).toBe(
      'B, C and D timed out within 5 ms; no candidate got 3 votes. B had 2: A had crashed; C and D voted for themselves.',
    );
  });

  it('counts the majority among the nodes that were not removed', () => {
    const trace = five([stands(2, 260), stands(3, 262)]);
    const removals = [4, 5].map((node) => ({
      atMs: 50,
      node,
      text: `remove ${'ABCDE'[node - 1]}`,
      effect: 'down' as const,
    }));
    const [term] = failedTermsOf({ ...trace, disturbances: [...removals, ...trace.disturbances] });
    expect(term?.words).toBe(
      'B and C timed out within 2 ms; no candidate got 2 votes. B had 1: A had crashed; C voted for itself.',
    );
  });

  it('says why a single candidate was refused', () => {
    const [term] = failedTermsOf(
      five([
        stands(2, 260),
        refuses(3, 2, 'logBehind'),
        refuses(4, 2, 'logBehind'),
        refuses(5, 2, 'leaderAlive'),
      ]),
    );
    expect(term?.words).toBe(
      'Only B timed out and got 1 of the 3 votes it needed: A had crashed; C and D refused because B’s log was behind; E still had a leader.',
    );
  });

  it('is never a term that was won', () => {
    expect(failedTermsOf(threeServers())).toEqual([]);
  });

  it.each([
    ['votes that split', simulated({ trials: 40 }, { electionTimeoutMaxMs: 160 })],
    ['lost messages', simulated({ trials: 40 }, { loss: 0.3 })],
  ])('is found wherever the trial’s record counts one: %s', (_, experiment) => {
    const counts = Array.from({ length: experiment.trials }, (_, trial) => {
      const trace = replayTrial({ experiment }, trial);
      return [failedTermsOf(trace).length, failedIn(trace.record)];
    });
    expect(counts.some(([found]) => found !== 0)).toBe(true);
    for (const [found, recorded] of counts) expect(found).toBe(recorded);
  });
});

function failedIn(record: TrialRecord): number {
  const { splitTerms, preemptedTerms, refusedTerms, noQuorumTerms, lostTerms } = record;
  return splitTerms + preemptedTerms + refusedTerms + noQuorumTerms + lostTerms;
}
