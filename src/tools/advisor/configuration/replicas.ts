import { isRecord } from '../../../shared/basics/isRecord';
import type { SystemId } from '../../../shared/systems';
import { sectionsOf } from './sections';
import { kubernetesObjects } from './workloads';

/** Captures the path and the value of a count of replicas in the lines of `sectionsOf`. */
const REPLICAS = /^((?:[\w-]+\.)*)(?:replicas|replicaCount|max-replicas) = "?(\d+)"?$/gm;
/** The keys that may lead to the servers' count. Any other key, such as `injector` or `broker`, is another component. */
const SERVER_KEYS = [
  '',
  'spec',
  'values',
  'server',
  'ha',
  'statefulset',
  'config',
  'cluster',
  'services',
  'deploy',
  'replication',
];
const OWN_KEYS: Readonly<Partial<Record<SystemId, readonly string[]>>> = {
  etcd: ['pd'],
  kafka: ['controller'],
  redpanda: ['clusterSpec'],
};

/** Returns the number of servers that Kubernetes objects or Helm values state as replicas, or null if that is unclear. */
export function statedReplicas(id: SystemId, trees: readonly unknown[]): number | null {
  const keys = new Set([...SERVER_KEYS, id, ...(OWN_KEYS[id] ?? [])]);
  const stated = kubernetesObjects(trees.filter(isRecord)).flatMap((object) => {
    const text = sectionsOf(object).join('\n');
    if (!runsServers(id, object['kind'], text)) return [];
    return [...text.matchAll(REPLICAS)]
      .filter(([, path = '']) => path.split('.').every((key) => keys.has(key)))
      .map(([, , count]) => ({ isPool: object['kind'] === 'KafkaNodePool', count: Number(count) }));
  });
  // Strimzi's pools of controllers form one quorum, and replace the count in the Kafka object.
  const pools = stated.filter(({ isPool }) => isPool);
  if (pools.length > 0) return pools.reduce((sum, { count }) => sum + count, 0);
  const [first] = stated;
  return first !== undefined && stated.every(({ count }) => count === first.count) ? first.count : null;
}

function runsServers(id: SystemId, kind: unknown, text: string): boolean {
  const hasRoles = kind === 'KafkaNodePool' || /process.roles/i.test(text);
  if (hasRoles) return id === 'kafka' && /^controller$|process.roles.{0,20}controller/im.test(text);
  if (typeof kind !== 'string') return true;
  if (kind === 'StatefulSet') return new RegExp(`(?:image|metadata\\.name) = .*${id}`).test(text);
  return /^(?:Etcd|Kafka|Redpanda|Vault|HelmRelease|KRaftController)$|(?:Cluster|ControlPlane)$/.test(kind);
}
