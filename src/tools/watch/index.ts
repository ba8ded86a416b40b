import type { Tool } from '../tool';

export const watch: Tool = {
  commands: {
    watch: {
      about: 'Watch a running etcd, read-only: elections, pauses, disk and network delays',
      blocksSleep: true,
      load: async () => (await import('./cli/command')).watch,
    },
  },
  loadService: async () => (await import('./service')).startService,
};
