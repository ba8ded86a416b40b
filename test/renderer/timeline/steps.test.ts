import { describe, expect, it } from 'vitest';
import type { Fact, StampedFact } from '../../../src/shared/cluster/facts';
import { messageInWords, stepInWords, stepsOf } from '../../../src/renderer/state/cluster/steps';
import type { TracedMessage } from '../../../src/shared/results/trace';

const [B, C] = [2, 3];

function message(change: Partial<TracedMessage>): TracedMessage {
  return { kind: 'requestVote', from: B, to: C, term: 4, sentMs: 100, arrivedMs: 110, ...change };
}

function answered(reason: Extract<Fact, { type: 'voteAnswered' }>['reason'], preVote = false): StampedFact {
  const fact = { type: 'voteAnswered', candidate: B, term: 4, preVote, reason } as const;
  return { atMs: 110, node: C, fact: { ...fact, granted: reason === 'granted' } };
}

function stands(node: number, atMs: number): StampedFact {
  return { atMs, node, fact: { type: 'roleChanged', role: 'candidate', term: 4, reason: 'electionTimeout' } };
}

describe('a message’s description', () => {
  const refusal = message({ kind: 'voteRefused', from: C, to: B, sentMs: 110, arrivedMs: 120 });

  it.each([
    [[answered('logBehind')], 'its own log is more up to date than B’s'],
    [[answered('leaderAlive')], 'it still hears from its leader'],
    [[answered('staleTerm')], 'it is already past term 4'],
    [[stands(C, 90), answered('alreadyVoted')], 'it voted for itself in this term'],
    [[answered('alreadyVoted')], 'it has already voted in this term'],
  ])('says why a vote is refused: %#', (facts, why) => {
    expect(messageInWords(refusal, facts)).toBe(`C refuses to vote for B: ${why}`);
    expect(messageInWords(message({}), facts)).toBe(`B asks C for its vote in term 4; C refuses: ${why}`);
  });

  it('names the candidate that the voter had already chosen, not one it votes for later', () => {
    const gives = (candidate: number, term: number, atMs: number): StampedFact => ({
      atMs,
      node: C,
      fact: { type: 'voteAnswered', candidate, term, preVote: false, granted: true, reason: 'granted' },
    });
    const facts = [gives(1, 3, 50), gives(4, 4, 95), answered('alreadyVoted'), gives(5, 5, 200)];
    expect(messageInWords(refusal, facts)).toBe('C refuses to vote for B: it voted for D in this term');
  });

  it('distinguishes a pre-vote from a vote, although their responses have the same kind', () => {
    const given = message({ kind: 'voteGranted', from: C, to: B, sentMs: 110, arrivedMs: 120 });
    expect(messageInWords(given, [answered('granted')])).toBe('C votes for B in term 4');
    expect(messageInWords(given, [answered('granted', true)])).toBe('C grants B a pre-vote');
    expect(messageInWords(refusal, [answered('leaderAlive', true)])).toMatch(/^C refuses B a pre-vote: /);
    expect(messageInWords(message({ kind: 'preVote' }), [answered('granted', true)])).toBe(
      'B asks C for a pre-vote; C grants it',
    );
  });

  it('says when the message is lost', () => {
    expect(messageInWords(message({ arrivedMs: null }), [])).toBe(
      'B asks C for its vote in term 4; the message is lost',
    );
  });

  it('says where two logs differ', () => {
    const refused: StampedFact = {
      atMs: 110,
      node: C,
      fact: { type: 'appendRefused', leader: B, prevLogIndex: 17 },
    };
    const told = message({ kind: 'appendRefused', from: C, to: B, sentMs: 110 });
    expect(messageInWords(told, [refused])).toBe('C rejects entries from B: their logs differ at entry 17');
    expect(messageInWords(told, [])).toBe('C rejects B’s message: it is in a later term');
  });
});

it('timeline steps are messages, at mid-flight, and role changes, in time order', () => {
  const facts = [stands(B, 99), answered('granted')];
  const steps = stepsOf([message({}), message({ kind: 'heartbeat', sentMs: 60, arrivedMs: null })], facts);
  expect(steps.map(({ atMs }) => atMs)).toEqual([65, 99, 105]);
  expect(steps.map((step) => stepInWords(step, facts))).toEqual([
    'B sends C a heartbeat in term 4; the message is lost',
    'B times out and starts an election in term 4',
    'B asks C for its vote in term 4; C grants it',
  ]);
});
