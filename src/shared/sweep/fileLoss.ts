import { LabError } from '../basics/errors';
import { percent } from '../basics/format';
import { filesOfLinks, filesWith, lossOf, worstOf, type NamedFile } from '../delays/linkFiles';
import type { Experiment } from '../experiment/experiment';
import { cellExperiments } from './grid';
import type { Sweep } from './sweep';

/**
 * This file gives a new experiment or sweep that states no loss the loss of its ping files. The result holds a plain
 * number, so a stored one never passes through here again.
 */

function filesOfCluster({ cluster, environment }: Experiment, files: readonly NamedFile[]): NamedFile[] {
  return [...filesOfLinks(files, cluster), ...filesWith(files, [environment.ownLatency])];
}

/** Returns the files that any of these experiments has as its latency or between its sites. */
export function filesOfExperiments(
  experiments: readonly Experiment[],
  files: readonly NamedFile[],
): NamedFile[] {
  return files.filter((file) => experiments.some((one) => filesOfCluster(one, [file]).length > 0));
}

/** A link with a file of its own gets that file's loss, unless it states one. */
export function withFileLoss(
  experiment: Experiment,
  files: readonly NamedFile[],
  loss = lossOf(filesOfCluster(experiment, files)),
): Experiment {
  const { cluster, conditions } = experiment;
  const links = conditions.links.map((link) => {
    const own = link.delay && worstOf(filesWith(files, [link.delay])).loss;
    return link.loss !== undefined || own === undefined || own === loss ? link : { ...link, loss: own };
  });
  return { ...experiment, cluster: { ...cluster, loss }, conditions: { ...conditions, links } };
}

/** @throws LabError `bad-argument` if the cells' files differ in loss, because a value of an axis holds only delays */
export function sweepWithFileLoss(sweep: Sweep, files: readonly NamedFile[]): Sweep {
  if (lossOf(files) === 0) return sweep;
  const cells = cellExperiments(sweep).flatMap((cell) => cell ?? []);
  const losses = cells.map((cell) => lossOf(filesOfCluster(cell, files)));
  const [least, most] = [Math.min(...losses), Math.max(...losses)];
  if (least === most) return { ...sweep, base: withFileLoss(sweep.base, files, most) };
  const each = filesOfExperiments(cells, files).map((file) => `${file.name}: ${percent(lossOf([file]))}`);
  throw new LabError(
    'bad-argument',
    `The varied delays differ in loss (${[...new Set(each)].join(', ')}), and a sweep cannot pair each with its own. State one for all with --loss, vary loss too (${[...new Set(losses.map(percent))].join(',')}), or run one sweep per file.`,
  );
}
