import { columnOf } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import { PAST_CAP_MS } from '../../shared/migrations/trials';
import type { TrialField } from '../../shared/results/trialColumns';
import { toMicroseconds } from './csvLines';
import type { TrialRow } from './trialReader';

/** This file finds times in an imported row that no trial can have, because a spreadsheet has misread them. */

/** The error of a difference of times that were all rounded to whole ms. */
const ROUNDING_MS = 1.5;

/** Pairs of times of which the first cannot exceed the second. */
const ASCENDING = [
  ['crashMs', 'detectedMs'],
  ['detectedMs', 'recoveredMs'],
  ['electedMs', 'recoveredMs'],
  ['downtimeMs', 'observedMs'],
  ['commitP50Ms', 'commitP99Ms'],
] as const satisfies readonly (readonly [TrialField, TrialField])[];

/** @throws LabError `bad-file` if the row's times contradict each other or its time cap */
export function requirePossibleTimes(row: TrialRow): void {
  const problem = pastCap(row) ?? wrongDowntime(row) ?? wrongOrder(row);
  if (problem === null) return;
  throw new LabError(
    'bad-file',
    `Line ${row.line}: ${problem}. A spreadsheet probably took the decimal point for a thousands separator, and read a time such as 215.828 as 215828. Import the original file, or open it with the language set to English and save it again.`,
  );
}

function pastCap({ trial: { outcome, downtimeMs, maxTimerLateMs }, settings }: TrialRow): string | null {
  const cap = settings.get('trial_cap_ms');
  if (cap === undefined || maxTimerLateMs === null || outcome !== 'recovered' || downtimeMs === null)
    return null;
  // A leader that outlasts an outage recovers when the outage ends.
  const longestMs = Math.max(Number(cap), Number(settings.get('outage_ms') ?? 0));
  return downtimeMs > longestMs + maxTimerLateMs + PAST_CAP_MS
    ? `downtime_ms is ${downtimeMs}, but trial_cap_ms ends a trial at ${cap}`
    : null;
}

function wrongDowntime({ trial: { scheduledCrashMs, recoveredMs, downtimeMs } }: TrialRow): string | null {
  if (scheduledCrashMs === null || recoveredMs === null || downtimeMs === null) return null;
  const differenceMs = recoveredMs - scheduledCrashMs;
  return Math.abs(downtimeMs - Math.max(0, differenceMs)) > ROUNDING_MS
    ? `downtime_ms is ${downtimeMs}, but recovered_ms − scheduled_crash_ms is ${toMicroseconds(differenceMs)}`
    : null;
}

function wrongOrder({ trial }: TrialRow): string | null {
  for (const [lower, higher] of ASCENDING) {
    const lowerMs = trial[lower];
    const higherMs = trial[higher];
    if (lowerMs !== null && higherMs !== null && lowerMs > higherMs + ROUNDING_MS)
      return `${columnOf(lower)} is ${lowerMs}, but cannot exceed ${columnOf(higher)}, which is ${higherMs}`;
  }
  return null;
}
