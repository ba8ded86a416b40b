import { fork } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { expect, it, onTestFinished, vi } from 'vitest';
import { childSpawner } from '../../../src/lab/spawn/childSpawner';

vi.mock('node:child_process', () => ({ fork: vi.fn(() => new EventEmitter()) }));

it('on Windows, a node of the desktop app neither opens a console nor inherits one', () => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  onTestFinished(() => {
    platform.mockRestore();
  });
  childSpawner('node.cjs', { write: vi.fn() }).fork('raft-lab node A', 1);
  expect(vi.mocked(fork).mock.lastCall[2]).toMatchObject({
    windowsHide: true,
    detached: false,
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
});
