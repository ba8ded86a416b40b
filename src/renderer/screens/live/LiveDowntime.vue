<script setup lang="ts">
import { computed } from 'vue';
import { useLabStore } from '../../state/cluster/labStore';
import { hasNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import type { Pool } from '../../../shared/pools/pool';
import { rowName } from '../../../shared/pools/rangeRows';
import { timeoutsOf } from '../../../shared/predict/timeouts';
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
import type { TableRow } from '../../state/subject/tableRows';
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

/** More outlines than this would hide each other. */
const MOST_RIVALS = 5;

const kind = computed(() => measurement.options.kind);
function nameOf(row: TableRow | undefined): string {
  if (hasNodeTimeouts(tuning.settings) && table.rows.length === 1) return 'Ranges per node';
  if (row === undefined) return rangeInWords(tuning.settings);
  const isAmbiguous = table.rows.filter((other) => rowName(other) === rowName(row)).length > 1;
  return isAmbiguous && row.detail ? `${rowName(row)}, ${row.detail}` : rowName(row);
}
/** Returns a pool's settings, which stay the same object while the pool gains trials. */
const testedIn = (pool: () => Pool | null) =>
  computed<Tested | undefined>((last) => {
    const { experiment } = pool() ?? {};
    return share(last, experiment && { experiment });
  });
// Separate computeds keep the chart from being rebuilt by frames that change none of its parts.
const name = computed(() => {
  if (tuning.faults !== null) return `With ${tuning.faults}`;
  const id = subject.result?.id;
  return nameOf(table.rows.find((row) => (id === undefined ? row.isCurrent : row.id === id)));
});
const colour = computed(() => table.colourAt(timeoutsOf(tuning.settings)));
const tested = testedIn(() => subject.result);

/** The table's other measured rows. Beside trials with faults, only the same design without them. */
const otherRows = computed(() =>
  table.ranked.filter(({ id, measured, isCurrent }) =>
    tuning.faults === null ? measured !== null && isCurrent !== true : id === subject.healthy?.id,
  ),
);
const rivals = Array.from({ length: MOST_RIVALS }, (_, at) => {
  const pool = computed(() => otherRows.value[at]?.measured ?? null);
  const { run } = usePoolRun(pool);
  const spread = computed(() => run.value?.spread ?? NO_SPREAD);
  const ownName = computed(() => (tuning.faults === null ? nameOf(otherRows.value[at]) : 'Without faults'));
  const ownColour = computed(() => (tuning.faults === null && otherRows.value[at]?.colour) || 'grey');
  const ownTested = testedIn(() => pool.value);
  return computed(() =>
    spread.value.trials === 0
      ? []
      : [{ name: ownName.value, colour: ownColour.value, spread: spread.value, tested: ownTested.value }],
  );
});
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
  rivals: rivals.flatMap(({ value }) => value),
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
  const hasChart = predictedMs.value.length > 0 || overlay.value.rivals.length > 0;
  if (hasChart || measurement.running) return '';
  if (tuning.unsurvivable !== null)
    return tuning.stuck === null
      ? 'A crash would leave no leader.'
      : 'While nothing commits, there is no failover to time.';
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
