import { LabError } from '../basics/errors';
import { count, percent, percentTick } from '../basics/format';
import { MS_PER_DAY } from '../basics/quantity';
import { ASSUMED_STALLS, MAX_STALLS_PER_DAY, MAX_WRITES_PER_SECOND } from '../cluster/machineSettings';
import { delayWithTail } from '../delays/delayTail';
import { sampleCount, type Distribution } from '../delays/distribution';
import { worstOf, type LinkFaults, type LinkFile } from '../delays/linkFiles';
import { diskRemedy, MAX_LOSS } from '../delays/measured';
import { SYSTEM_WRITE } from '../experiment/chargedWrites';
import { ASSUMED_WRITES_PER_SECOND, type AdviceEnvironment, type AdviceRequest } from './adviceRequest';
import type { ClusterDescription } from './description';
import {
  MAX_ELECTIONS_PER_DAY,
  type Evidence,
  type Observation,
  type Source,
  type TimingInput,
} from './evidence';
import { asRequested, USUAL_GOALS } from './goals';

export interface DelayInput extends LinkFile {
  readonly assumedPart?: Evidence['assumedPart'];
}

/** The advisor inputs that the user supplied. Missing inputs are assumed. */
export interface AdviceInputs {
  readonly latency?: DelayInput | undefined;
  /** The files of single links, such as pairs of sites. Their loss and episodes count like those of `latency`. */
  readonly links?: readonly LinkFile[] | undefined;
  /** Whether the node count was typed, or follows from a configuration or a list of sites. */
  readonly hasNodeCount?: boolean;
  readonly persist?: DelayInput | undefined;
  readonly stall?: DelayInput | undefined;
  readonly loss?: number | undefined;
  readonly writesPerSecond?: number | undefined;
  /** The client load, commands per second. From the assumed write rate on, it is the write rate unless that is given. */
  readonly loadPerSecond?: number;
  readonly stallsPerDay?: number | undefined;
  readonly observed?: Observation | undefined;
  /** The parts of the current timeouts that the user entered. */
  readonly timing?: readonly TimingInput[];
}

type Assumed = Pick<AdviceEnvironment, 'latency' | 'persist' | 'loss' | 'stalls'>;

export const ASSUMED_ROUND_TRIP_MS = 1;
/** Assumed ratio of the p99 round trip to the median, used if only the median is given. */
const TAIL_IN_MEDIANS = 2;

export function oneWay(
  roundTripMs = ASSUMED_ROUND_TRIP_MS,
  p99Ms = TAIL_IN_MEDIANS * roundTripMs,
): Distribution {
  return delayWithTail(roundTripMs / 2, p99Ms / 2);
}

/** The default conditions for another system: one data center with fast disks. */
export const ASSUMED_CONDITIONS: Assumed = {
  latency: oneWay(),
  persist: SYSTEM_WRITE,
  loss: 0,
  stalls: ASSUMED_STALLS,
};

export interface RangeQuestion extends Pick<AdviceRequest, 'goal' | 'statedGoals'> {
  /** The cluster with its current timeouts. */
  readonly cluster: ClusterDescription;
}

export function clusterQuestion(cluster: ClusterDescription, goals = USUAL_GOALS): RangeQuestion {
  return { ...asRequested(goals), cluster };
}

/** Resolves each advisor input and records its source: entered by the user, else read from a file, else assumed. */
export function resolveInputs(
  given: AdviceInputs,
  assumed: Assumed,
): {
  readonly conditions: Assumed & Pick<AdviceEnvironment, 'writesPerSecond'>;
  readonly evidence: Evidence;
} {
  const { latency, persist, stall, links = [], timing = [] } = given;
  const pings = [latency, ...links];
  const { loss: highestLoss, episode } = worstOf(pings);
  const lowestLoss = Math.min(...pings.flatMap((file) => file?.facts?.loss ?? []));
  const loss = numberInput(given.loss, highestLoss);
  const writeRate = numberInput(given.writesPerSecond, measuredWritesPerSecond(persist));
  const isLoadRate = (given.loadPerSecond ?? 0) >= ASSUMED_WRITES_PER_SECOND;
  const stallRate = numberInput(given.stallsPerDay, loggedStallsPerDay(stall));
  const syncs = persist && (persist.facts ? persist.facts.count : sampleCount(persist.delay));
  const observed = given.observed ?? observationIn(persist) ?? observationIn(stall);
  return {
    conditions: {
      latency: latency?.delay ?? assumed.latency,
      persist: persist?.delay ?? assumed.persist,
      loss: loss.value ?? assumed.loss,
      ...(writeRate.value !== undefined && { writesPerSecond: writeRate.value }),
      stalls: {
        perDay: stallRate.value ?? assumed.stalls.perDay,
        duration: stall?.delay ?? assumed.stalls.duration,
      },
    },
    evidence: {
      sources: {
        latency: delaySource(latency),
        loss: loss.source,
        persist: delaySource(persist),
        writeRate: writeRate.value === undefined && isLoadRate ? 'entered' : writeRate.source,
        stalls: delaySource(stall),
        stallRate: stallRate.source,
        nodes: given.hasNodeCount === true ? 'entered' : 'assumed',
        ...Object.fromEntries(timing.map((input) => [input, 'entered'] as const)),
      },
      ...(syncs != null && { syncs }),
      ...(2 * (stall?.facts?.syncs ?? 0) > (stall?.facts?.count ?? Infinity) && { stallsAreSyncs: true }),
      ...(observed && { observed }),
      ...(episode && { episode }),
      ...(loss.source === 'measured' && lowestLoss < (highestLoss ?? 0) && { lowestLoss }),
      ...(latency?.assumedPart && { assumedPart: latency.assumedPart }),
    },
  };
}

/** Returns the stalls per day in a log of stalls, or undefined if it does not tell. */
export function loggedStallsPerDay(log: DelayInput | undefined): number | undefined {
  return rateIn(log, 'count', MS_PER_DAY, MAX_STALLS_PER_DAY);
}

/** Returns the syncs per second in a file of write times, such as a metrics page, or undefined if it does not tell. */
export function measuredWritesPerSecond(file: DelayInput | undefined): number | undefined {
  return rateIn(file, 'count', 1000, MAX_WRITES_PER_SECOND);
}

/** @throws LabError `bad-file` for a histogram of every sync that is given as stalls without a rate */
export function checkStallRate(file: DelayInput | undefined, stallsPerDay?: number): void {
  const { syncs, count: all } = file?.facts ?? {};
  if (file?.delay.kind !== 'histogram' || syncs === undefined || syncs !== all) return;
  if ((stallsPerDay ?? loggedStallsPerDay(file)) !== undefined) return;
  throw new LabError(
    'bad-file',
    `The file of stalls has ${count(syncs)} disk syncs, and stalls are rare pauses of a whole server. ${diskRemedy()}`,
  );
}

/** @throws LabError `bad-file` if a file shows more loss than the advisor models */
export function checkMeasuredLoss({ loss = 0 }: LinkFaults): void {
  if (loss <= MAX_LOSS) return;
  throw new LabError(
    'bad-file',
    `The pings show a loss of ${percent(loss)} each way, and the advisor models at most ${percentTick(MAX_LOSS)}. No timeout compensates for that: fix the network first. If the host was down or limits ICMP, measure again.`,
  );
}

function numberInput(entered?: number, measured?: number): { value: number | undefined; source: Source } {
  if (entered !== undefined) return { value: entered, source: 'entered' };
  return { value: measured, source: measured === undefined ? 'assumed' : 'measured' };
}

function delaySource(input: DelayInput | undefined): Source {
  if (input === undefined) return 'assumed';
  return input.facts || sampleCount(input.delay) !== null ? 'measured' : 'entered';
}

/** Returns a file's event rate per `perMs` ms. Undefined if the file lacks the data or the rate exceeds `most`. */
function rateIn(
  input: DelayInput | undefined,
  of: 'count' | 'leaderChanges',
  perMs: number,
  most: number,
): number | undefined {
  const { [of]: events, spanMs } = input?.facts ?? {};
  if (events === undefined || spanMs === undefined) return undefined;
  const rate = (events * perMs) / spanMs;
  return rate <= most ? rate : undefined;
}

function observationIn(input: DelayInput | undefined): Observation | undefined {
  const perDay = rateIn(input, 'leaderChanges', MS_PER_DAY, MAX_ELECTIONS_PER_DAY);
  return perDay === undefined ? undefined : { perDay, forMs: input?.facts?.spanMs };
}
