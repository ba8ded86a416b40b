import { setImmediate as nextTurn } from 'node:timers/promises';
import { roundBetween } from '../../../shared/basics/roundNumbers';
import { hasNodeTimeouts, shortestRange } from '../../../shared/cluster/nodeTimeouts';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import { MAX_LOSS } from '../../../shared/delays/measured';
import { timeoutsOf, withTimeouts, type Timeouts } from '../../../shared/predict/timeouts';
import { clusterQuestion } from '../../../shared/predict/adviceInputs';
import type { CurveLine, CurveRequest, CurveSample } from '../../../shared/predict/curve';
import { describeCluster } from '../../../shared/predict/description';
import type { SimulatedCrashes } from '../../../shared/predict/prediction';
import { isSameMinAndHeartbeat } from '../../../shared/predict/sameSetting';
import { asSystemHasThem } from '../../../shared/systems/measured';
import { predictSystem } from '../predictSystem';
import { Widths, withWidth } from './widths';
import { chooseRange } from './recommendRange';
import { FEWEST_CRASHES, USUAL_SAMPLE, type SampleSize } from '../failovers/sampleSize';
import { crashesIfAny, shownFigures } from '../shownFigures';
import { modelOf, sampleOf } from '../clusterModel';

/** Split vote rate at which a tuning curve starts. The curve starts at the current range if that is narrower. */
const MOST_SPLITS = 0.5;
/** Another system's curve reaches this multiple of its election timeout, or the last round value below. */
const BEYOND = 2;
/** The narrowest range on a curve, as a share of its scale. A narrower one could not be told from the minimum. */
const NARROWEST = 0.01;
const MOST_SAMPLES = { usual: 24, large: 9 };
const LARGE_NODES = 12;
/** The fewest simulated crashes per point of a curve, of which ten lie beyond the p99. */
const LEAST_CRASHES = 1000;
/** Larger clusters get fewer crashes per point, because a crash's cost grows with about the square of the nodes. */
const FULL_SAMPLE_NODES = 5;

/** A sketch has this share of the crashes per point, and this limit on its work; see `SampleSize`. */
const SKETCH = { share: 0.1, budgetEvents: 40_000 };

/**
 * Predicts the tuning curve. All samples use the same random numbers, which removes much of the noise. The current and the
 * recommended range are among them, with the figures that are shown for them elsewhere. A full curve takes seconds, so
 * the thread answers its other calls between two samples.
 */
export function predictCurve(request: CurveRequest): Promise<CurveLine> {
  return request.system === undefined ? rangeLine(request) : systemLine(request.system, request);
}

/** Returns the sample behind a curve's points other than the current and the recommended setting. */
function sampleBetween(nodes: number, isSketch = false): SampleSize {
  const share = Math.min(1, (FULL_SAMPLE_NODES / nodes) ** 2);
  const elections = Math.max(LEAST_CRASHES, Math.round(share * USUAL_SAMPLE.elections));
  if (!isSketch) return { ...USUAL_SAMPLE, elections };
  const few = Math.max(FEWEST_CRASHES, Math.round(SKETCH.share * elections));
  return { ...USUAL_SAMPLE, elections: few, budgetEvents: SKETCH.budgetEvents };
}

async function rangeLine({ settings, goals, untilMs, isSketch = false }: CurveRequest): Promise<CurveLine> {
  const cluster = describeCluster(settings);
  const current = timeoutsOf(settings);
  const isPerNode = hasNodeTimeouts(settings);
  const recommended: Timeouts =
    isPerNode || settings.loss > MAX_LOSS
      ? current
      : chooseRange(clusterQuestion(cluster, goals)).recommended;
  const shownSample = ({ minMs, maxMs, heartbeatMs }: Timeouts): CurveSample[] => {
    const timeouts = { minMs, maxMs, heartbeatMs };
    const varied = withTimeouts(cluster, timeouts);
    return pointOf(timeouts, crashesIfAny(varied), shownFigures(varied).splitVotes);
  };
  const timing = { minMs: recommended.minMs, heartbeatMs: recommended.heartbeatMs };
  const otherSample = (timeouts: Timeouts): CurveSample[] => {
    const sample = sampleOf(withTimeouts(cluster, timeouts));
    const crashes = sample.take(
      sampleBetween(settings.nodes, isSketch && !sample.hasTaken(sampleBetween(settings.nodes))),
    );
    return pointOf(timeouts, crashes.simulated());
  };

  const isOnCurve = isSameMinAndHeartbeat(current, timing);
  const marked = isOnCurve && current.maxMs !== recommended.maxMs ? [current, recommended] : [recommended];
  // The failover model needs a leader that lasts until its crash, and that each follower has heard from.
  const all =
    settings.loss > MAX_LOSS || timing.heartbeatMs > (isPerNode ? shortestRange(settings) : timing).minMs
      ? []
      : new Widths(modelOf(cluster), timing).all.map((widthMs) => withWidth(timing, widthMs));
  const endMs = Math.max(untilMs, recommended.maxMs);
  const shown = all
    .slice(0, all.findIndex(({ maxMs }) => maxMs >= endMs) + 1 || all.length)
    .filter(({ minMs, maxMs }) => maxMs - minMs >= NARROWEST * endMs);
  const line = marked.flatMap(shownSample);
  // Going from wide to narrow spares the costliest ranges, in which most votes split.
  for (const timeouts of thinned(shown, settings.nodes).reverse()) {
    if (!isSketch) await nextTurn();
    const sample = line.find(({ maxMs }) => maxMs === timeouts.maxMs) ?? otherSample(timeouts)[0];
    if (sample !== undefined && !line.includes(sample)) line.push(sample);
    if (sample === undefined || sample.splitVotes.low > MOST_SPLITS) break;
  }
  return line.sort((a, b) => a.maxMs - b.maxMs);
}

/** Thins the points to at most `MOST_SAMPLES`, always keeping the last. */
function thinned(all: readonly Timeouts[], nodes: number): Timeouts[] {
  const every = Math.ceil(all.length / MOST_SAMPLES[nodes >= LARGE_NODES ? 'large' : 'usual']);
  return all.filter((_, i) => (all.length - 1 - i) % every === 0);
}

async function systemLine(
  system: MeasuredSystem,
  { settings, untilMs, isSketch }: CurveRequest,
): Promise<CurveLine> {
  const { electionTimeoutMinMs: timeoutMs } = settings;
  const endMs = Math.max(untilMs, BEYOND * timeoutMs);
  const timeoutsMs = new Set([...roundBetween(timeoutMs / 5, endMs), timeoutMs].sort((a, b) => a - b));
  const line: CurveSample[] = [];
  for (const electionTimeoutMinMs of timeoutsMs) {
    await nextTurn();
    const varied = asSystemHasThem(system, { ...settings, electionTimeoutMinMs });
    if (varied.electionTimeoutMaxMs > MAX_TIMEOUT_MS) continue;
    const size = electionTimeoutMinMs === timeoutMs ? USUAL_SAMPLE : sampleBetween(settings.nodes, isSketch);
    const { simulated } = predictSystem(
      system,
      { cluster: describeCluster({ ...varied, system }), ...size },
      null,
    );
    line.push(...pointOf(timeoutsOf(varied), simulated));
  }
  return line;
}

/** @param shownSplits the split-vote rate that is shown for this setting elsewhere */
function pointOf(timeouts: Timeouts, crashes: SimulatedCrashes | null, shownSplits?: number): CurveSample[] {
  if (crashes === null) return [];
  const { trials, splitVoteRate, downtimeMs, downtimeIntervals } = crashes.summary;
  const { low, high } = splitVoteRate;
  const value = shownSplits ?? splitVoteRate.value ?? 0;
  return [
    {
      ...timeouts,
      crashes: trials,
      splitVotes: { value, low, high },
      p99Ms: downtimeMs.p99,
      p99Interval: downtimeIntervals.p99,
    },
  ];
}
