// @module-tag slow
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { lossy, pings, steady, withEpisode } from '../../shared/delays/pings';
import { raftLab } from './raftLab';

const FILES = {
  clean: steady(22),
  lossy: lossy(22),
  slow: withEpisode(22),
  dead: [22, ...Array(9).fill(null)],
};
let folder: string;
const file = (name: string) => `empirical:${join(folder, name)}`;
const pairs = (ab: string, ac = ab, bc = ac) => `a+b+c@a:b=${file(ab)},a:c=${file(ac)},b:c=${file(bc)}`;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-pings-'));
  vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'runs'));
  for (const [name, times] of Object.entries(FILES))
    await writeFile(join(folder, name), pings('192.0.2.7', times));
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await rm(folder, { recursive: true });
});

it('advise gives the same verdict for a lossy file per pair as under --latency', async () => {
  const whole = await raftLab('advise --for etcd --nodes 3 --latency', file('lossy'));
  const { out } = await raftLab('advise --for etcd --places', pairs('lossy'));
  expect(out).toContain('etcd: Raise the timeouts.');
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
    expect(err).toContain('use --loss 5.1%');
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
  expect(err).toContain('use loss: 5.1%');
  expect(err).toContain('3 slow or lost pings in a row');
});
