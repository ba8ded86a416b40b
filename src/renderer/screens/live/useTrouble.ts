import { computed } from 'vue';
import { FIRST_SETTINGS } from '../../../shared/cluster/settings';
import type { WantedCluster } from '../../../shared/cluster/wantedCluster';
import { NO_FAULTS, sameButTimeouts, sameSetup } from '../../../shared/pools/setup';
import { duration, plural, rangeInWords } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { useApplying } from '../../state/tuning/useApplying';

/** Provides the trouble that the settings cause the live cluster, and the way back to settings that had a leader. */
export function useTrouble() {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const prediction = usePredictionStore();
  const applying = useApplying();

  /** Null if the cluster has those settings already. */
  const wayBack = computed(() => {
    const wanted: WantedCluster = lab.lastLed ?? FIRST_SETTINGS;
    const { system, ...settings } = wanted;
    const setup = { settings, system, own: NO_FAULTS };
    if (sameSetup(setup, tuning.healthy)) return null;
    const range = rangeInWords(settings);
    const isOtherRange = sameButTimeouts(setup, tuning.healthy) && range !== rangeInWords(tuning.settings);
    const which = lab.lastLed === undefined ? 'the default settings' : 'the last settings that kept a leader';
    return {
      label: isOtherRange ? `Back to ${range}` : 'Restore settings',
      about: `Applies ${which}: ${plural(settings.nodes, 'node')}, ${range}, heartbeat ${duration(settings.heartbeatMs)}.`,
      take: () => applying.apply(wanted),
    };
  });

  /** A few words on the trouble; null if there is none, or if a fault may be its cause. */
  const trouble = computed(() => {
    if (measurement.running) return null;
    if (tuning.strain === 'halted') return 'Halted';
    if (tuning.faults !== null || wayBack.value === null) return null;
    if (tuning.strain === 'hectic') return 'Too fast; timers late';
    return prediction.whyNoLeader === null ? null : 'No lasting leader';
  });

  return { trouble, wayBack };
}
