import type { Cluster } from '../lab/cluster/cluster';
import { LabService } from '../service/labService';
import { labBackend, type LabOptions } from './backend';
import { TOOLS } from './toolList';

export interface HostOptions extends LabOptions {
  /** The scenarios that are shipped. */
  readonly scenariosFolder: string;
}

/** The lab with all tools, for a host that shows windows. */
export async function openLab(options: HostOptions): Promise<LabService<Cluster>> {
  const services = await Promise.all(TOOLS.flatMap((tool) => tool.loadService?.() ?? []));
  return new LabService(
    labBackend(options),
    services.map((start) => (parts) => start({ ...options, ...parts })),
  );
}
