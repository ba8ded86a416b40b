import type { RunInfo } from './run';
import { describeSettings, inSentence } from '../../settings/describe';

export interface DifferingSetting {
  readonly name: string;
  /** One for each experiment; null where it is not known, as of an imported run. */
  readonly values: readonly (string | null)[];
}

/** The known settings in which runs differ, with their units. */
export function differingSettings(
  given: readonly Pick<RunInfo, 'experiment' | 'unknownSettings'>[],
): DifferingSetting[] {
  const all = given.map(
    ({ experiment, unknownSettings }) =>
      new Map(describeSettings(experiment, 'all', unknownSettings).map(({ label, value }) => [label, value])),
  );
  return [...new Set(all.flatMap((settings) => [...settings.keys()]))]
    .map((label) => ({
      name: inSentence(label),
      values: all.map((settings) => (settings.has(label) ? (settings.get(label) ?? null) : 'none')),
    }))
    .filter(({ values }) => new Set(values.filter((value) => value !== null)).size > 1);
}
