import { count, plural } from '../basics/format';
import type { FaultAction } from './faultSchedule';

/** Reasons why a scheduled fault could not be applied: the code that a trial records, and its explanation. */

const REASONS = {
  absent: 'the node was not in the cluster',
  present: 'the node was already in the cluster',
  changing: 'the node was still being added or removed',
  notRunning: 'the node was not running',
  notCrashed: 'the node had not crashed',
  notPaused: 'the node was not paused',
  learner: 'the node was not a voter yet',
  lastVoter: 'the node was the only voter',
  noLeader: 'there was no leader',
  noMajority: 'no majority could have confirmed it',
  noChange: 'it would have changed nothing',
  invalid: 'it named the same node twice',
  failed: 'it failed',
  trialEnded: 'the trial had already ended',
} as const;
export type SkipReason = keyof typeof REASONS;

export interface SkippedFault {
  readonly type: string;
  readonly atMs: number;
  readonly reason: string;
  readonly trials: number;
}

const ENTRY = /[a-zA-Z]+@\d+(?:\.\d+)?(?:e-\d+)?:[a-zA-Z]+/;
export const SKIPPED_FAULTS_COLUMN = new RegExp(`^${ENTRY.source}( ${ENTRY.source})*$`);

/** Formats one entry of the `skipped_faults` column: `remove@350:noLeader`. */
export function skippedEntry({ type }: FaultAction, atMs: number, reason: SkipReason): string {
  return `${type}@${atMs}:${reason}`;
}

/** Counts the trials per skipped fault from the values of the `skipped_faults` column. */
export class SkippedFaultTally {
  readonly #byEntry = new Map<string, SkippedFault>();

  add(column: string): void {
    for (const entry of new Set(column.split(' '))) {
      const [type = '', atMs, reason = ''] = entry.split(/[@:]/);
      this.count({ type, atMs: Number(atMs), reason, trials: 1 });
    }
  }

  count(skipped: SkippedFault): void {
    const key = `${skipped.type}@${skipped.atMs}:${skipped.reason}`;
    this.#byEntry.set(key, { ...skipped, trials: skipped.trials + (this.#byEntry.get(key)?.trials ?? 0) });
  }

  /** The skipped faults, sorted by their scheduled time. */
  get skipped(): SkippedFault[] {
    return [...this.#byEntry.values()].sort((a, b) => a.atMs - b.atMs);
  }
}

interface Trials {
  readonly trials: number;
  readonly skippedFaults?: readonly SkippedFault[] | undefined;
}

/** Returns one sentence per skipped fault, totalled over all cells of a sweep. */
export function skippedInSweep(cells: readonly { readonly summary: Trials }[]): string[] {
  const tally = new SkippedFaultTally();
  for (const { summary } of cells) for (const skipped of summary.skippedFaults ?? []) tally.count(skipped);
  const trials = cells.reduce((sum, { summary }) => sum + summary.trials, 0);
  return skippedFaultsInWords({ trials, skippedFaults: tally.skipped });
}

export function skippedFaultsInWords(summary: Trials): string[] {
  return (summary.skippedFaults ?? []).map(({ type, atMs, reason, trials }) => {
    const why = Object.entries(REASONS).find(([known]) => known === reason)?.[1] ?? reason;
    return `The ${type} at ${atMs} ms was skipped in ${count(trials)} of ${plural(summary.trials, 'trial')}: ${why}.`;
  });
}
