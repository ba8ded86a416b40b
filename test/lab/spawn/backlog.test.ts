import { afterEach, expect, it, vi } from 'vitest';
import { Backlog } from '../../../src/lab/spawn/backlog';
import { NodeHosts } from '../../../src/lab/spawn/nodeHosts';
import { monotonicMs } from '../../../src/shared/basics/time';

afterEach(() => void vi.useRealTimers());

it('time in which several batches wait counts once', () => {
  const backlog = new Backlog(1000);
  backlog.handled(1010, 1030);
  backlog.handled(1020, 1040);
  backlog.handled(1080, 1090);
  expect(backlog.takeShare(1100)).toBeCloseTo(0.4);
  expect(backlog.takeShare(1200)).toBe(0);
});

it('a lab that never catches up is fully busy', () => {
  const backlog = new Backlog(0);
  backlog.takeShare(500);
  backlog.handled(100, 600);
  expect(backlog.takeShare(600)).toBe(1);
});

it('the lab’s load includes a batch’s wait and the work that the batch causes', async () => {
  vi.useFakeTimers({ toFake: ['hrtime'] });
  let receive;
  const host = { send() {}, onExit() {}, release() {}, onMessage: (listener) => (receive = listener) };
  const hosting = { absorbedMs: 0, slackMs: 0, batchMs: 0 };
  const hosts = new NodeHosts({ forkHost: () => host }, hosting, new AbortController().signal, () => {});
  const send = vi.spyOn(host, 'send');
  hosts.fork('node', 1).kill('SIGKILL');
  receive({ type: 'ready' });
  const { instance } = send.mock.calls[0][0].at(-1);

  const atMs = monotonicMs();
  vi.advanceTimersByTime(30);
  receive([
    { type: 'ended', instance, dropped: null },
    { type: 'sent', atMs },
  ]);
  queueMicrotask(() => vi.advanceTimersByTime(20));
  await new Promise(setImmediate);
  vi.advanceTimersByTime(50);
  expect(hosts.takeBusyShare()).toBeCloseTo(0.5);
  await hosts.close();
});
