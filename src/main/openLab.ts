import type { Cluster } from '../lab/cluster/cluster';
import { LabService } from '../service/labService';
import { labBackend, type LabOptions } from './backend';
import { TOOLS } from './toolList';

export interface HostOptions extends LabOptions {
  readonly scenariosFolder: string;
}

/** Creates the lab service with all tools, for the desktop app and the browser server. */
export async function openLab(options: HostOptions): Promise<LabService<Cluster>> {
  const services = await Promise.all(TOOLS.flatMap((tool) => tool.loadService?.() ?? []));
  return new LabService(
    labBackend(options),
    services.map((start) => (parts) => start({ ...options, ...parts })),
  );
}
