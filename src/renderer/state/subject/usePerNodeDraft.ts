import { computed, shallowRef, watch, type Ref } from 'vue';
import { hasNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { asExperimentFields } from '../../../shared/experiment/liveSettings';
import { PREDICTED_ELECTIONS, type PreferRequest } from '../../../shared/predict/prediction';
import { whoWins } from '../../../shared/results/whoWins';
import { duration } from '../../basics/format';
import { startable } from '../cluster/draft';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useMaySimulate } from './useLabAnswer';
import { useLabCache } from './useLabCache';

/** Holds the ranges per node while their dialog is open: those that the lab chooses, and what it predicts for them. */
export function usePerNodeDraft(isOpen: Ref<boolean>) {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const maySimulate = useMaySimulate();
  const asking = { keyOf: (question: unknown) => JSON.stringify(question), mayAsk: () => maySimulate.value };

  const draft = shallowRef(startable(tuning.entered));
  /** The preference for which the lab is still to choose ranges, or null. */
  const wanted = shallowRef<PreferRequest | null>(null);
  watch(isOpen, () => {
    draft.value = startable(tuning.entered);
    wanted.value = null;
  });

  const choices = useLabCache({
    ...asking,
    wanted: () => (wanted.value === null ? [] : [wanted.value]),
    ask: (request: PreferRequest) => lab.lab().prefer(request),
  });
  const refusal = computed(() => wanted.value && choices.refusalOf(wanted.value));
  watch(
    () => wanted.value && choices.answerTo(wanted.value),
    (chosen) => {
      if (!chosen) return;
      draft.value = chosen;
      wanted.value = null;
    },
  );

  const predictions = useLabCache({
    ...asking,
    wanted: () => (isOpen.value && hasNodeTimeouts(draft.value) ? [draft.value] : []),
    ask: (settings: ClusterSettings) =>
      lab.lab().predict({ settings, elections: PREDICTED_ELECTIONS, seed: 1 }),
  });
  /** The predicted share of the preferred nodes with its price, or else what the dialog is waiting for. */
  const outlook = computed((): string => {
    if (wanted.value !== null)
      return (
        refusal.value ??
        (measurement.running ? 'Ranges are chosen when the measurement ends.' : 'Choosing ranges…')
      );
    const summary = predictions.answerTo(draft.value)?.simulated?.summary;
    const subject = { kind: 'leader-crash', ...asExperimentFields(draft.value) } as const;
    const share = summary && whoWins(subject, summary, { isPredicted: true, idOf: tuning.idOf })?.preference;
    if (!share) return '';
    const { p99 } = summary.downtimeMs;
    return p99 === null ? `${share}.` : `${share}. The p99 downtime is ${duration(p99)}.`;
  });

  return {
    draft,
    wanted,
    isChoosing: computed(() => wanted.value !== null && refusal.value === null),
    outlook,
  };
}
