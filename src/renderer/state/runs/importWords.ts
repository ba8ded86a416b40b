import { plural } from '../../../shared/basics/format';
import { inexactSettingsInWords } from '../../../shared/results/runs/inexactSettings';
import type { RunInfo } from '../../../shared/results/runs/run';

/** Confirms the import of one file, and says what its settings lack. */
export function importInWords(runs: readonly RunInfo[]): string {
  const [first] = runs;
  const done = `${first !== undefined && runs.length === 1 ? first.name : plural(runs.length, 'run')} imported`;
  const inexact = inexactSettingsInWords(runs);
  return inexact === null ? done : `${done}. ${inexact}`;
}
