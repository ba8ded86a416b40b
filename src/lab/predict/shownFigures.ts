import { hasNodeTimeouts } from '../../shared/cluster/nodeTimeouts';
import { splitProbability } from '../../shared/cluster/splitProbability';
import { medianOf } from '../../shared/delays/delayTail';
import { typicalLink } from '../../shared/delays/places';
import type { AdvicePoint, BadDay, FailoverFigures, Timeouts } from '../../shared/predict/advice';
import type { RangeEnvironment } from '../../shared/predict/adviceInputs';
import { likelySplitShare } from '../../shared/predict/predictedRate';
import { onBadDay } from '../../shared/results/rangeRule';
import { crashesIfAny, USUAL_SAMPLE } from './predictedCrashes';
import { RangeModel } from './rangeModel';
import type { SampleSize } from './sampleSize';

/** Returns the split votes and downtime that are shown for these timeouts. */
export function shownFigures(
  timeouts: Timeouts,
  environment: RangeEnvironment,
  size = USUAL_SAMPLE,
): FailoverFigures {
  const { nodes, down = [] } = environment;
  const summary = crashesIfAny(timeouts, environment, size)?.summary;
  const formula = splitProbability({
    servers: nodes,
    alive: nodes - 1 - down.length,
    latencyMs: medianOf(typicalLink(environment)),
    widthMs: timeouts.maxMs - timeouts.minMs,
  });
  // Votes that are still in flight when the simulation gives up do not count as split there.
  const simulated = formula === 1 && summary?.capped === summary?.trials ? undefined : summary?.splitVoteRate;
  return {
    p50DowntimeMs: summary?.downtimeMs.p50 ?? null,
    p99DowntimeMs: summary?.downtimeMs.p99 ?? null,
    splitVotes: likelySplitShare(simulated, hasNodeTimeouts(environment) ? null : formula) ?? 1,
    ...(summary && { crashes: summary.trials }),
  };
}

export function withShownFigures(
  point: AdvicePoint,
  environment: RangeEnvironment,
  size: SampleSize,
): AdvicePoint {
  return { ...point, outlook: { ...point.outlook, ...shownFigures(point, environment, size) } };
}

/** The most crashes of a bad day. Each costs more than one of a usual day, and more of them split. */
const BAD_DAY_CRASHES = 6000;

/** Predicts these timeouts with jitter, and slower messages and writes. */
export function badDayOf(timeouts: Timeouts, environment: RangeEnvironment, size = USUAL_SAMPLE): BadDay {
  const slower = { ...environment, ...onBadDay(environment) };
  return {
    writeMs: medianOf(slower.persist),
    ...shownFigures(timeouts, slower, { ...size, elections: Math.min(size.elections, BAD_DAY_CRASHES) }),
    spuriousPerDay: new RangeModel(slower).spurious(timeouts).perDay,
  };
}
