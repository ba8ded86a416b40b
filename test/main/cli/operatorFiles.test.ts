// @module-tag slow
import { expect, it } from 'vitest';
import { raftLab } from './raftLab';

const FILES = 'test/fixtures/advise';
const ADVISE = 'advise --for etcd --nodes 3 --goal-p99 40000 --max-split 0.2 --present election-timeout=1000';

/** The election timeouts that the advice tells the user to set, ms. */
async function advisedTimeouts(flags: string): Promise<number[]> {
  const { code, out } = await raftLab(`${ADVISE} ${flags}`);
  expect(code).toBe(0);
  return Array.from(out.matchAll(/--election-timeout=(\d+)/g), ([, ms]) => Number(ms));
}

it.each([
  `--persist empirical:${FILES}/disk/fsync-seconds-often.txt`,
  `--persist empirical:${FILES}/disk/fsync-seconds-rare.txt`,
  '--persist 5+0.1%:uniform:1000:4000',
  `--stall empirical:${FILES}/disk/fsync-seconds-rare.txt --stalls-per-day 500000`,
  `--stall empirical:${FILES}/logs/etcd-sync-grep-log.txt`,
])('syncs that take seconds raise the timeout of etcd: %s', async (flags) => {
  const [timeoutMs] = await advisedTimeouts(flags);
  expect(timeoutMs).toBeGreaterThan(2000);
});

it.each(['etcd-healthy.metrics', 'fio-usec.txt', 'fio.json'])(
  'a healthy disk changes nothing: %s',
  async (name) => {
    const { out } = await raftLab(`${ADVISE} --persist empirical:${FILES}/disk/${name}`);
    expect(out).toContain('etcd: Keep your settings.');
  },
);

it('an empty configuration is shown as the defaults, not as the current settings', async () => {
  const { out, err } = await raftLab('advise --for vault --present', '\n');
  expect(err).toContain('is empty, so the defaults are assumed');
  expect(out).toMatch(/\nDefaults +performance_multiplier 5\n/);
});
