import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Findings } from '../../../src/shared/diagnosis/findings';
import { replayFile } from '../../../src/shared/diagnosis/replayFile';
import { parseSweep } from '../../../src/shared/sweep/experimentFile';
import { cellOf, gridSize } from '../../../src/shared/sweep/grid';
import { diagnosisOf, election, findingsOf, stalled } from '../../tools/diagnose/findings';
import { raftLab } from '../../main/cli/raftLab';
import { folderForTest } from '../../folders';

const withSettings = (
  heartbeatMs: number,
  electionTimeoutMs: number,
  preVote: boolean,
): Partial<Findings> => ({
  settings: { heartbeatMs, electionTimeoutMs, preVote, evidence: [] },
});

function cellsOnEtcd(findings: Findings): string[] {
  const sweep = parseSweep(replayFile(diagnosisOf(findings), 'etcd'), 'replay.yaml', (warning) => {
    throw new Error(warning);
  });
  return Array.from({ length: gridSize(sweep.axes) }, (_, cell) => {
    const found = cellOf(sweep, cell);
    if ('illegal' in found) throw new Error(found.illegal);
    const { heartbeatMs, electionTimeoutMinMs, preVote } = found.experiment.cluster;
    return `${heartbeatMs}/${electionTimeoutMinMs} ${preVote}`;
  });
}

it('in a simulated replay every stall deposes the leader, but none with the advised settings', async () => {
  const folder = folderForTest();
  const path = join(folder, 'replay.yaml');
  writeFileSync(
    path,
    replayFile(diagnosisOf(findingsOf([2500, 3000, 3200, 3400].map((ms) => stalled(ms)))), 'simulation'),
  );
  const { code, out, err } = await raftLab('sweep', path, '--out', folder);
  expect(code).toBe(0);
  expect(err).not.toContain('skipped');
  expect(out.match(/Elections \d+/g)).toEqual(['Elections 200', 'Elections 0']);
});

it('a replay on etcd has cells for the current and the advised settings', () => {
  expect(cellsOnEtcd(findingsOf([stalled(3000)]))).toEqual(['100/1000 true', '500/5000 true']);
  expect(cellsOnEtcd(findingsOf([stalled(3000)], withSettings(100, 1000, false)))).toEqual([
    '100/1000 false',
    '100/1000 true',
    '500/5000 false',
    '500/5000 true',
  ]);
});

it('a replay keeps a heartbeat that does not scale with the timeout, and notes this', () => {
  const findings = findingsOf([stalled(3000)], withSettings(70, 1400, true));
  expect(cellsOnEtcd(findings)).toEqual(['70/1400 true', '70/5000 true']);
  expect(replayFile(diagnosisOf(findings), 'etcd')).toContain('current heartbeat interval');
});

it('a replay takes at most twenty stalls, including the longest', () => {
  const { replay } = diagnosisOf(findingsOf(Array.from({ length: 500 }, (_, i) => stalled(2000 + i)))).remedy;
  expect([replay?.stallsMs.length, replay?.stallsMs.at(-1)]).toEqual([20, 2499]);
});

it('a replay is refused without advice, and on etcd for another system’s logs', () => {
  expect(() => replayFile(diagnosisOf(findingsOf([election('crash')])), 'simulation')).toThrow(
    /nothing to replay/,
  );
  const consul = diagnosisOf(
    findingsOf([stalled(3000)], {
      system: 'consul',
      version: null,
      settings: { multiplier: 1, evidence: [] },
    }),
  );
  expect(() => replayFile(consul, 'etcd')).toThrow(/only in simulation/);
  expect(parseSweep(replayFile(consul, 'simulation'), 'replay.yaml').axes[0]?.values).toHaveLength(2);
});
