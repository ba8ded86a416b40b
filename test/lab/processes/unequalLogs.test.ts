import { describe, expect, it } from 'vitest';
import { monotonicMs } from '../../../src/shared/basics/time';
import type { TrialAttempt } from '../../../src/lab/processes/trialAttempt';
import { batchesOf, extraEntriesOf, makeLogsUnequal } from '../../../src/lab/processes/unequalLogs';
import { NO_DELAY } from '../../../src/shared/delays/distribution';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { REAL_TIME } from '../../clusterClock';

const PAPER = [3, 3, 2, 1, 0];

describe('extra entries', () => {
  it('are assigned to the old leader first, then to the other nodes in id order', () => {
    expect([...extraEntriesOf(PAPER, 3, [1, 2, 3, 4, 5])]).toEqual([
      [3, 3],
      [1, 3],
      [2, 2],
      [4, 1],
      [5, 0],
    ]);
  });

  it('default to zero for nodes beyond the end of the list', () => {
    expect(extraEntriesOf([1], 2, [1, 2]).get(1)).toBe(0);
  });
});

describe('batches of extra entries', () => {
  const followersOf = (wanted: readonly number[]) =>
    batchesOf(extraEntriesOf(wanted, 1, [1, 2, 3, 4, 5]), 1).map(({ entries, to }) => [entries, [...to]]);

  it('reach successively fewer followers, so each gets its target count without gaps', () => {
    expect(followersOf(PAPER)).toEqual([
      [1, [2, 3, 4]],
      [1, [2, 3]],
      [1, [2]],
    ]);
    expect(followersOf([5, 0, 2])).toEqual([
      [2, [3]],
      [3, []],
    ]);
  });

  it('are not needed if all logs are to be equal', () => {
    expect(followersOf([])).toEqual([]);
    expect(followersOf([0, 0])).toEqual([]);
  });
});

describe('a trial that ends before the cut', () => {
  it('restores the links only after the cut, which would undo an earlier restore', async () => {
    let cutMs = Infinity;
    let mendedMs = -Infinity;
    const slow = { kind: 'fixed', ms: 200 } as const;
    const network = {
      delays: [NO_DELAY, slow],
      impose: (fromMs: number) => (cutMs = fromMs),
      refresh: (fromMs: number) => (mendedMs = fromMs),
    };
    const attempt = {
      cluster: { clock: REAL_TIME, network, members: { require: () => ({ status: { lastLogIndex: 5 } }) } },
      nodes: [1, 2, 3],
      leadership: { leader: 1, term: 2 },
      experiment: experimentSchema.parse({ environment: { extraEntries: [2, 1] } }),
      at: () => Promise.reject(new Error('stopped')),
    } as unknown as TrialAttempt;
    const fromMs = monotonicMs();
    await expect(makeLogsUnequal(attempt)).rejects.toThrow('stopped');
    expect(mendedMs).toBeGreaterThanOrEqual(cutMs);
    // By then the last answers have come, on the slowest link, too.
    expect(cutMs - fromMs).toBeGreaterThanOrEqual(200);
  });
});
