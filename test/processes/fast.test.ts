import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'csv-parse/sync';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Cluster } from '../../src/lab/cluster/cluster';
import { runOnNewClusters } from '../../src/lab/processes/runOnNewClusters';
import { loadTrials } from '../../src/lab/runs/library';
import { Backlog } from '../../src/lab/spawn/backlog';
import type { Spawner } from '../../src/lab/spawn/spawner';
import { parseExperiment } from '../../src/shared/sweep/experimentFile';
import { verdictOn } from '../../src/shared/results/target';
import type { TrialRecord } from '../../src/shared/results/trialRecord';
import { folderForTest } from '../folders';
import { isAlive, spawner, until } from './support';
import { finishIn, startIn } from './terminal';
import { withWarmHosts } from '../../src/lab/spawn/warmHosts';
import { BoundedMean } from '../../src/lab/statistics/boundedMean';
import { needs } from '../needs';

type Row = Record<string, string>;

let folder: string;

beforeEach(() => {
  folder = folderForTest();
});
afterEach(() => {
  vi.unstubAllEnvs();
});

const rowsOf = async (...path: string[]) =>
  parse<Row>(await readFile(join(...path), 'utf8'), { columns: true });

/** Runs an experiment file in fast mode. @param beforeCrash called with the trials so far, before a host is told to drop a leader */
async function runFast(
  text: string,
  beforeCrash: (trials: TrialRecord[], hostPid: number) => void = () => undefined,
  timeLimitMs?: number,
  signal = new AbortController().signal,
) {
  const pids: number[] = [];
  const hostsOnly: Spawner = {
    fork: () => {
      throw new Error('a fast run forks no process for a single node');
    },
    forkHost: (name) => {
      const host = spawner.forkHost!(name);
      pids.push(host.pid);
      const send = host.send.bind(host);
      host.send = (batch) => {
        if (batch.some((message) => message.type === 'drop' && message.plan)) beforeCrash(trials, host.pid);
        send(batch);
      };
      return host;
    },
  };
  const trials: TrialRecord[] = [];
  const events: string[] = [];
  const clusters: Cluster[] = [];
  const summary = await runOnNewClusters({
    experiment: parseExperiment(`fast: true\n${text}`, 'test.yaml'),
    spawner: hostsOnly,
    runsFolder: folder,
    version: '0.0.0',
    until: { timeLimitMs },
    signal,
    onEvent: (event) => events.push(event.text),
    onProgress: ({ newTrials }) => trials.push(...newTrials),
    onCluster: (cluster) => clusters.push(cluster),
  });
  expect(clusters.every(({ isStopped }) => isStopped)).toBe(true);
  expect(summary.safety?.violations).toEqual([]);
  expect(pids.filter(isAlive)).toEqual([]);
  return { summary, trials, events, pids, clusters };
}

it('measure --fast stops at its precision, reports its crash mode, and matches its CSV', async () => {
  const words = ['measure', '--fast', '--latency', '15', '--precision', '5%', '--json', '--out', 'runs'];
  const { code, out, err } = await finishIn(folder, ...words);
  expect(code, err).toBe(0);
  const result = JSON.parse(out) as {
    trials: number;
    seed: number;
    runFolder: string;
    splitVoteRate: { value: number; low: number; high: number };
    addedDelay: { meanMs: number };
  };
  const rows = await rowsOf(result.runFolder, 'trials.csv');
  expect(result).toMatchObject({
    fast: true,
    crash: 'drop',
    durability: 'os',
    persist: '1',
    trials: rows.length,
  });
  expect(result.splitVoteRate.value).toBeCloseTo(
    rows.filter((row) => row['split_terms'] !== '0').length / rows.length,
    9,
  );
  expect(result.splitVoteRate.high - result.splitVoteRate.low).toBeLessThanOrEqual(0.1);
  expect(new Set(rows.map((row) => `${row['crash_mode']} ${row['seed']}`))).toEqual(
    new Set([`drop ${result.seed}`]),
  );
  const addedMs = rows.map((row) => Number(row['added_delay_ms']));
  const mean = new BoundedMean();
  for (const ms of addedMs) mean.add(ms);
  expect(result.addedDelay.meanMs).toBeCloseTo(mean.meanMs!, 1);
  expect(rows[0]).toMatchObject({ durability: 'os', conditions: 'disk 1 ms (assumed)' });
  // A request and a vote take 15 ms each, and each follows a write of 1 ms.
  const direct = rows.filter((row) => row['terms_used'] === '1' && row['clean'] === 'true');
  expect(direct).not.toEqual([]);
  for (const row of direct)
    expect(Number(row['elected_ms']) - Number(row['detected_ms'])).toBeGreaterThan(31.99);
  expect(await readdir(result.runFolder)).not.toContain('nodes');
});

it('fast mode runs under a partition with clients, in one process per node', async () => {
  const cuts = [1, 2, 3, 4].flatMap((id) => [
    `{ from: 5, to: ${id}, cut: true }`,
    `{ from: ${id}, to: 5, cut: true }`,
  ]);
  const { trials, pids } = await runFast(
    `trials: 20\ncluster: { latency: 10, clientLoadPerSecond: 20 }\nconditions: { links: [${cuts.join()}] }`,
  );
  expect(pids).toHaveLength(5);
  expect(trials).toHaveLength(20);
  for (const trial of trials) {
    expect(trial).toMatchObject({ alive: 3, outcome: 'recovered' });
    expect(trial.newLeader).not.toBe(5);
    expect(trial.clientDowntimeMs).toBeGreaterThan(100);
  }
});

it('fast mode follows a fault schedule: a paused majority elects no leader until it resumes', async () => {
  const { trials } = await runFast(`trials: 8
# The timeouts leave a busy lab a second to deliver the pause.
cluster: { nodes: 3, latency: 10, electionTimeout: 1200-1600, heartbeatMs: 75 }
conditions:
  leader: 1
  timeline:
    - { atMs: 0, action: { type: pause, node: 2 } }
    - { atMs: 2500, action: { type: resume, node: 2 } }`);
  expect(trials).toHaveLength(8);
  for (const trial of trials) expect(trial.downtimeMs).toBeGreaterThan(2450);
});

it('slowed clocks keep every time of a trial, its faults and its load in the cluster’s own time', async () => {
  const startedMs = performance.now();
  const { trials } = await runFast(`trials: 8
stretch: 8
cluster: { nodes: 3, latency: 1, clientLoadPerSecond: 50 }
conditions:
  leader: 1
  timeline:
    - { atMs: 0, action: { type: pause, node: 2 } }
    - { atMs: 400, action: { type: resume, node: 2 } }`);
  const realMs = performance.now() - startedMs;
  expect(trials).toHaveLength(8);
  for (const { recoveredMs, clientDowntimeMs, downtimeMs } of trials) {
    expect(recoveredMs).toBeGreaterThan(downtimeMs!);
    expect(recoveredMs).toBeLessThan(realMs / 8);
    expect(clientDowntimeMs).toBeLessThan(realMs / 8);
  }
  const medianOf = (key) => trials.map((trial) => trial[key]).sort((a, b) => a - b)[4];
  for (const key of ['downtimeMs', 'clientDowntimeMs']) {
    expect(medianOf(key)).toBeGreaterThan(400);
    expect(medianOf(key)).toBeLessThan(1500);
  }
});

it.each([
  [[], 5],
  [['--no-stretch'], 1],
])('measure --fast %j on a LAN reports and stores the factor %d', async (flags, stretch) => {
  const words = ['measure', '--fast', '--nodes', '3', '--latency', '0.3', '--trials', '20', '--out', 'runs'];
  const { code, out, err } = await finishIn(folder, ...words, '--json', ...flags);
  expect(code, err).toBe(0);
  const result = JSON.parse(out);
  const stored = JSON.parse(await readFile(join(result.runFolder, 'experiment.json'), 'utf8'));
  expect([result.stretch, stored.experiment.stretch]).toEqual([stretch, stretch]);
  // A crash comes up to 75 ms after the heartbeat that starts the timeouts of 150–300 ms.
  expect(result.downtimeMs.min).toBeGreaterThan(75);
  expect(result.downtimeMs.p50).toBeLessThan(300);
});

it('a crash at the very moment of the synchronised heartbeat follows the heartbeat', async () => {
  const { trials } = await runFast('trials: 30\ncluster: { latency: 15 }\nconditions: { crashOffset: 0 }');
  expect(trials).toHaveLength(30);
  // The heartbeat, the shortest timeout, a request, a vote and the new leader's heartbeat.
  for (const { downtimeMs } of trials) expect(downtimeMs).toBeGreaterThan(150 + 4 * 15);
});

it('fast mode offers each of its clusters to a window for display', async () => {
  const { clusters } = await runFast('trials: 2');
  expect(Math.max(...clusters.map((cluster) => cluster.snapshot().term))).toBeGreaterThan(1);
});

it('the death of a host loses no trial', async () => {
  // Between two trials, a death interrupts nothing if a busy machine runs a single cluster.
  const { summary, events, pids } = await runFast(
    'trials: 80\ncluster: { latency: 15 }',
    midway((pid) => process.kill(pid, 'SIGKILL')),
  );
  expect(events).toContainEqual(expect.stringMatching(/process that hosts node [A-E] died/));
  expect(pids).toHaveLength(6);
  expect(summary.startedOver).toBeGreaterThan(0);
  const [runId = ''] = await readdir(folder);
  const numbers = (await loadTrials(folder, runId)).map(({ trial }) => trial);
  expect(numbers.sort((a, b) => a - b)).toEqual([...Array(80).keys()]);
});

/**
 * Calls `action` with the pid of a host, once, when ten trials have finished or at the 30th batch of crashes. With many
 * clusters, the tenth trial may be reported only after the last crash.
 */
function midway(action: (pid: number) => void) {
  let isDone = false;
  let batches = 0;
  return (trials: TrialRecord[], pid: number) => {
    batches += 1;
    if (isDone || (trials.length < 10 && batches < 30)) return;
    isDone = true;
    action(pid);
  };
}

it.each([30_000, 2500])(
  'a host that stalls for 3 s decides no trial with a cap of %d ms',
  needs('POSIX'),
  async (capMs) => {
    const { summary, trials, events } = await runFast(
      `trials: 60\ntrialCapMs: ${capMs}\ncluster: { nodes: 3, electionTimeout: 150-450, latency: 15 }`,
      midway((pid) => {
        process.kill(pid, 'SIGSTOP');
        setTimeout(() => process.kill(pid, 'SIGCONT'), 3000);
      }),
    );
    expect(events).toContainEqual(expect.stringMatching(/hosts node [A-C] stalled for/));
    expect(summary).toMatchObject({ trials: 60, capped: 0 });
    expect(Math.max(...summary.machine!.voteDelaySpreadMs!)).toBeLessThan(500);
    expect(summary.startedOver).toBeGreaterThan(0);
    expect(Math.max(...trials.map(({ downtimeMs }) => downtimeMs!))).toBeLessThan(2500);
  },
);

async function stopBriefly(pid: number): Promise<void> {
  for (let stops = 0; stops < 4 && isAlive(pid); stops += 1) {
    process.kill(pid, 'SIGSTOP');
    await sleep(250);
    if (isAlive(pid)) process.kill(pid, 'SIGCONT');
    await sleep(150);
  }
}

it('a host that falls behind without reporting a stall decides no trial', needs('POSIX'), async () => {
  const { summary, trials } = await runFast(
    'trials: 120\ncluster: { latency: 15 }',
    midway((pid) => void stopBriefly(pid)),
  );
  expect(summary.startedOver).toBeGreaterThan(0);
  // A busy machine can use up a trial's three retries.
  const short = trials.filter(({ downtimeMs, startedOver }) => downtimeMs! < 1000 && startedOver! < 3);
  expect(short.filter(({ maxTimerLateMs }) => maxTimerLateMs > 100)).toEqual([]);
});

it(
  'a host that stays stopped is replaced, and every cluster keeps all its nodes',
  needs('POSIX'),
  async () => {
    const { trials, events, pids } = await runFast(
      'trials: 60\ncluster: { latency: 15 }',
      midway((pid) => process.kill(pid, 'SIGSTOP')),
    );
    expect(events).toContainEqual(expect.stringMatching(/hosts node [A-E] stopped responding/));
    expect(pids).toHaveLength(6);
    expect(trials).toMatchObject(Array(60).fill({ alive: 4, outcome: 'recovered' }));
  },
);

it('a run can be interrupted while a host is stopped', needs('POSIX'), async () => {
  const interrupt = new AbortController();
  const stopBoth = midway((pid) => {
    process.kill(pid, 'SIGSTOP');
    interrupt.abort();
  });
  const { summary } = await runFast(
    'trials: 5000\ncluster: { latency: 15 }',
    stopBoth,
    undefined,
    interrupt.signal,
  );
  expect(summary.trials).toBeLessThan(5000);
});

it('a fault that a stalled lab makes late contaminates its trial', async () => {
  const block = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 800);
  const { trials } = await runFast(
    'trials: 1\ncluster: { latency: 15 }\nconditions: { timeline: [{ atMs: 50, action: { type: isolate, node: 1 } }] }',
    () => void setImmediate(block),
  );
  expect(trials).toMatchObject([{ clean: false }]);
  expect(trials[0]!.maxTimerLateMs).toBeGreaterThan(200);
});

it('a slow flush changes nothing by default, and is named as the cause with --durability fsync', async () => {
  vi.stubEnv('FLUSH_MS', '40');
  vi.stubEnv(
    'NODE_OPTIONS',
    `--import ${new URL('../fixtures/measure/slow-flush.mjs', import.meta.url).href}`,
  );
  const measure = async (...more: string[]) => {
    const words = ['measure', '--fast', '--latency', '15', '--trials', '2', '--json', '--out', 'runs'];
    const { out, err } = await finishIn(folder, ...words, ...more);
    const { machine } = JSON.parse(await readFile(join(JSON.parse(out).runFolder, 'summary.json'), 'utf8'));
    return { err, writeMs: machine.persistMs };
  };
  const [charged, flushed] = [await measure(), await measure('--durability', 'fsync')];
  expect(charged.writeMs).toBeLessThan(20);
  expect(charged.err).not.toMatch(/too narrow/);
  expect(flushed.writeMs).toBeGreaterThan(20);
  expect(flushed.err).toMatch(/The disk is the cause.*Leave out --durability fsync/);
});

it('warm hosts serve runs with other settings, and one that died meanwhile is replaced', async () => {
  const forkHost = vi.fn((name: string) => spawner.forkHost!(name));
  const warm = withWarmHosts({ ...spawner, forkHost });
  const pids = () => forkHost.mock.results.map(({ value }) => value.pid);
  const forksAfter = async (cluster: string) => {
    const summary = await runOnNewClusters({
      experiment: parseExperiment(`fast: true\ntrials: 6\ncluster: { ${cluster} }`, 'test.yaml'),
      spawner: warm,
      runsFolder: folder,
      version: '0.0.0',
      signal: new AbortController().signal,
      onProgress: () => undefined,
    });
    expect(summary).toMatchObject({ trials: 6, capped: 0, safety: { violations: [] } });
    return pids().length;
  };
  try {
    expect([await forksAfter('nodes: 3, latency: 15'), await forksAfter('nodes: 4, latency: 2')]).toEqual([
      3, 4,
    ]);
    process.kill(pids()[0], 'SIGKILL');
    expect(await forksAfter('nodes: 3')).toBe(5);
  } finally {
    await warm.close();
  }
  expect(pids().filter(isAlive)).toEqual([]);
});

it('measure --fast --target ends with a verdict that holds for all saved trials', async () => {
  const words = ['measure', '--fast', '--latency', '15', '--target', '50%', '--json', '--out', 'runs'];
  const { code, out, err } = await finishIn(folder, ...words);
  expect(code, err).toBe(0);
  const { target, runFolder } = JSON.parse(out);
  const rows = await rowsOf(runFolder, 'trials.csv');
  const successes = rows.filter((row) => row['split_terms'] !== '0').length;
  expect([target.verdict, verdictOn({ successes, n: rows.length }, 0.5)]).toEqual(['met', 'met']);
  expect(rows.length).toBeLessThan(1000);
});

it('a time limit ends a run that has not reached its precision', async () => {
  const { summary } = await runFast(
    'precision: { halfWidth: 0.001 }\ncluster: { latency: 15 }',
    undefined,
    5000,
  );
  expect(summary.trials).toBeGreaterThan(0);
  expect(summary.trials).toBeLessThan(20_000);
});

it('the governor sees the load that real hosts put on the lab', async () => {
  const takeShare = vi.spyOn(Backlog.prototype, 'takeShare');
  onTestFinished(() => {
    takeShare.mockRestore();
  });
  await runFast('trials: 30\ncluster: { nodes: 3, latency: 15 }');
  expect(takeShare.mock.results[0].value).toBeGreaterThan(0);
});

it('a range that is too narrow is reported before the first trial', async () => {
  const { events } = await runFast('trials: 3\ncluster: { electionTimeout: 150-155, latency: 0.5 }');
  expect(events[0]).toMatch(/^150–155 ms is too narrow for this machine/);
});

it(
  'a fast sweep whose lab is killed leaves no process, and resumes as a fast sweep',
  needs('POSIX', 'Linux'),
  async () => {
    await writeFile(
      join(folder, 'sweep.yaml'),
      'axes: [{ parameter: latency, values: "10,15" }]\nstop: { trials: 60 }\nbase: {}',
    );
    const { child, err, ended } = startIn(folder, 'sweep', 'sweep.yaml', '--fast', '--out', 'sweeps');
    await until('some trials are done', () => /\d+\/120/.test(err()));
    const children = await readFile(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8');
    const pids = children.trim().split(' ').map(Number);
    expect(pids.length).toBeGreaterThanOrEqual(5);
    child.kill('SIGKILL');
    await ended;
    await until('all hosts are gone', () => !pids.some(isAlive));

    const [sweepId = ''] = await readdir(join(folder, 'sweeps'));
    const resumed = await finishIn(folder, 'sweep', '--resume', join('sweeps', sweepId));
    expect(resumed.code, resumed.err).toBe(0);
    expect(resumed.err).toMatch(/Fast mode: .*dropped/);
    const cells = await rowsOf(folder, 'sweeps', sweepId, 'cells.csv');
    expect(cells).toMatchObject(
      [10, 15].map((ms) => ({ latency: `${ms}`, trials: '60', crash_mode: 'drop' })),
    );
    for (const cell of cells)
      expect(cell).toMatchObject({ durability: 'os', added_delay_ms: expect.stringMatching(/^\d/) });
  },
);

it(
  'without fast mode, a trial that a stopped node takes to its cap is not clean',
  needs('POSIX'),
  async () => {
    const nodes = new Map<number, number>();
    const stopping: Spawner = {
      fork: (name, id) => {
        const node = spawner.fork(name, id);
        if (!nodes.has(id)) nodes.set(id, node.pid);
        const kill = node.kill.bind(node);
        node.kill = (signal) => {
          const follower = nodes.get((id % 3) + 1);
          if (follower !== undefined) process.kill(follower, 'SIGSTOP');
          nodes.clear();
          kill(signal);
        };
        return node;
      },
    };
    const summary = await runOnNewClusters({
      experiment: parseExperiment(
        'trials: 1\ntrialCapMs: 1700\ncluster: { nodes: 3, latency: 15, electionTimeout: 1200-1600, heartbeatMs: 75 }',
        'test.yaml',
      ),
      spawner: stopping,
      runsFolder: folder,
      version: '0.0.0',
      signal: new AbortController().signal,
      onProgress: () => undefined,
    });
    expect(summary).toMatchObject({ trials: 1, capped: 1, clean: 0 });
  },
);
