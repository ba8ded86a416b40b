import { describe, expect, it } from 'vitest';
import type { SystemId } from '../../../src/shared/systems';
import { readConfiguration, type Configuration } from '../../../src/tools/advisor/configuration/readKeys';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { requestFor } from './requests';

const read = (text: string, id: SystemId = 'etcd') => readConfiguration(id, text) as Configuration;

describe('a fallback', () => {
  it.each([
    ['ETCD_ELECTION_TIMEOUT=${WAIT:-1500}', 'WAIT'],
    ['ETCD_ELECTION_TIMEOUT=${ETCD_ELECTION_TIMEOUT:-1500}', 'ETCD_ELECTION_TIMEOUT'],
    ['x-e: &e\n  ETCD_ELECTION_TIMEOUT: ${WAIT:-1500}\nservices: {a: {environment: *e}}', 'WAIT'],
    ['T=${WAIT-1500}\netcd --election-timeout $T', 'WAIT'],
    ['election-timeout: {{ store_wait | default(1500) }}', 'store_wait'],
    ['election-timeout: {{ etcd_election_timeout | d(1500) }}', 'etcd_election_timeout'],
    ['- --election-timeout={{ .Values.electionTimeout | default 1500 }}', 'the template’s variable'],
  ])('is an assumption in %j', (text, variable) => {
    const { setting, origin } = read(text);
    expect(setting.inShort).toContain('election-timeout 1500 ms (assumed)');
    expect(origin.join(' ')).toContain(`the text does not set ${variable}.`);
    expect(origin.join(' ')).not.toContain('Read from');
  });

  it.each([
    'WAIT=4000\nETCD_ELECTION_TIMEOUT=${WAIT:-1500}',
    'wait: 4000\nelection-timeout: {{ wait | default(1500) }}',
  ])('gives way to the variable in %j', (text) => {
    const { setting, unsetVariables } = read(text);
    expect([setting.inShort, unsetVariables]).toEqual([expect.stringContaining('4000 ms,'), []]);
  });

  it('of one server is a condition of the verdict', () => {
    const present = 'etcd --name a --election-timeout ${WAIT:-1500}\netcd --name b --election-timeout 1500';
    expect(systemAdvice(requestFor('etcd', { present })).headline).toMatch(
      /^Check WAIT first. If its fallback applies: /,
    );
  });
});

it.each<[SystemId, string, string]>([
  [
    'etcd',
    'cp_etcd_heartbeat_interval: 400\ncp_etcd_election_timeout: 4000',
    '4000 ms, heartbeat-interval 400 ms',
  ],
  ['etcd', 'election_timeout: 500', 'election-timeout 500 ms'],
  ['consul', 'infra_consul_raft_multiplier: 2', 'raft_multiplier 2'],
  ['kafka', 'bus_controller_quorum_fetch_timeout_ms: 6000', 'fetch.timeout.ms 6000'],
])('a variable with a prefix is named, with a text that %s reads', (id, text, inShort) => {
  const { problem } = readConfiguration(id, text) as { problem: string };
  for (const line of text.split('\n')) expect(problem).toContain(line.replace(': ', '='));
  expect(read(problem.split('enter: ')[1]!, id).setting.inShort).toContain(inShort);
});

it.each([
  ['image: quay.io/strimzi/kafka:0.47.0-kafka-4.0.0', 'this is 4.0.'],
  ['image: mirror/kafka:0.45.0-kafka-3.9.0', 'this is 3.9,'],
  ['image: strimzi/kafka:latest-kafka-4.1.0', 'this is 4.1.'],
  ['repository: strimzi/kafka\ntag: 1.0.0-kafka-4.2.0', 'this is 4.2.'],
  ['image: kafka:2.13-4.0.0', 'this is 4.0.'],
  ['spec:\n  kafka:\n    version: 3.9.0', 'this is 3.9,'],
  ['image: apache/kafka:3.8.0', 'this is 3.8,'],
  ['image: strimzi/kafka:0.47.0', 'such a version is assumed'],
])('Kafka’s version in %j: %s', (text, words) => {
  expect(read(`${text}\ncontroller.quorum.fetch.timeout.ms: 6000`, 'kafka').origin.at(-1)).toContain(words);
});
