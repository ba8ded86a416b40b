// @module-tag slow
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Distribution } from '../../../src/shared/delays/distribution';
import { formatPlaces } from '../../../src/shared/delays/placesText';
import { folderForSuite } from '../../folders';
import { clusterIn, raftLab } from './raftLab';

const FILES = 'test/fixtures/predict/ping';
const latencyIn = (text: string): Distribution => clusterIn('--latency', text).latency;

describe('a delay on the command line', () => {
  const folder = folderForSuite();

  it('is a short form, or absent', () => {
    expect(latencyIn('15')).toEqual({ kind: 'fixed', ms: 15 });
    expect(latencyIn('empirical:1/2')).toEqual({ kind: 'empirical', samplesMs: [1, 2] });
    expect(clusterIn('').latency).toEqual({ kind: 'fixed', ms: 0 });
  });

  it('accepts samples with spikes, or very small ones, without mistaking them for a file', () => {
    expect(latencyIn('empirical:1/2+1%:200')).toEqual({
      kind: 'spikes',
      usual: { kind: 'empirical', samplesMs: [1, 2] },
      share: 0.01,
      spike: { kind: 'fixed', ms: 200 },
    });
    expect(latencyIn('empirical:5e-7/1')).toMatchObject({ samplesMs: [5e-7, 1] });
  });

  it('is taken from a CSV file', async () => {
    const path = join(folder, 'one way.csv');
    await writeFile(path, 'ms\n0.4\n0.2\n');
    expect(latencyIn(`empirical:${path}`)).toEqual({ kind: 'empirical', samplesMs: [0.2, 0.4] });
  });

  it('from a ping file with loss brings that loss', async () => {
    const { code, err } = await raftLab(
      'predict --trials 0 --latency',
      `empirical:${FILES}/ping-with-loss.txt`,
    );
    expect(code).toBe(0);
    expect(err).toMatch(/6 of 20 lost \(30\.0%\).*\n.*Loss 16\.3% applies/);
  });

  it('from a ping file with an episode points to --stall until the leader survives it', async () => {
    const path = join(folder, 'episode.txt');
    const ping = (at: number): string =>
      `64 bytes from a: icmp_seq=${at} ttl=64 time=${at >= 200 && at < 203 ? 610 : 10} ms`;
    await writeFile(path, Array.from({ length: 500 }, (_, at) => ping(at)).join('\n'));
    const said = async (command: string): Promise<string> => {
      const { out, err } = await raftLab(`${command} --nodes 3 --latency`, `empirical:${path}`);
      return out + err;
    };
    expect(await said('predict --trials 0')).toMatch(/3 pings in a row.* 75 ms pause.*--stall 600/);
    expect(await said('predict --trials 0 --system consul')).not.toContain('in a row');
    expect(await said('predict --trials 0 --system etcd --election-timeout 500')).toMatch(
      /300 ms pause.*--stall 600/,
    );
    expect(await said('advise --transport udp')).toMatch(/3 pings in a row.*--stall 600/);
    expect(await said('advise --stall 600')).not.toContain('in a row');
    expect(await said('advise --for etcd')).not.toContain('in a row');
  });

  it('is refused by the advisor with more loss than it models, unless the loss is entered', async () => {
    const path = join(folder, 'outage.txt');
    await writeFile(path, [1, 20].map((n) => `64 bytes from a: icmp_seq=${n} ttl=64 time=1.5 ms\n`).join(''));
    const { code, err } = await raftLab('advise --for etcd --latency', `empirical:${path}`);
    expect(code).toBe(2);
    expect(err).toContain('a loss of 68.4% each way');
    expect((await raftLab('advise --for etcd --loss 0 --latency', `empirical:${path}`)).code).toBe(0);
  });

  it('is a matrix of round trips for --places', async () => {
    const path = join(folder, 'sites+zones.csv');
    await writeFile(path, ',a,b,c\na,,10,20\nb,,,30\n');
    const placesIn = (text: string): unknown[] => {
      const { nodes, places } = clusterIn('--places', text);
      return [nodes, places && formatPlaces(places)];
    };
    expect(placesIn(path)).toEqual([3, 'a+b+c@a:b=10@a:c=20@b:c=30']);
    expect(placesIn(`a+a+c+c@${path}`)).toEqual([4, 'a+a+c+c@a:c=20']);
    expect(() => placesIn('nowhere.csv')).toThrow('There is no file nowhere.csv.');
    expect((await raftLab('advise --for etcd --places', path)).out).toMatch(/c \(C\) +21 ms/);
  });

  it('reports which file is missing or invalid, and where', async () => {
    const path = join(folder, 'bad.csv');
    await writeFile(path, '0.4\nquick\n');
    expect(() => latencyIn(`empirical:${path}`)).toThrow(`${path}: Line 2 has "quick"`);
    expect(() => latencyIn('empirical:nowhere.csv')).toThrow('There is no file nowhere.csv.');
  });
});
