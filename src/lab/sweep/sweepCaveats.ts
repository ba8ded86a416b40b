import { caveatsInWords } from '../../shared/predict/caveatWords';
import { inSentence } from '../../shared/settings/setting';
import { cellInWords, experimentOfCell } from '../../shared/sweep/grid';
import { preferredCells } from '../../shared/sweep/preferredCells';
import type { SweepData } from '../../shared/sweep/sweepData';
import { rateCaveatsIn } from '../predict/forecast';

/** Says where constant latency or shared ticks mislead, for the last recommended cell or else the last cell. */
export function sweepCaveats({ sweep, cells }: SweepData): string[] {
  const { cell = 0 } = preferredCells(sweep, cells).at(-1) ?? cells.at(-1) ?? {};
  const experiment = experimentOfCell(sweep, cell);
  if (experiment === null || sweep.axes.some(({ parameter }) => parameter === 'timerPhase')) return [];
  return caveatsInWords(rateCaveatsIn(experiment), experiment.cluster).map(
    (sentence) => `For ${inSentence(cellInWords(sweep.axes, cell))}: ${inSentence(sentence)}`,
  );
}
