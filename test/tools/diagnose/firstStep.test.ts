// @module-tag slow
import { describe, expect, it } from 'vitest';
import { headlineOf } from '../../../src/shared/diagnosis/headline';
import { asFiles, findingsOf, incident, linesOf } from './incidents';
import { A, at, B, C, consul, etcd, nats, probe, told } from './told';

describe('the end of a process', () => {
  const won = [consul(0, 'entering candidate state: term=4'), consul(0.1, 'election won: term=4 tally=2')];
  const journal = (line, program = 'consul[811]') => `Mar 09 14:02:01 kv-1 ${program}: ${line}`;

  describe.each([
    ['panic: runtime error: invalid memory address or nil pointer dereference', 'a panic', /stack trace/],
    ['fatal error: runtime: out of memory', 'an out-of-memory error', /memory use/],
    ['SIGSEGV: segmentation violation', 'a fatal signal', /kernel log/],
  ])('%s', (words, what, step) => {
    it.each([
      ['alone', [...won, words]],
      ['in colour', [...won, `\x1b[31m${words}\x1b[0m`]],
      ['with no-break spaces', [...won, words.replaceAll(' ', '\u00A0')]],
      ['quoted', [...won, words].map((line) => `> ${line}`)],
      ['in a journal', [...won, words].map((line) => journal(line))],
      ['in a journal that is newest first', [...won, words].map((line) => journal(line)).reverse()],
      ['behind a pod’s name', [...won, words].map((line) => `[pod/kv-1/consul] ${line}`)],
      ['in a container’s file', [...won, words].map((line) => `${at(1)} stderr F ${line}`)],
    ])('is the headline %s', async (_, lines) => {
      const found = await told(lines);
      expect(found.headline).toMatch(new RegExp(`^The member \\S+ crashed with ${what}`));
      expect(found.step).toMatch(step);
      expect(found.headline).not.toMatch(/died|reports/);
      expect(found.unresolved).toMatchObject({ account: { what }, wouldDecide: found.step });
      expect(new Date(found.complaints[0]!.span!.fromMs).getUTCFullYear()).toBe(2026);
      expect(found.members).toHaveLength(1);
    });
  });

  it.each([
    [
      'kernel',
      'Out of memory: Killed process 811 (consul) total-vm:1121kB',
      /^The member kv-1 .* out-of-memory/,
    ],
    ['kernel', 'Out of memory: Killed process 90 (vault) total-vm:1121kB', /^1 election/],
    [
      'systemd[1]',
      'consul.service: Main process exited, code=dumped, status=11/SEGV',
      /^The member kv-1 .* signal/,
    ],
    ['consul[811]', 'http: panic serving 192.0.2.9:5000: recovered from panic: oops', /^1 election/],
  ])('is read from %s only for this program: %s', async (program, line, headline) => {
    expect((await told([...won.map((one) => journal(one)), journal(line, program)])).headline).toMatch(
      headline,
    );
  });

  it('without a timestamp does not lengthen the time without a leader', async () => {
    const { logs } = incident('consul-04');
    const crashed = logs['m1']!.replace(/\nbootstrap_expect/, '\npanic: oops$&');
    const [plain, panicked] = await Promise.all(
      [logs, { ...logs, m1: crashed }].map((one) => findingsOf(asFiles(one))),
    );
    expect(panicked!.elections.at(-1)).toMatchObject({
      cause: 'crash',
      leaderless: plain!.elections.at(-1)!.leaderless,
    });
    expect(headlineOf(panicked!)).toMatch(/^The member m1 crashed with a panic.*followed a crash$/);
  });
});

describe('a long time without a leader', () => {
  const waiting = [10, 30, 50, 70].map((second) => nats(second, 'JetStream cluster no metadata leader'));

  it('leads with its length even if an election ended it', async () => {
    const { headline } = await told([
      ...waiting,
      nats(80, 'JetStream cluster new metadata leader: js-b/west'),
    ]);
    expect(headline).toMatch(/^The member a had no metadata leader for at least 70 s; 1 election/);
  });

  it('does not include time that the paste leaves out', async () => {
    const { headline } = await told([nats(0, 'JetStream cluster no metadata leader'), '...', ...waiting]);
    expect(headline).toMatch(/for at least 60 s$/);
  });
});

describe('warnings about a peer', () => {
  const noName = [4, 9, 14].map((second) => probe(second, B, 'dial tcp: lookup etcd-1.etcd: no such host'));
  const drift = [4, 9, 14].map((second) =>
    etcd(second, 'prober found high clock drift', { 'remote-peer-id': B }, 'warn'),
  );

  it.each([
    ['its name', noName, /name that does not resolve/],
    ['its clock', drift, /clocks that differ/],
  ])('lead for %s, unless the peer was lost first', async (_, warnings, words) => {
    const leading = etcd(0, `raft.node: ${A} elected leader ${C} at term 3`);
    expect((await told([leading, ...warnings])).headline).toMatch(words);
    const lost = probe(1, B, 'dial tcp 192.0.2.12:2380: i/o timeout');
    const found = await told([leading, lost, ...warnings]);
    expect(found.headline).not.toMatch(words);
    expect(found.complaints.map(({ cause }) => cause?.what).join()).toMatch(words);
  });
});

describe('a story is withheld', () => {
  it('if a member names itself as a peer', async () => {
    const { elections } = await told([
      etcd(0, `${A} became leader at term 2`),
      probe(5, A, 'dial tcp 192.0.2.11:2380: i/o timeout'),
      etcd(6, 'received signal; shutting down'),
      etcd(7, `raft.node: ${A} elected leader ${B} at term 3`),
    ]);
    expect(elections.at(-1)).toMatchObject({
      cause: 'unknown',
      account: null,
      leaderless: null,
      previousLeader: null,
    });
    expect(elections.at(-1)!.explanation).toMatch(
      /^No cause is given, because a.log:2 .* names it as a peer/,
    );
    expect(elections.at(-1)!.evidence.map(({ line }) => line)).toContain(3);
  });

  it('if a leader would have transferred leadership to itself', async () => {
    const { elections } = await told([
      `${at(0)} [INFO]  core: usage gauge collection is disabled`,
      `${at(5)} [WARN]  core: stepping down from active operation to standby`,
      `${at(5.2)} [INFO]  storage.raft: pipelining replication: peer="{Voter c 192.0.2.3:8201}"`,
      `${at(5.5)} [INFO]  storage.raft: entering candidate state: term=4`,
      `${at(5.6)} [INFO]  storage.raft: election won: term=4 tally=2`,
    ]);
    expect(elections).toMatchObject([
      { cause: 'unknown', explanation: expect.stringContaining('to itself') },
    ]);
  });

  it('if lines are wrapped at several widths', async () => {
    const lines = linesOf(incident('etcd-01').logs['m1']!).map(
      (line, place) => `${line.slice(0, 70 + (place % 30))}\n${line.slice(70 + (place % 30))}`,
    );
    const ragged = [etcd(0, 'x'.repeat(900)), ...lines].join('\n');
    await expect(findingsOf({ 'a.log': ragged })).rejects.toThrow(
      /a.log was not read: its lines are wrapped/,
    );
  });
});

it('an address that may belong to a pasted log is no further member', async () => {
  const { members, notes } = await findingsOf({
    'kv-1.log': consul(0, 'heartbeat timeout reached, starting election: last-leader=192.0.2.62:8300'),
    'kv-2.log': consul(0, 'disk is slow'),
  });
  expect(members.map(({ name }) => name)).toEqual(['kv-1', 'kv-2']);
  expect(notes).toContainEqual(expect.stringContaining('whether 192.0.2.62:8300 is another name for kv-2'));
});

it.each([
  ['ends during it', [], null],
  ['goes on', [etcd(0.2, `${A} switched to configuration voters=(1 2 3)`), etcd(5, 'ready to serve')], 3],
])('a replayed configuration is not the cluster’s size in a log that %s', async (_, rest, size) => {
  const replay = [etcd(0, 'restarting local member'), etcd(0.1, `${A} switched to configuration voters=(1)`)];
  expect((await told([...replay, ...rest])).clusterSize).toBe(size);
});

it('a caption with trailing spaces is not joined to the line before it', async () => {
  const lines = ['js-a', 'js-b'].flatMap((name, place) => [
    `--- ${name}.log`,
    nats(place, 'JetStream cluster new metadata leader: js-c/west'),
  ]);
  const { members } = await told(lines.map((line) => `${line}  `));
  expect(members.map(({ name }) => name)).toEqual(['js-a', 'js-b', 'js-c']);
});
