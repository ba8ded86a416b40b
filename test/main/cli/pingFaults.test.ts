// @module-tag slow
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { experimentsOf } from '../../../src/terminal/flags/sweep';
import { folderForSuite } from '../../folders';
import { lossy, ONE_WAY_LOSS, pings, steady, withEpisode } from '../../shared/delays/pings';
import { clusterIn, experimentIn, raftLab, sweepIn } from './raftLab';

const FILES = {
  clean: steady(22),
  lossy: lossy(22),
  far: lossy(40),
  slow: withEpisode(22),
  dead: [22, ...Array(9).fill(null)],
};
const folder = folderForSuite();
const file = (name: string) => `empirical:${join(folder, name)}`;
const pairs = (ab: string, ac = ab, bc = ac) => `a+b+c@a:b=${file(ab)},a:c=${file(ac)},b:c=${file(bc)}`;

beforeAll(async () => {
  vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'runs'));
  for (const [name, times] of Object.entries(FILES))
    await writeFile(join(folder, name), pings('192.0.2.7', times));
});
afterAll(() => {
  vi.unstubAllEnvs();
});

it('advise gives the same verdict for a lossy file per pair as under --latency', async () => {
  const whole = await raftLab('advise --for etcd --nodes 3 --latency', file('lossy'));
  const { out } = await raftLab('advise --for etcd --places', pairs('lossy'));
  expect(out).toContain('etcd: Raise the timeouts to election-timeout');
  expect(out).toContain('measured latency and loss; assumed disk');
  expect(out).toContain(/^Recommended.*/m.exec(whole.out)![0]);
});

it('advise uses the highest loss and the episode of any pair, and says so', async () => {
  const { out } = await raftLab('advise --for nats --places', pairs('clean', 'lossy', 'slow'));
  expect(out).toContain('a loss of 0% to 5.1% each way');
  expect((await raftLab('advise --for etcd --places', pairs('clean', 'clean', 'slow'))).out).toContain(
    '--stall 2000',
  );
});

it('advise refuses too much loss on a pair, unless no link has that pair', async () => {
  expect((await raftLab('advise --for etcd --places', pairs('clean', 'dead'))).err).toContain('at most 50%');
  const { out } = await raftLab('advise --for etcd --places', `${pairs('clean')},a:z=${file('dead')}`);
  expect(out).toContain('Loss: 0% (measured)');
});

it.each(['predict --trials 0', 'measure --engine simulation --trials 2'])(
  '%s names the loss and the episode of pairs',
  async (line) => {
    const { err } = await raftLab(`${line} --places`, pairs('clean', 'lossy', 'slow'));
    expect(err).toContain(`Loss 5.1% applies to every link, from ${join(folder, 'lossy')}`);
    expect(err).toMatch(/3 (slow or lost )?pings in a row.*about 2000 ms/);
  },
);

it('an experiment file names the loss and the episode of its ping files', async () => {
  const path = join(folder, 'one.yaml');
  await writeFile(
    path,
    'engine: simulation\ntrials: 2\ncluster:\n  latency: empirical:slow\n  places: a+b@empirical:lossy\n',
  );
  const { err } = await raftLab('run', path);
  expect(err).toContain('Loss 5.1% applies');
  expect(err).toContain('3 slow or lost pings in a row');
});

it.each([
  ['', ONE_WAY_LOSS],
  ['--loss 0', 0],
  ['--loss 1%', 0.01],
])('a lossy file with "%s" gives a loss of %d', (stated, loss) => {
  expect(clusterIn(`${stated} --latency`, file('lossy')).loss).toBe(loss);
  expect(experimentIn(`${stated} --system etcd --places`, pairs('clean', 'lossy')).cluster.loss).toBe(loss);
  expect(sweepIn(`${stated} --vary nodes=3,5 --latency`, file('lossy')).base.cluster.loss).toBe(loss);
  expect(sweepIn(`${stated} --vary`, `latency=${file('lossy')},${file('far')}`).base.cluster.loss).toBe(loss);
});

it.each([
  ['', [ONE_WAY_LOSS, 0]],
  ['--vary nodes=3,5', [ONE_WAY_LOSS, 0, ONE_WAY_LOSS, 0]],
  ['--loss 0', [0, 0]],
  ['--vary loss=0,5%', [0, 0, 0.05, 0.05]],
])('a sweep over files of unequal loss with "%s" gives its cells %j', (stated, losses) => {
  for (const axis of [
    `latency=${file('lossy')},${file('clean')}`,
    `places=${pairs('clean', 'lossy')},${pairs('clean')}`,
  ])
    expect(experimentsOf(sweepIn(`${stated} --vary`, axis)).map(({ cluster }) => cluster.loss)).toEqual(
      losses,
    );
});

it.each([
  ['cluster: {latency: "empirical:lossy"}', /· loss 5.1%/],
  ['cluster: {latency: "empirical:lossy", loss: 0}', /^(?!.*loss \d)/s],
  ['conditions: {links: [{from: 1, to: 2, delay: "empirical:lossy"}]}', /A→B loss 5.13%/],
  ['conditions: {links: [{from: 1, to: 2, delay: "empirical:lossy", loss: 0}]}', /A→B loss 0%/],
])('an experiment and a sweep with %s show %s', async (fields, shown) => {
  const path = join(folder, 'stated.yaml');
  await writeFile(path, `{engine: simulation, trials: 2, ${fields}}`);
  expect(await raftLab('run', path)).toMatchObject({ code: 0, out: expect.stringMatching(shown) });
  await writeFile(path, `{base: {engine: simulation, ${fields}}, axes: [{parameter: nodes, values: 3}]}`);
  expect(await raftLab('sweep --trials 2', path)).toMatchObject({
    code: 0,
    out: expect.stringMatching(shown),
  });
});

it('a resumed sweep keeps its loss when its ping file is named again', async () => {
  const line = 'sweep --engine simulation --trials 2 --vary nodes=3 --json --loss 1% --latency';
  const stored = JSON.parse((await raftLab(line, file('lossy'))).out).folder;
  expect((await raftLab('sweep --resume', stored, '--latency', file('lossy'))).out).toContain('loss 1.0%');
});

it('a sweep counts the trials in which heavy loss left no leader', async () => {
  const { out } = await raftLab(
    'sweep --engine simulation --kind cold-start --trials 3 --trial-cap 1s --vary loss=0,1',
  );
  expect(out.split('\n').filter((line) => line.includes('time cap'))).toEqual([
    expect.stringMatching(/^loss=1 .*3 of 3 trials reached/),
  ]);
});
