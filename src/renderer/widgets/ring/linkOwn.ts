import type { Action } from '../../../shared/cluster/action';
import { settingsById, type ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { formatDistribution, type Distribution } from '../../../shared/delays/distribution';
import { linkDelay } from '../../../shared/delays/places';
import type { NodeId } from '../../../shared/basics/ids';
import { linkKey } from './linkFaults';

export interface LinkValues {
  readonly lossPercent: number;
  readonly delay: Distribution;
  readonly duplicatePercent: number;
}

/** Direction of the link between nodes a and b: `forth` is a → b, `back` is b → a. */
export type Direction = 'forth' | 'back' | 'both';

type Cluster = Pick<ClusterSnapshot, 'settings' | 'placesById' | 'links'>;
type Condition = Extract<Action, { type: 'condition' }>;

/** Returns the effective conditions of a directed link: its overrides, with the cluster's settings as defaults. */
export function linkValues(cluster: Cluster, from: NodeId, to: NodeId): LinkValues {
  const settings = settingsById(cluster);
  const own = cluster.links.find((link) => link.from === from && link.to === to)?.conditions;
  return {
    lossPercent: percentOf(own?.loss ?? settings.loss),
    delay: own?.delay ?? linkDelay(settings, from, to),
    duplicatePercent: percentOf(own?.duplicate ?? 0),
  };
}

export function sameValues(a: LinkValues, b: LinkValues): boolean {
  return (
    a.lossPercent === b.lossPercent &&
    a.duplicatePercent === b.duplicatePercent &&
    isSameDelay(a.delay, b.delay)
  );
}

/** Returns the link dialog's initial direction: `both` if the two directions match, else one that has overrides. */
export function directionOf(cluster: Cluster, a: NodeId, b: NodeId): Direction {
  if (sameValues(linkValues(cluster, a, b), linkValues(cluster, b, a))) return 'both';
  const own = new Set(
    cluster.links.filter((link) => link.conditions !== null).map((link) => linkKey(link.from, link.to)),
  );
  return own.has(linkKey(a, b)) ? 'forth' : 'back';
}

/** Converts form values to link overrides. Values equal to the cluster's become null, so they follow later changes. */
export function ownCondition(
  cluster: Omit<Cluster, 'links'>,
  { from, to }: Pick<Condition, 'from' | 'to'>,
  { lossPercent, delay, duplicatePercent }: LinkValues,
): Pick<Condition, 'loss' | 'delay' | 'duplicate'> {
  const settings = settingsById(cluster);
  return {
    loss: lossPercent === percentOf(settings.loss) ? null : lossPercent / 100,
    delay: isSameDelay(delay, linkDelay(settings, from, to)) ? null : delay,
    duplicate: duplicatePercent === 0 ? null : duplicatePercent / 100,
  };
}

function isSameDelay(a: Distribution, b: Distribution): boolean {
  return formatDistribution(a) === formatDistribution(b);
}

/** Converts a fraction to a percentage, rounding away floating-point error. */
export function percentOf(share: number): number {
  return Number((share * 100).toPrecision(12));
}
