import type { ThreadAnswers } from '../../lab/threads/workerThread';
import type { Tool } from '../tool';
import type { TraceCalls } from './viewTraceInThread';

export const check: Tool = {
  commands: {
    check: {
      about: 'Check a Raft trace or a Jepsen history for safety and linearizability',
      load: async () => (await import('./cli/command')).check,
    },
  },
  loadService: async () => (await import('./service')).startService,
  threadCalls: {
    viewTrace: async (files) => (await import('./viewTraceInThread')).viewOrRefusal(files),
  } satisfies ThreadAnswers<TraceCalls>,
};
