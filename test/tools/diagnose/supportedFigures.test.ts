// @module-tag slow
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { headlineOf } from '../../../src/shared/diagnosis/headline';
import { currentConfiguration } from '../../../src/tools/diagnose/remedy/currentConfiguration';
import { fixturePath } from '../../testData';
import { asFiles, findingsOf, linesOf, timesOf, WITH_ONE_CAUSE, type Incident } from './incidents';

const sample = (name: string): string => readFileSync(fixturePath(`diagnose/excerpts/${name}`), 'utf8');
const timeAt = (seconds: number): string => new Date(Date.UTC(2026, 0, 5, 8) + 1000 * seconds).toISOString();
const hashicorp = (module: string, seconds: number, message: string): string =>
  `${timeAt(seconds)} [WARN]  ${module}.raft: ${message}\n`;
const ID = 'a1b2c3d4e5f60718';
const etcd = (seconds: number, message: string): string =>
  `{"level":"info","ts":"${timeAt(seconds)}","caller":"etcdserver/raft.go:1","msg":"${message}"}\n`;
const campaign = (seconds: number): string => etcd(seconds, `${ID} is starting a new election at term 4`);

describe('a gap in a log', () => {
  const rotated = (name: string): Buffer =>
    readFileSync(fixturePath(`diagnose/bundles/missing-rotation/${name}`));
  const others = { 'm1.log': rotated('m1.log'), 'm3.log': rotated('m3.log') };
  const [older, newer] = [String(gunzipSync(rotated('m2.log.2.gz'))), String(rotated('m2.log'))];

  it.each([
    [/rotated file is missing between m2.log.2.gz and m2.log\./, { 'm2.log.2.gz': older, 'm2.log': newer }],
    [/rotated file is missing between m2\/0.log and m2\/2.log/, { 'm2/0.log': older, 'm2/2.log': newer }],
    [/excerpts of m2 may not be consecutive/, { 'early.txt': older, 'late.txt': newer }],
    [/excerpts of m2 may not be consecutive/, { 'm2.log': `${older}[...]\n${newer}` }],
    [/excerpts of m2 may not be consecutive/, { 'm2.log': `${older}A bit later:\n${newer}` }],
  ])('does not turn a crash into a stall, and is noted: %s', async (note, own) => {
    const { elections, notes } = await findingsOf({ ...others, ...own });
    expect(elections.map(({ cause }) => cause)).toEqual(['startup', 'crash', 'shutdown']);
    expect(notes.join()).toMatch(note);
  });

  it('is not treated as a stall if two files were concatenated without a marker', async () => {
    const { elections } = await findingsOf({ ...others, 'm2.log': older + newer });
    expect(elections.map(({ stall }) => stall)).toEqual([null, null, null]);
  });

  it.each([
    ['m2.log.1', 'm2.log'],
    ['m2/0.log', 'm2/1.log'],
    ['m2-previous.log', 'm2.log'],
  ])('is not assumed between %s and %s', async (first, second) => {
    const { notes } = await findingsOf({ ...others, [first]: older, [second]: newer });
    expect(notes.join()).not.toMatch(/rotated|consecutive/);
  });

  /** The incident with one member's lines from one second up to another left out, for a sample of such periods. */
  function* withGaps({ logs }: Incident): Generator<readonly [string, string, string, string]> {
    for (const [member, text] of Object.entries(logs)) {
      const lines = linesOf(text);
      const times = timesOf(lines);
      const all = [...new Set(times)].sort().slice(1);
      const seconds = all.filter((_, place) => place % Math.ceil(all.length / 8) === 0);
      for (const [place, from] of seconds.entries())
        for (const to of seconds.slice(place + 1)) {
          const between = (a: string, b: string): string =>
            lines.filter((_, at) => times[at]! >= a && times[at]! < b).join('\n');
          yield [member, between('', from), between(to, '9'), `${member} lacks ${from} to ${to}`];
        }
    }
  }

  it.each(WITH_ONE_CAUSE.map((one) => [one.name, one] as const))(
    'leaves the cause in %s right or unknown',
    async (name, one) => {
      const whole = await findingsOf(asFiles(one.logs));
      const wrong: string[] = [];
      for (const [member, early, late, variant] of withGaps(one)) {
        const files = { ...asFiles(one.logs), [`${member}.log.2`]: early, [`${member}.log`]: late };
        for (const { term, atMs, cause, candidates, explanation } of (await findingsOf(files)).elections) {
          const same = whole.elections.findLast((other) =>
            term === null || other.term === null ? other.atMs! <= atMs! + 1500 : other.term === term,
          );
          const said = cause === 'unknown' ? candidates : [cause];
          const truths = [same?.cause === 'startup' ? 'startup' : one.cause];
          // Logs that resume as a majority restarts show a startup.
          if (/all-crash|followers-crash/.test(name)) truths.push('startup');
          if (!said.some((each) => truths.includes(each)))
            wrong.push(`${variant}: ${term} ${said.join()}: ${explanation}`);
        }
      }
      expect(wrong).toEqual([]);
    },
  );
});

describe('a period without a leader', () => {
  it('does not span two excerpts', async () => {
    const { elections } = await findingsOf({ log: sample('etcd/etcd-two-excerpts.log') });
    expect(elections.map(({ leaderless }) => leaderless)).toEqual([null, null]);
  });

  const deposed =
    etcd(0, `${ID} became leader at term 3`) +
    etcd(9, `${ID} [term: 3] received a MsgVote message with higher term from b2c3d4e5f6071829 [term: 4]`);
  const campaigns = (from: number, to: number): string =>
    Array.from({ length: (to - from) / 2 }, (_, at) => campaign(from + 2 * at)).join('');
  const leaderlessMs = async (between: string): Promise<number | undefined> =>
    (await findingsOf({ log: deposed + between + etcd(3609, `${ID} became leader at term 9`) })).elections.at(
      -1,
    )?.leaderless?.ms;

  it('lasts as long as the election timeouts continue', async () => {
    expect(await leaderlessMs(campaigns(10, 3608))).toBe(3_600_000);
  });

  it('does not span two series of timeouts', async () => {
    expect((await leaderlessMs(campaigns(10, 30) + campaigns(3590, 3608))) ?? 0).toBeLessThan(30_000);
  });

  it('without a winner does not span two series of timeouts', async () => {
    const refused = (seconds: number): string =>
      ['2', '3']
        .map(
          (peer) =>
            `failed to make requestVote RPC: target="{Voter n${peer} 192.0.2.${peer}:8201}" error="connection refused"`,
        )
        .concat('Election timeout reached, restarting election')
        .map((message) => hashicorp('storage', seconds, message))
        .join('');
    const log = [0, 7, 14_400, 14_407].map(refused).join('');
    expect(headlineOf(await findingsOf({ log }))).toMatch(/no quorum for at least 7 s/);
  });
});

describe('the assumed setting', () => {
  const silent = (module: string, time: string): string =>
    hashicorp(module, 0, `failed to contact: server-id=n2 time=${time}`);
  const again = (module: string, ...seconds: number[]): string =>
    seconds.map((at) => hashicorp(module, at, 'Election timeout reached, restarting election')).join('');
  const late = (ms: number): string =>
    etcd(0, `failed to send out heartbeat on time (exceeded the ${ms}ms timeout for 10ms)`);

  it.each([
    ['a warning after 975 ms', sample('consul/consul-short-lease.log'), /^raft_multiplier 1\b/],
    ['a short gap', sample('consul/consul-short-gap.log'), /^raft_multiplier 1\b/],
    ['three short gaps', sample('nomad/nomad-three-gaps.log'), /^raft_multiplier 1\b/],
    ['a warning after 1.4 s', silent('storage', '1.4s'), /^performance_multiplier 2\b/],
    ['a warning after 3.1 s', silent('storage', '3.1s'), /^performance_multiplier 5\b/],
    ['a warning too late for Nomad’s default', silent('nomad', '2.7s'), /^raft_multiplier 5\b/],
    ['timeouts 1.6 s apart', again('agent.server', 0, 1.6), /^raft_multiplier 1\b/],
    ['timeouts 7 s apart', again('nomad', 0, 7, 15), /^raft_multiplier 7\b/],
    ['campaigns 600 ms apart', campaign(0) + campaign(0.6), /^election-timeout 600 ms/],
    [
      'campaigns in k3s 1.4 s apart',
      `k3s[1]: ${campaign(0)}k3s[1]: ${campaign(1.4)}`,
      /election-timeout 1000 ms/,
    ],
    [
      'a heartbeat and a short wait',
      late(500) + campaign(1) + campaign(4),
      /^election-timeout 3000 ms.*500 ms/,
    ],
    [
      'a wait of OVSDB',
      `${timeAt(0)}|00009|raft|INFO|term 4: 620 ms timeout expired, starting election`,
      /\b600\b/,
    ],
  ])('agrees with %s', async (_, log, expected) => {
    expect(currentConfiguration(await findingsOf({ log }), [], undefined).setting.inShort).toMatch(expected);
  });

  it('is not taken from a file that the log contradicts', async () => {
    const findings = await findingsOf({ log: silent('agent.server', '1.4s') });
    const { setting, notes } = currentConfiguration(
      findings,
      [{ name: 'a.hcl', text: 'raft_multiplier = 7' }],
      undefined,
    );
    expect(setting.inShort).toMatch(/^raft_multiplier 2\b/);
    expect(notes.join()).toMatch(/a\.hcl sets raft_multiplier 7.*at most 2800 ms/);
  });
});
