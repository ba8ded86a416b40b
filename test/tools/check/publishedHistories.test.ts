import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { raftLab } from '../../main/cli/raftLab';
import { thirdPartyPath } from '../../testData';
import { needs } from '../../needs';

const FOLDER = thirdPartyPath('histories');

it(
  'histories of Porcupine and Knossos get their published verdicts',
  needs('RAFT_LAB_TEST_DATA'),
  async () => {
    const verdicts = Object.entries(JSON.parse(readFileSync(join(FOLDER!, 'verdicts.json'), 'utf8')));
    expect(verdicts).not.toEqual([]);
    for (const [file, isLinearizable] of verdicts) {
      const { code, out, err } = await raftLab('check', join(FOLDER!, file));
      const verdict = /Linearizability +(holds|violated)/.exec(out)?.[1];
      expect.soft([code, verdict], `${file} ${err}`).toEqual(isLinearizable ? [0, 'holds'] : [1, 'violated']);
    }
  },
);
