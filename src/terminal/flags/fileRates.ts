import { LabError } from '../../shared/basics/errors';
import { same } from '../../shared/basics/same';
import type { NamedFile } from '../../shared/delays/linkFiles';
import type { Experiment } from '../../shared/experiment/experiment';
import { loggedStallsPerDay } from '../../shared/predict/adviceInputs';
import { SETTINGS } from '../../shared/settings/settings';
import { cellExperiments } from '../../shared/sweep/grid';
import type { Sweep } from '../../shared/sweep/sweep';

/** This file gives an experiment or a sweep the rate of stalls in its log of stalls, unless it states a rate. */

function rateInLog({ environment }: Experiment, files: readonly NamedFile[]): number | undefined {
  const { stall, stallsPerDay } = environment;
  return stallsPerDay ?? loggedStallsPerDay(files.find(({ delay }) => same(delay, stall)));
}

function withRate(experiment: Experiment, perDay: number | undefined): Experiment {
  return perDay === undefined ? experiment : SETTINGS.stallsPerDay.apply(String(perDay), experiment);
}

export function withLoggedStalls(experiment: Experiment, files: readonly NamedFile[]): Experiment {
  return withRate(experiment, rateInLog(experiment, files));
}

/** @throws LabError `bad-argument` if the logs of the cells have different rates */
export function sweepWithLoggedStalls(sweep: Sweep, files: readonly NamedFile[]): Sweep {
  if (files.length === 0 || sweep.axes.some(({ parameter }) => parameter === 'stallsPerDay')) return sweep;
  const cells = cellExperiments(sweep).flatMap((cell) => cell ?? []);
  const [perDay, ...others] = new Set(cells.map((cell) => rateInLog(cell, files)));
  if (others.length > 0)
    throw new LabError(
      'bad-argument',
      'The varied stalls differ in their rate, but a sweep has only one. Add --stalls-per-day N, or run one sweep per log.',
    );
  return { ...sweep, base: withRate(sweep.base, perDay) };
}
