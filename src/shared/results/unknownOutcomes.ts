import { flagHint } from '../basics/audience';
import { withDelayLabels } from '../delays/distribution';
import type { Proportion } from '../basics/estimates';
import { count, percent, plural } from '../basics/format';
import { proportionOf } from '../basics/proportion';
import { hasSplitVote, type Votes } from './trialColumns';
import type { TrialRecord } from './trialRecord';

/**
 * This file handles trials that were capped before any split vote was seen. Such a trial could still have split.
 * Counting it as "no split vote" would lower the rate, and leaving it out would keep only the fast elections.
 */

type Outcome = Pick<TrialRecord, 'downtimeMs'> & Votes;

export function isOutcomeUnknown(trial: Outcome): boolean {
  return trial.downtimeMs === null && !hasSplitVote(trial);
}

/** Whether a trial was capped before any term had failed, so that its first term could still have split. */
export function isFirstTermUnknown(trial: TrialRecord): boolean {
  const { preemptedTerms, refusedTerms, noQuorumTerms, lostTerms } = trial;
  return isOutcomeUnknown(trial) && preemptedTerms + refusedTerms + noQuorumTerms + lostTerms === 0;
}

/** Returns the split-vote rate of some trials. @param earlier the rate of the trials before them */
export function splitVoteRateOf(trials: readonly Outcome[], earlier?: Proportion): Proportion {
  const unknown = (earlier?.unknown ?? 0) + trials.filter(isOutcomeUnknown).length;
  return proportionOf({
    successes: (earlier?.successes ?? 0) + trials.filter(hasSplitVote).length,
    n: (earlier?.n ?? 0) + trials.length,
    ...(unknown > 0 && { unknown }),
  });
}

/** Returns sentences on a rate's trials of unknown outcome and on what to do, or null if it has none. */
export function unknownOutcomesInWords({ successes, n, unknown = 0 }: Proportion): string | null {
  if (unknown === 0) return null;
  const which = `${count(unknown)} of ${plural(n, 'trial')} ${unknown === 1 ? 'was' : 'were'}`;
  return `${which} capped before a split vote or a recovery, so between ${percent(successes / n)} and ${percent((successes + unknown) / n)} of the trials would have split. The rate’s interval allows for both. Raise the time cap${flagHint('--trial-cap')}, or check that a leader can be elected.`;
}

interface SweepCell {
  readonly cell: number;
  readonly values: readonly string[];
  readonly summary: { readonly splitVoteRate: Proportion };
}

/** Returns sentences on a sweep's cells that have trials of unknown outcome, or null if none has. */
export function unknownOutcomesInSweep(cells: readonly SweepCell[]): string | null {
  const shareOf = ({ summary: { splitVoteRate } }: SweepCell): number =>
    (splitVoteRate.unknown ?? 0) / Math.max(1, splitVoteRate.n);
  const affected = cells.filter((cell) => shareOf(cell) > 0).sort((a, b) => shareOf(b) - shareOf(a));
  const [worst] = affected;
  if (worst === undefined) return null;
  const which = `${count(affected.length)} of ${plural(cells.length, 'cell')} ${affected.length === 1 ? 'has' : 'have'}`;
  return `${which} trials of unknown outcome. In cell ${worst.cell} (${worst.values.map(withDelayLabels).join(', ')}), ${unknownOutcomesInWords(worst.summary.splitVoteRate) ?? ''}`;
}
