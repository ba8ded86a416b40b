import { count, plural } from '../basics/format';
import { roundTop } from './axis';
import type { Plot } from './plot';

export interface ShownTrial {
  /** The trial's 1-based position in the run. */
  readonly place: number;
  /** The trial's downtime, or null if the trial reached its time limit. */
  readonly downtimeMs: number | null;
  readonly split: boolean;
  readonly clean: boolean;
}

const KINDS = [
  { name: 'trial', shape: 'dot', colour: 'accent', size: 2, opacity: 0.55, clean: true, split: false },
  { name: 'with a split vote', shape: 'triangle', colour: 'warm', clean: true, split: true },
  { name: 'contaminated', shape: 'cross', colour: 'grey', clean: false, split: false },
  { name: 'both', shape: 'cross', colour: 'warm', clean: false, split: true },
] as const;

/** Builds a scatter plot of downtime by trial number, which reveals drift and bursts. */
export function trialsFigure(trials: readonly ShownTrial[]): Plot {
  const longest = Math.max(1, ...trials.map(({ downtimeMs }) => downtimeMs ?? 0));
  const capped = trials.some(({ downtimeMs }) => downtimeMs === null);
  const top = roundTop(longest * (capped ? 1.15 : 1.03));
  return {
    description: `Downtime of ${plural(trials.length, 'trial')}, in order.`,
    height: 280,
    x: { label: 'trial', min: 0, max: trials.at(-1)?.place ?? 1, tick: count, ticks: 8, whole: true },
    y: { label: 'downtime, ms', min: 0, max: top, tick: count },
    layers: KINDS.map(({ clean, split, ...look }) => ({
      ...look,
      kind: 'dots',
      points: trials
        .filter((trial) => trial.clean === clean && trial.split === split)
        .map(({ place, downtimeMs }) => ({ x: place, y: downtimeMs ?? top })),
    })),
  };
}
