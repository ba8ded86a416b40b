/**
 * Patterns for each system's keys unrelated to election timing, by system id. They identify a configuration that leaves
 * the timing at its defaults, so each must be unique to one system.
 */
const OTHER_KEYS: Readonly<Record<string, readonly string[]>> = {
  etcd: [
    'ETCD_[A-Z_]+',
    'initial-cluster(?:-state|-token)?',
    '(?:initial-)?(?:listen|advertise)-(?:peer|client|metrics)-urls',
    'quota-backend-bytes',
    'snapshot-count',
    'auto-compaction-(?:mode|retention)',
    'strict-reconfig-check',
    'max-(?:wals|snapshots)',
    'pre-vote',
    'peer-transport-security',
    // Match `etcd`, except where a client such as Patroni lists the servers that it connects to.
    'etcd(?!:\\s+(?:hosts?|endpoints):)',
  ],
  k3s: ['(?:agent-)?token(?:-file)?', 'node-(?:name|ip|label|taint)', 'flannel-backend', 'kube[a-z-]+-arg'],
  consul: [
    'CONSUL_[A-Z_]+',
    'bootstrap_expect',
    'retry_join(?:_wan)?',
    'client_addr',
    'primary_datacenter',
    'leave_on_terminate',
    'rejoin_after_leave',
    'performance',
    'ui_config',
    'consul',
  ],
  vault: ['VAULT_(?:RAFT|CLUSTER|API|LOCAL)_[A-Z_]+', '(?:api|cluster)_addr', 'disable_mlock'],
  nomad: ['NOMAD_[A-Z_]+', 'nomad'],
  'hashicorp-raft': [
    'raft\\.(?:Config|DefaultConfig|NewRaft)',
    'CommitTimeout',
    'Snapshot(?:Interval|Threshold)',
    'TrailingLogs',
    'MaxAppendEntries',
    'ShutdownOnRemove',
  ],
  tikv: [
    'raftstore',
    'raftdb(?:-path)?',
    'readpool(?:\\.[a-z]+)?',
    'raft-log-gc-threshold',
    'region-split-size',
    '(?:apply|store)-pool-size',
    'tikv(?:_servers)?',
  ],
  cockroachdb: ['COCKROACH_[A-Z_]+', 'cockroach'],
  kafka: [
    'KAFKA_[A-Z_]+',
    'process\\.roles',
    '(?:node|broker)\\.id',
    'controller\\.(?:quorum|listener)\\.[a-z.]+',
    'log\\.(?:dirs|retention|segment)[a-z.]*',
    'num\\.(?:network|io)\\.threads',
    'inter\\.broker\\.listener\\.name',
  ],
  nats: ['jetstream', 'server_name', 'max_(?:payload|connections)', 'leafnodes', 'store_dir', 'nats-server'],
  redpanda: [
    'redpanda',
    'rpk',
    'seed_servers',
    '(?:advertised_)?(?:kafka|rpc)_api',
    'rpc_server',
    'pandaproxy',
  ],
  ovsdb: ['ovsdb-server', 'ovn-(?:ctl|[ns]b-[a-z-]+)', 'db-[ns]b-[a-z-]+', 'Cluster ID', 'Server ID'],
  rabbitmq: [
    'RABBITMQ_[A-Z_]+',
    'cluster_formation\\.[a-z0-9_.]+',
    'listeners\\.(?:tcp|ssl)[a-z0-9_.]*',
    '(?:vm_memory_high_watermark|disk_free_limit)[a-z_.]*',
    'cluster_partition_handling',
    'loopback_users[a-z.]*',
    'quorum_queue\\.[a-z_.]+',
  ],
};

/** Pattern for each system's program name, as the last part of a path: `/usr/bin/etcd`, `/var/lib/etcd`. */
const PROGRAMS: Readonly<Record<string, string>> = {
  etcd: 'etcd',
  consul: 'consul',
  vault: 'vault',
  nomad: 'nomad',
  tikv: 'tikv(?:-server)?',
  cockroachdb: 'cockroach',
  kafka: 'kafka',
  nats: 'nats-server',
  redpanda: 'redpanda',
  ovsdb: 'ovsdb-server',
  rabbitmq: 'rabbitmq-server',
};

/**
 * Whether the text sets one of the system's non-timing keys, even in a comment, as default files often do. The program
 * name also counts: `etcd --name a`, `data_dir = "/opt/consul"`.
 */
export function hasOtherKeyOf(systemId: string, text: string): boolean {
  const names = OTHER_KEYS[systemId]?.join('|') ?? '(?!)';
  const isSet = String.raw`["'\x60]?\s*[:={(\]]|[ \t]+(?:["'\d-]|start|agent)`;
  const isVariable = '(?![A-Z_])(?<=[A-Z]_[A-Z_]+)';
  const path = `[:=]\\s*["']?/[\\w./-]*/(?:${PROGRAMS[systemId] ?? '(?!)'})(?=["'\\s]|$)`;
  return new RegExp(`(?<![\\w.-])-{0,2}(?:${names})(?:${isSet}|${isVariable})|${path}`).test(text);
}

/** Returns name patterns for an option that limits the valid timeouts. They match only if its value has a unit. */
export function namesOfLimit(key: string): readonly string[] {
  return [String.raw`${key}(?=\W{1,20}\d[\d.]*[a-z])`];
}

/** The kinds of Kubernetes objects that can run or configure a server. */
const CONFIGURING_KIND =
  /^(?:Pod|StatefulSet|Deployment|DaemonSet|ConfigMap|Secret|Etcd|HelmRelease|Config|\w*(?:Cluster|ClusterConfig|ControlPlane)|(?:Cluster|Init|Join)Configuration|Kafka|Redpanda)(?:List)?$|^List$/;

/** Whether the text is Kubernetes objects that cannot configure a server, such as Endpoints or a webhook. */
export function isOtherObject(text: string): boolean {
  const kinds = [...text.matchAll(/^(?:kind| {2,4}"kind"): *["']?(\w+)/gm)].map(([, kind = '']) => kind);
  return (
    kinds.length > 0 && text.includes('apiVersion') && !kinds.some((kind) => CONFIGURING_KIND.test(kind))
  );
}
