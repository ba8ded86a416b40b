import type { WantedCluster } from '../../shared/cluster/wantedCluster';
import { DEFAULT_GOAL } from '../../shared/predict/advice';
import type { Stability } from '../../shared/predict/stability';
import { labElections, SHORTEST_USUAL_TIMEOUT_MS } from '../../shared/systems/elections';
import { systemSetting } from '../../shared/systems/measured';
import { expectedSpurious } from './expectedSpurious';
import { survivesPauseMs } from './stallModel';

/** Calculates a cluster's stability as the recommendation does: with assumed stalls, and on an ideal machine. */
export function stabilityOf({ system, ...settings }: WantedCluster): Stability {
  const setting = system === undefined ? null : systemSetting(system, settings);
  const rules = setting === null || 'problem' in setting ? labElections(settings) : setting.elections;
  const perDay = expectedSpurious(settings, null, rules).rate?.perDay ?? Infinity;
  const isUnproven = system !== undefined && settings.electionTimeoutMinMs < SHORTEST_USUAL_TIMEOUT_MS;
  const risk = perDay > DEFAULT_GOAL.spuriousPerDay ? 'unstable' : isUnproven ? 'unproven' : null;
  return { survivesPauseMs: survivesPauseMs(rules), risk };
}
