import { LabError } from '../../shared/basics/errors';
import { drawnLeaders } from '../../shared/migrations/trials';
import type { TrialTrace } from '../../shared/results/trace';
import { trialRecordSchema } from '../../shared/results/trialColumns';
import type { StoredTrial, TrialRecord } from '../../shared/results/trialRecord';
import { asWritten } from '../runs/trialsCsv';
import { electsLeaders } from '../simulation/chains';
import type { Simulation } from '../simulation/simulateTrials';
import { replayTrial } from './replayTrial';

/** Replays a stored trial of a simulated run. Returns null if this version cannot reproduce its row. */
export function replayStored(simulation: Simulation, written: StoredTrial): TrialTrace | null {
  const { experiment } = simulation;
  try {
    for (const leader of [undefined, ...(electsLeaders(experiment) ? drawnLeaders(experiment) : [])]) {
      const trace = replayTrial(simulation, written.trial, leader);
      if (isAsWritten(trace.record, written)) return trace;
    }
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
  }
  return null;
}

/** The trial fields that a replay must reproduce: all except the run id, which changes when a run is copied. */
const COMPARED_FIELDS = trialRecordSchema.omit({ runId: true }).keyof().options;

/** Whether a replayed trial matches its stored row. Empty fields are ignored. */
function isAsWritten(replayed: TrialRecord, written: StoredTrial): boolean {
  const again = asWritten(replayed);
  return COMPARED_FIELDS.every((field) => written[field] === null || written[field] === again[field]);
}
