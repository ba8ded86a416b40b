import { LabError } from '../../shared/basics/errors';
import { boundsInWords, count, percent, percentTick, plural } from '../../shared/basics/format';
import { fewestTrials } from '../../shared/basics/proportion';
import { isInnerQuantile } from '../../shared/basics/quantile';
import { durationMs, plainNumber, shareIn } from '../../shared/basics/quantity';
import { MAX_TRIALS } from '../../shared/experiment/fields';
import { PRECISE_QUANTILES } from '../../shared/experiment/precision';
import type { RunSummary } from '../../shared/results/runStatistics';
import { targetSchema } from '../../shared/results/target';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { containsLimit, meanReading, quantileReading, rateReading, type LimitReading } from './limitReading';
import { TARGET_RANGE } from './target';

export type TrialTimes = Pick<TrialRecord, 'downtimeMs' | 'clientDowntimeMs'>;

/** Returns the times that thresholds test. A stuck trial has none, like a capped one, because its outage never ends. */
export function timesOf({ downtimeMs, clientDowntimeMs, availability }: TrialRecord): TrialTimes {
  return availability === 'stuck'
    ? { downtimeMs: null, clientDowntimeMs: null }
    : { downtimeMs, clientDowntimeMs };
}

/** A `--fail-if` threshold. For example, `downtime p99 > 2000` fails a run whose p99 is above 2000 ms. */
export interface Limit {
  /** The threshold expression as the user typed it. */
  readonly text: string;
  /** Minimum number of trials needed to estimate the statistic that the threshold tests. */
  readonly fewestTrials: number;
  readonly ofClients: boolean;
  /** A sentence on how a rate without a percent sign was read, or null if there is none. */
  readonly remark: string | null;
  /** Whether the threshold tests the cluster's downtime, and no value up to this many ms breaks it. */
  readonly allowsAllUpTo: (downtimeMs: number) => boolean;
  /** Checks a run against the threshold. @param target the run's `--target`, so the advice does not repeat it */
  check(summary: RunSummary, trials: readonly TrialTimes[], target?: number): LimitCheck;
}

export interface LimitCheck {
  readonly failed: boolean;
  /** The measured value, in ms or as a fraction. Null if unknown, which also fails the check. */
  readonly value: number | null;
  /** The measured value as a phrase, such as "downtime p99 is 2310.0 ms". */
  readonly inWords: string;
  /** Whether the value's 95% confidence interval straddles the threshold. Null if the value has no interval. */
  readonly undecided: boolean | null;
  /** A message giving the confidence interval and the trials needed. Null unless the check is undecided. */
  readonly advice: string | null;
}

/** The quantiles that a threshold can test, as fractions. */
const QUANTILES = { p50: 0.5, p90: 0.9, p95: 0.95, p99: 0.99, 'p99.9': 0.999 } as const;
const STATISTICS = ['min', 'p50', 'p90', 'p95', 'p99', 'p99.9', 'max', 'mean'] as const;
type Statistic = (typeof STATISTICS)[number];

const FORM = /^(downtime|clients?|split[ -]votes?)(?:\s+([a-z][\w.]*))?\s*(>=?)\s*(\S+)$/i;
const HELP =
  'a threshold such as "downtime p99 > 2000", "clients p90 > 1.5s" or "split votes > 10%"; downtime and clients accept ' +
  STATISTICS.join(', ');

/**
 * Parses a threshold such as `downtime p99 > 2000`.
 *
 * @throws LabError `bad-argument` if it is invalid or can never be exceeded
 */
export function parseLimit(text: string): Limit {
  const [, what = '', statistic, comparison, amount = ''] = FORM.exec(text.trim()) ?? [];
  const isSplit = what.toLowerCase().startsWith('split');
  const limit = isSplit ? shareIn(amount) : durationMs(amount);
  const name = STATISTICS.find((each) => each === statistic?.toLowerCase()) ?? null;
  if (isSplit && statistic === undefined) requireExceedable(text.trim(), amount, comparison === '>=');
  if (limit === null || limit === Infinity || (isSplit ? statistic !== undefined : name === null)) {
    throw new LabError('bad-argument', `Invalid threshold "${text}". Use ${HELP}.`);
  }
  const isBroken = (value: number): boolean => (comparison === '>=' ? value >= limit : value > limit);
  const ofClients = what.toLowerCase().startsWith('client');
  const read = (summary: RunSummary, trials: readonly TrialTimes[]): LimitReading => {
    if (name === null) return rateReading(summary.splitVoteRate, isBroken);
    const timesMs = trials.map((trial) => (ofClients ? trial.clientDowntimeMs : trial.downtimeMs));
    if (isQuantile(name)) return quantileReading(timesMs, QUANTILES[name], isBroken);
    const isEndless = name === 'min' ? timesMs.every((ms) => ms === null) : timesMs.includes(null);
    const value =
      isEndless && summary.availability
        ? null
        : ((ofClients ? summary.clients?.downtimeMs : summary.downtimeMs)?.[name] ?? null);
    if (name === 'mean') return meanReading(timesMs, value, isBroken);
    return { value, interval: null, isDecidedAfter: () => true };
  };
  const amountInWords = (value: number): string =>
    name === null ? percent(value) : `${value.toFixed(1)} ms`;
  const remedies = ({ splitVoteRate }: RunSummary, target: number | undefined): string[] => {
    if (name !== null) {
      const canStop = !ofClients && splitVoteRate.n > 0 && PRECISE_QUANTILES.some((each) => each === name);
      return canStop ? [`To stop at a narrower interval, use --precision ${name}:MS.`] : [];
    }
    if (limit === target) return [];
    return targetSchema.safeParse(limit).success
      ? [`Use --target ${percentTick(limit)} to run until it is decided.`]
      : [`Use --target, which decides limits from ${TARGET_RANGE}.`];
  };
  return {
    text: text.trim(),
    fewestTrials:
      name !== null && isQuantile(name) ? fewestTrials((n) => isInnerQuantile(n, QUANTILES[name])) : 1,
    ofClients,
    remark:
      isSplit && limit > 0 && plainNumber(amount) !== null
        ? `--fail-if "${text.trim()}" is read as ${percentTick(limit)}, not ${amount}%.`
        : null,
    allowsAllUpTo: (downtimeMs) => !isSplit && !ofClients && !isBroken(downtimeMs),
    check(summary, trials, target) {
      const { value, bound, interval, isDecidedAfter } = read(summary, trials);
      const subject =
        name === null ? 'the split-vote rate' : `${ofClients ? 'clients’ downtime' : 'downtime'} ${name}`;
      const undecided = value === null || interval === null ? null : containsLimit(interval, isBroken);
      const bounds = (interval && boundsInWords(interval, amountInWords)) ?? 'unbounded';
      return {
        failed: value === null || isBroken(value),
        value,
        inWords: `${subject} is ${value === null ? unknownInWords(summary) : [bound, amountInWords(value)].join(' ').trim()}`,
        undecided,
        advice:
          undecided === true
            ? [
                `The 95% interval, ${bounds}, contains the limit.`,
                trialsNeeded(summary.trials, isDecidedAfter),
                ...remedies(summary, target),
              ].join(' ')
            : null,
      };
    },
  };
}

/** @throws LabError `bad-argument` if a limit on the split-vote rate can never be exceeded */
function requireExceedable(text: string, amount: string, failsAtLimit: boolean): void {
  const bare = plainNumber(amount);
  const percentage = plainNumber(amount.replace(/%$/, ''));
  if (percentage === null) return;
  const canFail = (points: number): boolean => points < 100 || (failsAtLimit && points === 100);
  const refusal = (why: string): LabError => new LabError('bad-argument', `The threshold "${text}" ${why}.`);
  if (!canFail(percentage))
    throw refusal('can never fail, because no rate exceeds 100%: use a lower limit, such as 1%');
  if (bare !== null && !canFail(100 * bare))
    throw refusal(`means ${percentTick(bare)} and can never fail: for ${amount}%, write "${text}%"`);
}

function unknownInWords({ capped, availability }: RunSummary): string {
  const stuck = availability?.trials.stuck ?? 0;
  if (stuck > 0) return `unbounded, with ${plural(stuck, 'stuck trial')}`;
  return capped > 0 ? `unknown, with ${plural(capped, 'capped trial')}` : 'unknown';
}

function isQuantile(name: Statistic): name is keyof typeof QUANTILES {
  return name in QUANTILES;
}

function trialsNeeded(done: number, isDecidedAfter: LimitReading['isDecidedAfter']): string {
  const needed = done + fewestTrials((more) => done + more > MAX_TRIALS || isDecidedAfter(done + more));
  return needed > MAX_TRIALS
    ? `The result is too close to the limit for ${count(MAX_TRIALS)} trials to decide: change the settings or the limit.`
    : `At this rate, a verdict takes about ${count(needed)} trials.`;
}
