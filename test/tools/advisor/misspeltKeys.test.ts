import { expect, it } from 'vitest';
import type { SystemId } from '../../../src/shared/systems';
import { readConfiguration } from '../../../src/tools/advisor/configuration/readKeys';

function complaintAbout(id: SystemId, text: string) {
  const read = readConfiguration(id, text);
  return 'problem' in read ? read.problem : read.unused;
}

it.each<[SystemId, string, string]>([
  ['etcd', 'election-timout', '@: 4000'],
  ['etcd', 'election-timeouts', 'election-timeout: 2000\n@: 4000'],
  ['etcd', 'heartbeat-intreval', 'etcd --name a --@ 200'],
  ['etcd', 'ETCD_ELECTON_TIMOUT', 'ETCD_NAME=a\n@=4000'],
  ['k3s', 'elektion-timeout', 'k3s server --etcd-arg=@=4000'],
  ['consul', 'raft_multipler', '{"performance": {"@": 2}}'],
  ['nomad', 'raft_mulitplier', 'data_dir = "/opt/nomad"\nserver { @ = 2 }'],
  ['vault', 'performace_multiplier', 'storage "raft" { @ = 2 }'],
  ['hashicorp-raft', 'HearbeatTimeout', 'c := raft.DefaultConfig()\nc.@ = 3 * time.Second'],
  ['tikv', 'raft-election-timeout-tick', '[raftstore]\n@ = 20'],
  ['cockroachdb', 'COCKROACH_RAFT_TICK_INTERVALL', '@=1s'],
  ['kafka', 'controller.qourum.fetch.timeout.ms', 'node.id=1\n@=4000'],
  ['kafka', 'KAFKA_CFG_CONTROLER_QUORUM_FETCH_TIMEOUT_MS', '@=4000'],
  ['redpanda', 'election_timout_ms', 'redpanda:\n  @: 4000'],
  ['redpanda', 'election_timeout', 'redpanda:\n  @: 4000'],
  ['ovsdb', 'db-nb-electon-timer', 'ovn-ctl --@=4000'],
  ['rabbitmq', 'raft.adaptive_failure_detector.pol_interval', '@ = 4000'],
])('a misspelt key of %s is named: %s', (id, key, text) => {
  expect(complaintAbout(id, text.replace('@', key))).toContain(`${key}=`);
});

it.each<[SystemId, string]>([
  ['etcd', 'etcd --name a --grpc-keepalive-interval=2h\n# election-timout: 4000'],
  ['k3s', 'k3s server --kube-controller-manager-arg=pod-eviction-timeout=30s'],
  ['tikv', '[raftstore]\nraft-max-election-timeout-ticks = 30\npd-heartbeat-tick-interval = "1m"'],
  ['ovsdb', 'ovn-ctl --db-sb-election-timer=4000'],
  ['kafka', 'node.id=1\ncontroller.quorum.request.timeout.ms=4000'],
  ['redpanda', 'rpk redpanda start\nETCD_ELECTION_TIMEOUT=5000'],
])('another key of %s is no misspelling: %j', (id, text) => {
  expect(complaintAbout(id, text)).toBeUndefined();
});

it.each<[SystemId, string, string]>([
  ['etcd', 'election-timeout: 4000', 'election-timout: 4000'],
  ['consul', 'raft_multiplier = 10', 'raft_multipler = 10'],
])('a misspelt key of %s is named although another server has its value', (id, right, wrong) => {
  const read = readConfiguration(id, `# host 1\n${right}\n# host 2\n${wrong}`);
  expect(read).toMatchObject({
    unused: expect.stringContaining(wrong.replace(/:? =? ?/, '=')),
    isDefaultInDoubt: true,
  });
});
