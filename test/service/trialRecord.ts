import type { TrialRecord } from '../../src/shared/results/trialRecord';
import { trialWith } from '../lab/trial/trials';

/** A trial as any other, with its number. */
export function trialRecord(trial: number): TrialRecord {
  return trialWith({
    runId: 'run-1',
    trial,
    latency: '15',
    crashMs: 1000.2,
    electedMs: 1195,
    recoveredMs: 1210,
    downtimeMs: 210,
    maxTimerLateMs: 0.01,
  });
}
