import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../folders';
import { raftLab } from './raftLab';

const REJOIN = '--kind rejoin-after-partition';

it.each([
  [`measure ${REJOIN} --pre-vote`, 'only with CheckQuorum', 1],
  [`measure ${REJOIN} --pre-vote --check-quorum`, 'PreVote alone', 0],
  [`measure ${REJOIN}`, 'PreVote alone', 0],
  ['measure --pre-vote', 'PreVote alone', 0],
  [`sweep ${REJOIN} --pre-vote --vary nodes=3,5`, 'only with CheckQuorum', 1],
  ['measure --load 2', 'commands are 500 ms apart', 1],
  ['measure --load 100', 'apart', 0],
])('`%s` says "%s" %d times', async (line, words, times) => {
  const folder = folderForTest();
  const { code, out, err } = await raftLab(
    `${line} --engine simulation --latency 1 --trials 40 --out`,
    join(folder, 'runs'),
  );
  expect(code, err).toBe(0);
  expect((out + err).split(words)).toHaveLength(1 + times);
});
