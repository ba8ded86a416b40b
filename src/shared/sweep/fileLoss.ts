import { percent } from '../basics/format';
import { formatDistribution } from '../delays/distribution';
import { filesWith, lossOf, worstOf, type NamedFile } from '../delays/linkFiles';
import type { Experiment } from '../experiment/experiment';
import { cellExperiments, takesPingLosses } from './grid';
import { sharedDelays } from './pingLosses';
import type { Sweep } from './sweep';

/**
 * This file gives a new experiment or sweep that states no loss the loss of its ping files. The result holds plain
 * numbers, so a stored one never passes through here again.
 */

/** Returns the files that any of these experiments has as its latency or between its sites. */
export function filesOfExperiments(
  experiments: readonly Experiment[],
  files: readonly NamedFile[],
): NamedFile[] {
  return filesWith(files, experiments.flatMap(sharedDelays));
}

/**
 * A link with a file of its own gets that file's loss, unless it states one.
 *
 * @param loss null for the base of a sweep whose cells differ in loss
 */
export function withFileLoss(
  experiment: Experiment,
  files: readonly NamedFile[],
  loss: number | null = lossOf(filesOfExperiments([experiment], files)),
): Experiment {
  const { cluster, conditions } = experiment;
  const links = conditions.links.map((link) => {
    const own = link.delay && worstOf(filesWith(files, [link.delay])).loss;
    return link.loss !== undefined || own === undefined || own === loss ? link : { ...link, loss: own };
  });
  return { ...experiment, cluster: { ...cluster, loss: loss ?? 0 }, conditions: { ...conditions, links } };
}

export function sweepWithFileLoss(sweep: Sweep, files: readonly NamedFile[]): Sweep {
  if (lossOf(files) === 0) return sweep;
  const cells = cellExperiments(sweep).flatMap((cell) => cell ?? []);
  const losses = cells.map((cell) => lossOf(filesOfExperiments([cell], files)));
  const [least, most] = [Math.min(...losses), Math.max(...losses)];
  if (least === most) return { ...sweep, base: withFileLoss(sweep.base, files, most) };
  const pingLosses = filesOfExperiments(cells, files)
    .map((file) => ({ samples: formatDistribution(file.delay), loss: lossOf([file]) }))
    .filter(({ loss }) => loss > 0);
  return { ...sweep, base: withFileLoss(sweep.base, files, null), pingLosses };
}

/** Formats the loss that each cell takes from its own ping files, by cell number. Empty if the cells take none. */
export function cellLossesInWords(sweep: Sweep): string[] {
  return takesPingLosses(sweep) ? cellExperiments(sweep).map((cell) => percent(cell?.cluster.loss ?? 0)) : [];
}
