import type { Cluster } from '../../lab/cluster/cluster';
import { findScenario, listScenarios, type ScenarioFolders } from './library';
import { RealNodes } from './realNodes';
import { ScenarioRun } from './scenarioRun';
import { writeStartingLogs } from './startingLogs';
import type { Spawner } from '../../lab/spawn/spawner';
import { LabError } from '../../shared/basics/errors';
import type { ScenarioProgress } from '../../shared/scenario/progress';
import { startingSettings, timersHeldAfter, type Scenario } from '../../shared/scenario/scenario';
import { parseScenario } from './scenarioFile';
import type { ScenarioBackend, ScenarioCluster } from './openScenario';
import { startScratchCluster } from '../../service/cluster/scratchCluster';

/**
 * Starts real nodes with the scenario's initial terms and logs on their disks.
 *
 * @throws LabError `node-failed` if a node cannot start; no node is then left running
 */
export async function startScenarioCluster(
  spawner: Spawner,
  scenario: Scenario,
  onProgress: (progress: ScenarioProgress) => void,
): Promise<ScenarioCluster<Cluster> & { readonly run: ScenarioRun }> {
  const { cluster, end } = await startScratchCluster(spawner, startingSettings(scenario), {
    timersHeld: timersHeldAfter(scenario, 0),
    prepare: (folder) => writeStartingLogs(scenario, folder),
  });
  const nodes = new RealNodes(cluster);
  const run = new ScenarioRun(scenario, nodes, onProgress);
  return {
    cluster,
    run,
    setTimersHeld: (held) => nodes.timers.setHeld(held),
    setSlowMotion: (times) => cluster.setSlowMotion(times),
    async end() {
      run.end();
      await end();
    },
  };
}

export function scenarioBackend(spawner: Spawner, folders: ScenarioFolders): ScenarioBackend<Cluster> {
  return {
    list: () => listScenarios(folders),
    async read(choice) {
      if ('text' in choice) return parseScenario(choice.text, choice.fileName);
      const found = await findScenario(folders, choice.id);
      if (found !== null) return found;
      throw new LabError('bad-argument', `The file of scenario "${choice.id}" no longer exists.`);
    },
    start: (scenario, onProgress) => startScenarioCluster(spawner, scenario, onProgress),
  };
}
