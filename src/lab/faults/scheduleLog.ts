import type { FaultSchedule } from '../../shared/experiment/faultSchedule';
import { skippedEntry, type SkipReason } from '../../shared/experiment/skippedFaults';

export type ScheduledFault = FaultSchedule[number];

/** Records which faults of a schedule did not happen in one trial, for both engines. */
export class ScheduleLog {
  readonly #pending: Set<ScheduledFault>;
  readonly #impossible: string[] = [];

  constructor(schedule: FaultSchedule) {
    this.#pending = new Set(schedule);
  }

  /** Call when a fault's time has come, whether or not the fault is possible. */
  reach(fault: ScheduledFault): void {
    this.#pending.delete(fault);
  }

  skip({ action, atMs }: ScheduledFault, reason: SkipReason): void {
    this.#impossible.push(skippedEntry(action, atMs, reason));
  }

  /** The entries of the `skipped_faults` column, if the trial ends now. */
  get skipped(): string[] {
    const unreached = Array.from(this.#pending, ({ action, atMs }) =>
      skippedEntry(action, atMs, 'trialEnded'),
    );
    return [...this.#impossible, ...unreached];
  }
}
