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

/** A limit that a run's result must keep: `downtime p99 > 2000` fails a run whose p99 is above 2000 ms. */
export interface Limit {
  /** As it was typed. */
  readonly text: string;
  /** So many trials it takes to know the number at all. */
  readonly fewestTrials: number;
  /** Whether it speaks of clients. */
  readonly ofClients: boolean;
  /** @param target the run's `--target`, which an undecided check need not suggest */
  check(summary: RunSummary, target?: number): LimitCheck;
}

export interface LimitCheck {
  readonly failed: boolean;
  /** The number that was compared, ms or a share; null where it is not known, which fails as well. */
  readonly value: number | null;
  /** "downtime p99 is 2310 ms" */
  readonly inWords: string;
  /** Whether the number's 95% interval reaches both sides of the limit; null where it has no interval. */
  readonly undecided: boolean | null;
  /** The interval and what to do, if the check is undecided. */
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

/** @throws LabError `bad-argument` that says what a limit looks like */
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

/** Of fewer trials, a quantile would be the shortest or the longest. */
const FEWEST_TRIALS: Readonly<Record<keyof DowntimeQuantiles, number>> = {
  min: 1,
  p50: 2,
  p90: 10,
  p95: 20,
  p99: 100,
  max: 1,
  mean: 1,
};
