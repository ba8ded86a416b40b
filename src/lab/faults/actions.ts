import type { Action } from '../../shared/cluster/action';
import { LabError, unreachable } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { whyNotDone } from '../../shared/systems/support';
import type { Cluster } from '../cluster/cluster';
import { sendCommand } from '../cluster/sendCommand';
import { condition, cutOrMend, heal, isolate, partitionInto, rejoin } from './linkActions';
import { addNode, removeNode } from './memberActions';
import { crash, pause, restart, restartAll, resume, wipe } from './processActions';
import { setOwnPersist, setOwnRange } from './retuneActions';
import { firstFreeId, noLeader, requirePossible, type RuledCluster } from './rules';
import { alignTimers, spreadTimers } from './timerActions';

/**
 * Performs an action on the cluster and reports it as an event. Resolves once it has taken effect.
 * @throws LabError when the action is impossible now
 */
export async function perform(cluster: Cluster, action: Action): Promise<void> {
  cluster.requireOpen();
  const whyNot = whyNotDone(action.type, cluster.system);
  if (whyNot !== null) throw new LabError('unsupported', whyNot);
  requirePossible(action, ruledCluster(cluster));
  switch (action.type) {
    case 'crash':
      await crash(cluster, action.node);
      return;
    case 'crashLeader':
      await crash(cluster, requireLeader(cluster));
      return;
    case 'restart':
      await restart(cluster, action.node);
      return;
    case 'restartAll':
      await restartAll(cluster);
      return;
    case 'wipe':
      await wipe(cluster, action.node);
      return;
    case 'add':
      await addNode(cluster, action.node ?? firstFreeId(cluster));
      return;
    case 'remove':
      await removeNode(cluster, action.node);
      return;
    case 'removeLeader':
      await removeNode(cluster, requireLeader(cluster));
      return;
    case 'slowDisk':
      setOwnPersist(cluster, action.node, action.delay);
      return;
    case 'pause':
      pause(cluster, action.node);
      return;
    case 'resume':
      resume(cluster, action.node);
      return;
    case 'isolate':
      await isolate(cluster, action.node);
      return;
    case 'rejoin':
      await rejoin(cluster, action.node);
      return;
    case 'partitionLeader':
      await partitionInto(cluster, [[requireLeader(cluster)]]);
      return;
    case 'partition':
      await partitionInto(cluster, action.groups);
      return;
    case 'cut':
    case 'mend':
      await cutOrMend(cluster, action);
      return;
    case 'condition':
      await condition(cluster, action);
      return;
    case 'heal':
      await heal(cluster);
      return;
    case 'campaign':
      cluster.events.report({
        kind: 'info',
        node: action.node,
        text: `${nodeLetter(action.node)} is asked to start an election`,
        marker: null,
      });
      expectElection(cluster, 'the election request');
      cluster.members.send(action.node, { type: 'campaign' });
      return;
    case 'transfer':
      expectElection(cluster, 'the transfer request');
      cluster.members.send(requireLeader(cluster), { type: 'transfer', target: action.to });
      return;
    case 'alignTimers':
      await alignTimers(cluster);
      return;
    case 'spreadTimers':
      await spreadTimers(cluster);
      return;
    case 'propose':
      await propose(cluster, action);
      return;
    case 'nodeTimeout':
      await setOwnRange(cluster, action.node, action.range);
      return;
    case 'slowMotion':
      await cluster.setSlowMotion(action.times);
      return;
    default:
      unreachable(action);
  }
}

/**
 * Like `perform`, but a node's new write time also limits its writes in progress, because the user expects a repaired
 * disk to work at once. A schedule's fault spares those writes, as it does in a simulation.
 */
export async function performForUser(cluster: Cluster, action: Action): Promise<void> {
  await perform(cluster, action);
  if (action.type === 'slowDisk') cluster.sendDiskDelay(action.node, true);
}

export function ruledCluster({ servers, members, membership, network }: Cluster): RuledCluster {
  return {
    servers,
    lastId: members.all.length,
    processOf: (node) => members.all[node - 1]?.process ?? 'crashed',
    leader: members.leader,
    membership,
    links: network.faults,
  };
}

function requireLeader({ members: { leader } }: Cluster): NodeId {
  if (leader === null) throw noLeader();
  return leader;
}

/** Attributes the next election to the request `what`, unless the leader still leads an election timeout later. */
function expectElection(cluster: Cluster, what: string): void {
  const { leader } = cluster.members;
  if (leader === null || !cluster.reachesMajority(leader)) return;
  const nowMs = cluster.clock.nowMs();
  cluster.elections.leaderLost(nowMs, what, leader);
  cluster.leaderBack(leader, nowMs);
}

async function propose(cluster: Cluster, { key, value }: { key: string; value: string }): Promise<void> {
  const outcome = await sendCommand(cluster, { operation: { type: 'set', key, value }, through: null });
  if (outcome.status !== 'committed') throw new LabError('not-leader', outcome.why);
  cluster.events.report({
    kind: 'info',
    node: null,
    text: `"${key}" is "${value}", acknowledged in ${outcome.tookMs.toFixed(1)} ms`,
    marker: null,
  });
}
