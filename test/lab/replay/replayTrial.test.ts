import { describe, expect, it } from 'vitest';
import { replayTrial } from '../../../src/lab/replay/replayTrial';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { simulated } from '../simulation/experiments';

describe('the trace of a simulated trial', () => {
  it('matches the same trial in the full run', () => {
    const experiment = simulated({}, { loss: 0.1 });
    const all = Array.from(simulateTrials({ experiment, runId: 'a-run' }), ({ trial }) => trial);
    const { record, runId } = replayTrial({ experiment, runId: 'a-run' }, 17);
    expect(record).toEqual(all[17]);
    expect(runId).toBe('a-run');
  });

  it('of a leader crash has the heartbeat, crash, vote requests, votes and new leader’s heartbeat', () => {
    const trace = replayTrial({ experiment: simulated({}) }, 0);
    expect(trace.startsWith).toEqual({ leader: 1, term: 1 });
    expect(trace.disturbances).toEqual([
      { atMs: trace.record.crashMs, node: 1, text: 'crash A', effect: 'down' },
    ]);
    const kinds = trace.messages.map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind === 'heartbeat')).toHaveLength(4);
    expect(kinds.filter((kind) => kind === 'requestVote')).toHaveLength(4);
    expect(kinds.filter((kind) => kind === 'voteGranted')).toHaveLength(3);
    for (const { sentMs, arrivedMs, to } of trace.messages) {
      expect(arrivedMs).toBe(to === 1 ? null : sentMs + 5);
    }
    const elected = trace.facts.find(({ fact }) => fact.type === 'roleChanged' && fact.role === 'leader');
    expect(elected).toMatchObject({ atMs: trace.record.electedMs, node: trace.record.newLeader });
  });

  it('shows the messages that a paused server reads when it resumes', () => {
    const trace = replayTrial({ experiment: simulated({ kind: 'leader-pause', outageMs: 400 }) }, 3);
    const resumedMs = trace.record.crashMs + 400;
    expect(trace.disturbances[0]).toMatchObject({ effect: 'paused', text: 'pause A', node: 1 });
    const asked = trace.messages.find(({ kind, to }) => kind === 'requestVote' && to === 1);
    expect(asked?.arrivedMs).toBe(resumedMs);
  });

  it('marks lost messages as never arriving', () => {
    const { messages } = replayTrial({ experiment: simulated({ kind: 'steady' }, { loss: 0.3 }) }, 0);
    const lost = messages.filter(({ arrivedMs }) => arrivedMs === null).length / messages.length;
    expect(lost).toBeGreaterThan(0.2);
    expect(lost).toBeLessThan(0.4);
  });
});
