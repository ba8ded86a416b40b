// @module-tag slow
import { expect, it } from 'vitest';
import { judge } from './pasteJudge';

/**
 * `RAFT_LAB_SEEDS=5000` tries more pastes, and `RAFT_LAB_FIRST_SEED` other ones. A fault names the seed that `pasteFor`
 * turns into its paste.
 */
const PASTES = Number(process.env['RAFT_LAB_SEEDS'] ?? 600);
const FIRST = Number(process.env['RAFT_LAB_FIRST_SEED'] ?? 0);

it.each([
  ['a route that NATS creates after a refusal', 2719],
  ['refusals at a startup whose first lines are cut off', 1779],
  ['an OVSDB excerpt that names the writer of the previous one as its peer', 2352],
])('a generated paste with %s is diagnosed correctly', async (_, seed) => {
  expect((await judge(seed)).faults).toEqual([]);
});

it(
  'no diagnosis of a generated paste contradicts the recording or depends on the paste’s shape',
  { timeout: 60_000 + 100 * PASTES },
  async () => {
    const results: Awaited<ReturnType<typeof judge>>[] = [];
    for (let seed = 0; seed < PASTES; seed += 1) results.push(await judge(FIRST + seed));
    expect(results.flatMap(({ faults }) => faults)).toEqual([]);
    // Withholding everything would also contradict nothing.
    expect(results.filter(({ isNamed }) => isNamed).length).toBeGreaterThan(0.09 * PASTES);
    expect(results.filter(({ saysWrapped }) => saysWrapped).length).toBeLessThan(0.01 * PASTES);
  },
);
