<script setup lang="ts">
import { computed } from 'vue';
import { useLabStore } from '../../state/cluster/labStore';
import { rangeInWords } from '../../basics/format';
import { NO_SPREAD } from '../../../shared/results/spread';
import { sameSetup, setupOf } from '../../../shared/pools/setup';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { asMeasured, taskInWords } from '../../state/measurement/options';
import { usePinStore } from '../../state/runs/pinStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { usePoolRun } from '../../state/subject/usePoolRun';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import DowntimeChart from '../../widgets/charts/DowntimeChart.vue';

const lab = useLabStore();
const measurement = useMeasurementStore();
const pins = usePinStore();
const prediction = usePredictionStore();
const subject = useSubjectStore();
const tuning = useTuningStore();
const verdicts = useVerdictStore();
const rival = usePoolRun(computed(() => verdicts.rivalPool));

const kind = computed(() => measurement.options.kind);
function nameOf(id: string | undefined): string {
  const { label = rangeInWords(tuning.settings), detail } = verdicts.rows.find((row) => row.id === id) ?? {};
  const isAmbiguous = verdicts.rows.filter((row) => row.label === label).length > 1;
  return isAmbiguous && detail ? `${label}, ${detail}` : label;
}
// Separate computeds keep the chart from being rebuilt by frames that change none of its parts.
const name = computed(() => nameOf(subject.result?.id));
const rivalName = computed(() => nameOf(verdicts.rivalPool?.id));
const rivalSpread = computed(() => rival.run.value?.spread ?? NO_SPREAD);
const overlay = computed(() => ({
  name: name.value,
  rival: rivalSpread.value.trials === 0 ? null : { name: rivalName.value, spread: rivalSpread.value },
  pinned: pins.pinned.filter(({ experiment }) => experiment.kind === kind.value),
  manualMs: subject.manual.map(({ downtimeMs }) => downtimeMs),
}));
const predictedMs = computed(() => prediction.shown.downtimesMs);
/** Placeholder text for an empty downtime chart: why there is no data, or how to start a measurement. */
const invitation = computed(() => {
  const { current, options } = measurement;
  if (subject.result !== null) return subject.absence ?? '';
  if (current?.problem && current.done === 0 && sameSetup(setupOf(current.experiment), tuning.setup)) {
    return current.problem;
  }
  const hasChart = predictedMs.value.length > 0 || overlay.value.rival !== null;
  if (hasChart || measurement.running) return '';
  if (tuning.unsurvivable !== null) return 'A further crash would leave no leader.';
  return (
    (lab.running && tuning.unmeasurable) ??
    `Press M to measure ${taskInWords(asMeasured(options, tuning.system))}.`
  );
});
</script>

<template>
  <DowntimeChart
    :current="subject.run"
    :overlay="overlay"
    :predicted-ms="predictedMs"
    :agreement="prediction.agreement"
    :timelines="subject.result?.of ?? null"
    :empty="invitation"
    @unpin="pins.unpin"
  />
</template>
