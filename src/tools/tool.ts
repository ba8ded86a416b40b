import type { Cluster } from '../lab/cluster/cluster';
import type { Spawner } from '../lab/spawn/spawner';
import type { ServiceParts, ToolService } from '../service/toolService';
import type { ListedCommand } from '../terminal/commandLine/command';

export interface ToolContext extends ServiceParts<Cluster> {
  readonly spawner: Spawner;
  readonly runsFolder: string;
  /** The scenarios that are shipped. */
  readonly scenariosFolder: string;
}

/** What a tool adds to the hosts. Every command imports all definitions, so a definition loads its code on demand. */
export interface Tool {
  readonly commands: Readonly<Record<string, ListedCommand>>;
  /** Loads what answers the calls of windows. */
  readonly loadService?: () => Promise<(context: ToolContext) => ToolService>;
  /** What the worker thread answers. */
  readonly threadCalls?: object;
}
