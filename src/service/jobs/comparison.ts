import type { ClusterSettings } from '../../shared/cluster/settings';
import type { RangeComparison } from '../../shared/contract/calls';
import type { MeasurementProgress } from '../../shared/contract/measurement';
import type { Experiment } from '../../shared/experiment/experiment';
import type { ClusterDescription } from '../../shared/predict/description';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { OnCluster } from '../cluster/measuredClusters';
import type { Measurement } from './measurement';

export type ComparedRange = RangeComparison['ranges'][number] & {
  readonly experiment: Experiment;
  /** The design, including the stalls and the write rate that `experiment` lacks. */
  readonly described: ClusterDescription;
};

export type ComparisonRule = Pick<RangeComparison, 'goals' | 'mayContinue'>;

export interface CompareTask<C> {
  /** The live cluster, which rests during the comparison. */
  readonly cluster: C;
  readonly signal: AbortSignal;
  /** Receives the progress of every run. */
  readonly onProgress: (progress: MeasurementProgress) => void;
  readonly onCluster: OnCluster;
}

export interface OpenedComparison<C> {
  /** A run for each design that is not measured yet. */
  readonly runs: readonly { readonly runId: string; readonly experiment: Experiment }[];
  /** Resolves with the summaries of `runs`, and with the best design on the first one's hardware unless it is in doubt. */
  readonly compare: (
    task: CompareTask<C>,
  ) => Promise<{ readonly summaries: readonly RunSummary[]; readonly better: ClusterSettings | undefined }>;
}

/**
 * Runs a comparison as one measurement per run. The measurements end together, after `compare` has resolved.
 *
 * @param compare resolves with a summary for each measurement
 */
export async function runTogether(
  measurements: readonly Measurement[],
  signal: AbortSignal,
  compare: (onProgress: (progress: MeasurementProgress) => void) => Promise<readonly RunSummary[]>,
): Promise<void> {
  const listeners = new Map<string, (progress: MeasurementProgress) => void>();
  // Start after the measurements below have added their listeners.
  const summaries = Promise.resolve().then(() => compare((one) => listeners.get(one.runId)?.(one)));
  await Promise.all(
    measurements.map((measurement, at) =>
      measurement.run(signal, async (onProgress) => {
        listeners.set(measurement.progress.runId, onProgress);
        return (await summaries)[at] ?? measurement.progress.summary;
      }),
    ),
  );
}
