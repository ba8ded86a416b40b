import { percentTick } from '../../../shared/basics/format';
import { BAD_WRITE_MS, FRAGILE_SPLITS } from '../../../shared/results/rangeRule';

const BAD_DAY = `twice the latency, some jitter, and disk writes that take twice as long and at least ${BAD_WRITE_MS} ms`;

/** Explanations of the lab's own terms, for a reader who knows only the Raft paper. */
export const TERMS = {
  badDay: `A bad day is your cluster simulated with ${BAD_DAY}. It shows how much margin a range has.`,
  fragile: `A fragile range is too narrow to be safe from split votes: its maximum is less than twice its minimum, and over ${percentTick(FRAGILE_SPLITS)} of its elections split with ${BAD_DAY}.`,
} as const;
