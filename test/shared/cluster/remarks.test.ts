import { describe, expect, it } from 'vitest';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { latenessRemark, remarksOn } from '../../../src/shared/cluster/remarks';
import { splitCauseRemark } from '../../../src/shared/predict/splitCause';

const paper: ClusterSettings = { ...DEFAULT_SETTINGS, latency: { kind: 'fixed', ms: 15 } };
const texts = (s: Partial<ClusterSettings>, roundTripMs: number | null = null) =>
  remarksOn({ ...paper, ...s }, roundTripMs).map((a) => `${a.level}: ${a.text}`);

describe('advice on legal settings', () => {
  it('does not approve a range: only its split-vote rate can', () => {
    expect(texts({})).toEqual([]);
  });

  it('warns first that heartbeats at or over the shortest timeout depose a live leader', () => {
    expect(texts({ heartbeatMs: 149.9 })).not.toContainEqual(expect.stringContaining('depose'));
    expect(texts({ heartbeatMs: 150 })[0]).toMatch(
      /^warning: Heartbeats every 150 ms .* depose a live leader/,
    );
  });

  it('warns that a range no wider than the delay splits nearly every election', () => {
    expect(texts({ electionTimeoutMaxMs: 165 })[0]).toContain('nearly every election has a split vote');
    expect(texts({ electionTimeoutMaxMs: 180 })[0]).toContain('The range is 2 × the latency: expect split');
  });

  it('warns that equal timeouts leave ties to timer noise', () => {
    expect(texts({ electionTimeoutMaxMs: 150 })[0]).toContain('All timeouts are equal');
  });

  it('warns that a round trip longer than the timeout lets no candidate win', () => {
    expect(texts({ latency: { kind: 'uniform', minMs: 70, maxMs: 90 } })[0]).toContain('candidates time out');
  });

  it('warns about loss when one missed heartbeat starts an election, and when loss decides elections', () => {
    expect(texts({ loss: 0.01, heartbeatMs: 75 })).toEqual([]);
    expect(texts({ loss: 0.01, heartbeatMs: 100 })[0]).toContain('One lost heartbeat starts an election');
    expect(texts({ loss: 0.3 })[0]).toContain('At 30% loss');
  });

  it('lists the most harmful first: late votes, slow heartbeats, then split votes', () => {
    const harms = texts({ electionTimeoutMinMs: 20, electionTimeoutMaxMs: 50 });
    expect(harms.map((text) => /A vote takes|depose|expect split/.exec(text)?.[0])).toEqual([
      'A vote takes',
      'depose',
      'expect split',
    ]);
  });

  it('notes that an even cluster survives no more crashes than one node fewer', () => {
    expect(texts({ nodes: 4 })[0]).toBe('note: 4 nodes tolerate 1 crash, the same as 3.');
    expect(texts({ nodes: 2 })[0]).toBe('note: 2 nodes tolerate 0 crashes, the same as 1.');
  });

  it('is only a single-node note for a cluster of one', () => {
    expect(texts({ nodes: 1, heartbeatMs: 500, electionTimeoutMaxMs: 150 })).toEqual([
      'note: A single node is its own majority, so it becomes leader immediately.',
    ]);
  });
});

describe('the remark on what splits the votes', () => {
  const at = (ms, others = {}) => ({ ...paper, latency: { kind: 'fixed', ms } as const, ...others });
  const persist = { kind: 'fixed', ms: 12 };

  it('explains why localhost shows no split votes, from the measured round trip where there is one', () => {
    expect(splitCauseRemark(at(0), [], null)?.text).toBe(
      'Loopback takes about 0.05 ms: the network alone causes almost no split votes. Add latency or narrow the range.',
    );
    expect(splitCauseRemark(at(0), [], 0.24)?.text).toContain('Loopback takes about 0.12 ms');
  });

  it.each([
    [at(0.3, { persist }), ['disk'], 'The disk decides the split votes.'],
    [at(2, { persist }), ['disk'], 'The disk decides the split votes.'],
    [at(0.3), ['disk'], 'The assumed disk decides.'],
    [at(0.3, { persist }), ['network'], 'This latency splits few votes.'],
    [at(2, { persist }), ['disk', 'network'], 'Disk and network both split votes.'],
    [at(15), ['network'], undefined],
  ] as const)('names the disk only if it is a cause: %#', (settings, causes, brief) => {
    expect(splitCauseRemark(settings, causes, null)?.brief).toBe(brief);
  });
});

describe('the remark on late timers', () => {
  it.each([
    [29, 20, null],
    [null, 20, null],
    [
      117.3,
      20,
      'Timers are 117 ms late: 5 nodes are too many for this machine right now. Use fewer nodes or less load.',
    ],
    [117.3, 0, 'Timers are 117 ms late: 5 nodes are too many for this machine right now. Use fewer nodes.'],
  ])(
    'is as expected for %s ms late at %i commands per second and a 150 ms minimum timeout',
    (lateMs, clientLoadPerSecond, text) => {
      expect(latenessRemark({ ...paper, clientLoadPerSecond }, lateMs)?.text ?? null).toBe(text);
    },
  );
});
