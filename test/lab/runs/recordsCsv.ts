import { WITHOUT_SETTINGS } from '../../../src/lab/runs/settingColumns';
import { TrialWriter } from '../../../src/lab/runs/trialWriter';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';

/** Rows for `recordsHeader`. The trials may be of different runs. */
export function formatTrials(trials: readonly TrialRecord[]): string {
  return trials.map((trial) => new TrialWriter(WITHOUT_SETTINGS).encode([trial]).toString()).join('');
}
