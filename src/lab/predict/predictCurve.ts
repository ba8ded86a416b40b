import { roundBetween } from '../../shared/basics/roundNumbers';
import { plainLoad } from '../../shared/cluster/load';
import { MAX_TIMEOUT_MS } from '../../shared/cluster/settings';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';
import { NO_DELAY } from '../../shared/delays/distribution';
import { MAX_LOSS, timeoutsOf, type Timeouts } from '../../shared/predict/advice';
import { clusterQuestion } from '../../shared/predict/adviceInputs';
import type { CurveLines, CurveRequest, CurveSample } from '../../shared/predict/curve';
import { asSystemHasThem, systemSetting } from '../../shared/systems/measured';
import { FINE, ROUGH, withWidth, type Pace } from './rangeModel';
import { RangeSample, type RangeEstimate } from './rangeSample';
import { rangeModel, recommendRange } from './recommendRange';

/** Split vote rate at which a tuning curve starts. The curve starts at the current range if that is narrower. */
const MOST_SPLITS = 0.5;
/**
 * A tuning curve aims to reach this multiple of the recommended timeout range's width (maximum − minimum), or of
 * another system's election timeout. The last sample may fall short, as only round values are sampled.
 */
const BEYOND = 2;
const MOST_SAMPLES = 24;

/**
 * Predicts the tuning curve. All samples use the same random numbers, so the lines are smooth. For built-in nodes, the
 * recommended range is derived from these same samples.
 */
export function predictCurve(request: CurveRequest): CurveLines {
  return request.system === undefined ? rangeLines(request) : [systemLine(request.system, request)];
}

function rangeLines({ settings, target, untilMs }: CurveRequest): CurveLines {
  const question = clusterQuestion(settings, target);
  const current = timeoutsOf(settings);
  const recommended = settings.loss > MAX_LOSS ? current : recommendRange(question).recommended;
  const model = rangeModel(question.environment);
  const endMs = Math.max(untilMs, recommended.minMs + BEYOND * (recommended.maxMs - recommended.minMs));
  const lineOf = ({ minMs, heartbeatMs }: Pace): CurveSample[] => {
    // `RangeSample` needs a leader that lasts until its crash.
    if (heartbeatMs > minMs) return [];
    const pace = { minMs, heartbeatMs };
    const all = model.widths(pace).map((widthMs) => withWidth(pace, widthMs));
    const shown = all.slice(0, all.findIndex(({ maxMs }) => maxMs >= endMs) + 1 || all.length);
    const from = shown.findLastIndex(
      (one) => one.maxMs <= current.maxMs && model.estimate(one, ROUGH).splitVotes.low > MOST_SPLITS,
    );
    return thinned(shown.slice(Math.max(0, from)), recommended).map((timeouts) =>
      sampleOf(timeouts, model.estimate(timeouts, FINE), model.splitShare(timeouts, FINE)),
    );
  };
  const keepsPace = recommended.minMs === current.minMs && recommended.heartbeatMs === current.heartbeatMs;
  return (keepsPace ? [current] : [current, recommended]).map(lineOf);
}

/** Thins the points to about `MOST_SAMPLES`, always keeping the last and the recommended one. */
function thinned(all: readonly Timeouts[], recommended: Timeouts): Timeouts[] {
  const every = Math.ceil(all.length / MOST_SAMPLES);
  return all.filter(({ maxMs }, i) => (all.length - 1 - i) % every === 0 || maxMs === recommended.maxMs);
}

function systemLine(system: MeasuredSystem, { settings, untilMs }: CurveRequest): CurveSample[] {
  const { nodes, latency, places, loss, electionTimeoutMinMs: timeoutMs } = settings;
  const { clientLoadPerSecond } = plainLoad(settings);
  const environment = { nodes, latency, places, loss, clientLoadPerSecond, persist: NO_DELAY };
  const endMs = Math.max(untilMs, BEYOND * timeoutMs);
  return roundBetween(timeoutMs / 5, endMs).flatMap((electionTimeoutMinMs) => {
    const varied = asSystemHasThem(system, { ...settings, electionTimeoutMinMs });
    const setting = systemSetting(system, varied);
    if ('problem' in setting || varied.electionTimeoutMaxMs > MAX_TIMEOUT_MS) return [];
    return sampleOf(timeoutsOf(varied), new RangeSample(setting.elections, environment).estimate(FINE));
  });
}

function sampleOf(
  timeouts: Timeouts,
  { splitVotes: { value, low, high, n }, p99Ms }: RangeEstimate,
  share = value ?? 0,
): CurveSample {
  return {
    ...timeouts,
    crashes: n,
    splitVotes: { value: share, low, high },
    p99Ms: p99Ms < Infinity ? p99Ms : null,
  };
}
