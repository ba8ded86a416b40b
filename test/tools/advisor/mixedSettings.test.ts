import { describe, expect, it } from 'vitest';
import type { SystemId } from '../../../src/shared/systems';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { readConfiguration, type Configuration } from '../../../src/tools/advisor/configuration/readKeys';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { requestFor, type Given } from './requests';

function read(id: SystemId, text: string): Configuration {
  const configuration = readConfiguration(id, text);
  if ('problem' in configuration) throw new Error(configuration.problem);
  return configuration;
}

const compose = (services: Record<string, string>, top = ''): string =>
  `${top}\nservices:\n${Object.entries(services)
    .map(([name, service]) => `  ${name}: {${service}}`)
    .join('\n')}`;
const pod = (name: string, container: string, kind = 'Pod'): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: {containers: [{${container}}]}\n---\n`;
const ETCD = 'image: quay.io/coreos/etcd';
const LONG = `${ETCD}, environment: {ETCD_ELECTION_TIMEOUT: 5000}`;
const TICKS = 'raftstore.raft-election-timeout-ticks';
const TOPOLOGY = `
server_configs:
  tikv: {${TICKS}: 20}
  pd: {election-interval: 6s}
  tiflash-learner: {${TICKS}: 99}
pd_servers:
  - {host: p1, config: {election-interval: 4s}}
  - {host: p2}
tikv_servers:
  - {host: k1, port: 1}
  - {host: k1, port: 2, config: {raftstore: {raft-election-timeout-ticks: 15}}}`;

describe('the configuration reader gives each server its own timeout', () => {
  it.each<[string, SystemId, string, Record<string, number>]>([
    ['TiKV in a TiUP topology', 'tikv', TOPOLOGY, { 'k1:1': 20_000, 'k1:2': 15_000 }],
    [
      'a topology pasted with a fence, a prompt and tabs',
      'etcd',
      `\`\`\`yaml\n$ cat t.yaml${TOPOLOGY.replaceAll('  ', '\t')}\n\`\`\``,
      { p1: 4000, p2: 6000 },
    ],
    ['PD in a TiUP topology', 'etcd', TOPOLOGY, { p1: 4000, p2: 6000 }],
    [
      'SHOW CONFIG',
      'tikv',
      `| tikv | a:1 | ${TICKS} | 10 |\n| pd | p:2 | lease | 3 |\n| tikv | b:1 | ${TICKS} | 30 |`,
      { 'a:1': 10_000, 'b:1': 30_000 },
    ],
    [
      'SHOW CONFIG, printed vertically',
      'tikv',
      [10, 30].map((n) => `    Type: tikv\nInstance: s${n}:1\n    Name: ${TICKS}\n   Value: ${n}\n`).join(''),
      { 's10:1': 10_000, 's30:1': 30_000 },
    ],
    [
      'Compose, without clients and other programs',
      'etcd',
      compose({
        a: `${ETCD}, healthcheck: {test: etcdctl endpoint health}`,
        b: LONG,
        setup: `${ETCD}, command: etcdctl put a b`,
        app: 'image: app, environment: [ETCD_ENDPOINTS=a]',
      }),
      { a: 1000, b: 5000 },
    ],
    [
      'Compose with flags and an image of its own',
      'etcd',
      compose({
        a: 'image: kv, command: --election-timeout 3000',
        b: 'image: "kv:2"',
        db: 'image: postgres',
      }),
      { a: 3000, b: 1000 },
    ],
    [
      'a Compose override file',
      'etcd',
      compose({
        kv1: 'environment: [ETCD_ELECTION_TIMEOUT=3000]',
        kv2: 'restart: always',
        web: 'restart: always',
      }),
      { kv1: 3000, kv2: 1000 },
    ],
    [
      'Compose with anchors',
      'etcd',
      compose(
        {
          a: `${ETCD}, environment: *env`,
          b: `${ETCD}, environment: {<<: *env, ETCD_ELECTION_TIMEOUT: 2000}`,
          c: ETCD,
        },
        'x-env: &env {ETCD_ELECTION_TIMEOUT: 4000}',
      ),
      { a: 4000, b: 2000, c: 1000 },
    ],
    [
      'Compose with extends',
      'etcd',
      compose({
        a: LONG,
        b: 'extends: {service: a}',
        c: 'extends: a, environment: [ETCD_ELECTION_TIMEOUT=2000]',
      }),
      { a: 5000, b: 5000, c: 2000 },
    ],
    [
      'Compose with inline configs',
      'etcd',
      compose(
        { a: `${ETCD}, configs: [slow]`, b: ETCD },
        'configs: {slow: {content: "election-timeout: 4000\\n"}}',
      ),
      { a: 4000, b: 1000 },
    ],
    [
      'Consul servers, without client agents',
      'consul',
      compose({
        s1: `image: consul, command: agent -server, environment: {CONSUL_LOCAL_CONFIG: '{"performance":{"raft_multiplier":1}}'}`,
        s2: `image: consul, environment: {CONSUL_LOCAL_CONFIG: '{"server":true}'}`,
        c1: 'image: consul, command: agent -retry-join=consul-server',
      }),
      { s1: 1000, s2: 5000 },
    ],
    [
      'Nomad servers beside Consul',
      'nomad',
      compose({
        n1: `image: hashicorp/nomad, environment: {NOMAD_LOCAL_CONFIG: 'server { enabled = true raft_multiplier = 3 }'}`,
        n2: 'image: hashicorp/nomad, command: agent -server',
        c: 'image: consul, command: [agent, -server, "-hcl=performance { raft_multiplier = 7 }"]',
      }),
      { n1: 3000, n2: 1000 },
    ],
    [
      'Vault servers, without an agent',
      'vault',
      compose({
        v1: `image: vault, command: server, environment: {VAULT_LOCAL_CONFIG: '{"storage":{"raft":{"performance_multiplier":1}}}'}`,
        v2: 'image: vault',
        side: 'image: vault, command: agent',
      }),
      { v1: 1000, v2: 5000 },
    ],
    [
      'Kafka controllers, without brokers',
      'kafka',
      compose({
        c1: 'image: apache/kafka, environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_CONTROLLER_QUORUM_FETCH_TIMEOUT_MS: 9000}',
        c2: 'image: apache/kafka, environment: ["KAFKA_PROCESS_ROLES=broker,controller"]',
        b: 'image: apache/kafka, environment: {KAFKA_PROCESS_ROLES: broker, KAFKA_CONTROLLER_LISTENER_NAMES: C}',
      }),
      { c1: 9000, c2: 2000 },
    ],
    [
      'manifests with a ConfigMap',
      'etcd',
      `${pod('a', `${ETCD}, envFrom: [{configMapRef: {name: slow}}]`)}${pod('b', `${ETCD}, envFrom: [{configMapRef: {name: slow}}], env: [{name: ETCD_ELECTION_TIMEOUT, value: "2000"}]`)}${pod('c', ETCD, 'StatefulSet')}kind: ConfigMap\nmetadata: {name: slow}\ndata: {ETCD_ELECTION_TIMEOUT: "4000"}`,
      { a: 4000, b: 2000, c: 1000 },
    ],
    [
      'one document for each server',
      'etcd',
      'name: a\nelection-timeout: 3000\n---\nname: b\ndata-dir: /b',
      { a: 3000, b: 1000 },
    ],
    [
      'a script',
      'etcd',
      'T=4000\netcd --name a \\\n  --election-timeout $T &\n/usr/bin/etcd --name b &\ndocker run --name web --link etcd nginx',
      { a: 4000, b: 1000 },
    ],
    [
      'an INI inventory',
      'etcd',
      '[etcd]\nn1 etcd_election_timeout=2000\nn2\n[workers]\nn3\n[all:vars]\netcd_election_timeout=4000',
      { n1: 2000, n2: 4000 },
    ],
    [
      'a YAML inventory',
      'etcd',
      'all:\n  hosts: {n1: {etcd_election_timeout: 2000}, n2: {}, n3: {}}\n  children:\n    etcd: {hosts: {n1: , n2: }, vars: {etcd_election_timeout: 4000}}',
      { n1: 2000, n2: 4000 },
    ],
  ])('in %s', (_where, id, text, timeouts) => {
    const { mixed, setting } = read(id, text);
    expect(Object.fromEntries(mixed?.servers.map((one) => [one.name, timeoutOf(one.setting)]) ?? [])).toEqual(
      timeouts,
    );
    expect(timeoutOf(setting)).toBe(Math.min(...Object.values(timeouts)));
  });
});

describe('servers that agree are read as one', () => {
  it.each<[string, SystemId, string, number]>([
    ['beside other services', 'etcd', compose({ a: LONG, b: LONG, app: 'image: app' }), 5000],
    [
      'if one states the default',
      'etcd',
      compose({ a: ETCD, b: `${ETCD}, command: --election-timeout=1000` }),
      1000,
    ],
    [
      'if each overrides the common value',
      'tikv',
      `server_configs: {tikv: {${TICKS}: 20}}\ntikv_servers: [{host: a, config: &c {${TICKS}: 30}}, {host: b, config: *c}]`,
      30_000,
    ],
    [
      'without an anchor that none uses',
      'etcd',
      compose({ a: ETCD, b: ETCD }, 'x-old: &old {ETCD_ELECTION_TIMEOUT: 4000}'),
      1000,
    ],
    [
      'with a ConfigMap that none names',
      'etcd',
      `${pod('a', ETCD)}${pod('b', ETCD)}kind: ConfigMap\ndata: {ETCD_ELECTION_TIMEOUT: "4000"}`,
      4000,
    ],
  ])('%s', (_how, id, text, timeoutMs) => {
    const { mixed, setting } = read(id, text);
    expect([mixed, timeoutOf(setting)]).toEqual([undefined, timeoutMs]);
  });
});

it('a server whose values the system rejects is named', () => {
  expect(() => read('etcd', compose({ a: LONG, b: `${ETCD}, command: --election-timeout=200` }))).toThrow(
    /^b: etcd needs/,
  );
});

it('a list of hosts that is not valid YAML gets a note that they were not told apart', () => {
  expect(read('etcd', compose({ a: ETCD, b: `${LONG}]` })).origin[0]).toContain('not valid YAML');
});

it('PreVote counts as off if only one server turns it on', () => {
  const text = compose({ a: 'image: "etcd:v3.4.0", command: etcd --pre-vote', b: 'image: "etcd:v3.4.0"' });
  const { mixed } = read('etcd', text);
  expect(mixed?.servers.map(({ setting }) => setting.elections.preVote)).toEqual([true, false]);
  expect(mixed?.weakest.elections.preVote).toBe(false);
});

it('a name in the configuration cannot control the terminal', () => {
  expect(read('etcd', compose({ '"a\\e[2J\\nb"': LONG, c: ETCD })).mixed?.words.join()).toContain(
    'On a [2J b:',
  );
});

it('a text with too many different servers for its length is refused', () => {
  const hosts = Array.from({ length: 100 }, (_, at) => `etcd --name n${at}`).join('\n');
  expect(() => read('etcd', `${hosts}\n# ${'x'.repeat(900_000)}`)).toThrow('too many hosts');
});

describe('advice for servers that differ', () => {
  const adviceWith = (flags: string, given?: Given) =>
    systemAdvice(
      requestFor('etcd', {
        present: compose({ a: ETCD, b: ETCD, c: `${ETCD}, command: ${flags}` }),
        ...given,
      }),
    );

  it('judges stability by the shortest timeout, and failover by the vote that comes last', () => {
    const { verdict, headline, why, present, change, origin } = adviceWith('--election-timeout=10000');
    expect({ verdict, change }).toEqual({ verdict: 'adjust', change: [] });
    expect(headline).toContain('differ');
    expect(why.join(' ')).toMatch(
      /On a and b: election-timeout 1000 ms \(default\).* On c: election-timeout 10000 ms.* c will ignore candidates for 9900 ms/,
    );
    expect(present.point.outlook.survivesPauseMs).toBe(800);
    expect(present.point.outlook.p99DowntimeMs).toBeGreaterThan(9900);
    expect(origin.join()).not.toContain('was not read');
  });

  it('recommends the shortest for all if the longest misses a downtime goal', () => {
    const { headline, present, change } = adviceWith('--election-timeout=10000', {
      goal: { p99DowntimeMs: 3000 },
    });
    expect([headline, present.point.feasible]).toEqual([
      'Give every server the same settings: election-timeout 1000 ms (default), heartbeat-interval 100 ms (default)',
      false,
    ]);
    expect(change.map(({ setting }) => timeoutOf(setting))).toEqual([1000]);
  });

  it('judges stability with the longest heartbeat interval, and does not blame the network', () => {
    const { why, present, advised } = adviceWith('--election-timeout=10000 --heartbeat-interval=1000');
    expect([present, advised].map(({ point }) => point.outlook.survivesPauseMs)).toEqual([0, 800]);
    expect(why.join(' ')).toMatch(/1000 ms, while c leads.*cause is the mix of settings/);
  });

  it('says that another node count is simulated', () => {
    expect(adviceWith('--election-timeout=2000', { nodes: 5 }).why.join()).toContain('simulated for 5 nodes');
  });

  it('does not claim that a TiKV store with a longer minimum withholds its vote', () => {
    const present =
      'tikv_servers: [{host: a}, {host: b}, {host: c, config: {raftstore.raft-min-election-timeout-ticks: 40, raftstore.raft-max-election-timeout-ticks: 50}}]';
    const advice = systemAdvice(requestFor('tikv', { present }));
    expect(advice.present.point.outlook.survivesPauseMs).toBe(7000);
    expect(advice.why.join(' ')).toMatch(/delay failover: if only c has the latest log entries.* 49\.0 s/);
  });
});
