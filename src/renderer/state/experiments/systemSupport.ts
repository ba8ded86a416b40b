import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import { EXPERIMENT_KINDS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';
import { whyNotKind, whyNotSet, whyNotSetAt } from '../../../shared/systems/support';

/** What the sweep form offers for a system; `undefined` stands for the lab's own nodes. */

const LOAD_DETAILS: readonly SettingId[] = ['arrivals', 'valueSize', 'reads', 'keySkew'];

/** In place of examples that other systems refuse. */
const SYSTEM_EXAMPLES: Partial<Record<SettingId, string>> = {
  electionTimeoutMin: '500,1000,2000',
  heartbeat: '5%,10%,20%',
};

const takesLoad = (system: MeasuredSystem): boolean => whyNotSet('clientLoadPerSecond', system) === null;

export function supports(system: MeasuredSystem | undefined, id: SettingId): boolean {
  if (system === undefined) return true;
  if (LOAD_DETAILS.includes(id)) return takesLoad(system);
  return whyNotSetAt(SETTINGS[id].path, system) === null;
}

export function supportedKinds(system: MeasuredSystem | undefined): readonly ExperimentKind[] {
  return EXPERIMENT_KINDS.filter((kind) => whyNotKind(kind, system) === null);
}

/** The values that a new axis starts with. */
export function exampleFor(system: MeasuredSystem | undefined, id: SettingId): string {
  return (system && SYSTEM_EXAMPLES[id]) ?? SETTINGS[id].example;
}
