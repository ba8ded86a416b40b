import type { Tool } from '../tool';

export const scenarios: Tool = {
  commands: {
    scenario: {
      about:
        'Play a scenario step by step on real nodes and check the outcome; without a name, list the scenarios',
      blocksSleep: true,
      load: async () => (await import('./cli/command')).scenario,
    },
  },
  loadService: async () => (await import('./service')).startService,
};
