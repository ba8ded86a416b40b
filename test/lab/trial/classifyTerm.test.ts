import { describe, expect, it } from 'vitest';
import { classifyFailedTerm, type Electorate } from '../../../src/lab/trial/classifyTerm';
import { TermLedger } from '../../../src/lab/trial/termLedger';
import type { StampedFact } from '../../../src/shared/cluster/facts';
import { answered, became, counted, requestLost, stands, voteLost, votes } from './clusterScript';

/** Five servers, the first of which has crashed. */
const FOUR_OF_FIVE: Electorate = { servers: 5, live: [2, 3, 4, 5], untilMs: 10_000 };

function classOf(facts: readonly StampedFact[], electorate: Electorate = FOUR_OF_FIVE, term = 2) {
  const ledger = new TermLedger();
  for (const fact of facts) ledger.observe(fact);
  const entry = ledger.terms.find((known) => known.term === term);
  expect(entry).toBeDefined();
  return classifyFailedTerm(entry!, ledger, electorate);
}

/** Every candidate gives up term 2 at `atMs` and stands in term 3. */
function giveUp(atMs: number, ...candidates: number[]): StampedFact[] {
  return candidates.map((node) => became(atMs, node, 'candidate', 3));
}

describe('split: live voters that could have formed a majority gave their votes to two or more candidates', () => {
  it('holds for two votes against two', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        ...stands(101, 3, 2),
        ...votes(103, 4, 2, 2),
        ...votes(104, 5, 3, 2),
        ...giveUp(300, 2, 3),
      ]),
    ).toBe('split');
  });

  it('holds for three candidates that each have their own vote, and the fourth voter cannot help any of them', () => {
    expect(
      classOf([
        ...[2, 3, 4].flatMap((node) => stands(100, node, 2)),
        ...votes(103, 5, 2, 2),
        ...giveUp(300, 2, 3, 4),
      ]),
    ).toBe('split');
  });

  it("counts a candidate's own vote among those given", () => {
    expect(
      classOf([...stands(100, 2, 2), ...stands(100, 3, 2), ...giveUp(300, 2, 3)], {
        ...FOUR_OF_FIVE,
        servers: 3,
        live: [2, 3],
      }),
    ).toBe('split');
  });

  it('does not need the refusals to have arrived, nor the requests', () => {
    const facts = [
      ...stands(100, 2, 2),
      ...stands(100, 3, 2),
      ...votes(105, 4, 2, 2),
      ...votes(105, 5, 3, 2),
    ];
    // Nobody's answer to the other's request is known: that vote was gone all the same.
    expect(classOf([...facts, ...giveUp(108, 2, 3)])).toBe('split');
  });

  it('holds if only one of the candidates had a log too old to win', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        ...stands(100, 5, 2),
        answered(105, 3, 5, 2, 'logBehind'),
        ...votes(106, 3, 2, 2),
        ...votes(105, 4, 5, 2),
        ...giveUp(300, 2, 5),
      ]),
    ).toBe('split');
  });
});

describe('preempted: a higher term ended it while a candidate could still have won', () => {
  it('holds while requests are in flight', () => {
    expect(classOf([...stands(100, 2, 2), ...giveUp(105, 2)])).toBe('preempted');
  });

  it('holds while votes in flight would have made a majority', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        answered(105, 3, 2, 2),
        answered(105, 4, 2, 2),
        became(108, 2, 'follower', 3),
      ]),
    ).toBe('preempted');
  });

  it('holds if the request reached voters that were already in a later term', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        answered(105, 3, 2, 2, 'staleTerm'),
        answered(105, 4, 2, 2, 'staleTerm'),
        answered(105, 5, 2, 2, 'staleTerm'),
        became(108, 2, 'follower', 3),
      ]),
    ).toBe('preempted');
  });

  it('holds if every voter refuses because it is in a later term, which is not a loss', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        ...[3, 4, 5].map((voter) => answered(105, voter, 2, 2, 'staleTerm')),
        ...giveUp(300, 2),
      ]),
    ).toBe('preempted');
  });

  it('holds if the candidate died, as none of its votes was lost', () => {
    const told = [
      ...stands(100, 2, 2),
      ...votes(104, 3, 2, 2),
      answered(106, 4, 2, 2),
      answered(106, 5, 2, 2),
    ];
    const again = stands(400, 2, 5);
    for (const [before, after] of [
      [told, []],
      [told, again],
      // What it told, and what others told of it, may come only when its death is known.
      [told.slice(0, 3), told.slice(3)],
      [[], told],
    ]) {
      const ledger = new TermLedger();
      for (const fact of before!) ledger.observe(fact);
      ledger.crashed(2, 107);
      for (const fact of after!) ledger.observe(fact);
      const [entry] = ledger.terms;
      expect(entry!.candidacies[0]!.endedMs).toBe(107);
      expect(classifyFailedTerm(entry!, ledger, FOUR_OF_FIVE)).toBe('preempted');
    }
  });

  it('holds if the candidate died before it could report its candidacy', () => {
    const ledger = new TermLedger();
    ledger.crashed(2, 103);
    for (const voter of [3, 4, 5]) ledger.observe(answered(106, voter, 2, 2));
    expect(classifyFailedTerm(ledger.terms[0]!, ledger, FOUR_OF_FIVE)).toBe('preempted');
  });

  it('does not treat a crash before the candidacy began as its end', () => {
    const ledger = new TermLedger();
    ledger.crashed(2, 50);
    ledger.observe(answered(106, 3, 2, 2));
    for (const fact of stands(100, 2, 2)) ledger.observe(fact);
    expect(ledger.terms[0]!.candidacies[0]).toMatchObject({ startedMs: 100, endedMs: Infinity });
    ledger.observe(became(300, 2, 'candidate', 3));
    expect(ledger.terms[0]!.candidacies[0]!.endedMs).toBe(300);
  });

  it('counts the vote of a server that has since died', () => {
    const facts = [
      ...stands(100, 2, 2),
      ...votes(105, 3, 2, 2),
      answered(106, 4, 2, 2),
      became(108, 2, 'follower', 3),
    ];
    expect(classOf(facts, { ...FOUR_OF_FIVE, live: [2, 4] })).toBe('preempted');
  });

  it('holds if the missing voter campaigned only after the candidate had given up', () => {
    const facts = [...stands(100, 2, 2), ...giveUp(105, 2), ...stands(106, 3, 2), ...giveUp(300, 3)];
    expect(classOf(facts, { ...FOUR_OF_FIVE, servers: 3, live: [2, 3] })).toBe('preempted');
  });

  it('holds with several candidates when one could still have won', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        ...stands(100, 3, 2),
        ...votes(105, 4, 2, 2),
        // 5 has not answered yet: with its vote, 2 has three of five.
        ...giveUp(108, 2, 3),
      ]),
    ).toBe('preempted');
  });

  it('does not hold once the missing vote has gone to another candidate', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        ...stands(100, 3, 2),
        ...votes(105, 4, 2, 2),
        ...votes(106, 5, 3, 2),
        ...giveUp(107, 2, 3),
      ]),
    ).toBe('split');
  });

  it('does not hold if that vote goes to a rival at the moment the candidate gives up', () => {
    const pair = { ...FOUR_OF_FIVE, servers: 3, live: [2, 3] };
    expect(classOf([...stands(100, 2, 2), ...giveUp(105, 2), ...stands(105, 3, 2)], pair)).toBe('split');
    const given = [...stands(100, 2, 2), ...stands(100, 4, 2), answered(105, 3, 4, 2), ...giveUp(105, 2, 4)];
    expect(classOf(given, { ...FOUR_OF_FIVE, live: [2, 3, 4], connected: (a) => a === 2 })).toBe('split');
  });

  it('holds if the missing vote went to a rival only after the candidate had given up', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        ...stands(100, 3, 2),
        ...votes(105, 4, 2, 2),
        ...giveUp(107, 2),
        ...votes(108, 5, 3, 2),
        ...giveUp(300, 3),
      ]),
    ).toBe('preempted');
  });

  it('is the default for a term without message loss, however slow its messages were', () => {
    expect(classOf([...stands(100, 2, 2), answered(380, 3, 2, 2, 'staleTerm'), ...giveUp(300, 2)])).toBe(
      'preempted',
    );
  });
});

describe("refused: a candidate lost because enough voters' logs were more up to date", () => {
  it('holds if too few voters would accept the candidate’s log', () => {
    expect(
      classOf([
        ...stands(100, 5, 2),
        ...votes(105, 4, 5, 2),
        answered(105, 2, 5, 2, 'logBehind'),
        answered(105, 3, 5, 2, 'logBehind'),
        ...giveUp(300, 5),
      ]),
    ).toBe('refused');
  });

  it('does not hold if the candidate could have won despite the refusal', () => {
    expect(
      classOf([
        ...stands(100, 3, 2),
        answered(105, 2, 3, 2, 'logBehind'),
        ...votes(105, 4, 3, 2),
        answered(105, 5, 3, 2),
        ...giveUp(109, 3),
      ]),
    ).toBe('preempted');
  });

  it('holds for a term cut short, where another term shows whose log was behind', () => {
    expect(
      classOf([
        ...stands(100, 5, 2),
        ...giveUp(105, 5),
        answered(110, 2, 5, 3, 'logBehind'),
        answered(110, 3, 5, 3, 'logBehind'),
      ]),
    ).toBe('refused');
  });

  it('holds for two candidates neither of whom could have won', () => {
    expect(
      classOf([
        ...stands(100, 4, 2),
        ...stands(100, 5, 2),
        ...[2, 3].flatMap((voter) => [
          answered(105, voter, 4, 2, 'logBehind'),
          answered(105, voter, 5, 2, 'logBehind'),
        ]),
        ...giveUp(300, 4, 5),
      ]),
    ).toBe('refused');
  });
});

describe('noQuorum: too few voters were reachable', () => {
  it('holds if crashed servers leave no majority', () => {
    expect(
      classOf([...stands(100, 2, 2), ...votes(105, 3, 2, 2), ...giveUp(300, 2)], {
        ...FOUR_OF_FIVE,
        live: [2, 3],
      }),
    ).toBe('noQuorum');
  });

  it('holds when cut links leave no majority', () => {
    const connected = (a: number, b: number): boolean => a <= 3 === b <= 3;
    expect(
      classOf([...stands(100, 2, 2), ...votes(105, 3, 2, 2), ...giveUp(300, 2)], {
        ...FOUR_OF_FIVE,
        connected,
      }),
    ).toBe('noQuorum');
  });

  it('holds if voters ignore requests because they believe their leader is alive (CheckQuorum)', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        ...votes(105, 3, 2, 2),
        answered(105, 4, 2, 2, 'leaderAlive'),
        answered(105, 5, 2, 2, 'leaderAlive'),
        ...giveUp(300, 2),
      ]),
    ).toBe('noQuorum');
  });
});

describe('lost: votes or requests were lost, and without the loss it would have been won', () => {
  it('holds for requests that were lost', () => {
    const lost = [requestLost(100, 2, 4, 2), requestLost(100, 2, 5, 2)];
    const facts = [...stands(100, 2, 2), ...votes(105, 3, 2, 2)];
    expect(classOf([...facts, ...lost, ...giveUp(300, 2)])).toBe('lost');
    // However soon a higher term comes: these votes would not have come any more.
    expect(classOf([...facts, ...lost, ...giveUp(108, 2)])).toBe('lost');
  });

  it('holds for votes that were given and lost', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        ...votes(105, 3, 2, 2),
        ...[4, 5].flatMap((voter) => [answered(105, voter, 2, 2), voteLost(106, voter, 2, 2)]),
        ...giveUp(300, 2),
      ]),
    ).toBe('lost');
  });

  it('does not hold for messages lost after the candidate had given up', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        ...[3, 4, 5].flatMap((voter) => [answered(105, voter, 2, 2), voteLost(120, voter, 2, 2)]),
        ...giveUp(110, 2),
      ]),
    ).toBe('preempted');
  });

  it('does not hold for a voter that was dead', () => {
    expect(
      classOf([...stands(100, 2, 2), ...votes(105, 3, 2, 2), requestLost(100, 2, 4, 2), ...giveUp(300, 2)], {
        ...FOUR_OF_FIVE,
        live: [2, 3],
      }),
    ).toBe('noQuorum');
  });

  it('does not hold if the election would have failed without the loss too', () => {
    // 5 never heard of 2, but has voted for 3.
    expect(
      classOf([
        ...stands(100, 2, 2),
        requestLost(100, 2, 5, 2),
        ...stands(100, 3, 2),
        ...votes(105, 4, 2, 2),
        ...votes(105, 5, 3, 2),
        ...giveUp(300, 2, 3),
      ]),
    ).toBe('split');
  });

  it('yields to preempted if the messages in flight would have been enough', () => {
    expect(
      classOf([
        ...stands(100, 2, 2),
        requestLost(100, 2, 5, 2),
        ...votes(105, 3, 2, 2),
        answered(295, 4, 2, 2),
        ...giveUp(300, 2),
      ]),
    ).toBe('preempted');
  });
});

describe('vote counting', () => {
  it('ignores pre-votes, which split no term and make no candidate', () => {
    const ledger = new TermLedger();
    for (const fact of [
      became(100, 2, 'preCandidate', 1),
      counted(100, 2, 2, 1, true, true),
      answered(105, 3, 2, 2, 'granted', true),
      counted(107, 2, 3, 2, true, true),
    ]) {
      ledger.observe(fact);
    }
    expect(ledger.terms).toEqual([]);
  });

  it('ignores a refusal if a repeat of the same request was granted', () => {
    const facts = [
      ...stands(100, 2, 2),
      answered(103, 3, 2, 2, 'leaderAlive'),
      answered(104, 3, 2, 2),
      answered(105, 3, 2, 2, 'leaderAlive'),
      ...giveUp(108, 2),
    ];
    expect(classOf(facts, { ...FOUR_OF_FIVE, servers: 3, live: [2, 3] })).toBe('preempted');
  });

  it('counts a duplicated vote once', () => {
    const twice = [answered(105, 3, 2, 2), answered(106, 3, 2, 2)];
    expect(
      classOf([...stands(100, 2, 2), ...twice, ...giveUp(300, 2)], { ...FOUR_OF_FIVE, live: [2, 3] }),
    ).toBe('noQuorum');
  });
});

describe('a term that is not over', () => {
  it('has no class if a candidate can still win when observation ends', () => {
    expect(classOf(stands(100, 2, 2), { ...FOUR_OF_FIVE, untilMs: 105 })).toBeNull();
  });

  it('has a class if it can no longer be won', () => {
    expect(
      classOf([...stands(100, 2, 2), ...votes(103, 3, 2, 2)], {
        ...FOUR_OF_FIVE,
        live: [2, 3],
        untilMs: 105,
      }),
    ).toBe('noQuorum');
  });

  it('has a class if its candidate gives up on the heartbeat that ends the trial', () => {
    expect(classOf([...stands(100, 2, 2), ...giveUp(105, 2)], { ...FOUR_OF_FIVE, untilMs: 105 })).toBe(
      'preempted',
    );
  });
});

it('a term’s class does not depend on the order in which different nodes’ facts arrive', () => {
  const facts = [
    ...stands(100, 2, 2),
    ...stands(101, 3, 2),
    ...votes(103, 4, 2, 2),
    ...votes(104, 5, 3, 2),
    ...giveUp(300, 2, 3),
  ];
  for (const first of [2, 3, 4, 5]) {
    const reordered = [...facts.filter((f) => f.node === first), ...facts.filter((f) => f.node !== first)];
    expect(classOf(reordered)).toBe('split');
  }
});
