import { unknownSettingsInWords } from '../../settings/describe';
import { SETTINGS } from '../../settings/settings';
import { plannedTrials } from '../stopRule';
import { hasUnknownSettings, type RunInfo } from './run';

/** This file describes what a run's settings lack if they were imported or rebuilt from a CSV. */

type Run = Pick<RunInfo, 'unknownSettings' | 'thinned'>;

const THINNED =
  'The measured delays in the settings are approximate: the CSV has a thinned copy of their samples. The trials are exact.';

/** Returns sentences on the settings that are unknown or approximate in any of the runs, or null if there are none. */
export function inexactSettingsInWords(runs: readonly Run[]): string | null {
  const unknown = new Set(runs.flatMap(({ unknownSettings = [] }) => unknownSettings));
  const sentences = [
    unknownSettingsInWords([...unknown]),
    runs.some(({ thinned }) => thinned) ? THINNED : null,
  ];
  return sentences.filter((sentence) => sentence !== null).join(' ') || null;
}

/** Whether the delays between a run's nodes are unknown, within a site or between sites. */
export function hasUnknownLinks({ unknownSettings = [] }: Run): boolean {
  return [SETTINGS.latency, SETTINGS.places].some(({ path }) => unknownSettings.includes(path));
}

/** Returns the trials planned for a run. Null if it had no fixed length, or if its CSV lacks the experiment. */
export function knownPlannedTrials(run: Run & Pick<RunInfo, 'experiment'>): number | null {
  return hasUnknownSettings(run) ? null : plannedTrials(run.experiment);
}
