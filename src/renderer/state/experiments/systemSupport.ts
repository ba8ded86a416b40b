import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import { EXPERIMENT_KINDS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';
import { LOAD_DETAILS } from '../../../shared/settings/unused';
import { whyNotKind, whyNotSet, whyNotSetAt } from '../../../shared/systems/support';

/** Example axis values for other Raft systems, replacing default examples that those systems reject. */
const SYSTEM_EXAMPLES: Partial<Record<SettingId, string>> = {
  electionTimeoutMin: '500,1000,2000',
  heartbeat: '5%,10%,20%',
};

const takesLoad = (system: MeasuredSystem): boolean => whyNotSet('clientLoadPerSecond', system) === null;

export function supports(system: MeasuredSystem | undefined, id: SettingId): boolean {
  if (system === undefined) return true;
  if (id === 'failure' || LOAD_DETAILS.includes(id)) return takesLoad(system);
  return whyNotSetAt(SETTINGS[id].path, system) === null;
}

export function supportedKinds(system: MeasuredSystem | undefined): readonly ExperimentKind[] {
  return EXPERIMENT_KINDS.filter((kind) => whyNotKind(kind, system) === null);
}

/** Returns the example values for a new axis of this parameter. `system` is undefined for the built-in nodes. */
export function exampleFor(system: MeasuredSystem | undefined, id: SettingId): string {
  if (id === 'failure') return 'all';
  return (system && SYSTEM_EXAMPLES[id]) ?? SETTINGS[id].example;
}
