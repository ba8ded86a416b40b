import { duration } from '../../basics/format';
import type { SweepInfo } from '../../../shared/sweep/sweepData';
import { withFailureDefaults } from '../../../shared/experiment/failureTrials';
import { gridSize } from '../../../shared/sweep/grid';
import type { Sweep } from '../../../shared/sweep/sweep';
import type { SweepView } from '../../state/experiments/sweepView';

/**
 * Fallback duration of one trial (election and recovery), ms: on real nodes, in fast mode, and with five simulated
 * nodes.
 */
const TYPICAL_TRIAL_MS = { processes: 900, fast: 12, simulation: 0.06 } as const;

/** The share of its observation time that the average trial of a failure takes. */
const OBSERVED_IN_FAILURE = 0.4;

/**
 * Estimates the duration of `trials` trials, ms, or returns null if unknown. Uses the rate of the `last` sweep, scaled
 * by messages per election, if that sweep had the same engine and mode; otherwise a typical rate.
 */
export function estimateMs(sweep: Sweep, trials: number, last: SweepView | null): number | null {
  const { engine, fast = false, outageMs, observeMs, cluster } = withFailureDefaults(sweep.base);
  const observed = sweep.base.failure === undefined ? 1 : OBSERVED_IN_FAILURE;
  const lastingMs = (outageMs ?? 0) + observed * (observeMs ?? 0);
  const perTrial =
    last?.trialsPerSecond != null &&
    last.trialsPerSecond > 0 &&
    last.sweep.base.engine === engine &&
    (last.sweep.base.fast ?? false) === fast
      ? (1000 / last.trialsPerSecond) * (workOf(sweep) / workOf(last.sweep))
      : engine === 'simulation'
        ? (TYPICAL_TRIAL_MS.simulation * (1 + lastingMs / cluster.heartbeatMs / 3) * workOf(sweep)) / 25
        : TYPICAL_TRIAL_MS[fast ? 'fast' : 'processes'] + lastingMs;
  const ms = trials * perTrial;
  return Number.isFinite(ms) ? ms : null;
}

/** Formats a sweep's estimated duration (an upper bound if it has a precision target), or returns '' if unknown. */
export function estimateInWords(sweep: Sweep, trials: number, last: SweepView | null): string {
  const ms = estimateMs(sweep, trials, last);
  if (ms === null) return '';
  return `${'trials' in sweep.stop ? 'about' : 'up to about'} ${duration(Math.max(1000, ms), 'coarse')}`;
}

/** Returns the number of trials left in a sweep that is not running: an upper bound if it has a precision target. */
export function trialsLeft({ sweep, trialsDone }: Pick<SweepInfo, 'sweep' | 'trialsDone'>): number {
  const { axes, stop } = sweep;
  const ofCell = 'trials' in stop ? stop.trials : stop.maxTrials;
  return Math.max(0, gridSize(axes) * ofCell - trialsDone);
}

/** Estimates the work per trial as messages per election: the squared node count, averaged over the cells. */
function workOf({ base, axes }: Sweep): number {
  const varied = axes.find(({ parameter }) => parameter === 'nodes')?.values.map(Number) ?? [
    base.cluster.nodes,
  ];
  return varied.reduce((sum, nodes) => sum + nodes ** 2, 0) / varied.length;
}
