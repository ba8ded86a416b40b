import { wilson } from '../../../src/shared/basics/proportion';
import { FIRST_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { withFlush } from '../../../src/shared/experiment/chargedWrites';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { titleOfRun } from '../../../src/shared/results/runs/title';
import { NO_SPREAD } from '../../../src/shared/results/spread';
import { summaryOf } from '../fakeLab';

/** A fast run of the first settings. `seed` also makes its id; `settings` changes the cluster. */
export function storedRun(
  electionTimeoutMaxMs,
  splits,
  trials,
  p99Ms = 460,
  { seed = 1, ...settings }: Partial<ClusterSettings> & { seed?: number } = {},
) {
  const cluster = { ...FIRST_SETTINGS, electionTimeoutMaxMs, ...settings };
  const experiment = withFlush(experimentSchema.parse({ cluster, trials, fast: true, seed }), false);
  const empty = summaryOf([]);
  return {
    runId: `run-${electionTimeoutMaxMs}${seed === 1 ? '' : `-${seed}`}`,
    name: titleOfRun(experiment),
    startedAt: '2026-11-20T08:00:00.000Z',
    experiment,
    summary: {
      ...empty,
      trials,
      clean: trials,
      splitVoteRate: wilson(splits, trials),
      downtimeMs: { ...empty.downtimeMs, p50: 232, p99: p99Ms },
      downtimeIntervals: { p50: { low: 230, high: 235 }, p99: { low: p99Ms - 20, high: p99Ms + 20 } },
    },
    ...{ tags: [], note: '', pinned: false, imported: null, damage: null },
    ...{ spread: NO_SPREAD, rates: [], trials: [] },
  };
}
