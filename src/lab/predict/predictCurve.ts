import { roundBetween } from '../../shared/basics/roundNumbers';
import { MAX_TIMEOUT_MS } from '../../shared/cluster/settings';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';
import { MAX_LOSS, timeoutsOf, type Timeouts } from '../../shared/predict/advice';
import { clusterQuestion } from '../../shared/predict/adviceInputs';
import type { CurveLines, CurveRequest, CurveSample } from '../../shared/predict/curve';
import { likelySplitShare } from '../../shared/predict/agreement';
import type { SimulatedCrashes } from '../../shared/predict/prediction';
import { asSystemHasThem } from '../../shared/systems/measured';
import { crashesIfAny, failoverEnvironment, rulesIn, USUAL_SAMPLE } from './predictedCrashes';
import { predictSystem } from './predictSystem';
import { ROUGH, withWidth, type Pace } from './rangeModel';
import { chooseRange, rangeModel } from './recommendRange';
import type { SampleSize } from './sampleSize';
import { shownFigures } from './shownFigures';
import { modelledCrashes } from './simulateFailovers';

/** Split vote rate at which a tuning curve starts. The curve starts at the current range if that is narrower. */
const MOST_SPLITS = 0.5;
/**
 * A tuning curve aims to reach this multiple of the recommended timeout range's width (maximum − minimum), or of
 * another system's election timeout. The last sample may fall short, as only round values are sampled.
 */
const BEYOND = 2;
const MOST_SAMPLES = 24;
/** Simulated crashes per point of a curve. With the least, ten crashes lie beyond the p99. */
const CRASHES = { most: 10_000, least: 1000 };
/** Larger clusters get fewer crashes per point, because a crash's cost grows with about the square of the nodes. */
const FULL_SAMPLE_NODES = 7;

/**
 * Predicts the tuning curve. All samples use the same random numbers, so the lines are smooth. The current and the
 * recommended range are among them, with the figures that are shown for them elsewhere.
 */
export function predictCurve(request: CurveRequest): CurveLines {
  return request.system === undefined ? rangeLines(request) : [systemLine(request.system, request)];
}

/** Returns the sample behind a curve's points other than the current and the recommended setting. */
function sampleBetween(nodes: number): SampleSize {
  const share = Math.min(1, (FULL_SAMPLE_NODES / nodes) ** 2);
  return { ...USUAL_SAMPLE, elections: Math.max(CRASHES.least, Math.round(share * CRASHES.most)) };
}

function rangeLines({ settings, target, untilMs }: CurveRequest): CurveLines {
  const question = clusterQuestion(settings, target);
  const current = timeoutsOf(settings);
  const recommended: Timeouts = settings.loss > MAX_LOSS ? current : chooseRange(question).recommended;
  const { environment } = question;
  const model = rangeModel(environment);
  const shownSample = ({ minMs, maxMs, heartbeatMs }: Timeouts): CurveSample[] => {
    const timeouts = { minMs, maxMs, heartbeatMs };
    return sampleOf(
      timeouts,
      crashesIfAny(timeouts, environment),
      shownFigures(timeouts, environment).splitVotes,
    );
  };
  const otherSample = (timeouts: Timeouts): CurveSample[] => {
    const size = sampleBetween(settings.nodes);
    const crashes = modelledCrashes(rulesIn(timeouts, environment), failoverEnvironment(environment), size);
    return sampleOf(timeouts, crashes, model.splitFormula(timeouts));
  };
  const endMs = Math.max(untilMs, recommended.minMs + BEYOND * (recommended.maxMs - recommended.minMs));
  const roundRanges = (pace: Pace): Timeouts[] => {
    // The failover model needs a leader that lasts until its crash.
    if (pace.heartbeatMs > pace.minMs) return [];
    const all = model.widths(pace).map((widthMs) => withWidth(pace, widthMs));
    const shown = all.slice(0, all.findIndex(({ maxMs }) => maxMs >= endMs) + 1 || all.length);
    const from = shown.findLastIndex(
      (one) => one.maxMs <= current.maxMs && model.estimate(one, ROUGH).splitVotes.low > MOST_SPLITS,
    );
    return thinned(shown.slice(Math.max(0, from)));
  };
  const lineThrough = (pace: Pace, marked: readonly Timeouts[]): CurveSample[] => {
    const others = roundRanges(pace).filter((one) => marked.every(({ maxMs }) => maxMs !== one.maxMs));
    return [...marked.flatMap(shownSample), ...others.flatMap(otherSample)].sort((a, b) => a.maxMs - b.maxMs);
  };
  if (recommended.minMs !== current.minMs || recommended.heartbeatMs !== current.heartbeatMs)
    return [current, recommended].map((one) => lineThrough(one, [one]));
  return [lineThrough(current, recommended.maxMs === current.maxMs ? [current] : [current, recommended])];
}

/** Thins the points to at most `MOST_SAMPLES`, always keeping the last. */
function thinned(all: readonly Timeouts[]): Timeouts[] {
  const every = Math.ceil(all.length / MOST_SAMPLES);
  return all.filter((_, i) => (all.length - 1 - i) % every === 0);
}

function systemLine(system: MeasuredSystem, { settings, untilMs }: CurveRequest): CurveSample[] {
  const { electionTimeoutMinMs: timeoutMs } = settings;
  const endMs = Math.max(untilMs, BEYOND * timeoutMs);
  const timeoutsMs = new Set([...roundBetween(timeoutMs / 5, endMs), timeoutMs].sort((a, b) => a - b));
  return [...timeoutsMs].flatMap((electionTimeoutMinMs) => {
    const varied = asSystemHasThem(system, { ...settings, electionTimeoutMinMs });
    if (varied.electionTimeoutMaxMs > MAX_TIMEOUT_MS) return [];
    const size = electionTimeoutMinMs === timeoutMs ? USUAL_SAMPLE : sampleBetween(settings.nodes);
    return sampleOf(
      timeoutsOf(varied),
      predictSystem(system, { settings: varied, ...size }, null).simulated,
      0,
    );
  });
}

/** @param ifNone the split-vote rate to show if the crashes had no split vote */
function sampleOf(timeouts: Timeouts, crashes: SimulatedCrashes | null, ifNone: number): CurveSample[] {
  if (crashes === null) return [];
  const { trials, splitVoteRate, downtimeMs } = crashes.summary;
  const { low, high } = splitVoteRate;
  const value = likelySplitShare(splitVoteRate, Math.min(high, ifNone)) ?? 0;
  return [
    {
      ...timeouts,
      crashes: trials,
      splitVotes: { value, low, high },
      p50Ms: downtimeMs.p50,
      p99Ms: downtimeMs.p99,
    },
  ];
}
