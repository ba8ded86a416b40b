// @module-tag slow
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { describe, expect, it } from 'vitest';
import { headlineOf } from '../../../src/shared/diagnosis/headline';
import { diagnose } from '../../../src/tools/diagnose/remedy/diagnose';
import { asFiles, findingsOf, incident, inShort, linesOf, type Logs } from './incidents';

const paste = (name) => readFileSync(join(import.meta.dirname, '../../fixtures/diagnose', name));
const diagnosisOf = (files: Logs, given = {}) =>
  diagnose(
    Object.entries(files).map(([name, content]) => ({ name, chunks: Readable.from([Buffer.from(content)]) })),
    given,
  );

it.each([
  ['vault/vault-deposed.log', /returned with a newer term and deposed the leader/, /PreVote/],
  [
    'nomad/nomad-lost-quorum.log',
    /192.0.2.2:4647 and 192.0.2.3:4647 did not respond for 641 ms/,
    /^Raise the timeouts to raft_multiplier 5/,
  ],
  ['ovsdb/ovn-grep.log', /^Terms rose by 13 in 2 min/, /log of the leader/],
  ['etcd/k3s-fsync-only.log', /1 fsync of 8.1 s on box1/, /^Fix the disk of box1/],
  [
    'etcd/k3s-peer-down.log',
    /b2c3d4e5f6071822 \(192.0.2.2:2380\) could not be reached/,
    /routes and firewall/,
  ],
  [
    'nats/nats-streams-paste.log',
    /^4 elections of a stream .*orders.*4 just after a stall/,
    /why mq-1 stalled/,
  ],
  ['etcd/handover.log', /followed a planned handover/, /^No change is needed/],
  ['ovsdb/ovn-one-server.log', /3 stalls/, /^A single server/],
  ['etcd/paste-with-captions.md', /followed an fsync of 6.2 s on the leader/, /would not have happened/],
])('the diagnosis of %s begins with what happened and what to do', async (name, happened, toDo) => {
  const diagnosis = await diagnosisOf({ [basename(name)]: paste(`excerpts/${name}`) });
  expect(headlineOf(diagnosis)).toMatch(happened);
  expect(diagnosis.remedy.headline).toMatch(toDo);
});

it('a loss of quorum has a length and names the missing members, with and without a winner', async () => {
  const [ended, open] = await Promise.all(
    ['etcd-quorum-lost-61s', 'etcd-quorum-lost-no-winner'].map((name) =>
      findingsOf(asFiles(incident(name).logs)),
    ),
  );
  expect(ended!.elections.at(-1)!.explanation).toMatch(
    /no quorum for at least (59|60)[.\d]* s, while m1 and m2 were down/,
  );
  expect(headlineOf(open!)).toMatch(/no quorum for at least [\d.]+ s: m1 and m3 refused connections/);
});

describe('the assumed settings', () => {
  it('use the heartbeat interval that the log shows', async () => {
    const { remedy } = await diagnosisOf({ log: paste('excerpts/etcd/etcd-heartbeat-500.log') });
    expect(remedy.current!.setting.inShort).toMatch(/^election-timeout 5000 ms, heartbeat-interval 500 ms/);
  });

  it('have a timeout as long as the members actually waited', async () => {
    const { remedy } = await diagnosisOf(asFiles(incident('etcd-no-banner-5000').logs));
    expect(remedy.current!.survivesPauseMs).toBeGreaterThanOrEqual(4000);
  });

  it('discard a logged timeout once the heartbeat interval has changed', async () => {
    const later = `{"level":"warn","ts":"2026-03-04T10:00:00.000Z","caller":"etcdserver/raft.go:1","msg":"leader failed to send out heartbeat on time","heartbeat-interval":"1s","exceeded-duration":"0.7s"}`;
    const { settings } = await findingsOf({ log: `${String(paste('excerpts/etcd/handover.log'))}${later}` });
    expect([settings.heartbeatMs, settings.electionTimeoutMs]).toEqual([1000, undefined]);
  });

  it('take the cluster’s size from a configuration', async () => {
    const { remedy } = await diagnosisOf({
      'a.log': '2026-03-03T10:00:00.000Z [INFO]  agent.server.raft: election won: term=3 tally=1',
      'consul.hcl': 'bootstrap_expect = 1',
    });
    expect(remedy.headline).toMatch(/^A single server/);
  });
});

describe('reading packaged logs:', () => {
  const files = asFiles(incident('etcd-17').logs);
  const EXPECTED = ['2:m1 startup', '3:m3 leader-stall'];
  function tarOf(entries: Logs) {
    const archive = pack();
    for (const [name, content] of Object.entries(entries)) archive.entry({ name: `logs/${name}` }, content);
    archive.finalize();
    return buffer(archive);
  }
  const records = (text) =>
    linesOf(text)
      .filter((line) => line.startsWith('{'))
      .map((line) => JSON.parse(line));
  const each = (change) => asFiles(incident('etcd-17').logs, change);

  it.each([
    ['a tar', async () => ({ 'b.tar': await tarOf(files) })],
    [
      'a tar.gz of compressed logs',
      async () => ({ 'b.tgz': gzipSync(await tarOf({ ...files, 'm1.log': gzipSync(files['m1.log']!) })) }),
    ],
    [
      'a tar with a report of its own first',
      async () => ({
        'b.tar': await tarOf({
          'a.html': `<!doctype html>· Raft Lab</title>${'x'.repeat(99_999)}`,
          ...files,
        }),
      }),
    ],
    ['a zip', () => ({ 'b.zip': paste('archives/etcd-17.zip') })],
    ['JSON arrays', () => each((text) => JSON.stringify(records(text)))],
    [
      'the output of jq',
      () =>
        each((text) =>
          records(text)
            .map((one) => JSON.stringify(one, null, 2))
            .join('\r\n'),
        ),
    ],
    ['logs after copytruncate', () => each((text) => `${'\0'.repeat(5_000_000)}${text}`)],
    ['logs with an overlong line', () => each((text) => `${'x'.repeat(5_000_000)}\n${text}`)],
  ])('%s gives the elections of the plain files', async (_, make) => {
    expect(inShort(await findingsOf(await make()))).toEqual(EXPECTED);
  });

  it('a truncated archive keeps its complete files and is reported', async () => {
    const tar = await tarOf({ ...files, 'z.log': 'x\n'.repeat(50_000) });
    const findings = await findingsOf({ 'b.tar': tar.subarray(0, -60_000) });
    expect(inShort(findings)).toEqual(EXPECTED);
    expect(findings.notes.join()).toMatch(/b\.tar.*damaged/);
  });

  it('an unsupported compression format is named', async () => {
    await expect(findingsOf({ 'a.xz': Buffer.from('fd377a585a0000', 'hex') })).rejects.toThrow(
      /xz, so unpack it/,
    );
  });

  it('two clusters whose members have the same names are rejected', async () => {
    const names = ['main-m1.log', 'events-m1.log'];
    const both = Object.fromEntries(names.map((name) => [name, paste(`bundles/two-clusters/${name}`)]));
    await expect(findingsOf(both)).rejects.toThrow(/different clusters/);
  });
});
