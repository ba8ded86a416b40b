import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SystemId } from '../../../src/shared/systems';
import { clusterSizeIn } from '../../../src/tools/advisor/configuration/clusterSize';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { readConfiguration, type Configuration } from '../../../src/tools/advisor/configuration/readKeys';
import { caseCount } from '../../seeds';
import { timeoutsIn } from './timeoutsIn';

const T = 'ETCD_ELECTION_TIMEOUT';
const unit = (command: string, line = '') =>
  `[Unit]\nDescription=store\n\n[Service]\n${line}\nExecStart=/usr/bin/${command}\n\n[Install]\nWantedBy=multi-user.target`;

/** One server's file. `@` stands for its name and `%` for its number. `<…>` is a place for a timeout of `?` seconds. */
const FILES: Record<string, [SystemId, string]> = {
  unit: ['etcd', unit('etcd --name @< --election-timeout ?000>', `<Environment=${T}=?000>`)],
  'unit without a name': ['etcd', unit('etcd', `<Environment="${T}=?000">`)],
  'unit with a drop-in': [
    'etcd',
    `${unit('etcd --name @')}<\n# /etc/systemd/system/etcd.service.d/override.conf\n[Service]\nEnvironment=${T}=?000>`,
  ],
  'environment file': ['etcd', `<${T}=?000\n>ETCD_NAME="@"\n\n# Storage\nETCD_DATA_DIR=/d<\n${T}=?000>`],
  script: [
    'etcd',
    `#!/bin/sh\n<export ${T}=?000\n>exec etcd --name @ \\\n  --debug< --election-timeout=?000>`,
  ],
  'etcd YAML': ['etcd', '<election-timeout: ?000\n>name: @\nsnapshot-count: 9<\nelection-timeout: ?000>'],
  'static pod': [
    'etcd',
    'apiVersion: v1\nkind: Pod\nmetadata:\n  name: etcd\nspec:\n  containers:\n  - image: etcd:3.5.9\n    command:\n    - etcd<\n    - --election-timeout=?000>\n    - --name=@',
  ],
  Compose: [
    'etcd',
    `services:\n  etcd:\n    image: etcd\n    environment:\n      ETCD_NAME: @<\n      ${T}: ?000>`,
  ],
  k3s: ['k3s', 'token: x<\netcd-arg:\n  - election-timeout=?000>\nserver: https://lb:6443'],
  'Consul HCL': [
    'consul',
    'data_dir = "/opt/consul"\nserver = true<\nperformance {\n  raft_multiplier = ?\n}>',
  ],
  'Consul JSON': [
    'consul',
    '{\n<  "performance": {"raft_multiplier": ?},\n>  "node_name": "@",\n  "bootstrap_expect": 3\n}',
  ],
  Nomad: [
    'nomad',
    'name = "@"\ndata_dir = "/opt/nomad"\nserver {\n  enabled = true<\n  raft_multiplier = ?>\n}',
  ],
  Vault: [
    'vault',
    'storage "raft" {\n  node_id = "@"<\n  performance_multiplier = ?>\n}\ndisable_mlock = true',
  ],
  'Consul JSON on one line': [
    'consul',
    '{"bind_addr":"10.0.0.%",<"performance":{"raft_multiplier":?},>"bootstrap_expect":3}',
  ],
  'Consul JSON with addresses': [
    'consul',
    '{"addresses":{"http":"10.0.0.%"},<"raft_multiplier":?,>"bootstrap_expect":3}',
  ],
  'Consul JSON with only a role': [
    'consul',
    '{"retry_join":["a"],<"raft_multiplier":?,>"server":true,"ui":true}',
  ],
  'Consul JSON without an address': ['consul', '{"ui":true,<"raft_multiplier":?,>"bootstrap_expect":3}'],
  'Consul HCL with a shared address': [
    'consul',
    'client_addr = "0.0.0.0"\nbind_addr = "[fd00::a%]"<\nperformance { raft_multiplier = ? }>',
  ],
  'Nomad JSON with tabs': [
    'nomad',
    '{\n\t"name": "@",<\n\t"server": {"raft_multiplier": ?},>\n\t"plugin_dir": "/opt/nomad"\n}',
  ],
  'Nomad without a name': [
    'nomad',
    'plugin_dir = "/opt/nomad"\nadvertise {\n  rpc = "10.0.0.%"\n}<\nserver { raft_multiplier = ? }>',
  ],
  'Vault JSON behind a load balancer': [
    'vault',
    '{\n  "api_addr": "https://lb",<\n  "storage": {"raft": {"performance_multiplier": ?}},>\n  "cluster_addr": "https://@:8201"\n}',
  ],
  TiKV: ['tikv', '[raftstore]\napply-pool-size = 2<\nraft-election-timeout-ticks = 1?>'],
  Kafka: ['kafka', 'process.roles=controller\nnode.id=%<\ncontroller.quorum.fetch.timeout.ms=?000>'],
};

type Caption = (text: string, name: string, number: number) => string;
const CAPTIONS: Caption[] = [
  (text, _, number) => `# host ${number}\n${text}`,
  (text, _, number) => `Node ${number}:\n\`\`\`\n${text}\n\`\`\``,
  (text, name) => `=== ${name} ===\n${text}`,
  (text, name) => `root@${name}:~# cat /etc/server.conf\n${text}`,
  (text, name) => `[me@laptop ~]$ ssh ${name} cat /etc/server.conf\n${text}`,
  (text, name) => `${name} | CHANGED | rc=0 >>\n${text}`,
  (text, _, number) => text.replaceAll(/^/gm, `n${number}: `),
  (text, _, number) => `node${number}\n${text}`,
  (text, _, number) => `# host ${number}\n${text}`.replaceAll(/^/gm, '    '),
];
/** Captions that tell servers apart only if each has a name. */
const OF_FILES: Caption[] = [
  (text, name) => `==> ${name}/server.conf <==\n${text}\n`,
  (text) => `# /etc/server.conf\n${text}`,
  (text, name) => `$ cat ${name}.conf\n${text}`,
  (text) => `---\n${text}`,
];
const UNCLEAR: Caption[] = [(text) => text, (text) => `${text}\n`, (text, name) => `# ${name}\n${text}`];

const NAMES = ['alpha', 'beta', 'kv3', 'kv4', 'omega'];
const server = fc.record({ number: fc.nat(4), seconds: fc.constantFrom(0, 3, 7), place: fc.nat(1) });
const servers = fc.uniqueArray(server, { minLength: 2, selector: ({ number }) => number });

function fileOf(
  template: string,
  { number, seconds, place }: { number: number; seconds: number; place: number },
) {
  const places = [...template.matchAll(/</g)].map(({ index }) => index);
  return template
    .replaceAll(/<([^>]*)>/g, (_, option, at) =>
      seconds > 0 && at === places[place % places.length] ? option.replace('?', seconds) : '',
    )
    .replaceAll('@', NAMES[number]!)
    .replaceAll('%', String(number));
}

const timeouts = (text: string, id: SystemId = 'etcd') => timeoutsIn(id, text);

it.each(Object.entries(FILES))(
  'joined files give what each gives alone, in any order: %s',
  async (_, [id, template]) => {
    const captions = fc.constantFrom(...CAPTIONS, ...OF_FILES, ...UNCLEAR);
    const property = fc.property(
      servers,
      captions,
      fc.constantFrom('\n', '\r\n'),
      (all, caption, lineEnd) => {
        const alone = all.map((one) => timeouts(fileOf(template, one), id));
        expect(alone).toEqual(all.map(() => expect.any(Number)));
        const text = all
          .map((one) => caption(fileOf(template, one), NAMES[one.number]!, one.number))
          .join('\n');
        const joined = timeouts(text.replaceAll('\n', lineEnd), id);
        const differ = new Set(alone).size > 1;
        const hasNames = /@(?!:)|node\.id/.test(template);
        const isUnclear = UNCLEAR.includes(caption) || (OF_FILES.includes(caption) && !hasNames);
        const isOpen = differ && isUnclear && !Array.isArray(joined);
        const read = differ ? alone : alone[0];
        expect(joined, text).toEqual(isOpen ? { least: Math.min(...alone.map(Number)) } : read);
      },
    );
    await fc.assert(property, { numRuns: caseCount(40) });
  },
);

describe('in a paste of several servers,', () => {
  const loading = (name: string, path: string) =>
    `# ${name}.service\n${unit(`etcd --name ${name}`, `EnvironmentFile=-${path}`)}\n`;

  it.each<[string, string, number | number[], SystemId?]>([
    [
      'a file applies to the units that load it',
      `${loading('a', '/e/x')}${loading('b', '/e/x2')}${loading('c', '/e/x')}# /e/x\n${T}=5000`,
      [5000, 1000, 5000],
    ],
    [
      'a common file applies to all',
      `# common.env\n${T}=3000\n# a.env\nETCD_NAME=a\n# b.env\nETCD_NAME=b\n${T}=5000`,
      [3000, 5000],
    ],
    [
      'files may differ in their format',
      `${unit('etcd --name a', `Environment=${T}=5000`)}\n---\nETCD_NAME=b\n---\nname: c\nelection-timeout: 2000`,
      [5000, 1000, 2000],
    ],
    [
      'a host on which grep found nothing has the default',
      `u@a:~$ grep ELECTION f\n${T}=5000\nu@b:~$ grep ELECTION f\nu@b:~$`,
      [5000, 1000],
    ],
    [
      'a heading may stand for all',
      `# node 1\nETCD_NAME=a\n# node 2\nETCD_NAME=b\n# all nodes\n${T}=5000`,
      5000,
    ],
    [
      'a file after units without captions is not the last one’s',
      `${['a', 'b'].map((name) => unit(`etcd --name ${name}`, 'EnvironmentFile=/e/x')).join('\n')}\n# /e/x\n${T}=5000`,
      5000,
    ],
    [
      'a file without a role is a server’s',
      '# node 1\nserver = true\nraft_multiplier = 9\n# node 2\nnode_name = "b"',
      [9000, 5000],
      'consul',
    ],
    ['the first caption may be missing', `ETCD_NAME=a\n${T}=5000\n# node2\nETCD_NAME=b`, [5000, 1000]],
    [
      'commands need no name',
      'k3s server --etcd-arg election-timeout=9000\nk3s server --server https://a',
      [9000, 5000],
      'k3s',
    ],
    [
      'a client is no server',
      '# a.hcl\nnode_name = "a"\nserver = true\nperformance { raft_multiplier = 1 }\n# w.hcl\nnode_name = "w"\nserver = false',
      1000,
      'consul',
    ],
    [
      'one script keeps its exports',
      `# node 1\nexport ${T}=5000\netcd --name a &\n# node 2\netcd --name b &`,
      5000,
    ],
    [
      'exports above the captions apply to all',
      `export ${T}=5000\n# node 1\netcd --name a\n# node 2\netcd --name b`,
      5000,
    ],
  ])('%s', (_rule, text, expected, id) => {
    expect(timeouts(text, id)).toEqual(expected);
  });

  it.each<[string, string, number?]>([
    ['grep’s lines', `n1/etcd.conf:7:${T}=2000\nn2/etcd.conf:7:${T}=5000`, 2000],
    [
      'drop-ins alone',
      [2, 5].map((n) => `# /e/etcd.service.d/t.conf\n[Service]\nEnvironment=${T}=${n}000\n`).join(''),
      2000,
    ],
    ['files without a boundary', `ETCD_NAME=a\n${T}=5000\nETCD_NAME=b`],
    ['excerpts of units', `Environment=${T}=5000\nExecStart=etcd --name a\nExecStart=etcd --name b`],
    ['a file that no unit loads', `${loading('a', '/e/a')}${loading('b', '/e/b')}# /e/x\n${T}=5000`],
    ['unlike files that disagree', `# east.env\n${T}=2000\n# west.env\n${T}=5000`, 2000],
    [
      'a drop-in below another unit',
      `${loading('a', '/e/a')}${loading('b', '/e/b')}# /e/a.service.d/t.conf\nEnvironment=${T}=5000`,
    ],
    ['headings in prose', `On the first server:\n${T}=2000\nOn the other one:\n${T}=5000`, 2000],
    ['embedded files', 'data:\n  a: |\n    name: a\n    election-timeout: 5000\n  b: |\n    name: b'],
    ['a list of members', `members:\n- {ETCD_NAME: a, ${T}: 5000}\n- {ETCD_NAME: b}`],
  ])('a value without a clear owner gives the least stable reading: %s', (_kind, text, least = 1000) => {
    expect(timeouts(text)).toEqual({ least });
  });

  it('values that may belong to several servers are judged as a mix, and those of one server are not', () => {
    const read = (text: string) => (readConfiguration('consul', text) as Configuration).mixed;
    const file = (ms: number, mark = '') => `${mark}performance { raft_multiplier = ${ms} }\n`;
    const several = read(file(1, 'bind_addr = "192.0.2.1"\n') + file(8, 'bind_addr = "192.0.2.2"\n'))!;
    expect(several.servers.map(({ setting }) => timeoutOf(setting))).toEqual([1000, 8000]);
    expect(several.words[0]).toContain('may differ');
    expect(read(`# b.hcl\n${file(8, 'node_name = "a"\n')}# a.hcl\n${file(1)}`)).toBeUndefined();
  });

  it('one host’s variables are refused', () => {
    const text = '[etcd]\ne[1:3]\n# host_vars/e1.yml\netcd_election_timeout: 5000';
    expect(timeouts(text)).toMatch(/timeout=5000.*one server/i);
  });

  it('the least stable reading has the longest heartbeat interval that is valid', () => {
    const file = (name: string, ms: number) =>
      `# ${name}.env\n${T}=${ms}\nETCD_HEARTBEAT_INTERVAL=${ms / 10}\n`;
    const { unused } = readConfiguration(
      'etcd',
      file('a', 3000) + file('b', 2000) + file('c', 9000),
    ) as Configuration;
    expect(unused).toContain('reading: election-timeout 2000 ms, heartbeat-interval 300 ms');
  });

  it('each server has its name and version, and counts as a node', () => {
    const text = [4, 5, 5]
      .map((minor, at) => `# host ${at}\netcd Version: 3.${minor}.1\nETCD_NAME=kv${at}`)
      .join('\n');
    const all = [false, true, true].map((preVote, at) => ({
      name: `kv${at}`,
      setting: { elections: { preVote } },
    }));
    expect(readConfiguration('etcd', text)).toMatchObject({ mixed: { servers: all } });
    expect(clusterSizeIn('etcd', text)).toBe(3);
  });
});

it.each<[string, string, SystemId?]>([
  [
    'a unit and its environment file',
    `# etcd.service\n${unit('etcd --name a')}\n# /etc/default/etcd\nETCD_NAME=a\n${T}=3000`,
  ],
  [
    'a drop-in that replaces the command',
    `${unit('etcd')}\n[Service]\nExecStart=\nExecStart=/usr/bin/etcd --election-timeout 3000`,
  ],
  ['the unit of another program', `${unit('etcd', `Environment=${T}=3000`)}\n${unit('kube-apiserver')}`],
  ['a container with its own name', `docker run --name store \\\n -e ETCD_NAME=a -e ${T}=3000 etcd`],
  ['Patroni’s file', `# etcd.env\nETCD_NAME=a\n${T}=3000\n# patroni.yml\nscope: x\nname: pg1\n`],
  ['a value that overrides an earlier one', `# Defaults\nETCD_NAME=a\n${T}=2000\n# Tuning\n${T}=3000`],
  ['headings that end in a digit', `# OAuth2\nA=1\n${T}=3000\n# x509\nB=2`],
  ['comments that name the peers', `ETCD_NAME=a\n# node 2\nB=x\n# node 3\nC=y\n${T}=3000`],
  [
    'a list of members beside common values',
    'etcd_election_timeout: 3000\nnodes:\n- node_name: a\n- node_name: b',
  ],
  [
    'the branches of a template',
    '{% if x %}\ntoken: a\n{% else %}\ntoken: b\n{% endif %}\netcd-arg: [election-timeout=3000]',
    'k3s',
  ],
  [
    'the file of another system',
    '# /etc/consul.d/a.hcl\ndata_dir = "/c"\n# /etc/nomad.d/a.hcl\ndata_dir = "/n"\nserver { raft_multiplier = 3 }',
    'nomad',
  ],
  [
    'fragments with addresses of several kinds, and an overridden default',
    '{"bind_addr": "0.0.0.0", "advertise_addr": "192.0.2.1"}\n{"bind_addr": "10.0.0.1"}\n{"performance": {"raft_multiplier": 3}}',
    'consul',
  ],
])('one server is not split by %s', (_kind, text, id) => {
  expect(timeouts(text, id)).toBe(3000);
});
