import { count, plural } from '../basics/format';
import { withAllWords } from '../basics/search';
import { KIND_WORDS } from '../experiment/experimentKinds';
import { labelWords } from '../results/labels';
import { flagOf, SETTINGS } from '../settings/settings';
import type { SweepInfo } from './sweepData';
import { kindsOf } from './grid';

/** Returns the sweeps that match every query word in their name, tags, note, id, kind, engine or varied settings. */
export function searchSweeps(sweeps: readonly SweepInfo[], query: string): SweepInfo[] {
  return withAllWords(sweeps, query, textsOf);
}

function textsOf(info: SweepInfo): string[] {
  const { sweepId, sweep } = info;
  const kinds = kindsOf(sweep).flatMap((kind) => [kind, KIND_WORDS[kind].title]);
  const varied = sweep.axes.flatMap(({ parameter }) => [flagOf(parameter), SETTINGS[parameter].label]);
  return [...labelWords(info), sweepId, sweep.base.engine, ...kinds, ...varied];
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
