import { percentTick, plural } from '../../../shared/basics/format';
import { same } from '../../../shared/basics/same';
import { FIRST_SETTINGS, type ClusterSettings } from '../../../shared/cluster/settings';
import { delayWithTail } from '../../../shared/delays/delayTail';
import { worstOf } from '../../../shared/delays/linkFiles';
import { MAX_LOSS } from '../../../shared/delays/measured';
import { FEWEST_NODES } from '../../../shared/predict/adviceRequest';
import { ASSUMED_ROUND_TRIP_MS, oneWay } from '../../../shared/predict/adviceInputs';
import {
  assumptionsOf,
  environmentSettingsSchema,
  filesOf,
  type EnvironmentSettings,
  type LoadedFile,
  type StatedEnvironment,
} from '../../../shared/predict/statedEnvironment';

/** This file fills the Advisor's environment from its fields, a preset or the cluster on Live. */

interface EnvironmentPreset extends Pick<StatedEnvironment, 'assumed'> {
  readonly name: string;
  readonly about: string;
}

const NETWORK_DISK = delayWithTail(3, 15);

export const ENVIRONMENTS: readonly EnvironmentPreset[] = [
  {
    name: 'Data centre',
    about: `Servers in one data centre: ${ASSUMED_ROUND_TRIP_MS} ms round trip, local SSDs.`,
  },
  {
    name: 'Three zones',
    about: 'Servers in availability zones of one cloud region, with network-attached disks.',
    assumed: { latency: oneWay(1.5, 5), persist: NETWORK_DISK, loss: 0.0001 },
  },
  {
    name: 'Wide area',
    about: 'Servers on one continent: 70 ms round trip, with occasional packet loss.',
    assumed: { latency: oneWay(70, 110), persist: NETWORK_DISK, loss: 0.001 },
  },
];

/** Replaces the typed latency, write time and loss with a preset's assumptions. Loaded files stay. */
export function withPreset(stated: StatedEnvironment, { assumed }: EnvironmentPreset): StatedEnvironment {
  const { latency, persist } = filesOf(stated);
  return { ...stated, assumed, latency: latency?.delay, persist: persist?.delay, loss: undefined };
}

/** Applies an edit with the files that were loaded for it. A loss in those replaces one that the user typed. */
export function withChange(
  before: StatedEnvironment,
  change: EnvironmentSettings,
  loaded: readonly LoadedFile[] = [],
): StatedEnvironment {
  const after = { ...before, ...change, files: [...(before.files ?? []), ...loaded] };
  const used = Object.values(filesOf(after)).flatMap((file) => file ?? []);
  const hasNewLoss = worstOf(used.filter((file) => loaded.includes(file))).loss !== undefined;
  return {
    ...after,
    // The fields of the links report the latency with every edit, even if it is the assumed one.
    ...(same(after.latency, assumptionsOf(after).latency) && { latency: undefined }),
    ...(hasNewLoss && { loss: undefined }),
    files: used.filter((file, at) => used.findIndex((other) => same(other, file)) === at),
  };
}

/**
 * Returns the environment that the user changed on Live. Live's own defaults are chosen to show split votes, and say
 * nothing about a deployment. Nor do the Advisor's assumptions, which "Try it live" puts there.
 */
export function changedOnLive(live: ClusterSettings): EnvironmentSettings {
  // Beside sites, the latency is part of what the user applied in their dialog.
  const first = { ...FIRST_SETTINGS, ...(live.places && { latency: null }) };
  const defaults = [first, assumptionsOf({})].flatMap((settings) => Object.entries(settings));
  const limited = { ...live, nodes: Math.max(FEWEST_NODES, live.nodes), loss: Math.min(MAX_LOSS, live.loss) };
  const changed = Object.entries(limited).filter((entry) => !defaults.some((usual) => same(usual, entry)));
  return environmentSettingsSchema.parse(Object.fromEntries(changed));
}

/** Says where `changedOnLive` departs from the live cluster. */
export function limitRemarks({ nodes, loss }: ClusterSettings): string[] {
  return [
    nodes < FEWEST_NODES &&
      `Live has ${plural(nodes, 'node')}, too few to survive a crash. The advice is for ${FEWEST_NODES}.`,
    loss > MAX_LOSS &&
      `Live loses ${percentTick(loss)} of messages, which no timeout compensates for. The advice is for ${percentTick(MAX_LOSS)}.`,
  ].filter((remark) => remark !== false);
}
