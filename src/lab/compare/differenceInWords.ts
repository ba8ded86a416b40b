import { KIND_TRAITS, KIND_WORDS, whyNoSplitRate } from '../../shared/experiment/experimentKinds';
import { count, duration, percent } from '../../shared/basics/format';
import type { ComparedRun, Estimate, RunDifference } from '../../shared/results/runs/comparison';
import { countedElections } from '../../shared/results/metrics';

/** Describes how a run differs from the baseline, in one sentence per metric. The sentences omit the run's name. */
export function differenceInWords(
  { medianMs, splitVoteRate, spuriousRatio, ks }: Omit<RunDifference, 'words' | 'ksWords'>,
  run: ComparedRun,
  base: ComparedRun,
): Pick<RunDifference, 'words' | 'ksWords'> {
  const n = run.trials === base.trials ? count(run.trials) : `${count(run.trials)} and ${count(base.trials)}`;
  const alike = (what: string) => `${what} cannot be distinguished at n = ${n}`;
  const downtime = whyDowntimeIsNotCompared(run, base);
  const ksWords = downtime === null ? distributionsInWords(ks, run.capped + base.capped, n) : null;
  const words = [
    downtime ?? inWords('The median', alike('The medians'), medianMs, 'longer', 'shorter', duration),
    whyNoSplitRate(base.kind) ??
      whyNoSplitRate(run.kind) ??
      inWords('The split-vote rate', alike('The split-vote rates'), splitVoteRate, 'higher', 'lower', points),
    ...(ksWords === null ? [] : [ksWords]),
    ...spuriousInWords(spuriousRatio, run, base),
  ];
  return { words, ksWords };
}

/** @param capped capped trials of both runs, whose exact downtimes are unknown */
function distributionsInWords(ks: RunDifference['ks'], capped: number, n: string): string {
  if (ks === null) return 'There are no trials to compare.';
  const { distance, limit } = ks;
  if (distance === 0 && capped === 0) return `The downtime distributions are identical at n = ${n}.`;
  const verdict = distance > limit ? 'differ' : `cannot be distinguished at n = ${n}`;
  return `The downtime distributions ${verdict} (KS ${distance.toFixed(3)}, 5% limit ${limit.toFixed(3)}).`;
}

/** Whether two runs' downtimes are comparable: either both kinds of trial force an election, or neither does. */
export function haveLikeDowntimes(a: Pick<ComparedRun, 'kind'>, b: Pick<ComparedRun, 'kind'>): boolean {
  return KIND_TRAITS[a.kind].elects === KIND_TRAITS[b.kind].elects;
}

/** Returns a sentence explaining why two runs' downtimes are not compared, or null if they are. */
function whyDowntimeIsNotCompared(run: ComparedRun, base: ComparedRun): string | null {
  if (!haveLikeDowntimes(run, base)) {
    const many = ({ kind }: ComparedRun) => KIND_WORDS[kind].trial[1];
    const [outage, calm] = KIND_TRAITS[run.kind].elects ? [run, base] : [base, run];
    return `Downtime is not compared: ${many(outage)} always cause one, ${many(calm)} may have none.`;
  }
  return neverWithoutLeader(run) && neverWithoutLeader(base) ? 'Both runs had a leader throughout.' : null;
}

function neverWithoutLeader({ trials, capped, steps }: ComparedRun): boolean {
  return trials > 0 && capped === 0 && steps.every(({ x }) => x === 0);
}

function inWords(
  subject: string,
  alike: string,
  { value, low, high }: Estimate,
  more: string,
  less: string,
  unit: (size: number) => string,
): string {
  if (value === null) return `${subject} cannot be compared: it is unknown in at least one run.`;
  if (low === null || high === null || (low <= 0 && high >= 0)) {
    const interval =
      low === null || high === null ? '' : ` (95% CI ${between(signed(low, unit), signed(high, unit))})`;
    return `${alike}${interval}.`;
  }
  const [from, to] = value < 0 ? [-high, -low] : [low, high];
  return `${subject} is ${unit(Math.abs(value))} ${value < 0 ? less : more} (95% CI ${between(unit(from), unit(to))}).`;
}

/** Formats a range, writing a shared unit only once: `9.9 to 17.4 percentage points`. */
function between(from: string, to: string): string {
  const unit = to.slice(to.indexOf(' '));
  return `${from.endsWith(unit) ? from.slice(0, -unit.length) : from} to ${to}`;
}

function signed(value: number, unit: (size: number) => string): string {
  return `${value < 0 ? '−' : '+'}${unit(Math.abs(value))}`;
}

function points(share: number): string {
  return `${percent(share).slice(0, -1)} percentage points`;
}

/** Compares two runs' spurious election rates in one sentence. Returns [] if either run did not count them. */
function spuriousInWords(
  { value, low, high }: Estimate,
  { spurious: a }: Pick<ComparedRun, 'spurious'>,
  { spurious: b }: Pick<ComparedRun, 'spurious'>,
): string[] {
  if (a === null || b === null) return [];
  if (a.observedMs === 0 || b.observedMs === 0)
    return ['Spurious elections cannot be compared: nothing was observed.'];
  const counted = `${countedElections(a)} vs ${countedElections(b)}`;
  if (a.elections + b.elections === 0) return [`Neither had a spurious election: ${counted}.`];
  const range = `95% CI ${ratioRange(low, high)}`;
  const differ = (low ?? 0) > 1 || (high ?? Infinity) < 1;
  if (!differ) return [`The spurious-election rates cannot be distinguished: ${counted} (ratio ${range}).`];
  const often = value === null ? 'more frequent' : `${times(value)} times as frequent`;
  return [`Spurious elections are ${often}: ${counted} (ratio ${range}).`];
}

function ratioRange(low: number | null, high: number | null): string {
  if (high === null) return `at least ${times(low ?? 0)}`;
  return `${times(low ?? 0)} to ${times(high)}`;
}

function times(ratio: number): string {
  return String(Number(ratio.toPrecision(2)));
}
