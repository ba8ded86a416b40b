import { describe, expect, it } from 'vitest';
import { TermLedger } from '../../../src/lab/trial/termLedger';
import type { StampedFact } from '../../../src/shared/cluster/facts';
import { answered, became, stands, votes } from './clusterScript';

function ledgerOf(...facts: StampedFact[]): TermLedger {
  const ledger = new TermLedger();
  for (const fact of facts) ledger.observe(fact);
  return ledger;
}

describe('the term ledger', () => {
  it('lists terms in ascending order, whatever order they were reported in', () => {
    const { terms } = ledgerOf(...stands(400, 2, 5), ...stands(100, 3, 2), ...stands(300, 3, 4));
    expect(terms.map(({ term, candidacies }) => [term, candidacies[0]?.candidate])).toEqual([
      [2, 3],
      [4, 3],
      [5, 2],
    ]);
  });

  it('has no start or end for a candidacy known only from its requests', () => {
    const [entry] = ledgerOf(answered(105, 3, 2, 2)).terms;
    expect(entry!.candidacies[0]).toMatchObject({ candidate: 2, startedMs: Infinity, endedMs: Infinity });
  });

  it('keeps a voter’s first answer when the same request is repeated', () => {
    const granted = ledgerOf(answered(105, 3, 2, 2), answered(109, 3, 2, 2));
    expect(granted.terms[0]!.candidacies[0]!.answers).toEqual([{ voter: 3, reason: 'granted', atMs: 105 }]);
    const refused = ledgerOf(answered(105, 3, 2, 2, 'leaderAlive'), answered(109, 3, 2, 2, 'alreadyVoted'));
    expect(refused.terms[0]!.candidacies[0]!.answers).toMatchObject([{ reason: 'leaderAlive', atMs: 105 }]);
  });
});

describe('a candidacy ends', () => {
  const endsOf = ({ terms }: TermLedger) => terms[0]!.candidacies.map(({ endedMs }) => endedMs);

  it('only once, whatever its server does after giving up', () => {
    const ledger = ledgerOf(...stands(100, 2, 2), became(108, 2, 'follower', 2), ...stands(400, 2, 3));
    expect(endsOf(ledger)).toEqual([108]);
    ledger.crashed(2, 500);
    expect(endsOf(ledger)).toEqual([108]);
  });

  it('with the death of its own server, not of another', () => {
    const ledger = ledgerOf(...stands(100, 2, 2), ...stands(101, 3, 2));
    ledger.crashed(3, 107);
    expect(endsOf(ledger)).toEqual([Infinity, 107]);
  });

  it('with its server’s death even if the candidacy is reported only after a restart', () => {
    for (const begunMs of [100, 107]) {
      const ledger = new TermLedger();
      ledger.crashed(2, 107);
      for (const fact of [...stands(begunMs, 2, 2), ...stands(400, 2, 5)]) ledger.observe(fact);
      expect(endsOf(ledger)).toEqual([107]);
    }
  });
});

it('a voter’s refusal for an outdated log applies only to the candidate it refused', () => {
  const ledger = ledgerOf(answered(105, 3, 2, 2, 'logBehind'), ...votes(105, 2, 3, 2));
  const said = [2, 3].map((candidate) => [2, 3].map((voter) => ledger.refusedAsBehind(candidate, voter)));
  expect(said).toEqual([
    [false, true],
    [false, false],
  ]);
});
