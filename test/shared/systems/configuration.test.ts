import { describe, expect, it } from 'vitest';
import { systemIdSchema, SYSTEMS, type SystemId } from '../../../src/shared/systems';
import { readConfiguration, type Configuration } from '../../../src/tools/advisor/configuration/readKeys';
import { sampleInput } from '../../testData';

function read(id: SystemId, text: string): Configuration {
  const configuration = readConfiguration(id, text);
  if ('problem' in configuration) throw new Error(configuration.problem);
  return configuration;
}

const WANTED = { timeoutMs: 7200, heartbeatMs: 800, widthMs: 8000 };
const etcd = (timeout: number, heartbeat: number, mark = ''): string =>
  `election-timeout ${timeout} ms${mark}, heartbeat-interval ${heartbeat} ms${mark}`;
const DEFAULT = ' (default)';
const OLD = ', no pre-vote (by version)';
const TICK = 'tick 2000 ms, heartbeat 2 (default), election timeout 10 ticks';

/** The text; the name and the setting that it comes to; part of the advice for it. */
const CASES: readonly (readonly [SystemId, text: string, name: string, inShort: string, advice: string])[] = [
  [
    'etcd',
    sampleInput('advise/configuration/etcd/k3s-config.yaml'),
    'k3s',
    etcd(5000, 500, DEFAULT),
    'etcd-arg:\n  - heartbeat-interval=800',
  ],
  [
    'k3s',
    sampleInput('advise/configuration/etcd/k3s-heartbeat-only.yaml'),
    'k3s',
    'election-timeout 5000 ms (default), heartbeat-interval 300 ms',
    'etcd-arg:',
  ],
  ['k3s', 'k3s version v1.21.4+k3s1', 'k3s', etcd(5000, 500, DEFAULT) + OLD, '- pre-vote=true'],
  ['k3s', 'token: abc\nserver: https://a:6443', 'k3s', etcd(5000, 500, DEFAULT), 'etcd-arg:'],
  ['etcd', '# /etc/rancher/rke2/config.yaml\ncni: calico', 'RKE2', etcd(5000, 500, DEFAULT), 'rancher/rke2'],
  ['etcd', 'server: https://a:9345\ntls-san: [a]', 'RKE2', etcd(5000, 500, DEFAULT), 'rancher/rke2'],
  ['etcd', 'services:\n  etcd:\n    snapshot: true', 'RKE', etcd(5000, 500, DEFAULT), 'extra_args:'],
  [
    'etcd',
    sampleInput('advise/configuration/etcd/talos.yaml'),
    'Talos',
    etcd(4000, 400),
    '      election-timeout: "8000"',
  ],
  ['etcd', sampleInput('advise/configuration/etcd/openshift.yaml'), 'OpenShift', etcd(2500, 500), '"Slower"'],
  ['etcd', 'Control Plane Hardware Speed:  Standard', 'OpenShift', etcd(1000, 100), 'oc patch'],
  ['etcd', 'controlPlaneHardwareSpeed: ""', 'OpenShift', etcd(1000, 100, DEFAULT), 'oc patch'],
  [
    'etcd',
    sampleInput('advise/configuration/etcd/pd.toml'),
    'PD',
    'election-interval 3000 ms, tick-interval 500 ms',
    'tick-interval = "800ms"',
  ],
  [
    'etcd',
    '{ "name": "pd-1", "lease": 3, "TickInterval": "700ms", "ElectionInterval": "7s", "PreVote": true }',
    'PD',
    'election-interval 7000 ms, tick-interval 700 ms',
    'tick-interval = ',
  ],
  [
    'etcd',
    'server_configs:\n  pd:\n    election-interval: 6s',
    'PD',
    'election-interval 6000 ms, tick-interval 500 ms (default)',
    'tick-interval: "800ms"',
  ],
  [
    'etcd',
    'apiVersion: kubeadm.k8s.io/v1beta4',
    'kubeadm',
    etcd(1000, 100, DEFAULT),
    '- name: election-timeout',
  ],
  [
    'etcd',
    'apiVersion: kubeadm.k8s.io/v1beta2\nkubernetesVersion: v1.20.4',
    'kubeadm',
    etcd(1000, 100, DEFAULT) + OLD,
    'pre-vote: "true"',
  ],
  ['etcd', 'apiVersion: k0s.k0sproject.io/v1beta1', 'k0s', etcd(1000, 100, DEFAULT), 'storage:'],
  ['etcd', 'etcdClusters:\n- name: main', 'kOps', etcd(1000, 100, DEFAULT), 'manager:'],
  [
    'etcd',
    'etcd_deployment_type: host',
    'Kubespray',
    etcd(5000, 250, DEFAULT),
    'etcd_election_timeout: "8000"',
  ],
  [
    'etcd',
    sampleInput('advise/configuration/etcd/etcd-34-pod.yaml'),
    'etcd',
    etcd(2500, 250) + OLD,
    '- --pre-vote=true',
  ],
  [
    'etcd',
    sampleInput('advise/logs/etcd-startup-log.txt'),
    'etcd',
    etcd(4000, 200) + OLD,
    '--election-timeout=8000',
  ],
  [
    'etcd',
    '{"level":"info","msg":"starting an etcd server","etcd-version":"3.5.9","heartbeat-interval":"250ms","election-timeout":"2.5s","pre-vote":false}\n{"level":"info","msg":"ready"}',
    'etcd',
    `${etcd(2500, 250)}, no pre-vote`,
    '--pre-vote=true',
  ],
  ['etcd', 'ETCD_NAME=a', 'etcd', etcd(1000, 100, DEFAULT), '\nETCD_ELECTION_TIMEOUT=8000'],
  ['etcd', 'Environment=ETCD_NAME=a', 'etcd', etcd(1000, 100, DEFAULT), 'Environment=ETCD_PRE_VOTE=true'],
  ['etcd', 'extraEnvVars:\n- name: ETCD_NAME\n  value: a', 'etcd', etcd(1000, 100, DEFAULT), 'value: "8000"'],
  ['etcd', 'electionTimeout: 2500\nheartbeatInterval: 250', 'etcd', etcd(2500, 250), 'electionTimeout: 8000'],
  [
    'etcd',
    'election-timeout: 2500\nheartbeat-interval: 250',
    'etcd',
    etcd(2500, 250),
    'election-timeout: 8000',
  ],
  [
    'vault',
    sampleInput('advise/configuration/vault/vault.hcl'),
    'Vault',
    'performance_multiplier 2',
    'storage "raft" {',
  ],
  [
    'consul',
    sampleInput('advise/configuration/vault/vault.hcl'),
    'Vault',
    'performance_multiplier 2',
    'performance_multiplier = 8',
  ],
  [
    'vault',
    '{"storage": {"raft": {"performance_multiplier": "3"}}}',
    'Vault',
    'performance_multiplier 3',
    '"performance_multiplier": 8',
  ],
  [
    'vault',
    'Version: Vault v1.15.2\n2026-01-15T18:47:18Z [INFO] config="&raft.Config{HeartbeatTimeout:15000000000, LeaderLeaseTimeout:2500000000, LocalID:a}"',
    'Vault',
    `performance_multiplier 5${OLD}`,
    '# Vault 1.15',
  ],
  [
    'nomad',
    sampleInput('advise/configuration/nomad/nomad.hcl'),
    'Nomad',
    'raft_multiplier 1 (default)',
    'server {',
  ],
  [
    'consul',
    sampleInput('advise/configuration/nomad/nomad.hcl'),
    'Nomad',
    'raft_multiplier 1 (default)',
    'server {',
  ],
  [
    'consul',
    'raft_prevote_disabled = true',
    'Consul',
    'raft_multiplier 5 (default), no pre-vote',
    'raft_prevote_disabled = true',
  ],
  [
    'hashicorp-raft',
    'c.PreVoteDisabled = true\nc.ElectionTimeout = 2 * time.Second',
    'hashicorp/raft',
    'HeartbeatTimeout 1000 ms (default), ElectionTimeout 2000 ms, LeaderLeaseTimeout 500 ms (default), no pre-vote',
    'PreVoteDisabled = true',
  ],
  ['tikv', sampleInput('advise/configuration/tikv/tikv-show-config.txt'), 'TiKV', TICK, '[raftstore]'],
  ['tikv', 'tikv\ta:20160\traftstore.raft-base-tick-interval\t2s', 'TiKV', TICK + DEFAULT, '[raftstore]'],
  [
    'tikv',
    '"tikv","a:20160","raftstore.raft-base-tick-interval","2s"',
    'TiKV',
    TICK + DEFAULT,
    '[raftstore]',
  ],
  [
    'tikv',
    '*** 1. row ***\n Name: raftstore.raft-base-tick-interval\nValue: 2s',
    'TiKV',
    TICK + DEFAULT,
    '[raftstore]',
  ],
  [
    'tikv',
    '# TiKV 7.5\nserver_configs:\n  tikv:\n    raftstore.raft-base-tick-interval: 2s',
    'TiKV',
    TICK + DEFAULT,
    'raftstore.raft-heartbeat-ticks: 2',
  ],
  [
    'ovsdb',
    sampleInput('advise/configuration/ovsdb/ovn-cluster-status.txt'),
    'OVSDB',
    'election timer 8000 ms',
    'OVN_Southbound 7200',
  ],
  [
    'ovsdb',
    sampleInput('advise/configuration/ovsdb/ovn-ctl.sh'),
    'OVSDB',
    'election timer 7000 ms',
    'ovnnb_db.ctl',
  ],
  [
    'ovsdb',
    '- name: OVN_SB_RAFT_ELECTION_TIMER\n  value: "5000"',
    'OVSDB',
    'election timer 5000 ms',
    'OVN_Southbound',
  ],
  [
    'ovsdb',
    'OVN_NB_RAFT_ELECTION_TIMER=10\nOVN_SB_RAFT_ELECTION_TIMER=16',
    'OVSDB',
    'election timer 10000 ms',
    'OVN_Northbound',
  ],
  [
    'ovsdb',
    '2026-03-03T10:00:09Z|00021|raft|INFO|Election timer changed from 1000 to 2000',
    'OVSDB',
    'election timer 2000 ms',
    'DATABASE',
  ],
];

describe.each(CASES)('the configuration of %s, %j,', (id, text, name, inShort, advice) => {
  it('is read, also with Windows line ends and a byte-order mark', () => {
    for (const saved of [text, `\uFEFF${text.replaceAll('\n', '\r\n')}`]) {
      expect(read(id, saved)).toMatchObject({ system: { id, name }, setting: { inShort } });
    }
  });

  it('gets advice in its own syntax, which reads back as the same setting', () => {
    const advised = read(id, text).system.nearest(WANTED);
    expect(advised.text).toContain(advice);
    expect(read(id, advised.text).setting).toEqual(advised);
  });
});

describe('current and advised PreVote', () => {
  it.each<[SystemId, string, boolean, boolean]>([
    ['consul', 'image: hashicorp/consul:1.19.2', false, false],
    ['consul', 'image: hashicorp/consul:1.20.0', true, true],
    ['consul', '# Consul 1.7.3\nraft_prevote_disabled = false', false, false],
    ['consul', '# image: consul:1.7.3\nraft_multiplier = 1', true, true],
    ['consul', 'chart: consul-1.2.0\nconsul: 1.2.3.4', true, true],
    ['vault', 'image:\n  repository: "hashicorp/vault"\n  tag: "1.17.2"', false, false],
    [
      'vault',
      'image:\n  repository: hashicorp/vault-k8s\n  tag: 1.4.2\nperformance_multiplier: 1',
      true,
      true,
    ],
    ['vault', 'Vault v1.18.0', true, true],
    ['nomad', 'Nomad v1.8.4', false, false],
    ['nomad', 'Nomad v1.9.0', true, true],
    ['hashicorp-raft', 'require github.com/hashicorp/raft v1.6.1', false, false],
    ['etcd', 'etcd Version: 3.3.25', false, false],
    ['etcd', 'etcd Version: 3.4.23', false, true],
    ['etcd', 'docker run etcd:v3.4.23 etcd --pre-vote --name a', true, true],
    ['tikv', 'prevote = false', false, false],
  ])('are as expected for %s with %j', (id, text, now, advised) => {
    const { system, setting } = read(id, text);
    expect([setting.elections.preVote, system.nearest(WANTED).elections.preVote]).toEqual([now, advised]);
  });
});

it.each([
  ['[raftstore]', false],
  ['store-io-pool-size = 0', true],
  ['# TiKV 7.5\n[raftstore]', true],
  ['# TiKV 7.5\nstore-io-pool-size = 2', false],
])('a slow disk stalls the leader of TiKV with %j: %s', (text, stalls) => {
  expect(read('tikv', text).setting.elections.diskStallsLeader).toBe(stalls);
});

describe('the origin notes of a configuration', () => {
  it('separate what was read, defaulted and assumed', () => {
    expect(read('etcd', sampleInput('advise/configuration/etcd/k3s-heartbeat-only.yaml')).origin).toEqual([
      'Recognised as k3s.',
      'Read from the configuration: heartbeat-interval.',
      'Not set, so the defaults of k3s are assumed: election-timeout.',
      'PreVote is assumed to be on, as in etcd 3.5 and later. For an older version, add a line such as "# etcd 3.4".',
    ]);
  });

  it.each(systemIdSchema.options)('state that the defaults of %s are assumed without a text', (id) => {
    const { setting, origin } = read(id, '');
    expect(setting).toEqual(SYSTEMS[id].installed);
    expect(origin[0]).toMatch(/^No configuration was given/);
  });

  it.each<[SystemId, string, string]>([
    ['etcd', 'ETCD_NAME=a\nETCD_ELECTION_TIMEOUT_MS=5000', '"ETCD_ELECTION_TIMEOUT_MS" was not read'],
    ['etcd', 'etcd --config-file /etc/etcd.yaml', 'through config-file were not read'],
    [
      'etcd',
      sampleInput('advise/configuration/etcd/etcd-34-pod.yaml'),
      'PreVote is off, inferred from etcd 3.4',
    ],
    ['etcd', 'controlPlaneHardwareSpeed: ""', 'Slower on Azure'],
    ['kafka', 'image: apache/kafka:3.7.0\nKAFKA_NODE_ID: 1', 'the figures do not apply'],
    ['ovsdb', 'OVN_NB_RAFT_ELECTION_TIMER=10', 'read as seconds'],
    ['etcd', 'token: abc\nserver: https://10.0.0.1:6443', 'the defaults of k3s are assumed'],
    ['etcd', 'token: abc\ncni: cilium', 'the defaults of RKE2 are assumed'],
    ['etcd', 'name = "pd-1"\nclient-urls = "http://a:2379"', 'the defaults of PD are assumed'],
    ['vault', 'storage "raft" {\n raft_multiplier = 1\n}', 'raft_multiplier was not read'],
    ['vault', 'Sealed          false\nVersion         1.15.2', 'Not shown in this output'],
    ['tikv', '| tikv | a:20160 | raftstore.raft-heartbeat-ticks | 3 |', 'Not shown in this output'],
  ])('of %s, %j, include: %s', (id, text, sentence) => {
    expect(read(id, text).origin.join(' ')).toContain(sentence);
  });
});

it.each<[SystemId, string, RegExp]>([
  ['consul', sampleInput('advise/logs/consul-log.txt'), /log .* does not show raft_multiplier/],
  ['consul', 'consul: cluster leadership lost', /log/],
  ['etcd', sampleInput('advise/logs/k3s-journal-log.txt'), /log .* does not show election-timeout\./],
  ['etcd', '# TYPE etcd_server_has_leader gauge\netcd_server_has_leader 1', /metrics/],
  ['ovsdb', sampleInput('advise/logs/ovn-poll-log.txt'), /log/],
  ['redpanda', 'WARN  2026-03-03 10:00:00,100 [shard 0] raft - redpanda: no leader', /has log/],
  ['etcd', 'etcd.log:12:2026-03-03 10:00:00.1 W | etcd: lost leader', /has log/],
  ['etcd', 'level=warning msg="etcd: lost leader"', /has log/],
  ['consul', "==> Starting Consul agent...\n           Version: '1.15.2'", /has log/],
  ['etcd', 'apiVersion: k0s.k0sproject.io/v1beta1\nspec:\n  storage:\n    type: kine', /external datastore/],
  [
    'etcd',
    'apiVersion: kubeadm.k8s.io/v1beta3\netcd:\n  external:\n    endpoints: [a]',
    /external datastore/,
  ],
  ['etcd', 'scope: pg\netcd:\n  hosts: a:2379', /sets none/],
  ['vault', '{"backend": {"file": {"path": "/v"}}, "disable_mlock": true}', /file storage backend/],
  [
    'vault',
    'storage "raft" {\n retry_join {}\n}\nperformance_multiplier = 1',
    /outside the storage raft block/,
  ],
  ['consul', '{"server": false, "retry_join": ["a"]}', /Consul client/],
  ['nomad', 'data_dir = "/opt/nomad"\nclient {\n enabled = true\n}', /Nomad client/],
  ['ovsdb', 'Election timer: 1000\nElection timer: 8000', /one database/],
  ['etcd', 'controlPlaneHardwareSpeed: Fast', /Standard or Slower/],
  ['k3s', 'datastore-endpoint: postgres://db', /external datastore/],
  ['vault', 'storage "consul" {}\napi_addr = "a"', /consul storage backend/],
  [
    'tikv',
    '| tikv | a:1 | raftstore.raft-heartbeat-ticks | 2 |\n| tikv | a:1 | raftstore.raft-heartbeat-ticks | 3 |',
    /set to both 2 and 3/,
  ],
])('the configuration reader of %s refuses %j', (id, text, problem) => {
  expect(() => read(id, text)).toThrow(problem);
});
