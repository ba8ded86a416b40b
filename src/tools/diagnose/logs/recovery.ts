import type { LoggedSystem } from '../../../shared/diagnosis/findings';

const PEERS_JSON = 'after a backup: recovery with peers.json can lose data';
const OTHERWISE = 'after a backup: recovery can lose data';
const hashicorp = (product: string, page: string) => ({
  form: 'set bootstrap_expect to the number of servers, start that many, and list the others in retry_join, which must reach their gossip port',
  list: `${product} operator raft list-peers`,
  remove: `${product} operator raft remove-peer`,
  recover: `follow https://developer.hashicorp.com/${product}/${page} ${PEERS_JSON}`,
});
const form = 'bootstrap the cluster once, and join the other servers to it';
const ANY = { list: 'the cluster’s member list', remove: 'the cluster’s own tools', join: '', form };

/** Each system's commands for its members, and the step that recovers a cluster whose addresses have changed. */
export const MANUALS: Readonly<Record<LoggedSystem, typeof ANY & { readonly recover: string }>> = {
  etcd: {
    form,
    list: 'etcdctl member list',
    remove: 'etcdctl member remove',
    join: ' with etcdctl member add and --initial-cluster-state=existing',
    recover: `follow https://etcd.io/docs/latest/op-guide/recovery/ ${OTHERWISE}`,
  },
  k3s: {
    ...ANY,
    list: 'kubectl get nodes',
    remove: 'kubectl delete node',
    recover: `use --cluster-reset (https://docs.k3s.io/cli/etcd-snapshot) ${OTHERWISE}`,
  },
  consul: { ...ANY, ...hashicorp('consul', 'tutorials/operate-consul/recovery-outage') },
  nomad: { ...ANY, ...hashicorp('nomad', 'docs/manage/outage-recovery') },
  vault: {
    ...hashicorp('vault', 'tutorials/raft/raft-lost-quorum'),
    join: ' with vault operator raft join',
    form: 'run vault operator init on one server, and join the others with retry_join or vault operator raft join',
  },
  'hashicorp-raft': { ...ANY, recover: `follow the vendor’s guide to outage recovery ${PEERS_JSON}` },
  nats: { ...ANY, recover: 'correct the routes in each server’s configuration' },
  ovsdb: {
    form,
    list: 'ovs-appctl cluster/status',
    remove: 'ovs-appctl cluster/kick',
    join: ' with ovsdb-tool join-cluster',
    recover: `follow the manual page ovsdb(7) ${OTHERWISE}`,
  },
};

export const memberList = (system: LoggedSystem): string => MANUALS[system].list;
export const rejoin = (system: LoggedSystem): string =>
  `move its Raft data aside and join it again${MANUALS[system].join}`;
export const replaceMember = (system: LoggedSystem): string =>
  `If a healthy majority remains without that member, stop it, remove it with ${MANUALS[system].remove}, ${rejoin(system)}.`;
