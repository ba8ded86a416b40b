import { inRoom } from '../../basics/characters';
import { inSeries, plural } from '../../basics/format';
import type { Experiment } from '../../experiment/experiment';
import { SETTINGS } from '../../settings/settings';
import { LONGEST_NAME } from '../labels';
import { nameResults } from '../naming';
import type { RunInfo } from './run';

type Run = Pick<RunInfo, 'name' | 'experiment' | 'unknownSettings'>;

/** Returns a run's name or, if it is unnamed, a title of its settings that fits the name field. */
export function titleOfRun(experiment: Experiment): string {
  if (experiment.name !== experiment.kind) return experiment.name;
  const { shared } = nameResults([{ experiment }], ['engine', 'flush', SETTINGS.observe.path]);
  const whole = shared.join(', ');
  if (whole.length <= LONGEST_NAME) return whole;
  const parts = SETTINGS.kind.isDefault(experiment) ? shared.slice(1) : shared;
  const fitting = parts
    .map((_, at) => [...parts.slice(0, at + 1), ...(at + 1 < parts.length ? ['…'] : [])].join(', '))
    .findLast(({ length }) => length <= LONGEST_NAME);
  return fitting ?? inRoom(whole, LONGEST_NAME);
}

/** Returns the name that the user gave a run, or null if it has a generated title. */
export function givenNameOf({ name, experiment }: Run): string | null {
  // The phrases of an experiment are cached by its identity, which a copy would lose.
  const unnamed = experiment.name === experiment.kind ? experiment : { ...experiment, name: experiment.kind };
  return name === titleOfRun(unnamed) ? null : name;
}

/**
 * Returns distinct labels for compared runs from the settings in which they differ: "150–200 ms", "3 nodes, PreVote". A
 * run that its settings do not distinguish gets a letter, and its name if it has one.
 */
export function comparedLabels(runs: readonly Run[]): string[] {
  const labels = nameResults(runs).labels.map((parts) => parts.join(', '));
  return runs.map((run, at) => {
    const label = labels[at] ?? '';
    if (label !== '' && labels.indexOf(label) === labels.lastIndexOf(label)) return label;
    const letter = String.fromCharCode(65 + at);
    const words = givenNameOf(run) ?? label;
    return words === '' ? `Run ${letter}` : `${letter} ${words}`;
  });
}

/** Returns the name that the user gave a compared run, or null if it has none or its label already has it. */
export function nameBesideLabel(run: Run & { readonly label: string }): string | null {
  const name = givenNameOf(run);
  return name === null || run.label.endsWith(name) ? null : name;
}

/** Returns the title of a comparison: the names of its runs, or their labels, or else what differs, as far as it fits. */
export function titleOfComparison(runs: readonly Run[]): string {
  const { differing } = nameResults(runs);
  const names = runs.flatMap((run) => givenNameOf(run) ?? []);
  const many = plural(runs.length, 'run');
  const titles = [
    new Set(names).size === runs.length && inSeries(names),
    differing.length === 1 && comparedLabels(runs).join(' vs '),
    differing.length > 0 && `${many} that differ in ${inSeries(differing)}`,
  ];
  return (
    titles.filter((title) => title !== false).find(({ length }) => length <= LONGEST_NAME) ??
    `${many} compared`
  );
}
