import type { Diagnosis } from '../../shared/diagnosis/diagnosis';
import type { Tool } from '../tool';
import type { ExchangeCalls } from './fileExchange';

export const diagnose: Tool = {
  commands: {
    diagnose: {
      about: 'Explain the leader elections in logs, and suggest settings that would have prevented them',
      load: async () => (await import('./cli/command')).diagnose,
    },
  },
  loadService: async () => (await import('./service')).startService,
  threadCalls: {
    startReading: async (request) => (await import('./thread')).calls.startReading(request),
    supplyChunk: async (chunk) => (await import('./thread')).calls.supplyChunk(chunk),
  } satisfies ExchangeCalls<Diagnosis>,
};
