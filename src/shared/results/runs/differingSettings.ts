import type { RunInfo } from './run';
import { describeSettings, inSentence } from '../../settings/describe';

export interface DifferingSetting {
  readonly name: string;
  /** One for each experiment; null where it is not known, as of an imported run. */
  readonly values: readonly (string | null)[];
}

interface Value {
  /** Canonical: see `Description.read`. */
  readonly exact: string;
  readonly words: string;
}

/** Of a setting that does not apply to a run. */
const ABSENT: Value = { exact: 'none', words: 'none' };

type Run = Pick<RunInfo, 'experiment' | 'unknownSettings'>;

/** The known settings in which runs differ, with their units. */
export function differingSettings(runs: readonly Run[]): DifferingSetting[] {
  const all = runs.map(valuesByLabel);
  return [...new Set(all.flatMap((settings) => [...settings.keys()]))].flatMap((label) => {
    const values = all.map((settings) => (settings.has(label) ? (settings.get(label) ?? null) : ABSENT));
    const known = values.filter((value) => value !== null);
    if (distinctOf(known).length < 2) return [];
    return { name: inSentence(label), values: values.map((value) => value && wordsAmong(value, known)) };
  });
}

/** Null for a setting that is not known. */
function valuesByLabel({ experiment, unknownSettings }: Run): Map<string, Value | null> {
  return new Map(
    describeSettings(experiment, 'all', unknownSettings).map(({ label, value, read }) => [
      label,
      value === null ? null : { exact: read(experiment), words: value },
    ]),
  );
}

/** Different values that read alike are numbered: "2 faults at fixed times (variant 1)". */
function wordsAmong({ exact, words }: Value, all: readonly Value[]): string {
  const variants = distinctOf(all.filter((other) => other.words === words));
  return variants.length > 1 ? `${words} (variant ${variants.indexOf(exact) + 1})` : words;
}

function distinctOf(values: readonly Value[]): string[] {
  return [...new Set(values.map(({ exact }) => exact))];
}
