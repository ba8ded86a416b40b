import type { ToolService } from '../../service/toolService';
import { Advisor } from './advisor';
import { clusterSizeIn } from './configuration/clusterSize';

export function startService(): ToolService {
  const advisor = new Advisor();
  const stop = (): Promise<void> => advisor.stop();
  return {
    calls: {
      advise: (request) => advisor.advise(request),
      adviseTradeOff: (request) => advisor.tradeOff(request),
      configuredNodes: ({ system, present }) => Promise.resolve(clusterSizeIn(system, present)),
      stopAdvising: stop,
    },
    close: stop,
  };
}
