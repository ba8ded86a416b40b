import { asSentence, inSeries, plural } from '../basics/format';
import { METHOD_PATHS, nameResults } from '../results/naming';
import type { Chart, Source } from './plot';

/** With more sources than this, a caption names the settings that vary, and sums the trials. */
const MOST_LISTED = 4;

/** Returns the caption of an exported picture: what it shows, of which cluster, by which engine and in how many trials. */
export function captionOf({ about, sources }: Pick<Chart, 'about' | 'sources'>): string {
  const all = sources();
  const { shared, labels, differing } = nameResults(all, METHOD_PATHS);
  const common = commonEngineOf(all);
  const listed = all.map((source, at) => {
    const method = common === null ? methodsInWords([source]) : plural(source.trials ?? 0, 'trial');
    return [labels[at]?.join(', '), method].filter(Boolean).join(': ');
  });
  const methods =
    differing.length === 0
      ? [methodsInWords(all)]
      : all.length <= MOST_LISTED
        ? [listed.join('; '), common === null ? '' : `all ${common}`]
        : [`varied: ${inSeries(differing)}`, methodsInWords(all)];
  return [about, shared.join(', '), ...methods]
    .filter((words) => words !== '')
    .map(asSentence)
    .join(' ');
}

/** Returns the engine that ran the trials of all sources, or null if it differs or a source has no trials. */
function commonEngineOf(sources: readonly Source[]): string | null {
  const [first = null, ...others] = new Set(
    sources.map(({ experiment, trials }) => (trials === undefined ? null : engineOf(experiment))),
  );
  return others.length === 0 ? first : null;
}

function engineOf({ engine, fast }: Source['experiment']): string {
  if (engine === 'simulation') return 'in simulation';
  return fast === true ? 'on real nodes in fast mode' : 'on real nodes';
}

/** Says by which engines the sources were made: "2,000 trials on real nodes and a prediction". */
function methodsInWords(sources: readonly Source[]): string {
  const trialsOn = new Map<string, number>();
  const others = new Set<string>();
  for (const { experiment, isPredicted, trials } of sources) {
    const engine = engineOf(experiment);
    if (isPredicted === true) others.add('a prediction');
    else if (trials === undefined) others.add(`observed ${engine}`);
    else trialsOn.set(engine, (trialsOn.get(engine) ?? 0) + trials);
  }
  return inSeries([
    ...[...trialsOn].map(([engine, trials]) => `${plural(trials, 'trial')} ${engine}`),
    ...others,
  ]);
}
