// @module-tag slow
import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { expectedOf, releasedSets } from '../../../scripts/compatibility/sets.mjs';
import { folderForTest } from '../../folders';
import { raftLab } from './raftLab';

interface Listed {
  readonly runId: string;
  readonly experiment: { readonly kind: string };
  readonly summary: { readonly trials: number };
}

/** `npm run compatibility` checks that imports and reports succeed. These tests check what they contain. */
describe.each(releasedSets())('results stored in $name', (set) => {
  const { runs, sweeps } = expectedOf(set);
  const crashes = (Object.values(runs) as Listed[]).filter(
    ({ experiment }) => experiment.kind === 'leader-crash',
  );
  const { runId, summary } = crashes.toSorted((a, b) => a.runId.localeCompare(b.runId))[0]!;
  const sweepId = Object.keys(sweeps).sort().at(-1)!;
  let folder: string;

  beforeEach(() => {
    folder = folderForTest();
    vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'runs'));
  });

  afterEach(() => {
    vi.unstubAllEnvs();
  });

  it('every trial of a run can be imported from its CSV', async () => {
    const { code, out, err } = await raftLab('import --json', join(set.folder, 'runs', runId, 'trials.csv'));
    expect(code, err).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ summary: { trials: summary.trials } });
  });

  it.each([`runs/${runId}`, `sweeps/${sweepId}`])('the report of %s has its figure', async (path) => {
    const report = join(folder, 'report.html');
    await cp(join(set.folder, path), join(folder, path), { recursive: true });
    const { code, err } = await raftLab('report', join(folder, path), '--out', report);
    expect(code, err).toBe(0);
    // A sweep over failures has a table of outcomes in place of a chart.
    const figure = path.endsWith('-failures') ? /<table.*leader-deaf.*stuck/s : /<svg/;
    expect(await readFile(report, 'utf8')).toMatch(figure);
  });
});
