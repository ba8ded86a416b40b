import type { NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { NodeId } from '../../../shared/basics/ids';
import type { Corner, Place } from './layout';

/** Node count at or above which the ring fills the corners of its box and leaves its centre free. */
const CROWDED = 12;
const WIDTH_PX = 180;
const TYPICAL_HEIGHT_PX = 240;
const ROW_PX = 18;

export type InspectorPlace = 'left' | 'right' | 'middle';

export function isCrowded(nodes: number): boolean {
  return nodes >= CROWDED;
}

/** Chooses the node inspector's position: the lower corner opposite the node, or the centre of a crowded ring. */
export function inspectorPlace(places: readonly Place[], node: NodeId | null): InspectorPlace {
  if (isCrowded(places.length)) return 'middle';
  return places.find(({ id }) => id === node)?.side === 'left' ? 'right' : 'left';
}

/** Returns the number of extra inspector rows needed for a node's overrides (timeout range, slow disk). */
export function ownRows({ ownRange, ownPersist }: Pick<NodeSnapshot, 'ownRange' | 'ownPersist'>): number {
  return [ownRange, ownPersist].filter((one) => one !== null).length;
}

/** Returns the corner area that the node inspector covers, or null if the inspector is in the centre. */
export function inspectorCorner(place: InspectorPlace, rows: number): Corner | null {
  if (place === 'middle') return null;
  return { side: place, width: WIDTH_PX, height: TYPICAL_HEIGHT_PX + ROW_PX * rows };
}
