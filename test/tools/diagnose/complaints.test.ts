// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { electionsCsv } from '../../../src/shared/diagnosis/electionsCsv';
import { headlineOf } from '../../../src/shared/diagnosis/headline';
import { diagnosisAsText } from '../../../src/tools/diagnose/cli/printed';
import { ComplaintTally } from '../../../src/tools/diagnose/logs/complaintTally';
import { parseLine } from '../../../src/tools/diagnose/logs/lineFormats';
import { patternOf, testFor } from '../../../src/tools/diagnose/logs/messagePattern';
import { fixturePath } from '../../testData';
import { diagnosisOf } from './findings';
import { asFiles, findingsOf, incident, INCIDENTS } from './incidents';

const diagnosed = async (files) => diagnosisOf(await findingsOf(files));
const sample = (name) => readFileSync(fixturePath(`diagnose/excerpts/${name}`), 'utf8');
const at = (seconds) => new Date(Date.UTC(2025, 1, 11, 3) + 1000 * seconds).toISOString();
const nomad = (seconds, level, message) => `${at(seconds)} [${level}] ${message}\n`;
const lines = (length, make) => Array.from({ length }, (_, place) => make(place)).join('');
const NO_HOST =
  'nomad.raft: failed to heartbeat to: peer=srv-2.example:4647 error="dial tcp: lookup srv-2.example on 192.0.2.53:53: no such host"';
const TIMEOUT = 'nomad.raft: heartbeat timeout reached, starting election: last-leader-addr=';

describe('the pattern of a message', () => {
  const parts = (line) => [parseLine(line)!.text, parseLine(line)!.messageStart] as const;
  const json = (fields) =>
    `{"level":"warn","ts":"${at(0)}","caller":"rafthttp/x.go:1","msg":"probe failed",${fields}}`;
  const text = (message) => `2024-11-12 02:10:03.200000 W | rafthttp: ${message}`;
  const zap = (error) => `${at(0)}\twarn\trafthttp/x.go:1\tprobe failed\t{"peer": "a1", "error": "${error}"}`;

  it.each([
    [
      json('"id":"a1","error":"dial 192.0.2.1:2380: oops"'),
      json('"id":"b2","error":"dial 192.0.2.27:2380: oops"'),
      'probe failed: dial *: oops',
    ],
    [
      text('peer a1b2c3 read "key:\\"/a\\"" in 3ms'),
      text('peer 9f8e7d read "key:\\"/bb\\"" in 1.25s'),
      'peer * read * in *',
    ],
    [
      nomad(0, 'WARN', 'nomad: sync failed: id=a1 error="no room"').trim(),
      nomad(1, 'WARN', 'nomad: sync failed: id=b22 error="no room"').trim(),
      'sync failed: error="no room"',
    ],
    [zap('oops 1'), zap('oops 22'), 'probe failed: oops *'],
  ])('masks what varies in %s', (a, b, pattern) => {
    expect([patternOf(...parts(a)), patternOf(...parts(b))]).toEqual([pattern, pattern]);
    expect(testFor(...parts(a))(...parts(b))).toBe(true);
  });

  it.each([(error) => json(`"error":"${error}"`), (error) => text(`probe failed: error="${error}"`), zap])(
    'distinguishes different errors of the same message, in form %#',
    (line) => {
      const [a, b] = [parts(line('no such host')), parts(line('timeout'))];
      expect(patternOf(...a)).not.toBe(patternOf(...b));
      expect([testFor(...a)(...a), testFor(...a)(...b)]).toEqual([true, false]);
    },
  );
});

it('a tally stays bounded, and keeps a rare stated cause and the count of a frequent message', () => {
  const tally = new ComplaintTally();
  const add = (seconds, message) => tally.add(parseLine(nomad(seconds, 'WARN', message).trim())!, 1);
  add(0, NO_HOST);
  for (let place = 0; place < 20_000; place += 1) {
    add(100 * place, `nomad: word ${String(place).replaceAll(/\d/g, (digit) => 'abcdefghij'[digit])}`);
    add(100 * place, 'nomad: the same');
  }
  tally.settle();
  const { patterns } = tally;
  expect(patterns.length).toBeLessThanOrEqual(200);
  expect(patterns.filter(({ cause }) => cause?.id === 'name-resolution')).toHaveLength(1);
  const same = patterns.find(({ pattern }) => pattern === 'the same')!;
  expect([same.count, same.bursts.length, same.bursts[0]!.fromMs]).toEqual([20_000, 200, Date.parse(at(0))]);
});

describe('for a real cluster whose logs state its fault', () => {
  const family = (id) => id.replace(/^(certificate|removed)-.*/, '$1');
  it.each(readdirSync(fixturePath('diagnose/stated-causes')))(
    '%s: the first two lines are the cause and its remedy',
    async (name) => {
      const read = (file) => readFileSync(join(fixturePath('diagnose/stated-causes'), name, file), 'utf8');
      const diagnosis = await diagnosed(
        Object.fromEntries(['m1.log', 'm2.log', 'm3.log'].map((file) => [file, read(file)])),
      );
      const cause = diagnosis.complaints[0]!.cause!;
      expect(family(cause.id)).toBe(family(JSON.parse(read('truth.json')).cause));
      expect(headlineOf(diagnosis)).toContain(cause.what);
      expect(diagnosis.remedy.headline.slice(0, 20)).toBe(cause.remedy!.slice(0, 20));
      expect(diagnosis.remedy.change).toBeNull();
    },
  );
});

it.each(INCIDENTS.map((one) => [one.name, one]))(
  '%s, whose fault no line states, gets no stated cause and no unknown complaint as its answer',
  async (_, { logs }) => {
    const { elections, unresolved, complaints } = await findingsOf(asFiles(logs));
    expect([...elections, unresolved].flatMap((loss) => loss?.account?.statedCause ?? [])).toEqual([]);
    expect(complaints.filter(({ role, cause }) => role === 'lasts' && cause?.id !== 'refused')).toEqual([]);
  },
);

describe('a cause stated in the logs', () => {
  const gap = sample('nomad/nomad-three-gaps.log').split('\n').slice(0, 10).join('\n');

  it('just before a gap in contact replaces the advice to raise the timeout', async () => {
    expect((await diagnosed({ log: gap })).remedy.change).not.toBeNull();
    const diagnosis = await diagnosed({ log: nomad(-1, 'ERROR', NO_HOST) + gap });
    expect(headlineOf(diagnosis)).toMatch(/^1 election .* name that does not resolve/);
    expect(electionsCsv(diagnosis, '1')).toContain('Stated cause: a peer’s name');
    expect(diagnosis.remedy).toMatchObject({ change: null, headline: expect.stringContaining('DNS') });
  });

  it('that ended an hour before an election does not explain it', async () => {
    const diagnosis = await diagnosed({ log: nomad(-3600, 'ERROR', NO_HOST) + gap });
    expect(diagnosis.complaints.map(({ role }) => role)).toEqual(['frequent']);
    expect(diagnosis.remedy.headline).toMatch(/^Raise the timeouts/);
  });

  it('that began hours before explains elections that keep failing', async () => {
    const log = lines(
      400,
      (place) =>
        nomad(30 * place, 'ERROR', NO_HOST) + (place > 390 ? nomad(30 * place, 'WARN', TIMEOUT) : ''),
    );
    expect((await findingsOf({ log })).unresolved!.account!.statedCause).toBe('name-resolution');
  });

  it('does not displace a logged fsync, and is still named', async () => {
    const { logs } = incident('etcd-17');
    const last = logs['m2']!.trimEnd().split('\n').at(-1)!;
    const drift = last
      .replace(/"msg".*/, '"msg":"prober found high clock drift","remote-peer-id":"a1b2c3d4e5f60718"}\n')
      .replace('"info"', '"warn"');
    const diagnosis = await diagnosed(asFiles({ ...logs, m2: `${logs['m2']}${drift.repeat(5)}` }));
    expect(diagnosis.remedy.headline).toMatch(/would not have happened/);
    expect(diagnosis.complaints).toMatchObject([
      { cause: { id: 'clock' }, members: [{ name: 'm2', count: 5 }] },
    ]);
  });
});

describe('a log message that matches no rule', () => {
  const odd = (place) => nomad(place, 'ERROR', `nomad.fsm: widget ${place} is \x1b]0;x\x07out of tune`);

  it('replaces the default remedy if it begins with the loss, and is printed without control characters', async () => {
    const calm = nomad(-600, 'INFO', 'nomad: serf: EventMemberJoin: srv-2.global 192.0.2.2');
    const diagnosis = await diagnosed({ log: calm + lines(30, odd) + nomad(30, 'WARN', TIMEOUT) });
    expect(headlineOf(diagnosis)).toMatch(/“widget \* is .*of tune” \(30 lines\)/);
    expect(diagnosis.remedy.headline).toMatch(/has no rule/);
    expect(diagnosisAsText(diagnosis, { all: false, columns: 200, offersReplay: false })).not.toContain(
      '\x07',
    );
  });

  it('is listed despite being rare only if it begins just before the failure', async () => {
    const noise = lines(30, (place) => nomad(place, 'WARN', 'nomad.rpc: no cluster leader'));
    const roles = async (seconds) =>
      (await findingsOf({ log: odd(seconds) + noise + nomad(30, 'WARN', TIMEOUT) })).complaints.flatMap(
        ({ cause, role }) => (cause ? [] : role),
      );
    expect([await roles(-5), await roles(-3600)]).toEqual([['precedes'], []]);
  });
});

it('a longer timeout is not advised for a gap in contact once elections keep failing', async () => {
  const again = '    2024/03/05 10:12:07 [WARN] raft: Election timeout reached, restarting election\n';
  const { remedy } = await diagnosed({ log: sample('consul/consul-short-gap.log') + again });
  expect(remedy).toMatchObject({ change: null, headline: expect.stringContaining('No timeout helps') });
});

it('the same timeout is advised for a stall whether or not the logs show the next leader', async () => {
  const paste = sample('etcd/etcd-late-leader.log');
  const winner =
    '2024-11-12 02:10:10.300000 I | raft: raft.node: a1b2c3d4e5f60718 elected leader b2c3d4e5f6071829 at term 45\n';
  const [open, ended] = [await diagnosed({ paste }), await diagnosed({ paste: paste + winner })];
  expect(open.remedy.change!.steps).toEqual(ended.remedy.change!.steps);
});

it.each([
  [
    '2015/03/02 07:00:01 rafthttp: streaming request ignored (cluster ID mismatch got 1a want 2b)',
    'cluster-id',
  ],
  [
    '[7] 2025/05/06 09:14:02.104511 [ERR] Error trying to connect to route (attempt 1): lookup bus-1.bus on 192.0.2.53:53: no such host',
    'name-resolution',
  ],
  [
    '2016/03/02 07:00:01 [ERR] raft: Failed to make RequestVote RPC to 192.0.2.2:8300: remote error: bad certificate',
    'certificate',
  ],
  ["[WRN] JetStream cluster stream '$G > parcels' has NO quorum, stalled.", 'stalled-group'],
])('the single line %j gets its remedy', async (line, id) => {
  const { complaints, remedy } = await diagnosed({ log: line });
  expect([complaints[0]!.cause!.id, remedy.headline]).toEqual([id, complaints[0]!.cause!.remedy]);
});

it('a winner hours and many terms later is not explained by the earlier loss', async () => {
  const { elections } = await findingsOf({ log: sample('etcd/etcd-two-excerpts.log') });
  expect(elections.at(-1)).toMatchObject({
    explanation: expect.stringContaining('leave out the 23 terms'),
    account: null,
  });
});
