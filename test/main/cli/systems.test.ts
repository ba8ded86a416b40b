import { expect, it } from 'vitest';
import { planCells, planNewSweep } from '../../../src/lab/sweep/plan';
import { raftLab, sweepIn } from './raftLab';

it('the steps of a change to OVSDB are for a shell on the leader, not for every server', async () => {
  const { out } = await raftLab('advise --for ovsdb --stall 3000 --stalls-per-day 20');
  expect(out).toMatch(/for a shell on the leader\n {2}Step 1 of \d:\n/);
  expect(out).toMatch(/Step 2 of \d, once step 1 is in effect on every server:\n/);
  expect(out).toContain('One command on the leader updates all servers.');
});

it('advice for a system names the write time, PreVote and CheckQuorum below its verdict', async () => {
  const { out } = await raftLab('advise --for etcd --present pre-vote=false --persist 2');
  expect(out.split('\n')[2]).toMatch(/ · write 2 ms · PreVote off · CheckQuorum on$/);
});

it('predict uses a system’s own keys and rules: etcd without PreVote loses terms without any delay', async () => {
  const { out } = await raftLab(
    'predict --system etcd --election-timeout 500 --heartbeat 50 --no-pre-vote --trials 5000',
  );
  expect(out).toContain(
    'election-timeout 500 ms, heartbeat-interval 50 ms, no pre-vote, with etcd’s election behaviour',
  );
  expect(Number(/Split-vote rate +([\d.]+)%/.exec(out)?.[1]) / 100).toBeCloseTo(0.1, 1);
});

it.each([
  ['predict --election-timeout 500', '--election-timeout must be'],
  ['measure --system nats --election-timeout 500', '--election-timeout: NATS has no setting for this.'],
  ['measure --system etcd --election-timeout 500-700', 'It would be 500-900, not 500-700.'],
  ['measure --system ovsdb --pre-vote', '--pre-vote: OVSDB has no setting for PreVote.'],
  ['measure --system ovsdb --latency 50', 'use a load of at most 8 per second, not 10.'],
])('a setting that the chosen system does not support is refused immediately: %s', async (line, why) => {
  const { code, err } = await raftLab(line);
  expect(err).toContain(why);
  expect(code).toBe(2);
});

it.each([
  ['--system nats --vary heartbeat=100,200', 'cannot be varied: NATS has no setting for this.'],
  ['--system ovsdb --vary latency=1,50', 'use a load of at most 8'],
])('a sweep with %s does not begin, and a stored one still opens', (line, why) => {
  expect(() => planNewSweep(sweepIn(line))).toThrow(why);
  expect(planCells(sweepIn(line))).toHaveLength(2);
});
