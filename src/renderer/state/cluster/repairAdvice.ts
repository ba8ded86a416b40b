import { capitalised } from '../../../shared/basics/format';
import { nodeLetter } from '../../../shared/basics/ids';
import type { ClusterSnapshot, ProcessState } from '../../../shared/cluster/clusterSnapshot';
import { inSeries } from '../../basics/format';

type Cluster = Pick<ClusterSnapshot, 'nodes' | 'links' | 'settings' | 'leader'>;

interface Repair {
  readonly words: string;
  readonly apply: (cluster: Cluster) => Cluster;
}

/**
 * Returns a sentence with the fewest repairs after which a cluster satisfies `isWell`, such as "Resume B in its menu
 * and heal the network (H)." Returns '' if the cluster needs no repair, or if none would help.
 */
export function repairAdvice(cluster: Cluster, isWell: (repaired: Cluster) => boolean): string {
  if (isWell(cluster)) return '';
  const started = withRunning(cluster, 'starting');
  if (isWell(started)) return `Wait for ${inSeries(votersIn(cluster, 'starting'))} to start.`;
  const plan = repairsOf(cluster)
    .reduce<Repair[][]>((plans, repair) => [...plans, ...plans.map((some) => [...some, repair])], [[]])
    .toSorted((a, b) => a.length - b.length)
    .find((repairs) => isWell(repairs.reduce((state, { apply }) => apply(state), started)));
  return plan === undefined ? '' : `${capitalised(inSeries(plan.map(({ words }) => words)))}.`;
}

/** Returns `last` if `next` has the same faults, so that the search for repairs is not repeated for every frame. */
export function keepIfSameFaults<C extends Cluster>(last: C | null, next: C | null): C | null {
  const faultsOf = ({ nodes, links, settings }: Cluster): string =>
    JSON.stringify([
      nodes.map(({ id, process, isLearner }) => [id, process, isLearner]),
      links,
      settings.loss,
    ]);
  return last !== null && next !== null && faultsOf(last) === faultsOf(next) ? last : next;
}

/** Includes repairs that have nothing to undo, because a shortest plan never contains one. */
function repairsOf(cluster: Cluster): Repair[] {
  const paused = votersIn(cluster, 'paused');
  return [
    {
      words: `restart ${inSeries(votersIn(cluster, 'crashed'))} (R)`,
      apply: (state) => withRunning(state, 'crashed'),
    },
    {
      words: `resume ${inSeries(paused)} in ${paused.length === 1 ? 'its menu' : 'their menus'}`,
      apply: (state) => withRunning(state, 'paused'),
    },
    { words: 'heal the network (H)', apply: (state) => ({ ...state, links: [] }) },
    { words: 'lower the loss', apply: (state) => ({ ...state, settings: { ...state.settings, loss: 0 } }) },
  ];
}

function votersIn({ nodes }: Cluster, state: ProcessState): string[] {
  return nodes
    .filter(({ process, isLearner }) => process === state && isLearner !== true)
    .map(({ id }) => nodeLetter(id));
}

function withRunning(cluster: Cluster, state: ProcessState): Cluster {
  return {
    ...cluster,
    nodes: cluster.nodes.map((node) => (node.process === state ? { ...node, process: 'running' } : node)),
  };
}
