import { percent } from '../../shared/basics/format';
import { nodeLetter } from '../../shared/basics/ids';
import { filesWith, lossInWords, lossOf, unusedEpisode, type NamedFile } from '../../shared/delays/linkFiles';
import type { Experiment } from '../../shared/experiment/experiment';
import { filesOfExperiments } from '../../shared/sweep/fileLoss';
import { note } from '../io/output';

/** Says which loss these experiments have in place of, or from, their ping files, and names an episode as unused. */
export function notePingFiles(
  files: readonly NamedFile[],
  experiments: readonly Experiment[],
  isPerCell = false,
): void {
  const [first] = experiments;
  if (first === undefined) return;
  const { cluster, conditions } = first;
  const isVaried = experiments.some((one) => one.cluster.loss !== cluster.loss);
  const shared = filesOfExperiments(experiments, files);
  const links = conditions.links.map((link) => ({
    ...link,
    own: filesWith(files, link.delay ? [link.delay] : []),
  }));
  const each = new Set(shared.map((file) => `${percent(lossOf([file]))} in ${file.name}`));
  const sentences = [
    isPerCell && each.size > 0
      ? `Each cell has the highest loss of its own files: ${[...each].join(', ')}.`
      : lossInWords(shared, isVaried ? null : cluster.loss),
    ...links.map(({ from, to, own, loss = isVaried ? null : cluster.loss }) =>
      lossInWords(own, loss, `${nodeLetter(from)}→${nodeLetter(to)}`),
    ),
    unusedEpisode([...shared, ...links.flatMap(({ own }) => own)]),
  ];
  for (const sentence of sentences) if (sentence !== null) note(sentence);
}
