import { atShortestRange } from '../../shared/cluster/nodeTimeouts';
import type { WantedCluster } from '../../shared/cluster/wantedCluster';
import { NO_DELAY } from '../../shared/delays/distribution';
import { assumedWrite } from '../../shared/experiment/chargedWrites';
import { risksOf, type Stability } from '../../shared/predict/stability';
import { labElections } from '../../shared/systems/elections';
import { systemSetting } from '../../shared/systems/measured';
import { expectedSpurious } from './expectedSpurious';
import { survivesPauseMs } from './stallModel';

/** Calculates a cluster's stability as the recommendation does: with assumed stalls, and on an ideal machine. */
export function stabilityOf(cluster: WantedCluster): Stability {
  const { system, ...settings } = cluster;
  const setting = system === undefined ? null : systemSetting(system, settings);
  const rules =
    setting === null || 'problem' in setting ? labElections(atShortestRange(settings)) : setting.elections;
  const perDay = expectedSpurious(settings, null, rules).rate?.perDay ?? Infinity;
  return {
    survivesPauseMs: survivesPauseMs(rules),
    ...risksOf(cluster, assumedWrite(settings) ?? NO_DELAY, perDay),
  };
}
