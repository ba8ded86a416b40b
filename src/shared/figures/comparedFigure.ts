import { count, duration, percent, percentTick, plural, rate } from '../basics/format';
import type { ComparedRun } from '../results/runs/comparison';
import { roundTop } from './axis';
import { bandAround, bulkOf, curve, FRACTION_AXIS, timeAxis } from './distribution';
import { runLook } from './look';
import type { Chart, Source } from './plot';
import { rowsFigure } from './rowsFigure';

/** Builds a chart of the downtime CDFs of several runs, each with its 95% confidence band. */
export function comparedFigure(
  runs: readonly (Source &
    Pick<ComparedRun, 'runId' | 'name' | 'label' | 'trials' | 'steps' | 'bandHalfWidth'>)[],
): Chart {
  const x = timeAxis(
    'downtime',
    runs.flatMap(({ steps }) => bulkOf(steps)),
  );
  const lines = runs.map(({ label, steps }, i) => curve(steps, x, { name: label, ...runLook(i) }));
  return {
    title: 'Downtime',
    about: 'cumulative distribution, with 95% bands',
    sources: () => runs,
    description: `Downtime distribution of ${runs.map(({ label, trials }) => `${label} (${plural(trials, 'trial')})`).join(', ')}.`,
    height: 340,
    x,
    y: FRACTION_AXIS,
    layers: [...lines.map((line, i) => bandAround(line, runs[i]?.bandHalfWidth ?? 0)), ...lines],
    isSampled: true,
    data: () => ({
      columns: {
        run: String,
        run_id: String,
        downtime_ms: duration,
        share_at_or_below: percent,
        band_half_width: percent,
      },
      rows: runs.flatMap(({ name, runId, steps, bandHalfWidth }) =>
        steps.map((step) => [name, runId, step.x, step.y, bandHalfWidth]),
      ),
      tested: runs.flatMap((run) => run.steps.map(() => run)),
    }),
  };
}

/** Builds a chart of the split-vote rates of several runs, each with its 95% confidence interval. */
export function splitRatesFigure(
  runs: readonly (Source & Pick<ComparedRun, 'runId' | 'name' | 'label' | 'splitVoteRate'>)[],
): Chart {
  const rates = runs.map(({ splitVoteRate, ...run }) => ({
    ...run,
    ...splitVoteRate,
    ...(splitVoteRate.n === 0 && { low: null, high: null }),
  }));
  const highest = Math.max(0.001, ...rates.map(({ high }) => high ?? 0));
  return {
    title: 'Split votes',
    about: 'with 95% CIs',
    sources: () => runs,
    description: `Split-vote rates: ${runs.map(({ label, splitVoteRate }) => `${label} ${rate(splitVoteRate)}`).join('; ')}.`,
    x: { label: 'split-vote rate', min: 0, max: Math.min(1, roundTop(highest)), tick: percentTick },
    ...rowsFigure(
      rates.map((run, i) => ({
        ...run,
        look: { colour: runLook(i).colour },
      })),
    ),
    data: () => ({
      columns: {
        run: String,
        run_id: String,
        trials: count,
        split: count,
        split_vote_rate: percent,
        low_95: percent,
        high_95: percent,
      },
      rows: rates.map(({ name, runId, n, successes, value, low, high }) => [
        name,
        runId,
        n,
        successes,
        value,
        low,
        high,
      ]),
      tested: runs,
    }),
  };
}
