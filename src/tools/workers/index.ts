import type { OpenQueue } from '../../service/jobs/sweepMachines';
import type { Tool } from '../tool';

export const workers: Tool & { readonly openQueue: OpenQueue } = {
  commands: {
    worker: {
      about: 'Run as a worker for sweeps distributed with sweep --on',
      blocksSleep: true,
      load: async () => (await import('./cli/command')).worker,
    },
  },
  openQueue: async (...args) => (await import('./openQueue')).openQueue(...args),
};
