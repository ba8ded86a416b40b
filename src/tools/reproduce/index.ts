import type { Tool } from '../tool';

export const reproduce: Tool = {
  commands: {
    reproduce: {
      about: 'Reproduce a published experiment: fig16 (the Raft paper) or thesis-wan (Ongaro’s thesis)',
      blocksSleep: true,
      load: async () => (await import('./cli/command')).reproduce,
    },
  },
  loadService: async () => (await import('./service')).startService,
};
