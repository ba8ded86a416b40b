import { afterEach, expect, it, vi } from 'vitest';
import { SessionPriority } from '../../src/node/sessionPriority';

afterEach(() => void vi.useRealTimers());

const inSession = (session) => ({
  read: () => `70 (raft-lab node A) S 60 70 ${session} 0 -1`,
  write: vi.fn(),
});

it('a node never lowers the priority of a session that it shares', () => {
  const files = inSession(60);
  new SessionPriority(files).setYielding(true);
  expect(files.write).not.toHaveBeenCalled();
});

it('a node repeats its latest change of priority until Linux takes it', () => {
  vi.useFakeTimers();
  const files = inSession(70);
  const refuse = () => {
    throw Object.assign(new Error('too soon'), { code: 'EAGAIN' });
  };
  files.write.mockImplementationOnce(refuse).mockImplementationOnce(refuse);
  const priority = new SessionPriority(files);
  priority.setYielding(true);
  priority.setYielding(false);
  vi.runAllTimers();
  expect(files.write.mock.calls.map(([, value]) => value)).toEqual(['10', '0', '0']);
});
