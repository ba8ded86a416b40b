import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { SerialQueue } from '../../../src/shared/basics/serialQueue';

const fail = () => Promise.reject(new Error('disk full'));

it('tasks run one at a time, and draining waits for all of them', async () => {
  const queue = new SerialQueue();
  const steps: string[] = [];
  for (const name of 'ab') {
    void queue.run(async () => {
      steps.push(name);
      await nextTurn();
      steps.push(name);
    });
  }
  expect([steps.join(''), queue.isIdle]).toEqual(['', false]);
  await queue.drained();
  expect([steps.join(''), queue.isIdle]).toEqual(['aabb', true]);
});

it('a failure reaches only the caller of its task', async () => {
  const queue = new SerialQueue();
  await expect(queue.run(fail)).rejects.toThrow('disk full');
  await queue.drained();
  expect(await queue.run(() => Promise.resolve(1))).toBe(1);
});

it('a queue that stops on error skips later tasks, and reports the error when drained', async () => {
  const [queue, later] = [new SerialQueue({ stopsOnError: true }), vi.fn()];
  await expect(queue.run(fail)).rejects.toThrow('disk full');
  await nextTurn();
  await expect(queue.run(later)).rejects.toThrow('disk full');
  await expect(queue.drained()).rejects.toThrow('disk full');
  expect(later).not.toHaveBeenCalled();
});
