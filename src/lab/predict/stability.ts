import { atShortestRange } from '../../shared/cluster/nodeTimeouts';
import type { WantedCluster } from '../../shared/cluster/wantedCluster';
import { isNone } from '../../shared/delays/distribution';
import type { Experiment } from '../../shared/experiment/experiment';
import { settingsOf } from '../../shared/experiment/liveSettings';
import { nonParticipants } from '../../shared/experiment/participants';
import { timeoutsOf } from '../../shared/predict/advice';
import { clusterEnvironment } from '../../shared/predict/adviceInputs';
import type { SimulatedSettings } from '../../shared/predict/prediction';
import { riskOf, type Stability } from '../../shared/predict/stability';
import { labElections } from '../../shared/systems/elections';
import { systemSetting } from '../../shared/systems/measured';
import { expectedSpurious } from './expectedSpurious';
import { isFragile } from './fragility';
import { survivesPauseMs } from './stallModel';

/** Calculates a cluster's stability as the recommendation does: with assumed stalls, and on an ideal machine. */
export function stabilityOf(cluster: WantedCluster, given: SimulatedSettings = {}): Stability {
  const { system, ...settings } = cluster;
  const setting = system === undefined ? null : systemSetting(system, settings);
  const rules =
    setting === null || 'problem' in setting ? labElections(atShortestRange(settings)) : setting.elections;
  const perDay = expectedSpurious(settings, null, rules).rate?.perDay ?? Infinity;
  const environment = clusterEnvironment(settings, given);
  return {
    survivesPauseMs: survivesPauseMs(rules),
    risk: riskOf(cluster, environment.persist, perDay),
    isFragile: system === undefined && isFragile(timeoutsOf(settings), environment),
  };
}

/** Like `stabilityOf`, with the experiment's own writes, timers and absent nodes. */
export function stabilityIn(experiment: Experiment): Stability {
  return stabilityOf({ ...settingsOf(experiment), system: experiment.system }, simulatedIn(experiment));
}

export function isFragileIn(experiment: Experiment): boolean {
  const settings = settingsOf(experiment);
  const environment = clusterEnvironment(settings, simulatedIn(experiment));
  return experiment.system === undefined && isFragile(timeoutsOf(settings), environment);
}

function simulatedIn({ cluster, environment, conditions }: Experiment): SimulatedSettings {
  const { persist, timerQuantumMs, timerPhase } = environment;
  const down = [...nonParticipants(cluster.nodes, conditions)];
  return { timerQuantumMs, timerPhase, down, ...(!isNone(persist) && { persist }) };
}
