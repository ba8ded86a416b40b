import type { Cluster } from '../lab/cluster/cluster';
import type { Spawner } from '../lab/spawn/spawner';
import type { ServiceParts, ToolService } from '../service/toolService';
import type { ListedCommand } from '../terminal/commandLine/command';

export interface ToolContext extends ServiceParts<Cluster> {
  readonly spawner: Spawner;
  readonly runsFolder: string;
  readonly settingsFolder?: string;
  readonly scenariosFolder: string;
}

/** A tool's CLI commands and API handlers. Every CLI command imports all tools, so a tool loads its code on demand. */
export interface Tool {
  readonly commands: Readonly<Record<string, ListedCommand>>;
  /** Loads the factory of the service that handles the app's API calls for this tool. */
  readonly loadService?: () => Promise<(context: ToolContext) => ToolService>;
  readonly threadCalls?: object;
}
