// @module-tag slow
import { expect, it } from 'vitest';
import { folderForTest } from '../../folders';
import { raftLab } from '../../main/cli/raftLab';

it('a short sweep does not recommend a range that is too wide for its fewer split votes', async () => {
  const { out } = await raftLab(
    'sweep --engine simulation --latency 15 --persist 1 --trials 500 --seed 1 --vary election-timeout=150-300,150-600 --json --out',
    folderForTest(),
  );
  expect(JSON.parse(out).recommended).toMatchObject([{ maxMs: 300 }]);
});
