import { describe, expect, it } from 'vitest';
import { electionTrace } from '../../../src/renderer/widgets/history/electionTrace';
import { standstillsOf } from '../../../src/renderer/widgets/history/lagSvg';
import { markWords } from '../../../src/renderer/widgets/history/markWords';
import { outcomeWords } from '../../../src/renderer/widgets/history/outageWords';
import { failedTermsOf } from '../../../src/renderer/widgets/timeline/failedTerms';
import { Script, splitVote } from './script';

describe('a node’s lane', () => {
  it('changes at the times of facts and faults, not of the frames that report them', () => {
    const script = splitVote().until(3050).restart(1).until(3120).become(1, 'follower', 3).until(4000);
    expect(script.lane(1)).toEqual([
      '0: leader, term 1',
      '1030: down',
      '3050: follower, term 1',
      '3120: follower, term 3',
    ]);
    expect(script.lane(2)).toEqual([
      '0: follower, term 1',
      '1210: candidate, term 2',
      '1500: leader, term 3',
    ]);
  });

  it('follows the snapshot if a change has no fact', () => {
    const script = new Script()
      .until(450)
      .set(2, { currentTerm: 7 })
      .until(750)
      .set(2, { process: 'paused' });
    expect(script.until(1000).lane(2)).toEqual([
      '0: follower, term 1',
      '500: follower, term 7',
      '800: paused, term 7',
    ]);
  });

  it('shows a partitioned leader as old only once it has a successor, and until it steps down', () => {
    const script = new Script().until(1020).partition([1]).until(1200);
    expect(script.lane(1).at(-1)).toBe('1020: leader without a majority, term 1');
    script.elect(2, 2, [3, 4, 5]).until(3000).heal().until(3240).become(1, 'follower', 2).until(4000);
    expect(script.lane(1)).toEqual([
      '0: leader, term 1',
      '1020: old leader, term 1',
      '3240: follower, term 2',
    ]);
  });

  it('sums up a minority’s failed elections in one band, also if its nodes vote for each other', () => {
    const script = new Script().until(500).partition([4, 5]);
    for (let term = 2; term <= 147; term++) {
      const [candidate, voter] = term % 3 === 0 ? [5, 4] : [4, 5];
      script
        .until(400 + term * 200)
        .become(candidate, 'candidate', term)
        .vote(voter, candidate, term);
    }
    expect(script.until(30_000).lane(4)).toEqual(['0: follower, term 1', '800: candidate, terms 2–147']);
    expect(script.outages()).toEqual([]);
  });

  it('shows a learner, and ends when the node is removed', () => {
    const script = new Script().until(450).set(5, { isLearner: true }).until(950);
    script.cluster = { ...script.cluster, nodes: script.cluster.nodes.slice(0, 4) };
    const { nodes, episodes } = script.until(2000).scene();
    expect(nodes).toEqual([1, 2, 3, 4, 5]);
    expect(episodes[0]!.bands.at(-1)).toMatchObject({ node: 5, role: 'learner', fromMs: 500, toMs: 1000 });
  });
});

describe('time without a leader', () => {
  it('is labelled with its cause, its split votes and its length', () => {
    expect(splitVote().outages()).toEqual(['crash A · split vote · 470 ms']);
  });

  it('has no length in a scenario', () => {
    expect(splitVote().outages(false)).toEqual(['crash A · split vote']);
  });

  it('begins with a partition that leaves the leader in a minority', () => {
    const script = new Script().until(1020).partition([1]).until(1280).elect(2, 2, [3, 4, 5]).until(2000);
    expect(script.outages()).toEqual(['A isolated · 260 ms']);
  });

  it('begins when the leader’s majority has crashed, and ends when it is back', () => {
    const script = new Script(3).until(510).crash(2).until(1010).crash(3).until(1810).restart(2).until(3000);
    expect(script.outages()).toEqual(['crash C · 800 ms']);
  });

  it('has no split vote if too few nodes voted', () => {
    const script = new Script().until(1000).crash(3).crash(4).crash(1);
    script
      .until(1200)
      .become(2, 'candidate', 2)
      .become(5, 'candidate', 2)
      .until(1400)
      .become(2, 'candidate', 3);
    expect(script.until(2000).outages()).toEqual(['crash A · 1000 ms']);
  });

  it('has no split vote if no candidate’s request arrived', () => {
    const script = new Script().until(1000).crash(1);
    for (const term of [2, 3])
      for (const id of [2, 3, 4, 5]) script.until(600 * term).become(id, 'candidate', term);
    expect(script.until(2000).outages()).toEqual(['crash A · 1000 ms']);
  });

  it('is not blamed on a fault long before it', () => {
    const script = new Script().until(500).crash(5).until(4010).become(1, 'follower', 2);
    expect(script.until(4050).elect(2, 2, [1, 3]).until(5000).outages()).toEqual(['no leader · 40 ms']);
  });

  it('says when it passed in slow motion', () => {
    const script = new Script();
    script.cluster = { ...script.cluster, slowdown: 10 };
    expect(splitVote(script).outages()).toEqual(['crash A · split vote · 470 ms in slow motion']);
  });

  it('is a lower bound once its start has been forgotten', () => {
    expect(new Script().until(1000).crash(1).until(80_000).outages()).toEqual(['no leader · ≥ 65.0 s']);
  });

  it('is timed in a measured cluster, whose frames repeat its faults', () => {
    const script = splitVote(new Script(5, undefined, 1));
    expect(script.outages()).toEqual(['crash A · split vote · 470 ms']);
    expect(script.buffers.sections[0]!.marks).toHaveLength(1);
  });
});

it('an election’s timeline has its messages, and explains its failed term', () => {
  const script = new Script();
  const request = { kind: 'requestVote', from: 2, term: 2, delayMs: 15 } as const;
  script.messages.push(
    { ...request, to: 3, atMs: 10 },
    { ...request, to: 1, atMs: 1210 },
    { ...request, to: 4, atMs: 1210 },
  );
  const { section, outages } = splitVote(script).scene().episodes[0]!;
  const trace = electionTrace({ section, outage: outages[0]! });
  expect(trace.messages.map(({ to, arrivedMs }) => [to, arrivedMs])).toEqual([
    [1, null],
    [4, 1225],
  ]);
  expect(failedTermsOf(trace)).toMatchObject([
    { term: 2, words: expect.stringMatching(/^B and C timed out.*A had crashed/) },
  ]);
});

describe('an election that begins while the old leader believes that it leads', () => {
  function told(script: Script) {
    const { section, outages } = script.until(3000).scene().episodes[0]!;
    const outage = outages[0]!;
    const failed = failedTermsOf(electionTrace({ section, outage })).map(({ term }) => term);
    return { labels: script.outages(), story: outcomeWords(outage), failed };
  }
  /** B to E stand in term 2, 2 ms apart from `fromMs` on, and refuse each other 30 ms later. */
  function allStand(script: Script, fromMs: number): Script {
    for (const id of [2, 3, 4, 5]) script.until(fromMs + 2 * (id - 2)).become(id, 'candidate', 2);
    const refusal = {
      candidate: 2,
      term: 2,
      preVote: false,
      granted: false,
      reason: 'alreadyVoted',
    } as const;
    return script.until(fromMs + 30).fact(3, { type: 'voteAnswered', ...refusal });
  }

  it('is timed from the aligned timeout, as its event is, and names the failed term', () => {
    const script = allStand(new Script().until(1010).fault('align timers'), 1011);
    script.until(1143).become(1, 'follower', 2).until(1288).elect(3, 3, [1, 2, 4]).timed(3, 3, 1010);
    expect(told(script)).toEqual({
      labels: ['align timers · split vote · 278 ms'],
      story: 'C leads term 3 after 278 ms without a leader',
      failed: [2],
    });
  });

  it('begins without a fault when a majority has left the leader’s term', () => {
    const script = allStand(new Script(), 1011).until(1243).become(1, 'follower', 2);
    script.until(1315).elect(3, 3, [1, 2, 4]);
    expect(told(script)).toMatchObject({ labels: ['no leader · split vote · 300 ms'], failed: [2] });
    expect(script.lane(1).slice(0, 2)).toEqual([
      '0: leader, term 1',
      '1015: leader without a majority, term 1',
    ]);
  });

  it('shows a failed term whose candidate stood long before the leader heard of it', () => {
    const script = new Script().until(1010).become(2, 'candidate', 2);
    script.until(1210).vote(1, 2, 2).until(1410).elect(3, 3, [1, 2, 4]);
    expect(told(script)).toMatchObject({ labels: ['no leader · 200 ms'], failed: [2] });
  });

  it.each([
    ['rejoins', (script: Script) => script.partition([1]), (script: Script) => script.heal()],
    [
      'resumes',
      (script: Script) => script.fault('pause A', { node: 1, action: 'pause' }).set(1, { process: 'paused' }),
      (script: Script) =>
        script.fault('resume A', { node: 1, action: 'resume' }).set(1, { process: 'running' }),
    ],
  ])('stays one election if the old leader %s in the middle of it', (_, fault, repair) => {
    const script = repair(allStand(fault(new Script().until(1010)), 1211).until(1320));
    script.until(1420).become(1, 'follower', 2).until(1510).elect(3, 3, [1, 2, 4]).timed(3, 3, 1010);
    expect(told(script)).toMatchObject({
      labels: [expect.stringMatching(/split vote · 500 ms$/)],
      failed: [2],
    });
  });
});

describe('a standstill of the commit index', () => {
  const standstills = ({ buffers }: Script, id: number) => {
    const { nodes, series, toMs } = buffers.sections[0]!;
    return standstillsOf(nodes.get(id)!.commit, series.highestCommit, toMs);
  };

  it('lasts through a crash until the node has caught up', () => {
    const script = new Script(3).commit([1, 2, 3], 10).until(1000).crash(3).commit([1, 2], 20);
    script.until(3000).restart(3).set(3, { commitIndex: 0 }).until(3200).commit([3], 20).until(4000);
    expect(standstills(script, 3)).toEqual([{ fromMs: 100, toMs: 3300, index: 10, nextIndex: 20 }]);
  });

  it('is not reported for a follower that learns of a burst of commits a moment later', () => {
    const script = new Script(3)
      .commit([1, 2, 3], 10)
      .until(3000)
      .commit([1], 30)
      .until(3100)
      .commit([2, 3], 30);
    expect(standstills(script.until(4000), 3)).toEqual([]);
  });
});

it('the steps of one change of a setting leave one marker, and other changes leave their own', () => {
  const script = new Script();
  let nowMs = 1000;
  const retune = (marker, afterMs: number) =>
    script.until((nowMs += afterMs)).fault(marker, { kind: 'retune' });
  for (const maxMs of [301, 302, 303]) retune(`election timeout 150–${maxMs} ms`, 200);
  retune('heartbeat 50 ms', 200);
  retune('heartbeat 40 ms', 5000).until(nowMs + 100);
  expect(script.buffers.sections[0]!.marks.map((mark) => markWords(mark)[0])).toEqual([
    'timeout 150–303 ms',
    'heartbeat 50 ms',
    'heartbeat 40 ms',
  ]);
});
