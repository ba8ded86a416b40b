import { expect, it, vi } from 'vitest';
import { LatenessWatch } from '../../../src/lab/systems/latenessWatch';
import { MemberNetwork } from '../../../src/lab/systems/memberNetwork';
import { MemberReports } from '../../../src/lab/systems/memberReports';
import { monotonicMs } from '../../../src/shared/basics/time';
import type { Telemetry } from '../../../src/shared/cluster/control/toLab';
import type { LinkRule } from '../../../src/shared/cluster/control/toNode';
import type { Fact } from '../../../src/shared/cluster/facts';

vi.mock(import('../../../src/shared/basics/time'), { spy: true });

const SERVERS = [1, 2, 3];
const HEARTBEAT_MS = 1000;

/** Member 2, 50 ms behind member 1. `logs` returns what it reports of a line of its log. */
function member(link: Partial<LinkRule> = {}) {
  const clock = vi.mocked(monotonicMs).mockReturnValue(0);
  const network = new MemberNetwork(1, () => undefined);
  network.links.schedule(1, [
    { to: 2, cut: false, loss: 0, lossBursts: null, duplicate: 0, delay: { kind: 'fixed', ms: 50 }, ...link },
  ]);
  const told: Telemetry[] = [];
  const reports = new MemberReports({
    id: 2,
    servers: SERVERS,
    currentTerm: 3,
    network,
    lateness: new LatenessWatch(),
    tell: (telemetry) => told.push(telemetry),
  });
  const logs = (atMs: number, ...facts: Fact[]): Telemetry => {
    clock.mockReturnValue(atMs);
    reports.report({ wallMs: atMs, facts }, atMs, HEARTBEAT_MS);
    return told.at(-1)!;
  };
  return { network, logs };
}

it('a newly started member follows its leader only after a catch-up time and one more heartbeat', () => {
  const { logs } = member();
  logs(0, { type: 'leaderRecognised', leader: 1, term: 4 });
  expect(logs(HEARTBEAT_MS + 500).status?.leader).toBeNull();
  expect(logs(2 * HEARTBEAT_MS).status?.leader).toBe(1);
});

it.each<Partial<LinkRule>>([{}, { loss: 0.9 }, { delay: { kind: 'uniform', minMs: 10, maxMs: 90 } }])(
  'a vote is due after its link’s delay, so only the rest counts as machine delay: %j',
  (link) => {
    const { network, logs } = member(link);
    const stands: Fact = { type: 'roleChanged', role: 'candidate', term: 4, reason: 'electionTimeout' };
    network.votesCompletedBy(1, stands, 0, SERVERS);
    const dueMs = network.links.holdMs(1, 2);
    const handledMs = dueMs + 3;
    const answer = { candidate: 1, term: 4, preVote: false, granted: true, reason: 'granted' } as const;
    expect(logs(handledMs, { type: 'voteAnswered', ...answer }).samples.votes).toEqual([
      { dueMs, handledMs },
    ]);
  },
);
