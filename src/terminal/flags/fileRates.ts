import { LabError } from '../../shared/basics/errors';
import { same } from '../../shared/basics/same';
import type { NamedFile } from '../../shared/delays/linkFiles';
import type { Experiment } from '../../shared/experiment/experiment';
import {
  checkStallRate,
  loggedStallsPerDay,
  measuredWritesPerSecond,
} from '../../shared/predict/adviceInputs';
import { describeExperiment } from '../../shared/predict/description';
import { SETTINGS } from '../../shared/settings/settings';
import { cellExperiments } from '../../shared/sweep/grid';
import type { Sweep } from '../../shared/sweep/sweep';

/** This file gives an experiment or a sweep the rates in its files of stalls and of write times, unless it states them. */

function stallRate({ environment }: Experiment, files: readonly NamedFile[]): number | undefined {
  const { stall, stallsPerDay } = environment;
  const file = files.find(({ delay }) => same(delay, stall));
  checkStallRate(file, stallsPerDay);
  return stallsPerDay ?? loggedStallsPerDay(file);
}

/** Returns the highest write rate in the experiments' files, unless one of them states a rate or has a higher load. */
function writeRate(experiments: readonly Experiment[], files: readonly NamedFile[]): number | undefined {
  const rates = experiments.flatMap(
    ({ environment }) =>
      measuredWritesPerSecond(files.find(({ delay }) => same(delay, environment.persist))) ?? [],
  );
  if (rates.length === 0) return undefined;
  const highest = Math.max(...rates);
  const applies = experiments.every((experiment) => {
    const { writesPerSecond, assumed } = describeExperiment(experiment);
    const isStated = experiment.environment.writesPerSecond !== undefined;
    return assumed.writesPerSecond || (!isStated && writesPerSecond < highest);
  });
  return applies ? highest : undefined;
}

function withRates(
  experiment: Experiment,
  perDay: number | undefined,
  perSecond: number | undefined,
): Experiment {
  const stalling =
    perDay === undefined ? experiment : SETTINGS.stallsPerDay.apply(String(perDay), experiment);
  return perSecond === undefined ? stalling : SETTINGS.writeRate.apply(String(perSecond), stalling);
}

export function withFileRates(experiment: Experiment, files: readonly NamedFile[]): Experiment {
  return withRates(experiment, stallRate(experiment, files), writeRate([experiment], files));
}

/** @throws LabError `bad-argument` if the logs of the cells have different rates of stalls */
export function sweepWithFileRates(sweep: Sweep, files: readonly NamedFile[]): Sweep {
  if (files.length === 0) return sweep;
  const cells = cellExperiments(sweep).flatMap((cell) => cell ?? []);
  const isVaried = sweep.axes.some(({ parameter }) => parameter === 'stallsPerDay');
  const [perDay, ...others] = new Set(isVaried ? [] : cells.map((cell) => stallRate(cell, files)));
  if (others.length > 0)
    throw new LabError(
      'bad-argument',
      'The varied stalls differ in their rate, but a sweep has only one. Add --stalls-per-day N, or run one sweep per log.',
    );
  return { ...sweep, base: withRates(sweep.base, perDay, writeRate(cells, files)) };
}
