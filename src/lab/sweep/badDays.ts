import type { BadDay } from '../../shared/predict/advice';
import { experimentOfCell } from '../../shared/sweep/grid';
import { preferredCells } from '../../shared/sweep/preferredCells';
import type { SweepData } from '../../shared/sweep/sweepData';
import { forecastOf, sampleForEachOf } from '../predict/forecast';

/** Predicts each recommended range of a sweep on a bad day, by cell. Cells that no prediction covers are left out. */
export function badDaysOf({ sweep, cells }: SweepData): ReadonlyMap<number, BadDay> {
  const preferred = preferredCells(sweep, cells);
  const size = sampleForEachOf(preferred.length);
  return new Map(
    preferred.flatMap(({ cell }) => {
      const experiment = experimentOfCell(sweep, cell);
      const badDay = experiment && forecastOf(experiment, size).badDay;
      return badDay === null ? [] : [[cell, badDay] as const];
    }),
  );
}
