// @module-tag slow
import { expect, it } from 'vitest';
import { caseCount, seeds } from '../../seeds';
import { findingsOf } from './incidents';
import { pasteFor } from './pasteGenerator';
import { judge } from './pasteJudge';

/** A fault names the seed that `pasteFor` turns into its paste. */
const PASTES = caseCount(600);

it(
  'no diagnosis of a generated paste contradicts the recording or depends on the paste’s shape',
  { timeout: 480_000 + 100 * PASTES },
  async () => {
    const results: Awaited<ReturnType<typeof judge>>[] = [];
    for (const seed of seeds(PASTES, 0)) results.push(await judge(seed));
    expect(results.flatMap(({ faults }) => faults)).toEqual([]);
    // Withholding everything would also contradict nothing.
    expect(results.filter(({ isNamed }) => isNamed).length).toBeGreaterThan(0.09 * PASTES);
    expect(results.filter(({ saysWrapped }) => saysWrapped).length).toBeLessThan(0.01 * PASTES);
  },
);

it('two reversed logs that read as one member’s are refused, instead of showing one win twice', async () => {
  await expect(findingsOf({ 'paste.txt': pasteFor(1765).shaped })).rejects.toThrow(
    'mix the logs of several members',
  );
});
