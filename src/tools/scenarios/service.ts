import type { ToolService } from '../../service/toolService';
import type { ToolContext } from '../tool';
import { scenariosFolderFor } from './library';
import { OpenScenario } from './openScenario';
import { scenarioBackend } from './scenarioCluster';

export function startService({
  spawner,
  scenariosFolder,
  runsFolder,
  settingsFolder = runsFolder,
  live,
  jobs,
}: ToolContext): ToolService {
  const backend = scenarioBackend(spawner, {
    shipped: scenariosFolder,
    own: scenariosFolderFor(settingsFolder),
  });
  const scenario = new OpenScenario(backend, live, jobs);
  return { calls: scenario.calls, scenario };
}
