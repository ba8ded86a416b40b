import { hasUnknownSettings, type RunInfo } from './run';
import { titleParts } from './title';

/** Maximum number of differing settings in a run's label. A run with more is labelled by its name. */
const MOST_PARTS = 3;

/**
 * Returns distinct labels for compared runs from the settings in which they differ: "150–200 ms", "3 nodes, PreVote". A
 * run that its settings do not distinguish gets a letter and its name.
 */
export function comparedLabels(
  runs: readonly Pick<RunInfo, 'name' | 'experiment' | 'unknownSettings'>[],
): string[] {
  // Omit a heartbeat interval that all runs share: titles include it whenever it is not the usual one.
  const hasOneHeartbeat = new Set(runs.map(({ experiment }) => experiment.cluster.heartbeatMs)).size === 1;
  const all = runs.map(({ experiment }) =>
    [...titleParts(experiment), ...(experiment.engine === 'simulation' ? ['simulated'] : [])].filter(
      (part) => !(hasOneHeartbeat && part.startsWith('heartbeat ')),
    ),
  );
  const differs = (part: string): boolean => !all.every((parts) => parts.includes(part));
  const needsRange = all.some((parts) => !parts.some(differs));
  const isRange = (part: string): boolean => /^[\d.]+–[\d.]+ ms$/.test(part);
  const own = all.map((parts) => parts.filter((part) => differs(part) || (needsRange && isRange(part))));
  const labels = own.map((parts) => parts.join(', '));
  return runs.map((run, i) => {
    const label = labels[i] ?? '';
    const isDistinct = labels.indexOf(label) === labels.lastIndexOf(label);
    const isClear = isDistinct && (own[i]?.length ?? 0) <= MOST_PARTS && !hasUnknownSettings(run);
    return isClear ? label : `${String.fromCharCode(65 + i)} ${run.name}`;
  });
}
