import { describe, expect, it } from 'vitest';
import { systemIdSchema, SYSTEMS, type SystemId } from '../../../src/shared/systems';
import { readKeys } from './readKeys';

/** What the keys in a text come to, in short; or why they cannot be read. */
function keysIn(system: SystemId, text: string): string {
  const read = readKeys(system, text);
  return 'problem' in read ? `problem: ${read.problem}` : read.inShort;
}

function allDefault(system: SystemId): string {
  const { installed, needs } = SYSTEMS[system];
  return needs === null ? installed.inShort : installed.inShort.replaceAll(/,| of |$/g, ' (default)$&');
}

const ETCD = 'election-timeout 5000 ms, heartbeat-interval 500 ms';

describe('etcd’s keys are found in', () => {
  it.each([
    ['flags with =', 'etcd --heartbeat-interval=500 --election-timeout=5000'],
    ['flags with a blank', 'etcd --heartbeat-interval 500 --election-timeout 5000'],
    ['flags with one dash', 'etcd -heartbeat-interval=500 -election-timeout 5000'],
    ['flags in quotes', `etcd --heartbeat-interval='500' --election-timeout="5000"`],
    [
      'a command over several lines',
      'etcd --name a \\\n  --heartbeat-interval 500 \\\n  --election-timeout 5000   # five seconds\n',
    ],
    [
      'a flag given twice: the last holds',
      '--heartbeat-interval=500 --election-timeout=1000 --election-timeout=5000',
    ],
    ['an environment file', 'ETCD_NAME=a\nETCD_HEARTBEAT_INTERVAL="500"\nETCD_ELECTION_TIMEOUT="5000"'],
    ['exported variables', "export ETCD_HEARTBEAT_INTERVAL='500' ETCD_ELECTION_TIMEOUT=5000"],
    [
      'a systemd unit, one variable a line',
      '[Service]\nType=notify\nEnvironment=ETCD_HEARTBEAT_INTERVAL=500\nEnvironment=ETCD_ELECTION_TIMEOUT=5000',
    ],
    [
      'a systemd unit, several quoted variables a line',
      '[Service]\nEnvironment="ETCD_HEARTBEAT_INTERVAL=500" "ETCD_ELECTION_TIMEOUT=5000"\nExecStart=/usr/bin/etcd',
    ],
    [
      'a systemd unit’s command',
      '[Unit]\nDescription=etcd\n[Service]\nExecStart=/usr/bin/etcd \\\n  --heartbeat-interval=500 \\\n  --election-timeout=5000\nRestart=always',
    ],
    ['docker run', 'docker run -d -e ETCD_HEARTBEAT_INTERVAL=500 --env "ETCD_ELECTION_TIMEOUT=5000" etcd'],
    ['k3s’s flags', 'k3s server --etcd-arg=heartbeat-interval=500 --etcd-arg="election-timeout=5000"'],
    ['k3s’s file', 'etcd-arg:\n  - "heartbeat-interval=500"\n  - "election-timeout=5000"'],
    ['etcd’s own file', "name: 'a'\ndata-dir:\nheartbeat-interval: 500\nelection-timeout: 5000 # ms\ncors:"],
    [
      'kubeadm v1beta3',
      'etcd:\n  local:\n    extraArgs:\n      heartbeat-interval: "500"\n      election-timeout: "5000"',
    ],
    [
      'kubeadm v1beta4',
      'etcd:\n  local:\n    extraArgs:\n    - name: heartbeat-interval\n      value: "500"\n    - name: election-timeout\n      value: "5000"',
    ],
    [
      'pairs whose value comes first, in a broken indentation',
      '    - name: heartbeat-interval\n      value: "500"\n  - name: election-timeout\n    value: "5000"',
    ],
    [
      'a pod’s environment',
      'spec:\n  containers:\n  - name: etcd\n    env:\n    - value: "500"\n      name: ETCD_HEARTBEAT_INTERVAL\n    - {name: ETCD_ELECTION_TIMEOUT, value: "5000"}',
    ],
    [
      'a pod’s command',
      'spec:\n  containers:\n  - command:\n    - etcd\n    - --heartbeat-interval=500\n    - --election-timeout\n    - "5000"',
    ],
    [
      'compose, variables as a list',
      'services:\n  etcd1:\n    environment:\n      - ETCD_HEARTBEAT_INTERVAL=500\n      - ETCD_ELECTION_TIMEOUT=5000',
    ],
    [
      'compose, variables by an anchor',
      'x-env: &env\n  ETCD_HEARTBEAT_INTERVAL: 500\n  ETCD_ELECTION_TIMEOUT: 5000\nservices:\n  a:\n    environment:\n      <<: *env\n      ETCD_NAME: a',
    ],
    [
      'a file in a ConfigMap',
      'kind: ConfigMap\ndata:\n  etcd.yml: |\n    heartbeat-interval: 500\n    # election-timeout: 1\n    election-timeout: 5000',
    ],
    ['a Dockerfile', 'FROM etcd\nCMD ["etcd", "--heartbeat-interval", "500", "--election-timeout", "5000"]'],
    ['kOps', 'etcdClusters:\n- heartbeatInterval: 500ms\n  leaderElectionTimeout: 5s\n  name: main'],
    ['Ansible', 'etcd_heartbeat_interval: "500"\netcd_election_timeout: "5000"'],
    [
      'JSON with comments',
      '{\n  // ours\n  "heartbeat-interval": 500, /* ms */\n  "election-timeout": 5000,\n}',
    ],
    ['Go', 'cfg := embed.NewConfig()\ncfg.TickMs = 500\ncfg.ElectionMs = 5000'],
    [
      'Terraform',
      'env {\n  name  = "ETCD_HEARTBEAT_INTERVAL"\n  value = "500"\n}\nenv {\n  name  = "ETCD_ELECTION_TIMEOUT"\n  value = "5000"\n}',
    ],
    ['a shell script', 'TIMEOUT=5000\netcd --heartbeat-interval=500 --election-timeout=${TIMEOUT}'],
    ['a chat, which changes dashes and quotes', '–heartbeat-interval=“500” —election-timeout=“5000”'],
    ['a sentence', 'our election-timeout is 5000 ms and the heartbeat-interval 500 ms'],
    ['Windows line ends', 'heartbeat-interval: 500\r\nelection-timeout: 5000\r\n'],
  ])('%s', (_where, text) => {
    expect(keysIn('etcd', text)).toBe(ETCD);
  });

  it('a chart’s template, as assumptions', () => {
    const text =
      'env:\n{{- if .Values.slow }}\n- name: ETCD_HEARTBEAT_INTERVAL\n  value: {{ .Values.beat | default 500 | quote }}\n{{- end }}\n- name: ETCD_ELECTION_TIMEOUT\n  value: "{{ timeout | default(5000) }}"';
    expect(keysIn('etcd', text)).toBe(ETCD.replaceAll(' ms', ' ms (assumed)'));
  });
});

describe('hashicorp/raft’s keys in Go source', () => {
  const timeout = (ms: number): string => `HeartbeatTimeout ${ms} ms`;
  it.each([
    ['c.HeartbeatTimeout = time.Second * 3\nc.ElectionTimeout = time.Second * 3', 3000],
    ['c.HeartbeatTimeout = 900 * time.Microsecond * 1000\nc.ElectionTimeout = 1*time.Second', 900],
    ['c.HeartbeatTimeout = 1500000000 // ns\nc.ElectionTimeout = 2_000_000_000', 1500],
    ['c.HeartbeatTimeout = time.Duration(1500) * time.Millisecond\nc.ElectionTimeout = time.Minute', 1500],
    ['&raft.Config{HeartbeatTimeout: 2*time.Second, ElectionTimeout: 3 * time.Second, LocalID: id}', 2000],
    [
      'const beat = 2 * time.Second\nc.HeartbeatTimeout = beat\nc.ElectionTimeout = 2 * c.HeartbeatTimeout',
      2000,
    ],
    ['c.HeartbeatTimeout = time.Second + 500*time.Millisecond\nc.ElectionTimeout = time.Minute', 1500],
    ['c.HeartbeatTimeout = time.Second - 100*time.Millisecond\nc.ElectionTimeout = time.Minute', 900],
    ['c.HeartbeatTimeout = time.Duration(1.5 * float64(time.Second))\nc.ElectionTimeout = 2e9', 1500],
    ['const n = 3\nc.HeartbeatTimeout = n * time.Second\nc.ElectionTimeout = n * time.Second', 3000],
    ['/* c.HeartbeatTimeout = time.Minute */\nc := raft.DefaultConfig()', 1000],
    ['{"HeartbeatTimeout": 2000000000, "ElectionTimeout": "2s"}', 2000],
  ])('are found: %s', (code, ms) => {
    expect(keysIn('hashicorp-raft', code)).toContain(timeout(ms));
  });

  it('are not read from comparisons, nor guessed from compound assignments', () => {
    const checked =
      'c.HeartbeatTimeout = 2*time.Second\nc.ElectionTimeout = 2*time.Second\nif c.HeartbeatTimeout == 0 {}';
    expect(keysIn('hashicorp-raft', checked)).toContain(timeout(2000));
    expect(keysIn('hashicorp-raft', 'c.HeartbeatTimeout *= 2')).toMatch(
      /^problem: HeartbeatTimeout has no numeric value/,
    );
    expect(keysIn('hashicorp-raft', 'c.HeartbeatTimeout = fromFlags()')).toMatch(/^problem/);
    expect(keysIn('hashicorp-raft', 'c.HeartbeatTimeout = time.constructor')).toMatch(
      /^problem: HeartbeatTimeout has no numeric value/,
    );
    expect(keysIn('hashicorp-raft', 'c.HeartbeatTimeout, c.ElectionTimeout = a, b')).toMatch(/^problem/);
    expect(keysIn('hashicorp-raft', 'c.HeartbeatTimeout = 3000')).toMatch(
      /without a unit are read as nanoseconds\.$/,
    );
  });
});

describe('other systems’ keys are found', () => {
  it.each<[SystemId, string, string]>([
    [
      'consul',
      '/* was: raft_multiplier = 1 */\nperformance {\n  raft_multiplier = 8\n}',
      'raft_multiplier 8',
    ],
    ['consul', 'performance = {\n  raft_multiplier = 8 # slow\n}', 'raft_multiplier 8'],
    [
      'consul',
      'environment:\n  CONSUL_LOCAL_CONFIG: \'{"performance": {"raft_multiplier": 8}}\'',
      'raft_multiplier 8',
    ],
    ['consul', 'server:\n  extraConfig: |\n    {"performance": {"raft_multiplier": 8}}', 'raft_multiplier 8'],
    [
      'tikv',
      '[raftstore]\nraft-base-tick-interval = "1s500ms"\nraft-heartbeat-ticks = 3',
      'tick 1500 ms, heartbeat 3, election timeout 10 ticks (default)',
    ],
    [
      'tikv',
      'server_configs:\n  tikv:\n    raftstore.raft-base-tick-interval: 2s',
      'tick 2000 ms, heartbeat 2 (default), election timeout 10 ticks (default)',
    ],
    [
      'tikv',
      "SET CONFIG tikv `raftstore.raft-base-tick-interval`='2s';",
      'tick 2000 ms, heartbeat 2 (default), election timeout 10 ticks (default)',
    ],
    [
      'tikv',
      'spec:\n  tikv:\n    config: |\n      [raftstore]\n      raft-base-tick-interval = "2s"',
      'tick 2000 ms, heartbeat 2 (default), election timeout 10 ticks (default)',
    ],
    [
      'cockroachdb',
      'Environment=COCKROACH_RAFT_TICK_INTERVAL=300ms',
      'store support 3000 ms (default), heartbeat 1000 ms (default), 4 jitter ticks (default) of 300 ms',
    ],
    [
      'kafka',
      '    environment:\n      KAFKA_CONTROLLER_QUORUM_FETCH_TIMEOUT_MS: 5000',
      'fetch.timeout.ms 5000, election.timeout.ms 1000 (default)',
    ],
    [
      'kafka',
      '- KAFKA_CFG_CONTROLLER_QUORUM_FETCH_TIMEOUT_MS=5000\n- KAFKA_CFG_NODE_ID=1',
      'fetch.timeout.ms 5000, election.timeout.ms 1000 (default)',
    ],
    [
      'kafka',
      '! controller\ncontroller.quorum.fetch.timeout.ms : 5000\ncontroller.quorum.election.timeout.ms 2000',
      'fetch.timeout.ms 5000, election.timeout.ms 2000',
    ],
    [
      'kafka',
      'spec:\n  kafka:\n    config:\n      controller.quorum.fetch.timeout.ms: 5000',
      'fetch.timeout.ms 5000, election.timeout.ms 1000 (default)',
    ],
    [
      'kafka',
      '{"controller.quorum.fetch.timeout.ms": {"value": "5000", "source": "Static"}}',
      'fetch.timeout.ms 5000, election.timeout.ms 1000 (default)',
    ],
    [
      'redpanda',
      'rpk cluster config set election_timeout_ms=3000',
      'election_timeout_ms 3000, raft_heartbeat_interval_ms 150 (default)',
    ],
    [
      'redpanda',
      'PROPERTY             PRIOR  NEW\nelection_timeout_ms  1500   3000',
      'election_timeout_ms 3000, raft_heartbeat_interval_ms 150 (default)',
    ],
    [
      'redpanda',
      '$ rpk cluster config get election_timeout_ms\n3000',
      'election_timeout_ms 3000, raft_heartbeat_interval_ms 150 (default)',
    ],
    [
      'redpanda',
      'config:\n  cluster:\n    election_timeout_ms: 3000',
      'election_timeout_ms 3000, raft_heartbeat_interval_ms 150 (default)',
    ],
    [
      'rabbitmq',
      'listeners.tcp.default = 5672\nraft.adaptive_failure_detector.poll_interval = 1000',
      'raft.adaptive_failure_detector.poll_interval 1000 ms',
    ],
    [
      'rabbitmq',
      '%% quorum queues\n[{aten, [{poll_interval, 1000}]},\n {rabbit, []}].',
      'raft.adaptive_failure_detector.poll_interval 1000 ms',
    ],
  ])('for %s: %s', (system, text, inShort) => {
    expect(keysIn(system, text)).toBe(inShort);
  });
});

it.each([
  '--election-timeout=5,000 --heartbeat-interval=1,000',
  'ETCD_ELECTION_TIMEOUT="1,5s"',
  'ETCD_ELECTION_TIMEOUT={{ etcd_election_timeout }}',
])('an incomplete number is reported as no numeric value: %s', (text) => {
  expect(keysIn('etcd', text)).toMatch(/^problem: .* has no numeric value in this text\.$/);
});

it('a system’s PreVote may be off', () => {
  const preVotes = (system: SystemId, text: string): unknown => {
    const read = readKeys(system, text);
    return 'timing' in read && [read.timing.preVote, read.inShort];
  };
  const off = `${allDefault('etcd')}, no pre-vote`;
  expect(preVotes('etcd', 'pre-vote: false')).toEqual([false, off]);
  expect(preVotes('etcd', '--pre-vote=false --name a')).toEqual([false, off]);
  expect(preVotes('etcd', 'ETCD_PRE_VOTE="false"')).toEqual([false, off]);
  expect(preVotes('etcd', '--pre-vote --name a')).toEqual([true, allDefault('etcd')]);
  expect(preVotes('tikv', '[raftstore]\nprevote = false')).toEqual([
    false,
    `${allDefault('tikv')}, no prevote`,
  ]);
});

describe('a configuration file without timing keys', () => {
  const FILES: Readonly<Record<SystemId, string>> = {
    etcd: '#[Member]\nETCD_DATA_DIR="/var/lib/etcd"\n#ETCD_HEARTBEAT_INTERVAL="50"\n#ETCD_ELECTION_TIMEOUT="500"',
    k3s: 'cluster-init: true',
    vault: 'storage "raft" {\n  path = "/data"\n}',
    nomad: 'server {\n  bootstrap_expect = 3\n}',
    consul: 'datacenter = "dc1"\nbootstrap_expect = 3\nretry_join = ["10.0.0.2"]',
    'hashicorp-raft': 'config := raft.DefaultConfig()\nconfig.LocalID = "a"',
    tikv: '[server]\n# addr = "127.0.0.1:20160"\n[raftstore]\n# raft-base-tick-interval = "9s"',
    cockroachdb: 'cockroach start --insecure --join=a,b,c',
    kafka: 'process.roles=broker,controller\nnode.id=1\nlog.dirs=/tmp/kraft',
    nats: 'server_name: n1\njetstream {\n  store_dir: /data\n}',
    ovsdb: 'ExecStart=/usr/bin/ovn-ctl --no-monitor\nPIDFile=/run/ovn/a.pid\novsdb-server -vconsole:off',
    redpanda: 'redpanda:\n  data_directory: /var/lib/redpanda/data\n  seed_servers: []',
    rabbitmq: '# listeners.tcp.default = 5672\n# disk_free_limit.absolute = 50000',
  };

  const ALSO_READ_BY: Partial<Record<SystemId, SystemId>> = { k3s: 'etcd', vault: 'consul', nomad: 'consul' };

  it.each(systemIdSchema.options)('is recognised as belonging to %s, and to no other system', (system) => {
    expect(keysIn(system, FILES[system])).toBe(allDefault(system));
    for (const other of systemIdSchema.options.filter((id) => id !== system)) {
      if (other === ALSO_READ_BY[system]) expect(keysIn(other, FILES[system])).toBe(allDefault(system));
      else expect(keysIn(other, FILES[system])).toMatch(/^problem: This text sets none of/);
    }
  });

  it.each<[SystemId, string]>([
    ['etcd', '[Service]\nExecStart=/usr/local/bin/etcd\nRestart=always'],
    ['etcd', 'data-dir: /var/lib/etcd\nname: a'],
    ['consul', 'node_name = "a"\ndata_dir = "/opt/consul"'],
    ['tikv', 'global:\n  user: tidb\ntikv_servers:\n  - host: 10.0.1.7'],
    ['kafka', 'env:\n- name: KAFKA_NODE_ID\n  value: "1"'],
  ])('may be recognised by its program or a variable: %s, %s', (system, text) => {
    expect(keysIn(system, text)).toBe(allDefault(system));
  });

  it.each(['hello world', 'listen 80;\nserver_tokens off;', 'timeout: 5', 'about etcd and Kafka: read on'])(
    'such as %j matches no system',
    (text) => {
      for (const system of systemIdSchema.options) expect(keysIn(system, text)).toMatch(/^problem/);
    },
  );
});

describe('readKeys', () => {
  it('takes the least stable of conflicting values', () => {
    const text =
      'a:\n  environment: {ETCD_ELECTION_TIMEOUT: 1000}\nb:\n  environment: {ETCD_ELECTION_TIMEOUT: 5000}';
    expect(keysIn('etcd', text)).toContain('election-timeout 1000 ms');
  });

  it('reports a key without a number', () => {
    expect(keysIn('etcd', 'election-timeout:\nheartbeat-interval: 100')).toMatch(/^election|^problem/);
    expect(keysIn('etcd', '--election-timeout=$TIMEOUT')).toBe(
      'problem: election-timeout has no numeric value in this text.',
    );
    expect(keysIn('etcd', '--election-timeout=5000x')).toMatch(/^problem/);
  });

  it('refuses a text larger than 1 MB', () => {
    expect(keysIn('etcd', 'x'.repeat(1_000_001))).toMatch(/^problem: This text is larger than 1 MB/);
  });
});

it.each([
  'broker.id=1\nzookeeper.connect=zk1:2181\nlog.dirs=/tmp/kafka',
  'environment:\n  KAFKA_BROKER_ID: 1\n  KAFKA_ZOOKEEPER_CONNECT: "zk1:2181"',
])('Kafka with ZooKeeper is refused because it does not use Raft: %j', (text) => {
  expect(keysIn('kafka', text)).toMatch(/^problem: .*ZooKeeper/);
});

it('Kafka that moves from ZooKeeper to KRaft is judged by its controllers', () => {
  const moving =
    'process.roles=controller\nzookeeper.connect=zk1:2181\nzookeeper.metadata.migration.enable=true';
  expect(readKeys('kafka', moving)).toHaveProperty('timing');
});

it.each([
  ['etcd', 'ETCD_HEARTBEAT_INTERVAL=100\nETCD_ELECTION_TIMEOUT==5000', 'ETCD_ELECTION_TIMEOUT'],
  ['etcd', 'heartbeat-interval: 100\nelection-timeout:: 5000', 'election-timeout'],
  ['etcd', '--heartbeat-interval=100 --election-timeout==5000', 'election-timeout'],
  ['etcd', 'heartbeat-interval = 100\nelection-timeout == 5000', 'election-timeout'],
  ['etcd', 'heartbeat-interval: 100\nelection-timeout：5000', 'election-timeout'],
  ['etcd', 'heartbeat-interval: 100\nelection-timeout: 5,000', 'election-timeout'],
  ['etcd', 'ETCD_HEARTBEAT_INTERVAL=100\nETCD_ELECTION_TIMEOUT=5OOO', 'ETCD_ELECTION_TIMEOUT'],
  ['consul', 'performance {\n  raft_multiplier == 3\n}', 'raft_multiplier'],
  ['kafka', 'controller.quorum.fetch.timeout.ms==5000', 'controller.quorum.fetch.timeout.ms'],
] as const)('an unreadable setting of %s is named, not taken for unset: %j', (system, text, key) => {
  expect(readKeys(system, text)).toEqual({ problem: expect.stringContaining(`${key} has no numeric value`) });
});

describe('a value in a form that the system', () => {
  it.each<[SystemId, string, string]>([
    [
      'etcd',
      '--election-timeout=1s',
      'etcd refuses 1s for election-timeout: it takes whole milliseconds without a unit, such as 1000.',
    ],
    ['etcd', 'etcd --heartbeat-interval 100ms --election-timeout 1000', 'etcd refuses 100ms'],
    ['etcd', '--election-timeout=1500.5', 'etcd refuses 1500.5'],
    ['etcd', 'ETCD_ELECTION_TIMEOUT="2.5s"', 'etcd refuses 2.5s for ETCD_ELECTION_TIMEOUT'],
    ['etcd', 'env:\n- name: ETCD_HEARTBEAT_INTERVAL\n  value: 50ms', 'etcd refuses 50ms'],
    ['etcd', 'name: a\nelection-timeout: 5s', 'etcd refuses 5s'],
    ['etcd', 'name: a\nheartbeat-interval: 100 ms', 'etcd refuses 100 ms'],
    ['etcd', '{"name": "a", "election-timeout": "5s"}', 'etcd refuses 5s'],
    ['etcd', 'etcd_election_timeout: 5s', 'etcd refuses 5s'],
    ['etcd', 'WAIT=5s\netcd --election-timeout=$WAIT', 'etcd refuses 5s'],
    ['etcd', 'ETCD_ELECTION_TIMEOUT=${WAIT:-5s}', 'etcd refuses 5s'],
    ['etcd', 'WAIT=5000\netcd --election-timeout=${WAIT}ms', 'etcd refuses 5000ms'],
    [
      'etcd',
      '==> a.env <==\nETCD_ELECTION_TIMEOUT=5s\n==> b.env <==\nETCD_ELECTION_TIMEOUT=2000',
      'etcd refuses 5s',
    ],
    [
      'etcd',
      'Mar 03 10:00:01 a sh[8]: etcd --heartbeat-interval=100 --election-timeout=5s',
      'etcd refuses 5s',
    ],
    ['etcd', 'election-interval = 6000', 'PD refuses 6000'],
    ['k3s', 'etcd-arg:\n- election-timeout=5s', 'etcd refuses 5s'],
    ['vault', 'performance_multiplier = "5ms"', 'Vault refuses 5ms'],
    ['tikv', '[raftstore]\nraft-base-tick-interval = 2000', 'TiKV refuses 2000'],
    ['tikv', '[raftstore]\nraft-election-timeout-ticks = "20ms"', 'TiKV refuses 20ms'],
    ['cockroachdb', 'COCKROACH_STORE_LIVENESS_SUPPORT_DURATION=6000', 'such as 6000ms'],
    ['cockroachdb', 'COCKROACH_STORE_LIVENESS_SUPPORT_DURATION=6sec', 'CockroachDB refuses 6sec'],
    ['kafka', 'controller.quorum.fetch.timeout.ms=5s', 'Kafka refuses 5s'],
    ['kafka', 'KAFKA_CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS: 2000ms', 'Kafka refuses 2000ms'],
    ['redpanda', 'rpk cluster config set election_timeout_ms 3s', 'Redpanda refuses 3s'],
    ['rabbitmq', 'raft.adaptive_failure_detector.poll_interval = 5s', 'RabbitMQ refuses 5s'],
    ['ovsdb', 'ovs-appctl cluster/change-election-timer OVN_Southbound 2s', 'OVSDB reads 2s as 2 ms'],
    ['ovsdb', 'ovn-ctl --db-nb-election-timer=120s', 'OVSDB reads 120s as 120 ms'],
  ])('does not take is refused: %s, %j', (system, text, problem) => {
    expect(readKeys(system, text)).toEqual({ problem: expect.stringContaining(problem) });
  });

  it.each<[SystemId, string, string]>([
    ['etcd', '"heartbeat-interval":"500ms","election-timeout":"5s"', ETCD],
    ['etcd', '{\n  "heartbeat-interval": "500ms",\n  "election-timeout": "5s"\n}', ETCD],
    ['etcd', 'election-timeout 5000 ms, heartbeat-interval 500 ms', ETCD],
    ['cockroachdb', 'TICK=300\nCOCKROACH_RAFT_TICK_INTERVAL=${TICK}ms', 'of 300 ms'],
    ['ovsdb', 'ovsdb-tool --election-timer=2000ms create-cluster', 'election timer 2000 ms'],
  ])('takes or prints is read: %s, %j', (system, text, inShort) => {
    expect(keysIn(system, text)).toContain(inShort);
  });
});
