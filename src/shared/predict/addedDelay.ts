import { duration, inSeries } from '../basics/format';
import { HARMLESS_LATENESS_MS, slowWriteMs } from '../cluster/contamination';
import { splitProbability } from '../cluster/splitProbability';
import { medianOf } from '../delays/delayTail';
import { typicalLink } from '../delays/places';
import type { Experiment } from '../experiment/experiment';
import { KIND_TRAITS } from '../experiment/experimentKinds';
import { participants } from '../experiment/participants';
import type { RunSummary } from '../results/runStatistics';
import { unpredicted } from './unpredicted';
import { ASSUMED_WRITE } from '../experiment/chargedWrites';

/** What a machine adds between an election timeout and its vote request acts as latency, and splits more votes. */

/** A delay distorts a rate when it adds at least one point, and at least half of the rate. */
const DISTORTING = { absolute: 0.01, relative: 0.5 };

/** An idle machine with a fast disk adds less, ms. */
const BUSY_FROM_MS = 2;

/** The formula's split-vote rate, 0 to 1, where the machine adds so many ms. It takes all links and nodes for alike. */
export function rateWithDelay(
  { kind, cluster, conditions, environment }: Experiment,
  addedMs: number,
): number {
  const takingPart = participants(cluster.nodes, conditions).length;
  const rate = splitProbability({
    servers: cluster.nodes,
    alive: kind === 'cold-start' ? takingPart : takingPart - 1,
    latencyMs: medianOf(typicalLink(cluster)) + medianOf(environment.persist) + addedMs,
    widthMs: cluster.electionTimeoutMaxMs - cluster.electionTimeoutMinMs,
  });
  return rate ?? 0;
}

export interface AddedDelay {
  readonly meanMs: number;
  /** The part of the split-vote rate that the delay causes, 0 to 1; null where the formula does not hold. */
  readonly splitVoteRate: number | null;
  /** Whether the result describes the machine more than the range. */
  readonly tooNarrow: boolean;
}

/** Without `trials`, the delay comes from a probe of the machine. */
type MeanDelay = Pick<RunSummary, 'addedDelayMs'> &
  Partial<Pick<RunSummary, 'trials' | 'splitVoteRate' | 'machine'>>;

/** In a shorter run, one stall decides the mean, which then says nothing about the range. */
const FEWEST_TRIALS = 20;

/** Null where no delay was recorded, or no split-vote rate is measured. */
export function addedDelayOf(
  experiment: Experiment,
  { addedDelayMs: meanMs, trials = Infinity, splitVoteRate: measured }: MeanDelay,
): AddedDelay | null {
  const { kind, cluster, conditions } = experiment;
  if (meanMs === undefined || !KIND_TRAITS[kind].elects) return null;
  const idealRate = rateWithDelay(experiment, 0);
  // Sending and waking take time too, which no trial records.
  const leastMs = Math.max(meanMs, HARMLESS_LATENESS_MS);
  const distorts =
    rateWithDelay(experiment, leastMs) - idealRate >=
    Math.max(DISTORTING.absolute, DISTORTING.relative * idealRate);
  const addedRate = rateWithDelay(experiment, meanMs) - idealRate;
  // A few long stalls raise the mean delay more than the rate, and a part cannot exceed the whole.
  const isCovered = unpredicted(conditions, cluster.nodes).length === 0 && addedRate <= (measured?.high ?? 1);
  return {
    meanMs,
    splitVoteRate: isCovered ? addedRate : null,
    tooNarrow: trials >= FEWEST_TRIALS && (distorts || leastMs >= slowWriteMs(cluster)),
  };
}

/** "0.42 ms per vote request, about 0.3 points of the rate" */
export function addedDelayInWords({ meanMs, splitVoteRate }: AddedDelay): string {
  const delay = `${meanMs.toFixed(2)} ms per vote request`;
  if (splitVoteRate === null) return delay;
  const points = 100 * splitVoteRate;
  return `${delay}, ${points < 0.05 ? 'under 0.1' : `about ${points.toFixed(1)}`} points of the rate`;
}

export interface DelayedExperiment {
  readonly experiment: Experiment;
  readonly summary: MeanDelay;
}

/** The median write of a run that flushes, if it explains a quarter or more of the added delay; else 0. */
function flushMsOf({ experiment: { cluster, environment }, summary }: DelayedExperiment): number {
  const writeMs = summary.machine?.persistMs ?? 0;
  const isCause = writeMs - medianOf(environment.persist) >= (summary.addedDelayMs ?? 0) / 4;
  return cluster.durability === 'fsync' && isCause ? writeMs : 0;
}

/** A warning that names the ranges which the machine's own delay distorts; null when there are none. */
export function narrowRangesWarning(all: readonly DelayedExperiment[]): string | null {
  const narrow = all.filter(
    ({ experiment, summary }) => addedDelayOf(experiment, summary)?.tooNarrow === true,
  );
  if (narrow.length === 0) return null;
  const ranges = new Set(
    narrow.map(
      ({ experiment: { cluster } }) => `${cluster.electionTimeoutMinMs}–${cluster.electionTimeoutMaxMs} ms`,
    ),
  );
  const delayMs = Math.max(HARMLESS_LATENESS_MS, ...narrow.map(({ summary }) => summary.addedDelayMs ?? 0));
  const isDisk =
    delayMs > 2 * HARMLESS_LATENESS_MS &&
    narrow.some(({ experiment }) => experiment.cluster.durability === 'fsync');
  const flushMs = Math.max(...narrow.map(flushMsOf));
  const ifBusy = delayMs > BUSY_FROM_MS ? 'If the machine was busy, measure again. ' : '';
  const where = all.length > 1 ? ` (${narrow.length} of ${all.length} cells)` : '';
  const named = `${inSeries([...ranges])} ${ranges.size === 1 ? 'is' : 'are'} too narrow for this machine to measure${where}.`;
  if (flushMs > BUSY_FROM_MS) {
    const remedy = narrow.some(({ experiment }) => experiment.fast === true)
      ? 'Leave out --durability fsync, or turn off Flush to disk in the window: fast mode then'
      : 'Use a simulation, or for leader crashes fast mode (--fast), which';
    return `${named} The disk is the cause: a flush takes ${duration(flushMs)} or more, and delays every vote request. ${remedy} charges each write ${ASSUMED_WRITE.ms} ms instead of flushing it.`;
  }
  return (
    `${named} Its timers and disk delay a vote request by about ${duration(delayMs)}, so the split-vote rate describes the machine ` +
    `as well as the range. ${ifBusy}For the range alone, ${isDisk ? 'use fast mode without flushing, set durability to memory, or ' : ''}use a simulation.`
  );
}
