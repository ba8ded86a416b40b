// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { SpuriousRate, Recommendation } from '../../../src/shared/predict/advice';
import { wrap } from '../../../src/shared/basics/characters';
import { raftLab } from './raftLab';

interface Predicted {
  readonly spurious: SpuriousRate;
  readonly recommendation: Recommendation | null;
  readonly theory: { readonly splitProbability: number | null; readonly assumptions: readonly string[] };
  readonly simulated: {
    readonly trials: number;
    readonly firstTermSplitRate: { readonly low: number; readonly high: number };
  } | null;
}

async function asText(flags: string): Promise<string> {
  const { code, out } = await raftLab(`predict ${flags}`);
  expect(code).toBe(0);
  return out;
}

async function asJson(flags: string): Promise<Predicted> {
  return JSON.parse(await asText(`${flags} --json`)) as Predicted;
}

describe('predict', () => {
  it.each([
    ['', 'heartbeat 500 ms (assumed) ·'],
    [' --heartbeat 500', 'heartbeat 500 ms ·'],
    [' --system etcd', 'heartbeat 100 ms ·'],
  ])('marks a heartbeat as assumed only if nothing sets it: "%s"', async (flags, words) => {
    const timeout = flags.includes('system') ? '1000' : '1000-2000';
    expect(await asText(`--trials 0 --election-timeout ${timeout}${flags}`)).toContain(words);
  });

  it('does not present RabbitMQ’s failover as that after a crash', async () => {
    expect(await asText('--system rabbitmq --trials 100')).toMatch(/^\s*Leader hang or partition /);
  });

  it.each([
    ['--persist 10', 0.1, 0.16],
    ['--timer-noise exponential:100', 0.01, 0.04],
  ])('simulates with %s as measure does', async (flags, low, high) => {
    const { simulated } = await asJson(`--latency 15 --trials 2000 ${flags}`);
    expect(simulated!.firstTermSplitRate.low).toBeGreaterThan(low);
    expect(simulated!.firstTermSplitRate.high).toBeLessThan(high);
  });

  it.each([
    ['', '--persist 1'],
    ['--durability memory', '--persist 0'],
  ])('assumes the write time of fast mode and the window: "%s" simulates as %s', async (flags, write) => {
    const simulate = async (more) =>
      (await asJson(`--nodes 3 --latency 1 --trials 500 ${more}`.trim())).simulated;
    expect(await simulate(flags)).toEqual(await simulate(write));
  });

  it('accepts PreVote and CheckQuorum for a system that is modelled with them', async () => {
    const flags = '--system hashicorp-raft --trials 300';
    expect(await asText(`${flags} --pre-vote --check-quorum`)).toBe(await asText(flags));
  });

  it.each([
    [
      'consul --no-pre-vote',
      'on by default. For a cluster without it, run raft-lab advise --for consul --present',
    ],
    ['rabbitmq --check-quorum', 'always off in the model of RabbitMQ'],
    ['consul --durability os', 'raft-lab advise --for consul --persist'],
    ['consul --clients 3', 'raft-lab measure --clients'],
  ])('refuses --system %s and names the alternative', async (flags, words) => {
    const { code, err } = await raftLab(`predict --system ${flags}`);
    expect(code).toBe(2);
    expect(err).toContain(words);
  });

  it('takes a range for candidates and a leader, and refuses them for another system', async () => {
    const out = await asText('--nodes 3 --latency 15 --trials 200 --candidate-timeout 40-90 --leader 2');
    expect(out).toContain('candidates 40–90 ms · leader B');
    const { code, err } = await raftLab('predict --system etcd --candidate-timeout 40-90');
    expect([code, err]).toEqual([2, expect.stringContaining('applies only to the built-in nodes')]);
  });

  it('takes another system’s disk, and names its slow syncs as a cause of elections', async () => {
    const usual = await asJson('--system etcd --trials 200');
    const slow = await asJson('--system etcd --trials 200 --persist 50+1%:3000');
    expect(slow.simulated.downtimeMs.p50).toBeGreaterThan(usual.simulated.downtimeMs.p50);
    expect(slow.spurious.perDay).toBeGreaterThan(usual.spurious.perDay + 1);
    expect(slow.spurious.basis.join(' ')).toContain(
      'Slow syncs on the leader, at 10 writes per second (assumed)',
    );
  });

  it('gives one rate of spurious elections for the current range', async () => {
    const { spurious, recommendation } = await asJson('--latency 40 --loss 5% --pre-vote --trials 100');
    expect(spurious.perDay).toBe(recommendation!.current.outlook.spurious.perDay);
  });

  it('stops simulating a range that elects no leader, and recommends one that does', async () => {
    const out = await asText('--nodes 3 --latency 160');
    expect(out).toContain('(500 crashes, seed 1; 500 reached the time cap)');
    expect(out).toMatch(/Recommended {2}400–\d{4} ms/);
  });

  it('leads with the recommendation, gives one figure per setting, and fits a terminal of 80 × 24', async () => {
    const out = await asText('--latency 15');
    const lines = out.split('\n');
    expect(lines[1]).toBe('Recommended  150–500 ms, heartbeat 75 ms (assumed)');
    expect(lines[2]).toContain('write 1 ms · PreVote off · CheckQuorum off');
    expect(lines.flatMap((line) => wrap(line, 79)).length).toBeLessThanOrEqual(24);
    expect(out).toMatch(
      /\nOn a bad day \(twice the latency, jitter, 10 ms writes\), 150–500 ms has [89]\.\d% split votes and a p99 downtime of 7\d\d ms\.\n/,
    );
    expect(out).not.toContain('Theory');
  });

  it.each(['', '--load 20', '--trials 500 --seed 7', '--down 1', '--timer-quantum 50'])(
    'reports the same figures for the current range twice in its JSON: "%s"',
    async (flags) => {
      const { simulated, recommendation, spurious } = JSON.parse(
        await asText(`--latency 15 --json ${flags}`.trim()),
      );
      expect(recommendation.current.outlook).toMatchObject({
        p50DowntimeMs: simulated.downtimeMs.p50,
        p99DowntimeMs: simulated.downtimeMs.p99,
        splitVotes: simulated.splitVoteRate.value,
        spurious: { perDay: spurious.perDay },
      });
      expect(simulated.clients?.downtimeMs.p50 > simulated.downtimeMs.p50).toBe(flags.includes('--load'));
    },
  );

  it.each([
    ['--nodes 7 --down 2 --latency 15', 0.33, 0.4],
    ['--nodes 3 --timer-quantum 75 --latency 15', 0.38, 0.45],
  ])('predicts the split votes of %s', async (flags, low, high) => {
    const { simulated } = await asJson(`${flags} --trials 5000`);
    expect(simulated!.firstTermSplitRate.low).toBeGreaterThan(low);
    expect(simulated!.firstTermSplitRate.high).toBeLessThan(high);
  });

  it('refuses nodes that are down if the rest cannot elect a leader', async () => {
    const { code, err } = await raftLab('predict --nodes 5 --down 2');
    expect([code, err]).toEqual([2, expect.stringMatching(/4 running nodes of 5/)]);
  });

  it('recommends a range that survives a stated stall with headroom', async () => {
    const { recommendation, spurious } = await asJson('--nodes 3 --latency 1 --stall 400 --trials 500');
    expect(spurious.perDay).toBeGreaterThan(24);
    expect(recommendation!.recommended.outlook.survivesPauseMs).toBeGreaterThanOrEqual(480);
  });

  it('tells a system’s split votes from its other lost terms', async () => {
    const { simulated } = JSON.parse(
      await asText('--system etcd --election-timeout 100 --heartbeat 10 --latency 55 --trials 2000 --json'),
    );
    expect(simulated.lostTermRate.value - simulated.splitVoteRate.value).toBeGreaterThan(0.01);
    expect(simulated.failedTerms.preempted).toBeGreaterThan(0);
    expect(await asText('--system etcd --trials 200')).toMatch(
      /Split-vote rate .*\n +Lost-term rate .*any cause/,
    );
  });

  it('prints theory with its assumptions if no elections are requested', async () => {
    const out = await asText('--latency 15 --trials 0');
    expect(out).toMatch(/Split votes per term +5\.9%\n/);
    expect(out).toMatch(/Downtime, ms +mean 214\.7 · at least 135\.0\n/);
    expect(out).toMatch(/Assumes +equal logs\n +the same latency for every message\n +no loss\n/);
  });

  it('prints both as JSON, and the simulation agrees with the theory', async () => {
    const { theory, simulated } = await asJson('--latency 15 --trials 5000 --persist 0');
    expect(theory.assumptions).toContain('equal logs');
    expect(simulated!.trials).toBe(5000);
    expect(simulated!.firstTermSplitRate.low).toBeLessThan(theory.splitProbability!);
    expect(simulated!.firstTermSplitRate.high).toBeGreaterThan(theory.splitProbability!);
  });

  it('reports the cost of the timeouts while no leader crashes, with its assumptions', async () => {
    const out = await asText('--election-timeout 50-100 --trials 0');
    expect(out).toMatch(/Without a crash\n +Spurious elections +8\.\d per day \(stalls assumed\)\n/);
    expect(out).toMatch(
      / Late or lost heartbeats, from the links’ delay and loss: none predicted\.\n +Stalls .*: 8\.\d per day\.\n/,
    );
    const { spurious } = await asJson('--election-timeout 50-100 --trials 0');
    expect(spurious.perDay).toBe(spurious.network + spurious.stalls);
    expect(spurious.perDay).toBeGreaterThan(1);
  });

  it('prints only theory when no elections are requested', async () => {
    expect((await asJson('--trials 0')).simulated).toBeNull();
  });

  it('predicts nothing if no candidate can win, and gives the same reason as measure', async () => {
    for (const nodes of ['1', '2']) {
      expect((await raftLab(`predict --nodes ${nodes} --trials 20`)).err).toMatch(/needs at least 3 nodes/);
    }
  });

  it('reports that equal timeouts always split, even without latency, and suggests a remedy', async () => {
    for (const latency of ['0', '1']) {
      const out = await asText(`--election-timeout 150-150 --latency ${latency} --trials 20`);
      expect(out).toMatch(/\(current\) +100% +n\/a +n\/a/);
      expect(out).toContain('20 reached the time cap');
      expect(out).toContain(', timer jitter breaks the tie');
    }
  });

  it('notes that messages are instant without latency, and gives the loopback delay', async () => {
    expect(await asText('--trials 20')).toContain(
      'Messages take no time in a simulation; on loopback they take about 0.05 ms (--latency 0.05)',
    );
    expect(await asText('--trials 20 --latency 1')).not.toContain('on loopback');
  });

  it('reports unknown values and capped elections if almost no election is won', async () => {
    const out = await asText('--election-timeout 150-150 --latency 10 --trials 20');
    expect(await asText('--election-timeout 150-150 --latency 10 --trials 0')).toMatch(
      /mean n\/a · at least 115\.0/,
    );
    expect(out).toContain('20 reached the time cap');
  });

  it('explains why nothing is simulated if no leader lasts', async () => {
    const out = await asText('--heartbeat 5000 --trials 20');
    expect(out).toContain('No leader lasts until the scheduled crash');
    expect(out).not.toContain('Simulated');
  });
});
