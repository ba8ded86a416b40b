import type { SweepInfo } from '../../../shared/sweep/sweepData';
import { gridSize } from '../../../shared/sweep/grid';
import type { Sweep } from '../../../shared/sweep/sweep';
import { timeLeft } from '../../basics/format';
import type { SweepView } from '../../state/experiments/sweepView';

/** An election with its recovery, ms, where nothing better is known: of real nodes, in fast mode, and of five simulated ones. */
const TYPICAL_TRIAL_MS = { processes: 900, fast: 12, simulation: 0.06 } as const;

/**
 * An estimate of how long the trials take, ms: at the pace of this window's last sweep with that engine, else at a
 * typical one. An election among n servers sends n² messages. Null when it is not known.
 */
export function estimateMs(sweep: Sweep, trials: number, last: SweepView | null): number | null {
  const { engine, fast = false, outageMs, observeMs, cluster } = sweep.base;
  const lastingMs = (outageMs ?? 0) + (observeMs ?? 0);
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

/** The same in words, empty when it is not known. Of cells that end by precision the most trials are counted. */
export function estimateInWords(sweep: Sweep, trials: number, last: SweepView | null): string {
  const ms = estimateMs(sweep, trials, last);
  if (ms === null) return '';
  return `${'trials' in sweep.stop ? 'about' : 'up to about'} ${timeLeft(ms)}`;
}

/** Trials that are left of a sweep that does not run: at the most, where cells end by precision. */
export function trialsLeft({ sweep, trialsDone }: Pick<SweepInfo, 'sweep' | 'trialsDone'>): number {
  const { axes, stop } = sweep;
  const ofCell = 'trials' in stop ? stop.trials : stop.maxTrials;
  return Math.max(0, gridSize(axes) * ofCell - trialsDone);
}

/** Messages of an election, as a measure of work: the square of the number of servers, over all cells. */
function workOf({ base, axes }: Sweep): number {
  const varied = axes.find(({ parameter }) => parameter === 'nodes')?.values.map(Number) ?? [
    base.cluster.nodes,
  ];
  return varied.reduce((sum, nodes) => sum + nodes ** 2, 0) / varied.length;
}
