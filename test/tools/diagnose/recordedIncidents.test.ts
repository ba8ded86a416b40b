// @module-tag slow
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { raftLab } from '../../main/cli/raftLab';
import { folderForTest } from '../../folders';
import {
  asFiles,
  linesOf,
  WITH_CAUSE_PER_ELECTION,
  WITH_WON_TERMS,
  type Incident,
  type Logs,
} from './incidents';

/** The output of `docker compose logs`, saved on Windows. */
function asComposeLog(logs: Incident['logs']) {
  const lines = Object.entries(logs).flatMap(([member, text]) =>
    linesOf(text).map((line) => `${member}  | ${line}\r\n`),
  );
  return { 'all.txt': lines.join('') };
}

async function diagnose(files: Logs) {
  const folder = folderForTest();
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
  const paths = Object.keys(files).map((name) => join(folder, name));
  const { code, out, err } = await raftLab('diagnose --json', ...paths);
  expect(code, err).toBe(0);
  return JSON.parse(out);
}

const leadersOf = (elections) => elections.map(({ term, leader }) => ({ term, member: leader }));

describe.each([
  ['a file per member', asFiles],
  ['one Compose log', asComposeLog],
])('diagnose --json with %s', (_, filesOf) => {
  it.for(WITH_WON_TERMS)('finds the leaders and the cause in $name', async ({ logs, truth, cause }) => {
    const { elections } = await diagnose(filesOf(logs));
    expect(leadersOf(elections)).toEqual(truth.leaders);
    expect(elections.map((election) => election.cause).filter((found) => found !== 'startup')).toEqual(
      Array(truth.electionsAfterStartup).fill(cause),
    );
  });

  it.for(WITH_CAUSE_PER_ELECTION)('explains every election in $name', async ({ logs, truth }) => {
    const { elections, clusterSize } = await diagnose(filesOf(logs));
    expect(leadersOf(elections)).toEqual(truth.leaders);
    expect([null, Object.keys(logs).length]).toContain(clusterSize);
    for (const [place, { term, cause, mayBeUnknown, leaderlessMs }] of truth.elections!.entries()) {
      const found = elections[place];
      const causes = mayBeUnknown && found.cause === 'unknown' ? found.candidates : [found.cause];
      expect(causes, `term ${term}`).toContain(cause);
      if (leaderlessMs === undefined) continue;
      expect(found.leaderless.ms, `term ${term}`).toBeGreaterThanOrEqual(leaderlessMs[0]);
      expect(found.leaderless.ms, `term ${term}`).toBeLessThanOrEqual(leaderlessMs[1]);
    }
  });
});
