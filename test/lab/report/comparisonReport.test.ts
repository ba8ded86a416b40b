import { beforeEach, describe, expect, it } from 'vitest';
import {
  comparisonReportPage,
  exportComparison,
  readComparisonReport,
} from '../../../src/lab/report/comparisonReport';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import { requireWellFormed } from '../../markup';
import { storeRun } from '../runs/storeRun';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';

let folder: string;
beforeEach(() => {
  folder = folderForTest();
});

/** A run of 50 trials, each downtime a little longer than the one before. */
async function recorded(name: string, fromMs: number, more: Partial<TrialRecord> = {}): Promise<string> {
  const experiment = experimentSchema.parse({ name, trials: 50, kind: more.kind });
  const trials = Array.from({ length: 50 }, (_, trial) =>
    trialWith({ trial, downtimeMs: fromMs + trial, clean: trial > 4, ...more }),
  );
  return (await storeRun(folder, experiment, trials)).runId;
}

const BY = { madeAt: '2026-11-21T08:00:00Z', version: '1.2.3' };

describe('the report of several runs', () => {
  it('describes each run’s difference from the baseline, plots both, and loads no resources', async () => {
    const runIds = [await recorded('<Narrow> & =1+1', 150), await recorded('Wide', 300)];
    const request = { runIds, baseline: runIds[0]!, trials: 'all' as const };
    const page = comparisonReportPage(await readComparisonReport(folder, request, BY));
    requireWellFormed(page);
    expect(page).toContain('&lt;Narrow&gt; &amp; =1+1 and Wide');
    expect(page).toMatch(/The median is 150\sms longer/);
    expect(page.match(/<figure>/g)).toHaveLength(2);
    expect(page).not.toMatch(/<script|(?:src|href)=|NaN|undefined/);
    expect(page).toMatch(/2 runs with\s+100 trials,\s+compared\s+with/);
  });

  it('opens with its answer, one table and one chart', async () => {
    const runIds = [await recorded('Narrow', 150), await recorded('Wide', 300)];
    const page = comparisonReportPage(
      await readComparisonReport(folder, { runIds, baseline: runIds[0]!, trials: 'all' }, BY),
    );
    const opening = page.slice(page.indexOf('</header>'), page.indexOf('<section>'));
    expect(opening.match(/class="lead"|<table|<figure/g)).toEqual(['class="lead"', '<table', '<figure']);
    expect(opening).toContain('Longer median downtime: B Wide.');
  });

  it('shows the spurious election rates of observed clusters', async () => {
    const watched = { kind: 'steady' as const, downtimeMs: 0, observedMs: 36_000, spuriousElections: 1 };
    const runIds = [
      await recorded('a', 0, watched),
      await recorded('b', 0, { ...watched, spuriousElections: 3 }),
    ];
    const request = { runIds, baseline: runIds[0]!, trials: 'all' as const };
    const page = comparisonReportPage(await readComparisonReport(folder, request, BY));
    requireWellFormed(page);
    expect(page).toMatch(/Spurious elections are 3 times as frequent: 150 in 30\smin vs 50 in 30\smin/);
    expect(page).toMatch(/300 per hour<\/span> <small>95% CI 254–352/);
  });

  it('states that contaminated trials are excluded when only clean trials are compared', async () => {
    const runIds = [await recorded('a', 150), await recorded('b', 150)];
    const request = { runIds, baseline: runIds[1]!, trials: 'clean' as const };
    const page = comparisonReportPage(await readComparisonReport(folder, request, BY));
    expect(page).toMatch(/2 runs with\s+90 trials,\s+excluding contaminated trials/);
    expect(page).toContain(`--baseline ${runIds[1]!} --clean`);
  });

  it('is refused if a run no longer exists', async () => {
    const runIds = [await recorded('a', 150), '2026-01-01T00-00-00Z-gone'];
    await expect(
      exportComparison(folder, { runIds, baseline: runIds[0]!, trials: 'all' }, '1.2.3'),
    ).rejects.toThrow(/There is no run "2026-01-01T00-00-00Z-gone"/);
  });
});
