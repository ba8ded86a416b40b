import {
  THESIS_WAN_SETTINGS,
  THESIS_WAN_TOLERANCE,
  THESIS_WAN_TRIALS,
  type ThesisWanComparison,
  type ThesisWanSetting,
} from '../../shared/reference/reference';
import { verdictOf } from '../../shared/reference/verdict';
import { simulateInParallel } from '../../lab/simulation/parallelThreads';
import { threadsFor } from '../../lab/simulation/runSimulation';
import { bootstrapMean } from '../../lab/statistics/bootstrap';
import { thesisWanExperiment } from '../../shared/reference/experiments';
import type { ReproduceOptions } from './runFigure16';

/** Simulates each wide-area setting of the thesis in turn. After an abort, returns only the completed ones. */
export async function reproduceThesisWan(options: ReproduceOptions): Promise<ThesisWanComparison[]> {
  const comparisons: ThesisWanComparison[] = [];
  for (const setting of THESIS_WAN_SETTINGS) {
    const comparison = await reproduceThesisWanSetting(setting, options);
    if (options.signal.aborted || comparison === null) break;
    comparisons.push(comparison);
  }
  return comparisons;
}

/** Simulates one wide-area setting of the thesis. Returns null if fewer than two elections completed. */
export async function reproduceThesisWanSetting(
  setting: ThesisWanSetting,
  { trials, seed, signal }: ReproduceOptions,
): Promise<ThesisWanComparison | null> {
  const electedMs: number[] = [];
  await simulateInParallel(
    { experiment: thesisWanExperiment(setting.failed, trials, seed) },
    {
      threads: threadsFor('auto'),
      signal,
      take: (finished) => {
        for (const { trial } of finished) if (trial.electedMs !== null) electedMs.push(trial.electedMs);
      },
    },
  );
  const simulated = bootstrapMean(electedMs, seed);
  if (simulated === null) return null;
  const difference = (ms: number): number => ms / setting.publishedMeanMs - 1;
  const meanDifference = difference(simulated.mean);
  return {
    ...setting,
    elections: electedMs.length,
    simulated,
    meanDifference,
    verdict: verdictOf({
      engine: 'simulation',
      hasEnoughTrials: trials >= THESIS_WAN_TRIALS,
      isNear: Math.abs(meanDifference) <= THESIS_WAN_TOLERANCE,
      isApart: Math.max(difference(simulated.low), -difference(simulated.high)) > THESIS_WAN_TOLERANCE,
    }),
  };
}
