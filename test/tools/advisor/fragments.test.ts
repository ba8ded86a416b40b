import { describe, expect, it } from 'vitest';
import type { SystemId } from '../../../src/shared/systems';
import { readConfiguration } from '../../../src/tools/advisor/configuration/readKeys';
import { timeoutsIn as timeouts } from './timeoutsIn';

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
  ['Vault with two addresses', 'vault', { 'vault.hcl': VAULT, 'zz.hcl': 'cluster_addr = "https://v1:8201"' }],
  [
    'Vault',
    'vault',
    { 'vault.hcl': VAULT, 'vault.env': 'VAULT_API_ADDR=https://lb:8200\nVAULT_CLUSTER_ADDR=https://v1:8201' },
  ],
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

describe.each(SERVERS)('the files of one server of %s', (_, id, files) => {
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
])('%s is no second server', (_, text) => {
  expect(timeouts('consul', text)).toBe(3000);
});

const tuned = (multiplier: number) => TUNED.replace('3', String(multiplier));
const overridden = (n: number, more = '') =>
  pasted({ 'consul.hcl': consul(`192.0.2.${n}`), 'zz.hcl': `server = true\n${more}` });

it.each<[string, string]>([
  ['by their names', pasted({ 'x.hcl': `node_name = "x"\n${TUNED}`, 'east.hcl': 'node_name = "y"' })],
  ['by headings above their files', `# host 1\n${overridden(1, TUNED)}\n# host 2\n${overridden(2)}`],
])('several servers are told apart %s', (_, text) => {
  expect(timeouts('consul', text)).toEqual([3000, 5000]);
});

it.each<[string, string, number, SystemId?]>([
  [
    'whole files, one with the default',
    pasted({ 'a.hcl': consul('a'), 'b.hcl': consul('b', tuned(9)) }),
    5000,
  ],
  [
    'files with only an address',
    pasted({ 'a.hcl': 'bind_addr = "a"', 'z.hcl': `bind_addr = "b"\n${tuned(9)}` }),
    5000,
  ],
  ['paths that come again', `${overridden(1, TUNED)}\n${overridden(2, tuned(9))}`, 3000],
  ['excerpts', pasted({ 'a.hcl': TUNED, 'b.hcl': tuned(9) }), 3000],
  [
    'files in a collected folder',
    pasted({ 'a.hcl': consul('a', TUNED), 'b.hcl': tuned(9) }, 'consul.d/'),
    3000,
  ],
  ['files out of order', pasted({ 'z.hcl': TUNED, 'a.hcl': consul('a', tuned(9)) }), 3000],
  ...['storage "raft" {\nnode_id = "a"\n@}', '{"storage": {"raft": {"node_id": "a", @"path": "/v"}}}'].map(
    (block): [string, string, number, SystemId] => [
      'a storage block that replaces another',
      pasted(
        { 'a.hcl': block.replace('@', '"performance_multiplier" = 9\n'), 'b.hcl': block.replace('@', '') },
        '/etc/vault.d/',
      ),
      5000,
      'vault',
    ],
  ),
])('the least stable reading is taken of %s', (_, text, least, id = 'consul') => {
  expect(timeouts(id, text)).toEqual({ least });
});

it('a later file in the folder of a server overrides its configuration', () => {
  expect(timeouts('consul', pasted({ 'consul.hcl': consul('a', TUNED), 'zz.hcl': tuned(9) }))).toBe(9000);
});

it.each(Object.keys(CAPTIONS))(
  'files that a server does not load are ignored under the captions of %s',
  (kind) => {
    for (const name of ['consul.hcl.bak', 'consul.hcl~', 'zz.conf', 'old.json.disabled']) {
      const files = { [name]: consul('a', tuned(1)), 'consul.hcl': consul('a', TUNED) };
      const text = pasted(files, undefined, CAPTIONS[kind]);
      expect(timeouts('consul', text)).toBe(3000);
      expect(readConfiguration('consul', text).origin.at(-1)).toContain(`Ignored /etc/consul.d/${name}`);
    }
  },
);

it.each([
  ['carriage returns', (text: string) => text.replaceAll('\n', '\r')],
  ['indentation', (text: string) => text.replaceAll(/^/gm, '    ')],
])('a backup is ignored in a paste with %s', (_, changed) => {
  const text = pasted({ 'a.hcl': consul('a', tuned(3)), 'a.hcl.bak': tuned(1) });
  expect(timeouts('consul', changed(text))).toBe(3000);
});

it('an ignored file does not take the next host’s heading with it', () => {
  const host = (n: number) =>
    `# host ${n}\n${pasted({ 'a.hcl': consul('a', tuned(n)), 'a.hcl.bak': tuned(9) })}`;
  expect(timeouts('consul', host(1) + host(2))).toEqual([1000, 2000]);
});
