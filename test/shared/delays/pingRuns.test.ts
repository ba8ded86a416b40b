import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../src/node/random';
import { readDelayFile } from '../../../src/shared/delays/delayFile';
import { delayQuantile, medianOf } from '../../../src/shared/delays/delayTail';
import { caseCount, firstSeed } from '../../seeds';
import { pings } from './pings';

type Times = (number | null)[];
const [HOST, OTHER] = ['192.0.2.1', '192.0.2.2'];
const read = (text: string, host?: string) => readDelayFile(text, 'latency', host, true);
const runs = (all: Times[], host = HOST) => all.map((times) => pings(host, times)).join('');
/** A run of 100 pings, of which every `nth` takes `odd` instead. */
const run = (ms: number, nth = Infinity, odd: number | null = null): Times =>
  Array.from({ length: 100 }, (_, at) => (at % nth === 1 && nth < Infinity ? odd : ms));
const oneWay = (lost: number) => 1 - Math.sqrt(1 - lost);
const [GOOD, LOSSY] = [run(20), run(20, 5)];

describe('unlike runs of ping to one host', () => {
  const windows = (times: Times) =>
    [
      `Pinging ${HOST} with 32 bytes of data:`,
      ...times.map((ms) =>
        ms === null ? 'Request timed out.' : `Reply from ${HOST}: bytes=32 time=${ms}ms TTL=57`,
      ),
      `    Packets: Sent = 100, Received = ${times.filter(Boolean).length}, Lost = 0 (0% loss),\n`,
    ].join('\r\n');

  it.each<[string, (times: Times) => string]>([
    ['Linux', (times) => pings(HOST, times)],
    [
      'replies alone',
      (times) =>
        `${pings(HOST, times)
          .match(/^64 bytes.*/gm)!
          .join('\n')}\n`,
    ],
    ['Windows', windows],
    ['fping -C', (times) => `${HOST} : ${times.map((ms) => ms ?? '-').join(' ')}\n`],
  ])('have the loss of the worst, which is named: %s', (_, form) => {
    const file = read([GOOD, GOOD, GOOD, LOSSY, GOOD, GOOD].map(form).join(''));
    expect(file.facts).toEqual({ count: 580, loss: oneWay(0.2) });
    expect(file.readAs).toMatch(/20 of 100 lost.*run 4 of 6 \(the others lost 0%\)/);
  });

  it('pool the bad runs that are alike, without those in between', () => {
    const mild = Array.from({ length: 4 }, () => run(20, 25));
    const file = read(runs([LOSSY, GOOD, LOSSY, ...mild, GOOD, LOSSY, GOOD]));
    expect(file.facts.loss).toBe(oneWay(0.2));
    expect(file.readAs).toContain('runs 1, 3 and 9 of 10');
  });

  it.each<[string, Times[], string]>([
    ['one is slower', [GOOD, run(90), GOOD], 'run 2 of 3 (median 90'],
    ['one is faster', [run(90), GOOD, run(90)], 'runs 1 and 3 of 3 (median 90'],
    ['one has spikes', [GOOD, GOOD, run(20, 10, 400)], 'run 3 of 3 (median 20 ms, p99 400 ms)'],
  ])('have the round trips of the slowest if %s', (_, all, words) => {
    const file = read(runs(all));
    expect(file.delay).toEqual(read(runs(all.filter((times) => times !== GOOD))).delay);
    expect(file.readAs).toContain(words);
  });

  it('need no choice if each is the worst in another respect', () => {
    const { delay, facts } = read(runs([run(90), LOSSY, GOOD, run(20, 10, 400), GOOD]));
    expect([medianOf(delay), delayQuantile(0.95, delay), facts.loss]).toEqual([90, 400, oneWay(0.2)]);
  });

  it('count among several hosts, and for the chosen one', () => {
    const text = runs([GOOD, GOOD, LOSSY]) + runs([LOSSY, GOOD, GOOD], OTHER);
    expect(read(text).readAs).toMatch(`run 3 of 3 to ${HOST}`);
    expect([read(text), read(text, OTHER)].map(({ facts }) => facts.loss)).toEqual([
      oneWay(0.2),
      oneWay(0.2),
    ]);
  });

  it('do not put a file beyond the loss that the advisor accepts', () => {
    const file = read(runs([GOOD, run(20, 10, 21).map((ms) => (ms === 21 ? ms : null)), GOOD]));
    expect(file.facts.loss).toBe(0.5);
    expect(file.readAs).toMatch(/90 of 100 lost.*capped/);
  });

  it('are joined if they are short, so that neither a few seconds nor chance decide', () => {
    const short = (times: Times) => Array.from({ length: 25 }, (_, at) => times.slice(4 * at, 4 * at + 4));
    const day = (bad: Times) => read(runs([GOOD, GOOD, bad, GOOD, GOOD, GOOD].flatMap(short)));
    expect(day(LOSSY).facts.loss).toBe(oneWay(0.2));
    expect(day(LOSSY).readAs).toContain('25 runs of 150');
    expect(day(run(20).fill(null, 41, 44)).facts.loss).toBeLessThanOrEqual(oneWay(0.03));
    expect(medianOf(day(run(20).fill(400, 40, 44)).delay)).toBe(20);
  });

  it('name a run without a response, which counts only in the total', () => {
    const file = read(runs([GOOD, run(20).fill(null), GOOD, GOOD]));
    expect(file.facts.loss).toBe(oneWay(0.25));
    expect(file.readAs).toContain('no response in run 2 of 4');
  });
});

describe('one gap of 15 pings in 40 runs', () => {
  const split = (from: number, length: number) => {
    const times: Times = Array.from({ length: 1200 }, () => 20).fill(null!, from, from + 15);
    return Array.from({ length: 1200 / length }, (_, at) => times.slice(length * at, length * (at + 1)));
  };

  it.each([
    ['within a run', split(605, 30)],
    ['at the start of a run', split(600, 30)],
    ['at the end of a run', split(615, 30)],
    ['across two runs', split(622, 30)],
    ['across short runs', split(622, 4)],
  ])('is an episode, as in one long run: %s', (_, all) => {
    const [{ facts, episode }, long] = [read(runs(all)), read(runs(split(605, 1200)))];
    expect({ facts, episode }).toEqual({ facts: long.facts, episode: long.episode });
    expect(episode?.pauseMs).toBe(15_000);
  });

  it('does not hide the lasting loss of another run', () => {
    expect(read(runs([...split(605, 100), LOSSY])).facts.loss).toBe(oneWay(0.2));
  });
});

it('runs that differ only by chance are pooled', () => {
  const random = seededRandom(firstSeed());
  const pick = <T>(...among: T[]): T => among[Math.floor(random() * among.length)]!;
  const files = Array.from({ length: caseCount(200) }, () => {
    const [loss, baseMs, tailMs, spikes] = [
      pick(0, 0.01, 0.05, 0.3),
      pick(0.3, 20),
      pick(1, 30),
      pick(0, 0.03),
    ];
    const length = pick(4, 20, 100);
    const ms = () => baseMs - tailMs * Math.log(1 - random()) + (random() < spikes ? 300 : 0);
    const times = () => Array.from({ length }, () => (random() < loss ? null : Number(ms().toFixed(2))));
    return read(runs(Array.from({ length: pick(2, 3, 6, 24) }, times)));
  });
  expect(files.filter(({ hasUnlikeRuns }) => hasUnlikeRuns).length / files.length).toBeLessThan(0.01);
});
