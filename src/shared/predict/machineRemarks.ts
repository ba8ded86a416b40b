import type { Experiment } from '../experiment/experiment';
import type { RunSummary } from '../results/runStatistics';
import { experimentOfCell } from '../sweep/grid';
import type { SweepData } from '../sweep/sweepData';
import { addedDelayInWords, addedDelayOf, narrowRangesWarning, type DelayedExperiment } from './addedDelay';

/** What a result on real nodes says about how its nodes were hosted, and about the machine's part in it. */

const FAST =
  'Fast mode: many clusters shared one process per node, and a crash dropped the leader’s instance instead of killing its process.';

export function remarksOnRun(experiment: Experiment, summary: Pick<RunSummary, 'addedDelayMs'>): string[] {
  const narrow = narrowRangesWarning([{ experiment, summary }]);
  return [...(narrow === null ? [] : [narrow]), ...(experiment.fast === true ? [FAST] : [])];
}

export function remarksOnSweep({ sweep, cells }: Pick<SweepData, 'sweep' | 'cells'>): string[] {
  const measured = cells.flatMap(({ cell, summary }): DelayedExperiment[] => {
    const experiment = summary.addedDelayMs === undefined ? null : experimentOfCell(sweep, cell);
    return experiment === null ? [] : [{ experiment, summary }];
  });
  const narrow = narrowRangesWarning(measured);
  const [most] = measured
    .flatMap(({ experiment, summary }) => addedDelayOf(experiment, summary) ?? [])
    .sort((a, b) => (b.splitVoteRate ?? 0) - (a.splitVoteRate ?? 0));
  const added =
    most === undefined ? [] : [`In the most affected cell, the machine added ${addedDelayInWords(most)}.`];
  return [...(narrow === null ? [] : [narrow]), ...(sweep.base.fast === true ? [FAST, ...added] : [])];
}
