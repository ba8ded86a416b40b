import { describe, expect, it } from 'vitest';
import type { SpuriousRate, Recommendation } from '../../../src/shared/predict/advice';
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

  it('takes a range for candidates and a leader, and refuses them for another system', async () => {
    const out = await asText('--nodes 3 --latency 15 --trials 200 --candidate-timeout 40-90 --leader 2');
    expect(out).toContain('candidates 40–90 ms · leader B');
    const { code, err } = await raftLab('predict --system etcd --persist 5');
    expect([code, err]).toEqual([2, expect.stringContaining('advise --for etcd --persist')]);
  });

  it('gives one rate of spurious elections for the current range', async () => {
    const { spurious, recommendation } = await asJson('--latency 40 --loss 5% --pre-vote --trials 100');
    expect(spurious.perDay).toBe(recommendation!.current.outlook.spurious.perDay);
  });

  it('stops simulating a range that elects no leader, and recommends one that does', async () => {
    const out = await asText('--nodes 3 --latency 160');
    expect(out).toContain('500 elections reached the time cap, so no more were simulated');
    expect(out).toMatch(/Recommended {2}350–\d{4} ms/);
  });

  it('prints theory with its assumptions, and simulated elections with their intervals', async () => {
    const out = await asText('--latency 15 --trials 5000 --persist 0');
    expect(out).toMatch(/Split votes per term +5\.2%\n/);
    expect(out).toMatch(/Downtime, ms +mean 213\.3 · at least 135\.0\n/);
    expect(out).toMatch(/Assumes +equal logs\n +the same latency for every message\n +no loss\n/);
    expect(out).toContain('5000 elections · ideal machine · seed 1');
    expect(out).toMatch(/First-term split rate +\d\.\d% +95% CI \d\.\d–\d\.\d% · \d+ of 5000/);
    expect(out).toMatch(/Downtime, ms +min +p50 +p90 +p95 +p99 +max +mean\n( +\d+\.\d){7}\n/);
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
      expect(out).toMatch(/Split votes per term +100%\n/);
      expect(out).toMatch(/Split-vote rate +100% .* 20 of 20\n/);
      expect(out).toContain('20 elections reached the time cap');
      expect(out).toContain(', timer jitter breaks the tie');
    }
  });

  it('notes that messages are instant without latency, and gives the loopback delay', async () => {
    expect(await asText('--trials 20')).toContain(
      'messages take no time in a simulation; on loopback they take about 0.05 ms (--latency 0.05)',
    );
    expect(await asText('--trials 20 --latency 1')).not.toContain('on loopback');
  });

  it('reports unknown values and capped elections if almost no election is won', async () => {
    const out = await asText('--election-timeout 150-150 --latency 10 --trials 20');
    expect(out).toMatch(/mean n\/a · at least 115\.0/);
    expect(out).toContain('20 elections reached the time cap');
  });

  it('explains why nothing is simulated if no leader lasts', async () => {
    const out = await asText('--heartbeat 5000 --trials 20');
    expect(out).toContain('No leader lasts until the scheduled crash');
    expect(out).not.toContain('Simulated');
  });
});
