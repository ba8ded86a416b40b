import { asSentence, inSeries, plural } from '../basics/format';
import { METHOD_PATHS, nameResults } from '../results/naming';
import type { Chart, Source } from './plot';

/** With more sources than this, a caption names the settings that vary, and sums the trials. */
const MOST_LISTED = 4;

/** Returns the caption of an exported picture: what it shows, of which cluster, by which engine and in how many trials. */
export function captionOf({ about, sources }: Pick<Chart, 'about' | 'sources'>): string {
  const all = sources();
  const { shared, labels, differing } = nameResults(all, METHOD_PATHS);
  const listed = all.map((source, at) =>
    [labels[at]?.join(', '), methodsInWords([source])].filter(Boolean).join(': '),
  );
  const methods =
    differing.length === 0
      ? [methodsInWords(all)]
      : all.length <= MOST_LISTED
        ? [listed.join('; ')]
        : [`varied: ${inSeries(differing)}`, methodsInWords(all)];
  return [about, shared.join(', '), ...methods]
    .filter((words) => words !== '')
    .map(asSentence)
    .join(' ');
}

/** Says by which engines the sources were made: "2,000 trials on real nodes and a prediction". */
function methodsInWords(sources: readonly Source[]): string {
  const trialsOn = new Map<string, number>();
  const others = new Set<string>();
  for (const { experiment, isPredicted, trials } of sources) {
    const onNodes = experiment.fast === true ? 'on real nodes in fast mode' : 'on real nodes';
    const engine = experiment.engine === 'simulation' ? 'in simulation' : onNodes;
    if (isPredicted === true) others.add('a prediction');
    else if (trials === undefined) others.add(`observed ${engine}`);
    else trialsOn.set(engine, (trialsOn.get(engine) ?? 0) + trials);
  }
  return inSeries([
    ...[...trialsOn].map(([engine, trials]) => `${plural(trials, 'trial')} ${engine}`),
    ...others,
  ]);
}
