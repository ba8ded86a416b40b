// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '../../testData';
import { linesOf } from './incidents';
import { A, at, consul, etcd, told } from './told';

const recorded = (name: string): string[][] =>
  readdirSync(fixturePath(`diagnose/moved-servers/${name}`)).map((file) =>
    linesOf(readFileSync(fixturePath(`diagnose/moved-servers/${name}/${file}`), 'utf8')),
  );
const sinceRestart = (lines: string[]): string[] =>
  lines.slice(
    lines.findLastIndex((line) => /initial configuration|starting an etcd|etcd Version/.test(line)),
  );
const MOVED = 'an address that is not in the Raft configuration';

describe('recorded servers that restarted under a new address', () => {
  it.each([
    [
      'consul-all-moved',
      /^m1 is at 127.0.21.11:8300, but .* lists 127.0.21.1:8300\..*recovery-outage.*peers.json can lose data/,
    ],
    ['consul-p2-moved', /^m1 is at 127.0.23.11:8300, but .*peers.json can lose data/],
    ['consul-single-p2', /^m1 is at 127.0.24.11:8300, but .* lists 127.0.24.1:8300\./],
    ['consul-one-moved', /^m2 is at 127.0.26.12:8300, but .* lists 127.0.26.2:8300\./],
    ['etcd-all-moved', /^m1 is at 127.0.31.11:2380, but .* lists 127.0.31.1:2380\..*etcd.io.*can lose data/],
    ['etcd-text-moved', /^m1 is at 127.0.35.11:2380, but .* lists 127.0.35.1:2380\./],
    ['etcd-one-moved', /^m2 is at 127.0.32.12:2380, but .*etcdctl member update/],
  ])('%s begins with the two addresses', async (name, step) => {
    const diagnosis = await told(...recorded(name));
    expect(diagnosis.headline).toContain(MOVED);
    expect(diagnosis.step).toMatch(step);
    expect(diagnosis.step).not.toMatch(/\bStart /);
  });

  it.each(['consul-all-moved', 'consul-p2-moved', 'consul-single-p2', 'etcd-all-moved', 'etcd-text-moved'])(
    'one log of %s, from the restart on, is enough',
    async (name) => {
      const { headline } = await told(sinceRestart(recorded(name)[0]!));
      expect(headline).toMatch(new RegExp(`^The log of \\S+ reports ${MOVED}`));
    },
  );

  it.each(['consul-moved-rejoined', 'consul-single-p3'])(
    '%s recovered unaided, and needs no repair',
    async (name) => {
      for (const logs of [recorded(name), ...recorded(name).map((lines) => [lines])]) {
        const { headline, step } = await told(...logs);
        expect(headline + step).not.toMatch(/not in the Raft configuration|peers\.json/);
      }
    },
  );
});

describe('a restarted server that reaches no peer', () => {
  const log = (own: string, listed: string[], error: string): string[] => [
    consul(
      0,
      `initial configuration: index=9 servers="[${listed.map((one) => `{Suffrage:Voter ID:${one} Address:${one}}`).join(' ')}]"`,
    ),
    ...[2, 4, 6, 8].flatMap((second) => [
      consul(second, 'Election timeout reached, restarting election', 'WARN'),
      consul(second, `entering candidate state: node="Node at ${own} [Candidate]" term=${second}`),
      ...listed
        .filter((peer) => peer !== own)
        .map((peer) =>
          consul(
            second,
            `failed to make requestVote RPC: target="{Voter ${peer} ${peer}}" error="dial tcp ${peer}: ${error}"`,
            'ERROR',
          ),
        ),
    ]),
  ];
  const LISTED = ['192.0.2.1:8300', '192.0.2.2:8300', '192.0.2.3:8300'];

  it.each(['connect: connection refused', 'connect: no route to host', 'i/o timeout'])(
    'is told of its own address before %s',
    async (error) => {
      const { step } = await told(log('192.0.2.9:8300', LISTED, error));
      expect(step).toMatch(
        /^The server is at 192.0.2.9:8300, but its Raft configuration lists 192.0.2.1:8300, /,
      );
    },
  );

  it('is told that the others may have moved, if its own address is listed', async () => {
    const { headline, step } = await told(log('192.0.2.1:8300', LISTED, 'connect: connection refused'));
    expect(headline).not.toContain(MOVED);
    expect(step).toMatch(/^Start 192.0.2.2:8300.*addresses may have changed.*peers.json can lose data/);
  });

  it.each(['0.0.0.0:8300', '[::]:8300', 'kv-1.example.net:8300', 'xx.xx.xx.1:8300'])(
    'has not moved because it calls itself %s',
    async (own) => {
      expect((await told(log(own, LISTED, 'i/o timeout'))).headline).not.toContain(MOVED);
    },
  );
});

it('a server that gives up because it is not in its configuration has moved', async () => {
  const { headline } = await told([
    consul(
      0,
      'initial configuration: index=9 servers="[{Suffrage:Voter ID:192.0.2.1:8300 Address:192.0.2.1:8300}]"',
    ),
    consul(0, 'entering follower state: follower="Node at 192.0.2.9:8300 [Follower]" leader='),
    consul(2, 'not part of stable configuration, aborting election', 'WARN'),
    `${at(90)} [ERROR] agent: Coordinate update error: error="No cluster leader"`,
  ]);
  expect(headline).toContain(MOVED);
});

it.each([
  ['was updated', ['http://192.0.2.9:2380'], true],
  ['is behind NAT', ['http://10.0.0.1:2380', 'http://192.0.2.1:2380'], false],
  ['is the temporary one of k3s', ['http://127.0.0.1:2400'], false],
])('an etcd that %s has not moved', async (_, urls, isUpdated) => {
  const entry = (verb, url) =>
    etcd(0.2, `${verb} member`, {
      'local-member-id': A,
      [`${verb}-peer-id`]: A,
      [`${verb}-peer-urls`]: [url],
    });
  const log = (own) => [
    etcd(0, 'starting an etcd server', {
      'listen-peer-urls': [own[0]],
      'initial-advertise-peer-urls': [own.at(-1)],
    }),
    entry('added', 'http://192.0.2.1:2380'),
    ...(isUpdated ? [entry('updated', 'http://192.0.2.9:2380')] : []),
    etcd(2, `${A} is starting a new election at term 4`),
  ];
  expect((await told(log(urls))).headline).not.toContain(MOVED);
  expect((await told(log(['http://192.0.2.7:2380']))).headline).toContain(MOVED);
});

it('k3s states a changed address itself, with or without lines of its etcd', async () => {
  const journal = (line) => `Mar 09 14:02:01 cp-1 k3s[811]: ${line}`;
  const stated = journal(
    'time="2026-03-09T14:02:01Z" level=info msg="Failed to test data store connection: this server is a not a member of the etcd cluster. Found [cp-1=https://192.0.2.1:2380], expect: cp-1=https://192.0.2.9:2380"',
  );
  const { headline, step } = await told([journal(etcd(0, `${A} became leader at term 4`)), stated]);
  expect([headline, step]).toEqual([
    expect.stringContaining(MOVED),
    expect.stringContaining('--cluster-reset'),
  ]);
  await expect(told([stated])).rejects.toThrow(
    /address is not the one that etcd has stored.*--cluster-reset/,
  );
});

it('a single server that gives up its election gets no all-clear, even if its own address is not logged', async () => {
  const { headline, step } = await told([
    consul(0, 'initial configuration: index=9 servers="[{Suffrage:Voter ID:a Address:192.0.2.1:8300}]"'),
    consul(2, 'not part of stable configuration, aborting election', 'WARN'),
    `${at(90)} [INFO]  agent: Synced node info`,
  ]);
  expect(headline).toContain('not in its own Raft configuration');
  expect(step).toMatch(/^Compare the ID and address.*peers.json can lose data/);
});

it('a bare message of Nomad does not get the advice for k3s', async () => {
  await expect(told(['failed to reconcile: need at least one voter in configuration'])).rejects.toThrow(
    /known format\. Supported logs/,
  );
});
