import { columnOf, VERSION_COLUMN } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import { SAME_IN_A_RUN } from '../../shared/results/trialColumns';
import { partName, withJoinedExperiment } from '../../shared/migrations/experimentParts';
import { DEFAULT_CONDITIONS_LABEL, OTHER_SETTINGS_COLUMN } from './settingColumns';
import { plainValue, type TrialRow } from './trialReader';

/** Non-empty values of a run's setting columns by column name, each with the line where it first appears. */
export type SettingFields = ReadonlyMap<string, { readonly text: string; readonly line: number }>;

const SAME_SETTINGS = 'Rows with the same run_id must have the same settings.';

/** Collects the settings in the CSV rows of one run, in any order, and checks that the rows agree. */
export class RowsOfRun {
  readonly first: TrialRow;
  readonly #fields = new Map<string, { text: string; line: number }>();
  readonly #seen = new Set<number>();
  #lastSettings: TrialRow['settings'] | null = null;
  #requestedTrials = 0;

  /** @param first the row with which the others are compared. It must be added like them. */
  constructor(first: TrialRow) {
    this.first = first;
  }

  get fields(): SettingFields {
    return withJoinedExperiment(this.#fields);
  }

  /** Lower bound on the number of trials requested, since the file may lack rows. */
  get requestedTrials(): number {
    return this.#requestedTrials;
  }

  /** Whether a row is the first of another run with the same id, such as a copy that was resumed on its own. */
  isFollowedBy({ trial, settings }: TrialRow): boolean {
    const field = settings.get('experiment');
    const isFirst =
      settings.has(OTHER_SETTINGS_COLUMN) || (field !== undefined && partName(field) === 'experiment');
    return isFirst && this.#seen.has(trial.trial);
  }

  /** @throws LabError `bad-file` if the trial is a duplicate or has other settings */
  add(row: TrialRow): void {
    const { trial } = row.trial;
    this.#requireSameCluster(row);
    if (this.#seen.has(trial))
      throw new LabError('bad-file', `Line ${row.line}, column trial: trial ${trial} already appears above.`);
    this.#seen.add(trial);
    this.#requestedTrials = Math.max(this.#requestedTrials, trial + 1);
    if (row.settings !== this.#lastSettings) this.#addSettings(row);
  }

  #requireSameCluster({ trial, line }: TrialRow): void {
    const first = this.first.trial;
    const other = SAME_IN_A_RUN.find((field) => trial[field] !== first[field]);
    if (other === undefined) return;
    throw new LabError(
      'bad-file',
      `Line ${line}, column ${columnOf(other)}: ${JSON.stringify(trial[other])} differs from ${JSON.stringify(first[other])} in line ${this.first.line}. ${SAME_SETTINGS}`,
    );
  }

  #addSettings({ settings, line }: TrialRow): void {
    this.#lastSettings = settings;
    for (const [column, text] of settings) {
      const name = column === 'experiment' ? partName(text) : column;
      const above = this.#fields.get(name);
      if (above === undefined) this.#fields.set(name, { text, line });
      else if (!agree(column, above.text, text)) {
        throw new LabError(
          'bad-file',
          `Line ${line}, column ${name}: it differs from line ${above.line}. ${SAME_SETTINGS}`,
        );
      }
    }
  }
}

/** Whether two fields can be of one run. Another version may have resumed it, with other words for its conditions. */
function agree(column: string, a: string, b: string): boolean {
  if (column === VERSION_COLUMN) return true;
  if (column === 'conditions') return (a === DEFAULT_CONDITIONS_LABEL) === (b === DEFAULT_CONDITIONS_LABEL);
  return plainValue(a) === plainValue(b);
}
