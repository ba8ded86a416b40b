import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { folderForTest } from '../folders';
import { bundle } from '../processes/bundle';
import { isAlive, NODE_ENTRY, until } from '../processes/support';
import { startIn } from '../processes/terminal';

const ATTEMPTS = 5;

/**
 * Asserts that processes end within a second of losing their lab. A machine that stands still delays everything, so the
 * quickest of a few attempts counts. In every attempt, all processes must end.
 * @param orphan kills a lab and returns the ids of its nodes
 */
async function expectGoneWithinASecond(orphan: () => Promise<readonly number[]>): Promise<void> {
  const tookMs: number[] = [];
  while (tookMs.length < ATTEMPTS && !tookMs.some((ms) => ms <= 1000)) {
    const pids = await orphan();
    const fromMs = performance.now();
    await until('all nodes are gone', () => !pids.some(isAlive));
    tookMs.push(performance.now() - fromMs);
  }
  expect(Math.min(...tookMs)).toBeLessThanOrEqual(1000);
}

it('all nodes, including a paused one, exit within a second of the lab’s SIGKILL', async () => {
  const [labEntry, dataFolder] = [await bundle('test/realtime/tinyLab.ts', folderForTest()), folderForTest()];
  await expectGoneWithinASecond(async () => {
    const lab = fork(labEntry, [NODE_ENTRY, dataFolder], { stdio: ['ignore', 'pipe', 'inherit', 'ipc'] });
    onTestFinished(() => void lab.kill('SIGKILL'));
    const [line] = (await once(createInterface(lab.stdout!), 'line')) as [string];
    const pids = JSON.parse(line) as number[];
    expect(pids.filter(isAlive)).toHaveLength(3);
    const gone = once(lab, 'exit');
    lab.kill('SIGKILL');
    await gone;
    return pids;
  });
});

it('up leaves no node behind when it is killed itself', async () => {
  const cwd = folderForTest();
  await expectGoneWithinASecond(async () => {
    const lab = startIn(cwd, 'up', '--nodes', '3');
    await until('three nodes', () => lab.out().match(/is process \d+/g)?.length === 3);
    const pids = [...lab.out().matchAll(/is process (\d+)/g)].map(([, pid]) => Number(pid));
    expect(pids.filter(isAlive)).toHaveLength(3);
    // 'close' would wait for the nodes, which share the lab's standard error.
    const gone = once(lab.child, 'exit');
    lab.child.kill('SIGKILL');
    await gone;
    return pids;
  });
});
