import { byAudience, flagHint } from '../basics/audience';
import { capitalised, duration, inSeries, rangeInWords } from '../basics/format';
import { HARMLESS_LATENESS_MS, slowWriteMs, collidingRange } from '../cluster/contamination';
import { splitModelOf, splitProbability } from '../cluster/splitProbability';
import { medianOf } from '../delays/delayTail';
import type { Experiment } from '../experiment/experiment';
import { KIND_TRAITS } from '../experiment/experimentKinds';
import { participants } from '../experiment/participants';
import { stretchOf } from '../experiment/stretching';
import type { RunSummary } from '../results/runStatistics';
import { unpredicted } from './unpredicted';
import { ASSUMED_WRITE, durabilityOf } from '../experiment/chargedWrites';
import { settingsOf } from '../experiment/liveSettings';

/** This file estimates the split votes caused by a machine's delay between an election timeout and the vote request. */

/** A delay distorts a split-vote rate if it adds at least one percentage point and at least half of the ideal rate. */
const DISTORTING = { absolute: 0.01, relative: 0.5 };

/** Added delay above which a busy machine or slow disk is suspected, ms. An idle machine with a fast disk adds less. */
const BUSY_FROM_MS = 2;

/** Returns the theoretical split-vote rate (0 to 1) with `addedMs` extra latency, for identical links and nodes. */
export function rateWithDelay(
  { kind, cluster, conditions, environment }: Experiment,
  addedMs: number,
): number {
  const takingPart = participants(cluster.nodes, conditions).length;
  const settings = settingsOf({ cluster, conditions });
  const { minMs, maxMs } = collidingRange(settings);
  const model = splitModelOf({ ...settings, persist: environment.persist });
  const rate = splitProbability({
    ...model,
    alive: kind === 'cold-start' ? takingPart : takingPart - 1,
    latencyMs: model.latencyMs + addedMs,
    widthMs: maxMs - minMs,
  });
  return rate ?? 0;
}

export interface AddedDelay {
  readonly meanMs: number;
  /** The part of the split-vote rate caused by the added delay, 0 to 1. Null if it cannot be estimated reliably. */
  readonly splitVoteRate: number | null;
  /** Whether the timeout range is so narrow that the result reflects the machine's delay more than the range. */
  readonly tooNarrow: boolean;
}

/** A machine's mean added delay, from a run's summary or, if `trials` is undefined, from a probe of the machine. */
type MeanDelay = Pick<RunSummary, 'addedDelayMs'> &
  Partial<Pick<RunSummary, 'trials' | 'splitVoteRate' | 'machine'>>;

/** Minimum trials before a range is reported as too narrow. In a shorter run, one stall can dominate the mean delay. */
const FEWEST_TRIALS = 20;

/** Applies a lower bound to a mean delay: sending and process wake-up also take time, which trials do not record. */
function leastDelayMs(experiment: Experiment, meanMs = 0): number {
  return Math.max(meanMs, stretchOf(experiment).clusterMs(HARMLESS_LATENESS_MS));
}

/** Estimates the effect of the machine's delay on a run. Null if no delay was recorded or the run has no elections. */
export function addedDelayOf(
  experiment: Experiment,
  { addedDelayMs: meanMs, trials = Infinity, splitVoteRate: measured }: MeanDelay,
): AddedDelay | null {
  const { kind, cluster, conditions } = experiment;
  if (meanMs === undefined || !KIND_TRAITS[kind].elects) return null;
  const idealRate = rateWithDelay(experiment, 0);
  const leastMs = leastDelayMs(experiment, meanMs);
  const distorts =
    rateWithDelay(experiment, leastMs) - idealRate >=
    Math.max(DISTORTING.absolute, DISTORTING.relative * idealRate);
  const addedRate = rateWithDelay(experiment, meanMs) - idealRate;
  // Discard an estimate above the measured rate's interval: a few long stalls raise the mean delay more than the rate.
  const areAlike = unpredicted(conditions, cluster.nodes).length + conditions.nodeTimeouts.length === 0;
  const isCovered = areAlike && addedRate <= (measured?.high ?? 1);
  return {
    meanMs,
    splitVoteRate: isCovered ? addedRate : null,
    tooNarrow: trials >= FEWEST_TRIALS && (distorts || leastMs >= slowWriteMs(settingsOf(experiment))),
  };
}

/** Formats an added delay: "0.42 ms per vote request, about 0.3 points of the rate". */
export function addedDelayInWords({ meanMs, splitVoteRate }: AddedDelay): string {
  const delay = `${meanMs.toFixed(2)} ms per vote request`;
  if (splitVoteRate === null) return delay;
  const points = 100 * splitVoteRate;
  return `${delay}, ${points < 0.05 ? 'under 0.1' : `about ${points.toFixed(1)}`} points of the rate`;
}

interface DelayedExperiment {
  readonly experiment: Experiment;
  readonly summary: MeanDelay;
}

/** Returns the median write time of a run with fsync if it explains at least a quarter of the added delay, else 0. */
function flushMsOf({ experiment, summary }: DelayedExperiment): number {
  const writeMs = summary.machine?.persistMs ?? 0;
  const isCause = writeMs - medianOf(experiment.environment.persist) >= (summary.addedDelayMs ?? 0) / 4;
  return durabilityOf(experiment) === 'fsync' && isCause ? writeMs : 0;
}

/** Returns a warning that lists the timeout ranges distorted by the machine's own delay, or null if there are none. */
export function narrowRangesWarning(all: readonly DelayedExperiment[]): string | null {
  const narrow = all.filter(
    ({ experiment, summary }) => addedDelayOf(experiment, summary)?.tooNarrow === true,
  );
  if (narrow.length === 0) return null;
  const ranges = new Set(
    narrow.map(({ experiment }) => rangeInWords(collidingRange(settingsOf(experiment)))),
  );
  const delayMs = Math.max(
    ...narrow.map(({ experiment, summary }) => leastDelayMs(experiment, summary.addedDelayMs)),
  );
  const isDisk =
    delayMs > 2 * HARMLESS_LATENESS_MS &&
    narrow.some(({ experiment }) => durabilityOf(experiment) === 'fsync');
  const flushMs = Math.max(...narrow.map(flushMsOf));
  const ifBusy = delayMs > BUSY_FROM_MS ? 'If the machine was busy, measure again. ' : '';
  const where = all.length > 1 ? ` (${narrow.length} of ${all.length} cells)` : '';
  const named = `${inSeries([...ranges])} ${ranges.size === 1 ? 'is' : 'are'} too narrow for this machine to measure${where}.`;
  if (flushMs > BUSY_FROM_MS) {
    const remedy = narrow.some(({ experiment }) => experiment.fast === true)
      ? `${capitalised(howNotToFlush())}: fast mode then`
      : `Use a simulation, or for leader crashes fast mode${flagHint('--fast')}, which`;
    return `${named} The disk is the cause: a flush takes ${duration(flushMs)} or more, and delays every vote request. ${remedy} charges each write ${ASSUMED_WRITE.ms} ms instead of flushing it.`;
  }
  return (
    `${named} Its timers and disk delay a vote request by about ${duration(delayMs)}, so the split-vote rate describes the machine ` +
    `as well as the range. ${ifBusy}For the range alone, ${isDisk ? 'use fast mode without flushing, set durability to memory, or ' : ''}use a simulation.`
  );
}

/** Says how a fast measurement avoids flushes, as a clause. */
export function howNotToFlush(): string {
  return byAudience({ terminal: 'leave out --durability fsync', window: 'turn off Flush to disk' });
}
