<script setup lang="ts">
import { computed } from 'vue';
import { useLabStore } from '../../state/cluster/labStore';
import { hasNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import type { Pool } from '../../../shared/pools/pool';
import { timeoutsOf } from '../../../shared/predict/advice';
import { rangeInWords } from '../../basics/format';
import { NO_SPREAD } from '../../../shared/results/spread';
import { experimentOf, sameSetup, testedByPrediction, testedOnLive } from '../../../shared/pools/setup';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { asMeasured, taskInWords } from '../../state/measurement/options';
import { usePinStore } from '../../state/runs/pinStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useAgreement } from '../../state/subject/useAgreement';
import { usePoolRun } from '../../state/subject/usePoolRun';
import { useTableStore } from '../../state/subject/tableStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import DowntimeChart from '../../widgets/charts/DowntimeChart.vue';
import type { Tested } from '../../../shared/settings/columns';
import { share } from '../../basics/share';
import { METHOD_PATHS, nameResults } from '../../../shared/results/naming';
import { givenNameOf } from '../../../shared/results/runs/title';

const lab = useLabStore();
const measurement = useMeasurementStore();
const pins = usePinStore();
const prediction = usePredictionStore();
const subject = useSubjectStore();
const tuning = useTuningStore();
const table = useTableStore();
const agreement = useAgreement();
const rival = usePoolRun(computed(() => table.rival));

const kind = computed(() => measurement.options.kind);
function nameOf(pool: Pool | null): string {
  const { label = rangeInWords(tuning.settings), detail } =
    table.rows.find(({ id }) => id === pool?.id) ?? {};
  if (hasNodeTimeouts(tuning.settings) && table.rows.length === 1) return 'Ranges per node';
  const isAmbiguous = table.rows.filter((row) => row.label === label).length > 1;
  return isAmbiguous && detail ? `${label}, ${detail}` : label;
}
const colourOf = (pool: Pool | null) =>
  table.colourOf(timeoutsOf(pool?.experiment.cluster ?? tuning.settings));
// Separate computeds keep the chart from being rebuilt by frames that change none of its parts.
const name = computed(() => (tuning.faults === null ? nameOf(subject.result) : `With ${tuning.faults}`));
const colour = computed(() => colourOf(subject.result));
const rivalName = computed(() => (tuning.faults === null ? nameOf(table.rival) : 'Without faults'));
const rivalColour = computed(() => (tuning.faults === null ? colourOf(table.rival) : 'grey'));
const rivalSpread = computed(() => rival.run.value?.spread ?? NO_SPREAD);
/** Returns a pool's settings, which stay the same object while the pool gains trials. */
const testedIn = (pool: () => Pool | null) =>
  computed<Tested | undefined>((last) => {
    const { experiment } = pool() ?? {};
    return share(last, experiment && { experiment });
  });
const tested = testedIn(() => subject.result);
const rivalTested = testedIn(() => table.rival);
/** The pinned runs, each labelled with its given name and with the settings in which it differs from the others. */
const pinned = computed(() => {
  const runs = pins.pinned.filter(({ experiment }) => experiment.kind === kind.value);
  const current = tested.value ?? { experiment: { ...experimentOf(tuning.setup), kind: kind.value } };
  const { labels } = nameResults([...runs, current], METHOD_PATHS);
  return runs.map((run, at) => ({
    ...run,
    tested: run,
    label: [givenNameOf(run) ?? `pinned run ${at + 1}`, ...(labels[at] ?? [])].join(', '),
  }));
});
const overlay = computed(() => ({
  name: name.value,
  colour: colour.value,
  rival:
    rivalSpread.value.trials === 0
      ? null
      : {
          name: rivalName.value,
          colour: rivalColour.value,
          spread: rivalSpread.value,
          tested: rivalTested.value,
        },
  prediction: testedByPrediction(tuning.setup),
  pinned: pinned.value,
  // An election in which more than the old leader was missing belongs to a smaller cluster.
  manualMs: subject.manual.flatMap(({ downtimeMs, reachable, cluster: { nodes } }) =>
    reachable >= nodes - 1 ? downtimeMs : [],
  ),
  manualRange: tuning.faults === null ? rangeInWords(tuning.settings) : 'Without faults',
  manual: testedOnLive(tuning.healthy),
}));
const predictedMs = computed(() => prediction.shown.downtimesMs);
/** Placeholder text for an empty downtime chart: why there is no data, or how to start a measurement. */
const invitation = computed(() => {
  const { current, options } = measurement;
  if (subject.result !== null) return subject.absence ?? '';
  if (
    current?.problem &&
    current.done === 0 &&
    sameSetup(tuning.setupOfRun(current.experiment), tuning.setup)
  ) {
    return current.problem;
  }
  const hasChart = predictedMs.value.length > 0 || overlay.value.rival !== null;
  if (hasChart || measurement.running) return '';
  if (tuning.unsurvivable !== null) return 'A crash would leave no leader.';
  if (prediction.whyNoLeader !== null) return 'Without a lasting leader, there is no failover to time.';
  return (
    (lab.running && tuning.unmeasurable) ??
    `Press M to measure ${taskInWords(asMeasured(options, tuning.system), tuning.setup)}.`
  );
});
</script>

<template>
  <DowntimeChart
    :current="subject.run"
    :tested="tested"
    :overlay="overlay"
    :predicted-ms="predictedMs"
    :agreement="agreement"
    :timelines="subject.result?.of ?? null"
    :empty="invitation"
    @unpin="pins.unpin"
  />
</template>
