import { sumSimple } from 'simple-statistics';
import { inSeries, plural } from '../basics/format';
import { majorityOf, nodeLetter, type NodeId } from '../basics/ids';
import { medianOf } from './delayTail';
import { NO_DELAY } from './distribution';
import { roundTripOf, runningNodes, siteOf, sitesOf, type Places, type RunningServers } from './places';

/** This file decides whether a cluster keeps its majority when a whole site is lost. */

type Sited = Pick<RunningServers, 'nodes' | 'places' | 'down'>;

export interface SiteLoss {
  readonly site: string;
  /** The nodes there that are not down already. */
  readonly nodes: readonly NodeId[];
  /** The number of further nodes that may fail once the site is lost. Negative if the majority is gone already. */
  readonly spareNodes: number;
}

/** Returns every site that holds a running node, in the order of the nodes. Empty without sites. */
export function siteLosses(cluster: Sited): readonly SiteLoss[] {
  const { nodes, places } = cluster;
  if (!places) return [];
  const servers = runningNodes(cluster, 0);
  return [...new Set(servers.map((node) => siteOf(places, node)))].map((site) => {
    const there = servers.filter((node) => siteOf(places, node) === site);
    return { site, nodes: there, spareNodes: servers.length - there.length - majorityOf(nodes) };
  });
}

/**
 * Returns the sites for further nodes. Each goes to a site with the fewest nodes, which keeps the loss of any one site
 * smallest, and among those to the one that is nearest to the other nodes.
 */
export function safestSites(places: Places, nodes: number, added: number): string[] {
  const sites = sitesOf(places, nodes);
  const nodesIn = (site: string): number => sites.filter((other) => other === site).length;
  const distanceMs = (site: string): number =>
    sumSimple(sites.map((other) => medianOf(roundTripOf(places, site, other) ?? NO_DELAY)));
  for (let left = added; left > 0; left -= 1)
    sites.push(
      ...sites.toSorted((a, b) => nodesIn(a) - nodesIn(b) || distanceMs(a) - distanceMs(b)).slice(0, 1),
    );
  return sites.slice(nodes);
}

/** Returns a warning that names the sites whose loss takes the majority, or null if there is none. */
export function siteLossWarning(cluster: Sited): string | null {
  const fatal = siteLosses(cluster).filter(({ spareNodes }) => spareNodes < 0);
  const [first] = fatal;
  if (first === undefined) return null;
  const { nodes, down = [] } = cluster;
  const majority = majorityOf(nodes);
  const sites = inSeries(
    fatal.map(({ site }) => site),
    'or',
  );
  if (down.length > 0) {
    const left = Math.max(...fatal.map(({ spareNodes }) => majority + spareNodes));
    return `With ${inSeries(down.map(nodeLetter))} down, losing the site ${sites} loses the majority: ${fatal.length > 1 ? 'at most ' : ''}${left} of ${nodes} nodes would remain, and ${majority} are needed. No timeout helps with that.`;
  }
  // An even cluster tolerates no more failures than the next smaller one, so one more node is the cheaper remedy.
  const enough = nodes % 2 === 0 ? nodes + 1 : nodes;
  const remedy =
    nodes === 1
      ? 'Use at least 3 nodes in 3 sites.'
      : `Use ${enough === nodes ? '' : `${enough} nodes in `}at least 3 sites, with at most ${plural(enough - majorityOf(enough), 'node')} in each.`;
  // Two sites can both be fatal only if each holds half of the nodes, so the first one stands for both.
  return `Losing the site ${sites} loses the majority: ${nodes - first.nodes.length} of ${nodes} nodes would remain, and ${majority} are needed. No timeout helps with that. ${remedy}`;
}
