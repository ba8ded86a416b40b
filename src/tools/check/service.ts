import type { ToolService } from '../../service/toolService';
import { viewTraceInThread } from './viewTraceInThread';

export function startService(): ToolService {
  return { calls: { checkTrace: viewTraceInThread } };
}
