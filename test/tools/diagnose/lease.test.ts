import { expect, it } from 'vitest';
import { remedyFor } from '../../../src/tools/diagnose/remedy/remedy';
import { findingsOf } from './incidents';

const log = (logger: string) =>
  [
    '2026-02-09T11:26:30.307Z [INFO]  snapshot: creating new snapshot: path=x',
    `2026-02-09T11:26:41.307Z [WARN]  ${logger}: failed to contact: server-id=b time=2.512s`,
    `2026-02-09T11:26:41.307Z [WARN]  ${logger}: failed to contact quorum of nodes, stepping down`,
  ].join('\n');

it('a logged lease shows the multiplier of Consul', async () => {
  expect((await findingsOf({ 'a.log': log('agent.server.raft') })).settings.multiplier).toBe(5);
});

it('a logged lease of the library is only a lower bound on its timeouts', async () => {
  const findings = await findingsOf({ 'a.log': log('raft') });
  expect(findings.settings).toEqual({ evidence: [], leaseMs: 2500, timeoutAtLeastMs: 2500 });
  expect(remedyFor(findings, []).current).toMatchObject({
    source: 'assumed',
    setting: { inShort: expect.stringContaining('LeaderLeaseTimeout 2500 ms') },
  });
});
