import { count, plural } from '../basics/format';
import { SearchIndex, type Searchable } from '../basics/search';
import { KIND_WORDS } from '../experiment/experimentKinds';
import { labelTexts } from '../results/labels';
import { renamedPart } from '../results/resultId';
import { flagOf, SETTINGS } from '../settings/settings';
import type { SweepInfo } from './sweepData';
import { sweepAssumptions } from './baseFacts';
import { kindsOf } from './grid';
import { axisLook } from './readings';

/** Prepares a search of sweeps by every label that the window or `raft-lab sweeps` shows, and by their kind. */
export function sweepIndex(sweeps: readonly SweepInfo[]): SearchIndex<SweepInfo> {
  return SearchIndex.of(sweeps, textsOf);
}

function textsOf(info: SweepInfo): Searchable {
  const { sweepId, sweep, damage } = info;
  const { labels, notes } = labelTexts(info);
  const kinds = kindsOf(sweep).flatMap((kind) => [kind, KIND_WORDS[kind].title]);
  const varied = sweep.axes.flatMap((axis) => [
    flagOf(axis.parameter),
    SETTINGS[axis.parameter].label,
    axisInWords(axis),
  ]);
  const state = [progressInWords(info), ...(damage === null ? [] : ['damaged'])];
  return {
    labels: [...labels, sweepId, renamedPart(sweepId), sweep.base.engine, ...kinds, ...varied, ...state],
    // "latency" asks for the sweeps that vary it. A sweep without axes has lost its definition.
    defaults: sweep.axes.length === 0 ? [] : sweepAssumptions(sweep),
    notes,
  };
}

/** Formats what a sweep varies, with the numbers of values: "Latency (3) × Loss (2)". */
export function axesInWords({ sweep }: SweepInfo): string {
  return sweep.axes.map(axisInWords).join(' × ');
}

function axisInWords(axis: SweepInfo['sweep']['axes'][number]): string {
  return `${axisLook(axis).label} (${axis.values.length})`;
}

/** Formats a stopped sweep's progress, such as "complete" or "3 of 6 cells done, 1 failed". */
export function progressInWords({
  complete,
  cells,
  cellsDone,
  cellsFailed,
}: Pick<SweepInfo, 'complete' | 'cells' | 'cellsDone' | 'cellsFailed'>): string {
  const progress = complete ? 'complete' : `${count(cellsDone)} of ${plural(cells, 'cell')} done`;
  return cellsFailed === 0 ? progress : `${progress}, ${count(cellsFailed)} failed`;
}
