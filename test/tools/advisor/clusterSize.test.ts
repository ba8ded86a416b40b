import { expect, it } from 'vitest';
import type { SystemId } from '../../../src/shared/systems';
import { clusterSizeIn } from '../../../src/tools/advisor/configuration/clusterSize';

const vault = (own: string, ...peers: number[]) =>
  `${peers.map((n) => `retry_join { leader_api_addr = "https://v${n}.lan:8200" }`).join('\n')}\ncluster_addr = "https://${own}:8201"`;
const compose = (...names: string[]) =>
  `services:\n${names.map((name) => `  ${name}: {image: vault}\n`).join('')}`;
const pool = (roles: string, replicas: number) =>
  `kind: KafkaNodePool\nspec: {replicas: ${replicas}, roles: [${roles}]}\n---\n`;
const workload = (kind: string, image: string, replicas: number) =>
  `kind: ${kind}\nspec: {replicas: ${replicas}, template: {image: ${image}}}\n---\n`;

it.each<[string, number | null, SystemId, string]>([
  ['an inventory with other hosts', 3, 'etcd', '[etcd]\ne[1:3]\n[etcd_clients]\nw[1:4]\ne1'],
  [
    'an inventory with agents',
    3,
    'k3s',
    '[server]\ns[1:3]\n[agent]\na[1:2]\n[k3s_cluster:children]\nserver\nagent',
  ],
  [
    'an inventory with roles',
    3,
    'consul',
    '[consul_instances]\na consul_node_role=bootstrap\ns[1:2] consul_node_role=server\nc',
  ],
  ['an inventory of one group', 7, 'etcd', '[kv]\nn[1:7]\n[all:vars]\netcd_election_timeout=2000'],
  [
    'an inventory of unknown groups',
    null,
    'etcd',
    '[db]\nn[1:3]\n[web]\nw\n[all:vars]\netcd_election_timeout=2000',
  ],
  ['an inventory in a fence', 3, 'etcd', '```yaml\netcd:\n  hosts:\n    e[1:3]:\n```'],
  ['an excerpt of an inventory', null, 'etcd', '[etcd]\ne1'],
  ['more stores than replicas', null, 'tikv', '[tikv_servers]\nk[1:6]'],
  ['like services', 3, 'vault', compose('v1', 'v2', 'v3')],
  ['services beside a setup job', null, 'vault', compose('v1', 'v2', 'v3', 'unseal')],
  ['a join list with the server', 4, 'vault', vault('v1.lan', 1, 2, 3, 4)],
  ['a join list of the other servers', 3, 'vault', vault('v1.lan', 2, 3)],
  ['an even join list that may lack the server', null, 'vault', vault('192.0.2.1', 1, 2, 3, 4)],
  ['a list of seeds', null, 'vault', vault('v5.lan', 1, 2, 3)],
  ['join flags', 3, 'consul', '-retry-join=a -retry-join b -retry-join "c" -retry-join-wan=d'],
  ['a cloud query', null, 'consul', 'retry_join = ["provider=aws tag_key=a tag_value=b"]'],
  [
    'bootstrap_expect beside a join list',
    5,
    'consul',
    '{"retry_join": ["a", "b", "c"], "bootstrap_expect": 5}',
  ],
  [
    'routes',
    3,
    'nats',
    'server_name: n1\ncluster { routes = [\n nats://u:p@n2:6222\n nats://u:p@n3:6222\n] }',
  ],
  ['members with several URLs', 3, 'etcd', '--initial-cluster a=http://a,a=http://a2,b=http://b,c=http://c'],
  ['voters with spaces', 3, 'kafka', 'controller.quorum.voters=1@a:9093, 2@b:9093, 3@c:9093'],
  [
    'a StatefulSet among other workloads',
    3,
    'etcd',
    workload('StatefulSet', 'etcd', 3) +
      workload('StatefulSet', 'postgres', 4) +
      workload('Deployment', 'etcd', 6),
  ],
  [
    'StatefulSets that disagree',
    null,
    'etcd',
    workload('StatefulSet', 'etcd', 3) + workload('StatefulSet', 'etcd', 5),
  ],
  ['Helm values', 3, 'etcd', 'replicaCount: 3'],
  ['Helm values with other components', 3, 'vault', 'injector: {replicas: 4}\nserver: {ha: {replicas: 3}}'],
  ['controllers beside brokers', 3, 'kafka', 'controller: {replicaCount: 3}\nbroker: {replicaCount: 6}'],
  ['node pools', 3, 'kafka', pool('broker', 6) + pool('controller', 1) + pool('broker, controller', 2)],
  ['a pool of brokers', null, 'kafka', pool('broker', 5)],
  ['the replicas of a topic', null, 'kafka', 'kind: KafkaTopic\nspec: {replicas: 3}'],
  ['PD beside TiKV', 3, 'etcd', 'kind: TidbCluster\nspec: {pd: {replicas: 3}, tikv: {replicas: 7}}'],
])('the cluster size for %s is %s', (_text, size, id, text) => {
  expect(clusterSizeIn(id, text)).toBe(size);
});
