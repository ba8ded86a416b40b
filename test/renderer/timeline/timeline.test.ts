import { describe, expect, it } from 'vitest';
import { nodeLetter } from '../../../src/shared/basics/ids';
import { messageWords, shownMessages } from '../../../src/renderer/widgets/timeline/arrows';
import { marksOf, phasesOf, spansOf } from '../../../src/renderer/widgets/timeline/lanes';
import { panned, tickWords, ticksOf, zoomed } from '../../../src/renderer/widgets/timeline/viewport';
import { threeServers } from './trace';

describe('a timeline lane', () => {
  const spans = (trace = threeServers()) =>
    spansOf(trace).map(({ node, state, term, fromMs, toMs }) => [node, state, term, fromMs, toMs]);

  it('shows its server’s state from start to end, without a gap', () => {
    expect(spans()).toEqual([
      [1, 'leader', 1, 0, 100],
      [1, 'down', 1, 100, 300],
      [2, 'follower', 1, 0, 260],
      [2, 'candidate', 2, 260, 270],
      [2, 'leader', 2, 270, 300],
      [3, 'follower', 1, 0, 265],
      [3, 'follower', 2, 265, 300],
    ]);
  });

  it('shows a restarted server as a follower, and a resumed one in its previous role', () => {
    const trace = threeServers({
      facts: [],
      disturbances: [
        { atMs: 100, node: 1, text: 'pause A', effect: 'paused' },
        { atMs: 200, node: 1, text: 'resume A', effect: 'resumed' },
        { atMs: 100, node: 2, text: 'crash B', effect: 'down' },
        { atMs: 200, node: 2, text: 'restart B', effect: 'up' },
      ],
    });
    expect(spans(trace).slice(0, 6)).toEqual([
      [1, 'leader', 1, 0, 100],
      [1, 'paused', 1, 100, 200],
      [1, 'leader', 1, 200, 300],
      [2, 'follower', 1, 0, 100],
      [2, 'down', 1, 100, 200],
      [2, 'follower', 1, 200, 300],
    ]);
  });

  it('says that a majority refused a candidate, until another leads', () => {
    const turned = (
      atMs: number,
      role: 'candidate' | 'follower',
      reason: 'electionTimeout' | 'electionLost',
    ) => ({ atMs, node: 3, fact: { type: 'roleChanged', role, term: 2, reason } }) as const;
    const trace = threeServers({
      facts: [
        turned(200, 'candidate', 'electionTimeout'),
        turned(220, 'follower', 'electionLost'),
        { atMs: 280, node: 3, fact: { type: 'leaderRecognised', leader: 2, term: 2 } },
      ],
    });
    expect(spans(trace).filter(([node]) => node === 3)).toEqual([
      [3, 'follower', 1, 0, 200],
      [3, 'candidate', 2, 200, 220],
      [3, 'refused', 2, 220, 280],
      [3, 'follower', 2, 280, 300],
    ]);
  });

  it('is marked as cut off from isolation until rejoin', () => {
    const trace = threeServers({
      facts: [],
      disturbances: [
        { atMs: 50, node: 3, text: 'isolate C', effect: 'cutOff' },
        { atMs: 250, node: 3, text: 'rejoin C', effect: 'rejoined' },
      ],
    });
    const lane = spansOf(trace).filter(({ node }) => node === 3);
    expect(lane.map(({ cutOff, fromMs, toMs }) => [cutOff, fromMs, toMs])).toEqual([
      [false, 0, 50],
      [true, 50, 250],
      [false, 250, 300],
    ]);
  });
});

describe('marks and phases', () => {
  it('describe faults, and timeouts with their lateness', () => {
    expect(marksOf(threeServers(), nodeLetter).map(({ words }) => words)).toEqual([
      'crash A',
      'B’s election timeout expires, 0.10 ms late',
    ]);
  });

  it('divide a trial into detection, election and recovery, as far as it progressed', () => {
    expect(phasesOf(threeServers()).map(({ name, fromMs, toMs }) => [name, fromMs, toMs])).toEqual([
      ['detection', 100, 260],
      ['election', 260, 270],
      ['recovery', 270, 280],
    ]);
    const { record } = threeServers();
    const capped = threeServers({ record: { ...record, electedMs: null, recoveredMs: null } });
    expect(phasesOf(capped).map(({ name }) => name)).toEqual(['detection']);
  });
});

describe('timeline messages', () => {
  it('are described with their time in flight, or as lost', () => {
    const { messages, facts } = threeServers();
    const [, , lost, asked] = messages;
    expect(messageWords(asked!, facts)).toBe(
      'B asks C for its vote in term 2; C grants it (5.00 ms in flight)',
    );
    expect(messageWords(lost!, facts)).toBe('B asks A for its vote in term 2; the message is lost');
  });

  it('are limited to those that overlap the visible range', () => {
    const kinds = shownMessages(threeServers().messages, { fromMs: 262, toMs: 266 }).messages;
    expect(kinds.map(({ kind }) => kind)).toEqual(['requestVote', 'voteGranted']);
  });

  it('are thinned when there are too many, except for election messages', () => {
    const beats = Array.from({ length: 6000 }, (_, i) => ({
      kind: 'heartbeat' as const,
      from: 1,
      to: 2,
      term: 1,
      sentMs: i / 100,
      arrivedMs: i / 100,
    }));
    const votes = threeServers().messages.filter(({ kind }) => kind === 'requestVote');
    const { messages, every } = shownMessages([...beats, ...votes], { fromMs: 0, toMs: 300 });
    expect(every).toBeGreaterThan(1);
    expect(messages.length).toBeLessThanOrEqual(1501);
    expect(messages.filter(({ kind }) => kind === 'requestVote')).toHaveLength(2);
  });
});

describe('the visible time range', () => {
  const all = { fromMs: 0, toMs: 1000 };

  it('zooms around the pointer and never beyond the trial', () => {
    expect(zoomed(all, 0.5, 200, all)).toEqual({ fromMs: 100, toMs: 600 });
    expect(zoomed({ fromMs: 100, toMs: 600 }, 4, 200, all)).toEqual(all);
    expect(panned({ fromMs: 100, toMs: 600 }, 900, all)).toEqual({ fromMs: 500, toMs: 1000 });
    expect(panned({ fromMs: 100, toMs: 600 }, -900, all)).toEqual({ fromMs: 0, toMs: 500 });
  });

  it('has round ticks with enough decimals to distinguish them', () => {
    const ticks = ticksOf({ fromMs: -0.11, toMs: 0.31 }, 5);
    expect(ticks.map((tick) => tickWords(tick, ticks))).toEqual(['-0.1', '0.0', '0.1', '0.2', '0.3']);
    const wide = ticksOf({ fromMs: -80, toMs: 310 }, 4);
    expect(wide.map((tick) => tickWords(tick, wide))).toEqual(['0', '100', '200', '300']);
  });
});
