import { fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { perform } from '../../src/lab/faults/actions';
import { setTimerResolution, timerResolution } from '../../src/node/timerResolution';
import { toLabSchema } from '../../src/shared/cluster/control/toLab';
import { folderForTest } from '../folders';
import { NODE_ENTRY, startCluster, until } from './support';
import { finishIn } from './terminal';

const ROOT = join(import.meta.dirname, '../..');
const SCENARIOS = join(ROOT, 'scenarios');
const IMITATION = new URL('imitateWindows.mjs', import.meta.url);

let folder: string;
const ownResolution = timerResolution();

beforeEach(() => {
  folder = folderForTest();
  if (process.platform !== 'win32') vi.stubEnv('NODE_OPTIONS', `--import ${IMITATION.href}`);
});

afterEach(() => {
  vi.unstubAllEnvs();
  setTimerResolution(ownResolution);
});

describe('with the behavior of Windows', () => {
  it('a node detects coarse timers regardless of the platform name', async () => {
    vi.stubEnv('IMITATE', 'timeouts,naps');
    const node = fork(NODE_ENTRY, { execArgv: [], serialization: 'advanced' });
    const message = toLabSchema.parse((await once(node, 'message'))[0]);
    node.kill();
    expect(message).toMatchObject({ type: 'ready', timers: { canNap: false } });
    expect(message.type === 'ready' && message.timers?.tickMs).toBeGreaterThan(10);
  });

  it('nodes compact their logs, and restart from them', async () => {
    const { cluster, dataFolder, events } = await startCluster({ nodes: 3, durability: 'os' });
    const leader = await until('a leader', () => cluster.members.leader);
    const put = () =>
      cluster.workload.send({ type: 'put', key: 'k', value: 'x'.repeat(7800) }, leader, () => undefined);
    for (let done = 0; done < 2500; done += 100) await Promise.all(Array.from({ length: 100 }, put));
    await until('a second compaction', () =>
      cluster.servers.every((id) => cluster.diskLogs.of(id).compactedIndex > 1500),
    );
    await put();
    expect(events.filter(({ text }) => text.includes('died'))).toEqual([]);

    for (const node of cluster.servers) await perform(cluster, { type: 'crash', node });
    await perform(cluster, { type: 'restartAll' });
    const next = await until('a leader', () => cluster.members.leader);
    expect(cluster.members.require(next).status.lastLogIndex).toBeGreaterThan(2500);
    expect(readdirSync(dataFolder).filter((name) => name.endsWith('.snapshot'))).toHaveLength(3);
  });

  // scenario.test.ts runs every scenario. These two depend on timers, signals and files.
  it.each(['random-timeouts.yaml', 'vote-survives-restart.yaml'])('scenario %s holds', async (file) => {
    const { code, out } = await finishIn(folder, 'scenario', join(SCENARIOS, file));
    expect(out).toMatch(/(\d+) of \1 steps went as expected/);
    expect(code).toBe(0);
  });

  it.each([
    ['--crash', 'kill'],
    ['--crash', 'pause'],
    ['--kind', 'leader-pause'],
  ])('measure %s %s stores its trials, and removes the logs of its nodes', async (...flags) => {
    const { code, out, err } = await finishIn(folder, 'measure', '--trials', '3', '--json', ...flags);
    expect(code, err).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ trials: 3 });
    const [run] = readdirSync(join(folder, 'runs'));
    expect(existsSync(join(folder, 'runs', run!, 'summary.json'))).toBe(true);
    expect(existsSync(join(folder, 'runs', run!, 'nodes'))).toBe(false);
  });
});
