import type { ToolService } from '../../service/toolService';
import type { ToolContext } from '../tool';
import { LogReading } from './logReading';

export function startService({ files }: Pick<ToolContext, 'files'>): ToolService {
  return { connect: () => new LogReading(files) };
}
