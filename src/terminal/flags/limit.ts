import { LabError } from '../../shared/basics/errors';
import { percent } from '../../shared/basics/format';
import { durationMs, shareIn } from '../../shared/basics/quantity';
import {
  DOWNTIME_QUANTILES,
  type DowntimeQuantiles,
  type TrialStatistics,
} from '../../shared/results/runStatistics';

/** A limit that a run's result must keep: `downtime p99 > 2000` fails a run whose p99 is above 2000 ms. */
export interface Limit {
  /** As it was typed. */
  readonly text: string;
  /** So many trials it takes to know the number at all. */
  readonly fewestTrials: number;
  /** Whether it speaks of clients. */
  readonly ofClients: boolean;
  check(summary: TrialStatistics): LimitCheck;
}

export interface LimitCheck {
  readonly failed: boolean;
  /** The number that was compared, ms or a share; null where it is not known, which fails as well. */
  readonly value: number | null;
  /** "downtime p99 is 2310 ms" */
  readonly inWords: string;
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
  const read = (summary: TrialStatistics): number | null => {
    if (name === null) return summary.splitVoteRate.value;
    return (ofClients ? summary.clients?.downtimeMs : summary.downtimeMs)?.[name] ?? null;
  };
  return {
    text: text.trim(),
    fewestTrials: name === null ? 1 : FEWEST_TRIALS[name],
    ofClients,
    check(summary) {
      const value = read(summary);
      const subject =
        name === null ? 'the split-vote rate' : `${ofClients ? 'clients’ downtime' : 'downtime'} ${name}`;
      const amountInWords =
        value === null ? 'unknown' : name === null ? percent(value) : `${value.toFixed(1)} ms`;
      return {
        failed: value === null || isBroken(value, limit),
        value,
        inWords: `${subject} is ${amountInWords}`,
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
