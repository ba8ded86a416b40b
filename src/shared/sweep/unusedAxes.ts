import { asClause } from '../basics/format';
import type { Experiment } from '../experiment/experiment';
import { SETTINGS } from '../settings/settings';
import { quotedLabel, whyUnused, type SettingName } from '../settings/unused';
import { whyNotSetAt } from '../systems/support';
import { cellExperiments } from './grid';
import { labelOf, linesAlong } from './lines';
import type { Sweep } from './sweep';

/** This file finds the axes of a sweep, or single lines along them, whose values change nothing. */

/** Returns the lines along an axis on which its values matter. Only these can have a best value or a trend. */
export function linesWithEffect(sweep: Sweep, along: number): number[][] {
  return linesAlong(sweep.axes, along).filter((line) => whyInert(sweep, along, line, quotedLabel) === null);
}

/** Returns a sentence on an axis whose values matter on none of its lines, or null if they matter on some. */
export function unusedAxisInWords(sweep: Sweep, along: number, name = quotedLabel): string | null {
  const axis = sweep.axes[along];
  const lines = linesAlong(sweep.axes, along);
  const reasons = new Set(lines.map((line) => whyInert(sweep, along, line, name)));
  if (axis === undefined || reasons.has(null)) return null;
  const changes = (valueOf: (experiment: Experiment) => number): boolean =>
    lines.some((line) => new Set(experimentsOn(sweep, line).map(valueOf)).size > 1);
  const derived = [
    changes(({ cluster }) => cluster.heartbeatMs) && 'the heartbeat',
    changes(({ cluster }) => (cluster.leaseReads ? cluster.electionTimeoutMinMs : 0)) && 'the lease',
  ].filter(Boolean);
  const except = derived.length === 0 ? '' : `, except on ${derived.join(' and ')}`;
  return `Varying ${labelOf(axis)} has no effect${except}: ${[...reasons].join(', or ')}.`;
}

function whyInert(sweep: Sweep, along: number, line: readonly number[], name: SettingName): string | null {
  const id = sweep.axes[along]?.parameter;
  if (id === undefined) return null;
  const { path, read } = SETTINGS[id];
  const experiments = experimentsOn(sweep, line);
  const why = whyUnused(id, experiments, name);
  if (why !== null || line.length === 1 || new Set(experiments.map(read)).size > 1) return why;
  return asClause(whyNotSetAt(path, sweep.base.system) ?? 'all its values come to the same');
}

function experimentsOn(sweep: Sweep, line: readonly number[]): Experiment[] {
  const all = cellExperiments(sweep);
  return line.flatMap((cell) => all[cell] ?? []);
}
