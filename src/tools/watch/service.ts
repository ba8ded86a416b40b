import type { ToolService } from '../../service/toolService';
import { ClusterWatch } from './clusterWatch';

export function startService(): ToolService {
  return { connect: () => new ClusterWatch() };
}
