import type { Proportion } from '../../shared/basics/estimates';
import { mostJitterMs, USUAL_JITTER, withUsualJitter } from '../../shared/delays/jitter';
import type { Environment } from '../../shared/experiment/environment';
import type { ClusterDescription } from '../../shared/predict/description';
import type { SimulatedCrashes } from '../../shared/predict/prediction';
import type { RateCaveats } from '../../shared/predict/rateCaveats';
import { MEDIUM, ROUGH, USUAL_SAMPLE, type SampleSize } from './failovers/sampleSize';
import { crashesIfAny } from './shownFigures';

/** Jitter is worth a line if it multiplies the split-vote rate by `times` and adds `points` to it. */
const NOTABLE = { times: 2, points: 0.01 };

const notableFrom = (rate: number): number => Math.max(NOTABLE.times * rate, rate + NOTABLE.points);

/** Predicts the built-in nodes' split-vote rate with jitter and on separate ticks, where either matters. */
export function rateCaveatsOf(cluster: ClusterDescription): RateCaveats {
  const jitter = jitterCaveat(cluster);
  if (!ticksTogether(cluster)) return jitter;
  const apart = crashesIfAny({ ...cluster, timerPhase: 'own' })?.summary.splitVoteRate;
  return { ...jitter, onOwnTicks: apart === undefined ? null : rateOf(apart) };
}

export function ticksTogether({ timerQuantumMs, timerPhase }: Environment): boolean {
  return timerQuantumMs > 0 && timerPhase !== 'own';
}

/** @param simulate simulates leader crashes; defaults to those of the built-in nodes */
export function jitterCaveat(
  constant: ClusterDescription,
  simulate: (cluster: ClusterDescription, size: SampleSize) => SimulatedCrashes | null = crashesIfAny,
): RateCaveats {
  const longestMs = mostJitterMs(constant);
  // Two survivors split whenever both stand, in whichever order their requests arrive.
  if (longestMs === 0 || constant.nodes <= 3) return {};
  const jittered = withUsualJitter(constant);
  const rate = (cluster: ClusterDescription, size: SampleSize) =>
    simulate(cluster, size)?.summary.splitVoteRate;
  const mayBeNotable = (size: SampleSize): boolean => {
    const atMost = rate(jittered, size)?.high ?? 0;
    return atMost >= notableFrom(0) && atMost >= notableFrom(rate(constant, size)?.low ?? 1);
  };
  if (![ROUGH, MEDIUM].every(mayBeNotable)) return {};
  const [before, after] = [rate(constant, USUAL_SAMPLE), rate(jittered, USUAL_SAMPLE)];
  if (after === undefined || (after.value ?? 0) < notableFrom(before?.value ?? 1)) return {};
  return { withJitter: { ...rateOf(after), jitterMs: constant.places ? null : USUAL_JITTER * longestMs } };
}

function rateOf({ successes, n }: Proportion) {
  return { splitVotes: successes / n, crashes: n };
}
