import { inSentence } from '../../settings/setting';
import type { RunInfo } from './run';
import { describeSettings } from '../../settings/describe';

export interface DifferingSetting {
  readonly name: string;
  /** The setting's formatted value in each run. Null if it is unknown, as it may be for an imported run. */
  readonly values: readonly (string | null)[];
}

interface Value {
  /** The value in canonical form, for comparison; see `Description.read`. */
  readonly exact: string;
  readonly words: string;
}

const ABSENT: Value = { exact: 'none', words: 'none' };

type Run = Pick<RunInfo, 'experiment' | 'unknownSettings'>;

export function differingSettings(runs: readonly Run[]): DifferingSetting[] {
  const all = runs.map(valuesByLabel);
  return [...new Set(all.flatMap((settings) => [...settings.keys()]))].flatMap((label) => {
    const values = all.map((settings) => (settings.has(label) ? (settings.get(label) ?? null) : ABSENT));
    const known = values.filter((value) => value !== null);
    if (distinctOf(known).length < 2) return [];
    return { name: inSentence(label), values: values.map((value) => value && wordsAmong(value, known)) };
  });
}

/** Returns a run's setting values by label. An unknown value is null. */
function valuesByLabel({ experiment, unknownSettings }: Run): Map<string, Value | null> {
  return new Map(
    describeSettings(experiment, 'all', unknownSettings).map(({ label, value, read }) => [
      label,
      value === null ? null : { exact: read(experiment), words: value },
    ]),
  );
}

/** Returns a value's text, numbered if a different value has the same text: "2 faults at fixed times (variant 1)". */
function wordsAmong({ exact, words }: Value, all: readonly Value[]): string {
  const variants = distinctOf(all.filter((other) => other.words === words));
  return variants.length > 1 ? `${words} (variant ${variants.indexOf(exact) + 1})` : words;
}

function distinctOf(values: readonly Value[]): string[] {
  return [...new Set(values.map(({ exact }) => exact))];
}
