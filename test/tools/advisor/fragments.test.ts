import { describe, expect, it } from 'vitest';
import type { SystemId } from '../../../src/shared/systems';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { readConfiguration } from '../../../src/tools/advisor/configuration/readKeys';

/** Returns each server's timeout, the one timeout that all have, or the refusal. */
function timeouts(id: SystemId, text: string) {
  const read = readConfiguration(id, text);
  if ('problem' in read) return read.problem;
  return read.mixed?.servers.map(({ setting }) => timeoutOf(setting)) ?? timeoutOf(read.setting);
}

const TUNED = 'performance {\n  raft_multiplier = 3\n}';
const consul = (address: string, more = '') =>
  `data_dir = "/opt/consul"\nserver = true\nbind_addr = "${address}"\n${more}`;
const json = (value: object) => JSON.stringify(value, null, 2);
const VAULT =
  'storage "raft" {\n  path = "/opt/vault"\n  performance_multiplier = 3\n}\napi_addr = "https://192.0.2.1:8200"\ncluster_addr = "https://192.0.2.1:8201"';

type Files = Record<string, string>;
/** The files of one server whose timeout is 3 s, and that overrides an address. */
const SERVERS: [string, SystemId, Files][] = [
  [
    'Consul',
    'consul',
    { 'consul.hcl': consul('192.0.2.1', 'node_name = "a"'), 'zz.hcl': `bind_addr = "192.0.2.2"\n${TUNED}` },
  ],
  [
    'Consul in JSON',
    'consul',
    {
      'consul.json': json({
        data_dir: '/c',
        performance: { raft_multiplier: 3 },
        advertise_addr: '192.0.2.1',
      }),
      'net.json': json({ advertise_addr: '192.0.2.2' }),
    },
  ],
  [
    'Nomad',
    'nomad',
    {
      'nomad.hcl': 'data_dir = "/n"\nadvertise {\n  rpc = "192.0.2.1"\n}\nserver {\n  enabled = true\n}',
      'tuning.hcl': 'advertise {\n  rpc = "192.0.2.2"\n}\nserver {\n  raft_multiplier = 3\n}',
    },
  ],
  [
    'Vault',
    'vault',
    { 'vault.hcl': VAULT, 'vault.env': 'VAULT_API_ADDR=https://lb:8200\nVAULT_CLUSTER_ADDR=https://v1:8201' },
  ],
];
/** The same for servers whose files only their folder holds together. */
const IN_ONE_FOLDER: [string, SystemId, Files][] = [
  [
    'Consul with its role twice',
    'consul',
    {
      'consul.hcl': consul('192.0.2.1', 'advertise_addr = "192.0.2.1"'),
      'server.hcl': `server = true\nadvertise_addr = "192.0.2.2"\n${TUNED}`,
    },
  ],
  [
    'Consul in JSON with its role and multiplier twice',
    'consul',
    {
      'base.json': json({
        data_dir: '/c',
        server: true,
        bind_addr: '192.0.2.1',
        performance: { raft_multiplier: 1 },
      }),
      'site.json': json({ server: true, bind_addr: '192.0.2.2', performance: { raft_multiplier: 3 } }),
    },
  ],
  ['Vault with two addresses', 'vault', { 'vault.hcl': VAULT, 'zz.hcl': 'cluster_addr = "https://v1:8201"' }],
];

const CAPTIONS: Record<string, (path: string, text: string) => string> = {
  tail: (path, text) => `==> ${path} <==\n${text}\n`,
  comment: (path, text) => `# ${path}\n${text}`,
  cat: (path, text) => `$ cat ${path}\n${text}`,
  prompt: (path, text) => `root@n1:~# cat ${path}\n${text}`,
  grep: (path, text) => text.replaceAll(/^/gm, `${path}:`),
};

const pasted = (files: Files, folder = '/etc/consul.d/', caption = CAPTIONS['tail']!) =>
  Object.entries(files)
    .map(([name, text]) => caption(folder + name, text))
    .join('\n');

describe.each([...SERVERS, ...IN_ONE_FOLDER])('the files of one server of %s', (_, id, files) => {
  it.each(Object.keys(CAPTIONS))('are read as one under the captions of %s', (kind) => {
    const folders = [`/etc/${id}.d/`, `/${id}/config/`, './', ''];
    const read = folders.map((folder) => timeouts(id, pasted(files, folder, CAPTIONS[kind])));
    expect(read).toEqual([3000, 3000, 3000, 3000]);
  });

  it('are read as one beside a unit, its drop-in and an environment file', () => {
    const others = {
      [`lib/systemd/system/${id}.service`]: `[Unit]\n[Service]\nEnvironmentFile=/etc/default/${id}\nExecStart=/usr/bin/${id} agent server`,
      [`etc/systemd/system/${id}.service.d/net.conf`]: '[Service]\nEnvironment=VAULT_API_ADDR=https://a:8200',
      [`etc/default/${id}`]: 'CONSUL_BIND_ADDR=192.0.2.9\nVAULT_API_ADDR=https://b:8200',
    };
    const parts = [pasted(files, `/etc/${id}.d/`), pasted(others, '/')];
    expect([parts, parts.toReversed()].map((all) => timeouts(id, all.join('\n')))).toEqual([3000, 3000]);
  });
});

it.each(SERVERS)('the files of one server of %s are read as one without captions', (_, id, files) => {
  expect(timeouts(id, Object.values(files).join('\n'))).toBe(3000);
});

it.each<[string, string]>([
  [
    'a port',
    `serf_lan = "192.0.2.1"\nserf_wan = "192.0.2.1"\nports {\n  serf_lan = 8301\n  serf_wan = 8302\n}\n${TUNED}`,
  ],
  [
    'a second advertised address',
    consul('a', `advertise_addr = "a"\n${TUNED}\n# /opt/x/net.hcl\nadvertise_addr = "b"`),
  ],
  ['an address in the environment', `bind_addr = "192.0.2.1"\n${TUNED}\nCONSUL_BIND_ADDR=192.0.2.2`],
  [
    'an excerpt of a file with another address',
    pasted({ 'a.hcl': 'bind_addr = "a"', 'z.hcl': `bind_addr = "b"\n${TUNED}` }, '/etc/consul/'),
  ],
  [
    'a fragment that repeats the data folder',
    pasted({ 'consul.hcl': consul('a'), 'server.hcl': consul('b', TUNED) }),
  ],
])('%s is no second server', (_, text) => {
  expect(timeouts('consul', text)).toBe(3000);
});

describe('several servers are told apart', () => {
  const overridden = (n: number, more = '') =>
    pasted({ 'consul.hcl': consul(`192.0.2.${n}`), 'zz.hcl': `bind_addr = "198.51.100.${n}"\n${more}` });

  it.each<[string, string]>([
    [
      'by their names in one folder',
      pasted({ 'x.hcl': `node_name = "x"\n${TUNED}`, 'east.hcl': 'node_name = "y"' }),
    ],
    [
      'by their data folders in one folder',
      pasted({ 'one.hcl': `data_dir = "/a"\n${TUNED}`, 'two.hcl': 'data_dir = "/b"' }),
    ],
    [
      'in a collection of whole files',
      pasted({ 'east.hcl': consul('a', TUNED), 'west.hcl': consul('b') }, '/srv/dc/'),
    ],
    [
      'in a collection of numbered files',
      pasted({ 's1.hcl': `server = true\n${TUNED}`, 's2.hcl': 'server = true' }, '/srv/dc/'),
    ],
    ['by headings above their fragments', `# host 1\n${overridden(1, TUNED)}\n# host 2\n${overridden(2)}`],
    ['by paths that come again', `${overridden(1, TUNED)}\n${overridden(2)}`],
    [
      'by their folders',
      [overridden(1, TUNED), overridden(2)].map((text, n) => text.replaceAll('/etc/', `n${n}/`)).join('\n'),
    ],
  ])('%s', (_, text) => {
    expect(timeouts('consul', text)).toEqual([3000, 5000]);
  });

  it('but a fragment after the last of them has no clear owner', () => {
    const text = `${pasted({ 'consul.hcl': consul('a') })}\n${pasted({ 'consul.hcl': consul('b'), 'tuning.hcl': TUNED })}`;
    expect(timeouts('consul', text)).toContain('several servers');
  });
});

it.each([
  ['tail', (path, line) => `==> ${path} <==\n${line}\n`],
  ['grep -r', (path, line) => `${path}:${line}`],
])('the fragment with the last name wins, in whichever order %s lists them', (_, listed) => {
  const files = [
    listed('/etc/consul.d/zz.hcl', 'performance { raft_multiplier = 10 }'),
    listed('/etc/consul.d/consul.hcl', 'performance { raft_multiplier = 2 }'),
  ];
  for (const order of [files, files.toReversed()])
    expect(readConfiguration('consul', order.join('\n')).setting.inShort).toBe('raft_multiplier 10');
});
