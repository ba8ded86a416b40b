import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { median } from 'simple-statistics';
import { listRuns } from '../src/lab/runs/library';
import { openRun } from '../src/lab/runs/openRun';
import { MEASURED_LATENCY_MS, timesInWindow } from './answersInWindow';
import type { Times } from './againstBaseline';
import { usageOf } from './commandCost';
import { atMost, type Figure } from './figure';
import { ROOT } from './lab';
import { measureCommand } from './measureCommand';
import { timeMs } from './onLive';
import { storeCopies } from './storedRuns';

const NODES = [3, 25];
const STORED_RUNS = [10, 5000];
/** One round per latency. Each is a new cluster, and one that the stored runs have. */
const LATENCIES_MS = [17, 21, 25];
const LIMIT_S = 0.5;

/** Times each answer in the desktop app and on the command line, for small and large clusters and runs folders. */
export async function answers(): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const figures: Figure[] = [];
    for (const nodes of NODES) {
      const measured = join(folder, `measured-${nodes}`);
      const flags = `--fast --nodes ${nodes} --latency ${MEASURED_LATENCY_MS} --load 2 --trials 500`;
      await measureCommand(ROOT, flags, measured);
      const run = await openRun(measured, (await listRuns(measured))[0]?.runId ?? '');
      const calculated = await inRounds((latencyMs) => calculatingCommands(folder, nodes, latencyMs));
      figures.push(...medians(`command, ${nodes} nodes`, calculated));
      for (const count of STORED_RUNS) {
        const profile = join(folder, `${nodes}-${count}`);
        await storeCopies(run, join(profile, 'runs'), count);
        const where = `${nodes} nodes, ${count} runs`;
        figures.push(
          ...medians(`command, ${where}`, await inRounds(() => readingCommands(profile))),
          ...medians(`window, ${where}`, await timesInWindow(profile, nodes, LATENCIES_MS)),
        );
      }
    }
    return figures;
  } finally {
    await rm(folder, { recursive: true, maxRetries: 10 });
  }
}

async function inRounds(round: (latencyMs: number) => Promise<Times>): Promise<Times[]> {
  const rounds: Times[] = [];
  for (const latencyMs of LATENCIES_MS) rounds.push(await round(latencyMs));
  return rounds;
}

function medians(where: string, rounds: readonly Times[]): Figure[] {
  return Object.keys(rounds[0] ?? {}).map((name) =>
    atMost(`${where}: ${name}`, median(rounds.map((times) => times[name] ?? NaN)) / 1000, LIMIT_S, 's'),
  );
}

async function timesOf(commands: Readonly<Record<string, readonly string[]>>): Promise<Times> {
  const times: Record<string, number> = {};
  for (const [name, words] of Object.entries(commands))
    times[name] = await timeMs(() => usageOf(ROOT, words));
  return times;
}

async function calculatingCommands(folder: string, nodes: number, latencyMs: number): Promise<Times> {
  const cluster = ['--nodes', String(nodes), '--latency', String(latencyMs)];
  const configuration = join(folder, 'etcd.yaml');
  await writeFile(configuration, 'heartbeat-interval: 100\nelection-timeout: 1000\n');
  const designs = ['--vary', 'pre-vote=off,on', '--vary', 'check-quorum=off,on'];
  const simulated = ['--engine', 'simulation', '--out', join(folder, 'sweeps')];
  return await timesOf({
    verdict: ['predict', ...cluster],
    goal: ['predict', ...cluster, '--election-timeout', '1000-2000', '--goal-p99', '900'],
    failures: ['sweep', ...cluster, ...simulated, '--vary', 'failure=all', ...designs],
    'advice for etcd': ['advise', '--for', 'etcd', '--present', configuration, ...cluster],
  });
}

async function readingCommands(profile: string): Promise<Times> {
  const runs = join(profile, 'runs');
  const ofLive = (await listRuns(runs)).filter((_, at) => at % 2 === 0);
  const [first = '', second = ''] = ofLive.map(({ runId }) => join(runs, runId));
  const csv = join(profile, 'compact.csv');
  const imported = await mkdtemp(join(profile, 'imported-'));
  return await timesOf({
    'search of runs': ['runs', 'no PreVote', '--runs', runs],
    comparison: ['compare', first, second],
    'compact CSV': ['report', first, '--csv', 'compact', '--out', csv],
    import: ['import', csv, '--runs', imported],
  });
}
