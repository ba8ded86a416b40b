import { computed, type ComputedRef } from 'vue';
import type { RunAgreement } from '../../../shared/predict/agreement';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useSubjectStore } from './subjectStore';
import { useTableStore } from './tableStore';
import { useMaySimulate } from './useLabAnswer';

/** Provides the agreement of Live's run with the model. Its simulation takes seconds, and so follows the table's cells. */
export function useAgreement(): ComputedRef<RunAgreement | null> {
  const lab = useLabStore();
  const measurement = useMeasurementStore();
  const subject = useSubjectStore();
  const table = useTableStore();
  const maySimulate = useMaySimulate();

  const runId = computed(() => {
    const of = subject.result?.of;
    return of !== undefined && 'runId' in of && subject.run !== null ? of.runId : undefined;
  });
  measurement.compareWhenWanted(() =>
    maySimulate.value && lab.running !== null && table.isComplete ? runId.value : undefined,
  );
  return computed(() => measurement.agreementOf(runId.value));
}
