import type { Experiment } from '../experiment/experiment';
import { KIND_TRAITS, leaderReturns } from '../experiment/experimentKinds';
import type { RunSummary, TrialStatistics } from '../results/runStatistics';
import { nodesDiffer } from '../results/wins';

/** This file migrates summary.json. Each step takes a figure that the file lacks from a new count of the trials. */

/** Up to 0.3.0, a capped trial counted as one without a split vote. Later summaries state `unknown` even if it is 0. */
export function lacksUnknownOutcomes({ capped, splitVoteRate }: TrialStatistics): boolean {
  return capped > 0 && splitVoteRate.n > 0 && splitVoteRate.unknown === undefined;
}

/** Up to 0.2.0, no summary said what became of a leader that was paused or cut off. */
function lacksOldLeader({ oldLeader }: RunSummary, { kind }: Experiment): boolean {
  return oldLeader === undefined && leaderReturns(kind);
}

/** Up to 0.3.0, no summary said which nodes won. That matters only if the nodes differ. */
function lacksWins({ wins }: RunSummary, experiment: Experiment): boolean {
  return wins === undefined && KIND_TRAITS[experiment.kind].elects && nodesDiffer(experiment);
}

/** @param recount summarises the run's trials, or gives null if they cannot be read. Called only if a step needs it. */
export async function migratedSummary(
  stored: RunSummary,
  experiment: Experiment,
  recount: () => Promise<RunSummary | null>,
): Promise<RunSummary> {
  const needsRates = lacksUnknownOutcomes(stored);
  if (!needsRates && !lacksOldLeader(stored, experiment) && !lacksWins(stored, experiment)) return stored;
  const counted = await recount();
  if (counted === null) return stored;
  const { oldLeader, wins, cleanOnly } = counted;
  return {
    ...stored,
    ...(needsRates && { ...ratesOf(counted), cleanOnly: { ...stored.cleanOnly, ...ratesOf(cleanOnly) } }),
    ...(oldLeader && { oldLeader }),
    ...(wins && { wins }),
  };
}

function ratesOf({ splitVoteRate, firstTermSplitRate }: TrialStatistics) {
  return { splitVoteRate, firstTermSplitRate };
}
