import { LabError } from '../../shared/basics/errors';
import type { QuantileInterval } from '../../shared/basics/estimates';
import { boundsInWords, percent, percentTick } from '../../shared/basics/format';
import { durationMs, shareIn } from '../../shared/basics/quantity';
import {
  DOWNTIME_QUANTILES,
  type DowntimeQuantiles,
  type RunSummary,
} from '../../shared/results/runStatistics';
import { targetSchema } from '../../shared/results/target';
import { TARGET_RANGE } from './target';

/** A `--fail-if` threshold. For example, `downtime p99 > 2000` fails a run whose p99 is above 2000 ms. */
export interface Limit {
  /** The threshold expression as the user typed it. */
  readonly text: string;
  /** Minimum number of trials needed to estimate the statistic that the threshold tests. */
  readonly fewestTrials: number;
  readonly ofClients: boolean;
  /** Checks a run against the threshold. @param target the run's `--target`, so the advice does not repeat it */
  check(summary: RunSummary, target?: number): LimitCheck;
}

export interface LimitCheck {
  readonly failed: boolean;
  /** The measured value, in ms or as a fraction. Null if unknown, which also fails the check. */
  readonly value: number | null;
  /** The measured value as a phrase, such as "downtime p99 is 2310.0 ms". */
  readonly inWords: string;
  /** Whether the value's 95% confidence interval straddles the threshold. Null if the value has no interval. */
  readonly undecided: boolean | null;
  /** A message giving the confidence interval and how to narrow it. Null unless the check is undecided. */
  readonly advice: string | null;
}

const COMPARED = {
  '>': (value: number, limit: number) => value > limit,
  '>=': (value: number, limit: number) => value >= limit,
} as const;

const FORM = /^(downtime|clients?|split[ -]votes?)(?:\s+(min|p50|p90|p95|p99|max|mean))?\s*(>=?)\s*(\S+)$/i;
const HELP =
  'a threshold such as "downtime p99 > 2000", "clients p90 > 1.5s" or "split votes > 10%"; downtime and clients accept ' +
  DOWNTIME_QUANTILES.join(', ');

/** Parses a threshold such as `downtime p99 > 2000`. @throws LabError `bad-argument` with the expected syntax */
export function parseLimit(text: string): Limit {
  const [, what = '', quantile, comparison, amount = ''] = FORM.exec(text.trim()) ?? [];
  const isSplit = what.toLowerCase().startsWith('split');
  const limit = isSplit ? shareIn(amount) : durationMs(amount);
  const name = DOWNTIME_QUANTILES.find((each) => each === quantile?.toLowerCase()) ?? null;
  if (limit === null || isSplit !== (name === null)) {
    throw new LabError('bad-argument', `Invalid threshold "${text}". Use ${HELP}.`);
  }
  const isBroken = COMPARED[comparison === '>=' ? '>=' : '>'];
  const ofClients = what.toLowerCase().startsWith('client');
  const read = (summary: RunSummary): number | null => {
    if (name === null) return summary.splitVoteRate.value;
    return (ofClients ? summary.clients?.downtimeMs : summary.downtimeMs)?.[name] ?? null;
  };
  const intervalIn = (summary: RunSummary): QuantileInterval | undefined => {
    if (name === null) return summary.splitVoteRate;
    return !ofClients && (name === 'p50' || name === 'p99') ? summary.downtimeIntervals?.[name] : undefined;
  };
  const amountInWords = (value: number): string =>
    name === null ? percent(value) : `${value.toFixed(1)} ms`;
  const remedy = ({ splitVoteRate }: RunSummary, target: number | undefined): string => {
    if (name !== null) {
      return `Run more trials${splitVoteRate.n > 0 ? `, or stop at a narrower interval with --precision ${name}:MS` : ''}.`;
    }
    if (limit === target) return 'Run more trials.';
    return targetSchema.safeParse(limit).success
      ? `Use --target ${percentTick(limit)} to run until it is decided.`
      : `Run more trials, or use --target, which decides limits from ${TARGET_RANGE}.`;
  };
  return {
    text: text.trim(),
    fewestTrials: name === null ? 1 : FEWEST_TRIALS[name],
    ofClients,
    check(summary, target) {
      const value = read(summary);
      const subject =
        name === null ? 'the split-vote rate' : `${ofClients ? 'clients’ downtime' : 'downtime'} ${name}`;
      const interval = value === null ? undefined : intervalIn(summary);
      const undecided =
        interval === undefined
          ? null
          : !isBroken(interval.low ?? 0, limit) && isBroken(interval.high ?? Infinity, limit);
      const bounds = (interval && boundsInWords(interval, amountInWords)) ?? 'unbounded';
      return {
        failed: value === null || isBroken(value, limit),
        value,
        inWords: `${subject} is ${value === null ? 'unknown' : amountInWords(value)}`,
        undecided,
        advice:
          undecided === true
            ? `The 95% interval, ${bounds}, contains the limit. ${remedy(summary, target)}`
            : null,
      };
    },
  };
}

/** Minimum trials per statistic. With fewer, a quantile would just be the sample's minimum or maximum. */
const FEWEST_TRIALS: Readonly<Record<keyof DowntimeQuantiles, number>> = {
  min: 1,
  p50: 2,
  p90: 10,
  p95: 20,
  p99: 100,
  max: 1,
  mean: 1,
};
