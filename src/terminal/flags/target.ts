import { LabError } from '../../shared/basics/errors';
import { count, percentTick } from '../../shared/basics/format';
import { plainNumber, shareIn } from '../../shared/basics/quantity';
import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import { fewestTrialsToMeet, TARGET_LIMITS, targetSchema } from '../../shared/results/target';
import { flag, type Flag } from '../commandLine/flag';

export const TARGET_RANGE = `${percentTick(TARGET_LIMITS.min)} to ${percentTick(TARGET_LIMITS.max)}`;

export const target: Flag<number | undefined> = flag(
  '<p>',
  `Run until the split-vote rate is shown to be below or above p, such as 1% (${TARGET_RANGE}), and exit 1 unless it is below. With a precision, run until both are reached`,
  (text, name) => {
    const parsed = targetSchema.safeParse(shareIn(text));
    if (!parsed.success) {
      throw new LabError(
        'bad-argument',
        `${name} must be a split-vote rate from ${TARGET_RANGE}, such as 1%; got "${text}".`,
      );
    }
    // Reject ambiguous numbers: reading 0.5 as 50% when 0.5% was meant would let almost any run pass.
    if (plainNumber(text) !== null && targetSchema.safeParse(shareIn(`${text}%`)).success) {
      throw new LabError(
        'bad-argument',
        `${name} ${text} is ambiguous: write ${text}% or ${percentTick(parsed.data)}.`,
      );
    }
    return parsed.data;
  },
);

/** @throws LabError `bad-argument` if the experiment has no elections, or too few trials to meet the target rate */
export function requireMeetable(rate: number, { kind, trials }: Experiment): void {
  if (!KIND_TRAITS[kind].elects) {
    throw new LabError(
      'bad-argument',
      `--target: ${kind} does not force an election, so it has no split-vote rate. Choose another kind, or remove --target.`,
    );
  }
  const fewest = fewestTrialsToMeet(rate);
  if (trials < fewest) {
    throw new LabError(
      'bad-argument',
      `--target ${percentTick(rate)} needs at least ${count(fewest)} trials to be met, not ${count(trials)}. Allow more trials, or leave their number out.`,
    );
  }
}
