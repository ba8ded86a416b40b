import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { packRequests } from '../../src/node/clientMessages';
import { PreciseClock } from '../../src/node/clock';
import { InstanceClock } from '../../src/node/hosting/instanceClock';
import { SharedSocket } from '../../src/node/hosting/sharedSocket';
import { encodeCommand } from '../../src/node/kv/command';
import { RaftNode } from '../../src/node/node';
import { snapshotPath } from '../../src/node/storage/paths';
import { DEFAULT_SETTINGS, timingOf } from '../../src/shared/cluster/settings';
import { NO_DELAY } from '../../src/shared/delays/distribution';
import { folderForTest } from '../folders';

/** Starts the only node of a cluster in this process, and has it commit a command that is worth compacting. */
async function loneLeader(isHosted) {
  const folder = folderForTest();
  const walPath = join(folder, 'node.wal');
  const real = new PreciseClock();
  const clock = isHosted ? new InstanceClock(real, 10) : real;
  const udp = { port: 1, send: () => undefined, close: () => Promise.resolve() };
  const shared = isHosted ? await SharedSocket.open(real, () => Promise.resolve(udp)) : undefined;
  const sent: { type: string; reason?: unknown; status?: { commitIndex: number } }[] = [];
  const node = new RaftNode(
    {
      id: 1,
      servers: [1],
      clusterId: 1,
      key: '00'.repeat(32),
      seed: 1,
      timing: timingOf(DEFAULT_SETTINGS),
      port: 0,
      durability: 'os',
      walPath,
      persist: NO_DELAY,
      links: [],
      traceEvery: 0,
      reporting: { intervalMs: 5, deadlines: false },
    },
    { shared, send: (message) => sent.push(message), exit: (reason) => sent.push({ type: 'exit', reason }) },
    clock,
  );
  onTestFinished(async () => {
    clock.hold();
    await node.close();
  });
  const handle = (message) => {
    const act = () => {
      node.handle(message);
    };
    if (clock instanceof InstanceClock) clock.act(real.nowMs(), act);
    else act();
  };
  await node.listen();
  handle({ type: 'peers', ports: [] });
  handle({ type: 'campaign' });
  await expect.poll(() => sent.some(({ status }) => (status?.commitIndex ?? 0) > 0)).toBe(true);
  const command = encodeCommand({ type: 'put', clientId: 1, sequence: 1, key: 'k', value: 'x'.repeat(500) });
  handle({ type: 'requests', requests: packRequests([{ requestId: 1, command }]) });
  await expect.poll(() => sent.some(({ type }) => type === 'answers')).toBe(true);
  const log = () => readFileSync(walPath);
  const pauseWhileCompacting = async () => {
    handle({ type: 'compact' });
    handle({ type: 'pause' });
    await expect.poll(() => existsSync(snapshotPath(walPath))).toBe(true);
    // A rewrite that must not happen sends no signal. A wait that is too short can only miss the fault.
    await sleep(100);
  };
  return { node, clock, handle, log, pauseWhileCompacting };
}

describe.each([
  ['its own process', false],
  ['a shared process', true],
])('a node in %s', (_, isHosted) => {
  it('rewrites its log only after a pause that began during a compaction', async () => {
    const { handle, log, pauseWhileCompacting } = await loneLeader(isHosted);
    const before = log();
    await pauseWhileCompacting();
    expect(log()).toEqual(before);
    handle({ type: 'resume' });
    await expect.poll(() => log().length).toBeLessThan(500);
  });

  it('closes while paused, and leaves the compaction undone', async () => {
    const { node, log, pauseWhileCompacting } = await loneLeader(isHosted);
    const before = log();
    await pauseWhileCompacting();
    await node.close();
    expect(log()).toEqual(before);
  });

  it('closes while paused with writes under way', async () => {
    const { node, handle, log } = await loneLeader(isHosted);
    for (const sequence of [2, 3]) {
      const command = encodeCommand({ type: 'put', clientId: 1, sequence, key: 'k', value: `v${sequence}` });
      handle({ type: 'requests', requests: packRequests([{ requestId: sequence, command }]) });
    }
    handle({ type: 'pause' });
    await sleep(20);
    await node.close();
    expect(log().includes('v2')).toBe(true);
  });
});
