import type { ToNode } from '../../shared/cluster/control/toNode';
import { LabError } from '../../shared/basics/errors';
import { nodeLetter, serverIds, type NodeId } from '../../shared/basics/ids';
import type { NodeHandle } from './nodeHandle';
import { inSeries } from '../../shared/basics/format';

/** The nodes of a cluster, those that were removed included. */
export class Members {
  readonly #all: NodeHandle[] = [];
  readonly #create: (id: NodeId) => NodeHandle;

  /** @param count so many are there at the start */
  constructor(count: number, create: (id: NodeId) => NodeHandle) {
    this.#create = create;
    for (const id of serverIds(count)) this.#all.push(create(id));
  }

  /** In the order of their ids, from 1 on without a gap. */
  get all(): readonly NodeHandle[] {
    return this.#all;
  }

  /** All that are in the cluster, or are about to be. */
  get present(): readonly NodeHandle[] {
    return this.#all.filter(({ isRemoved }) => !isRemoved);
  }

  get servers(): readonly NodeId[] {
    return this.present.map(({ id }) => id);
  }

  /** A node that is not in the cluster: one that was removed, or the next new one. */
  newcomer(id: NodeId): NodeHandle {
    return (this.#all[id - 1] ??= this.#create(id));
  }

  /** The running leader, that of the highest term if there are several; null when nobody leads. */
  get leader(): NodeId | null {
    let found: NodeHandle | null = null;
    for (const node of this.all) {
      if (node.leads && node.status.currentTerm > (found?.status.currentTerm ?? -1)) found = node;
    }
    return found?.id ?? null;
  }

  /** The highest term that a node has reported. */
  get term(): number {
    return this.all.reduce((highest, node) => Math.max(highest, node.status.currentTerm), 0);
  }

  /** The nodes' ports; 0 for a node that has none yet. */
  get ports(): [NodeId, number][] {
    return this.all.map((node) => [node.id, node.port ?? 0]);
  }

  /** @throws LabError `bad-argument` for a node that the cluster does not have */
  require(id: NodeId): NodeHandle {
    const node = this.#find(id);
    if (node === undefined) throw new LabError('bad-argument', noSuchNode(id, this.servers));
    return node;
  }

  /** Does the node run? False for one that the cluster does not have. */
  runs(id: NodeId): boolean {
    return this.#find(id)?.process === 'running';
  }

  /** Has the node crashed? False for one that the cluster does not have. */
  hasDied(id: NodeId): boolean {
    return this.#find(id)?.process === 'crashed';
  }

  /** Messages to a node without a process are lost. */
  send(id: NodeId, message: ToNode): void {
    this.#all[id - 1]?.send(message);
  }

  #find(id: NodeId): NodeHandle | undefined {
    const node = this.#all[id - 1];
    return node?.isRemoved === true ? undefined : node;
  }
}

export function noSuchNode(id: NodeId, servers: readonly NodeId[]): string {
  const names = servers.map(nodeLetter);
  const which = servers.length === servers.at(-1) ? `A to ${names.at(-1) ?? ''}` : inSeries(names);
  return `This cluster has no node ${nodeLetter(id)}: its nodes are ${which}.`;
}
