<script setup lang="ts">
import { computed } from 'vue';
import { linksInWords } from '../../../shared/delays/placesText';
import { SYSTEMS } from '../../../shared/systems';
import { nonDefaultConditions } from '../../../shared/settings/describe';
import { plural } from '../../basics/format';
import AgreementNote from '../measurement/AgreementNote.vue';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { isAsMeasured } from '../../state/measurement/predicted';
import UiTip from '../ui/UiTip.vue';
import { sameSettings } from '../../state/cluster/draft';
import { occasion, predictionRows, predictedWithout, spuriousRow } from './predictionRows';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** What these settings should do, beside what was measured. */
const tuning = useTuningStore();
const measurement = useMeasurementStore();

const inHand = computed(() => ({
  settings: tuning.settings,
  system: tuning.system,
  own: tuning.own,
}));

/** The newest measurement with exactly these settings; failing that, the newest of any. */
const measured = computed(() => {
  const runs = [measurement.current, measurement.before].filter(
    (run) => run !== null && run.done > 0 && run.experiment.kind === 'leader-crash',
  );
  return runs.find((run) => run !== null && isAsMeasured(run, inHand.value)) ?? runs[0] ?? null;
});
const agreement = computed(() => measurement.agreementOf(measured.value?.runId));
const elsewhere = computed(() => {
  const run = measured.value;
  if (run === null || isAsMeasured(run, inHand.value)) return null;
  const { cluster: c, conditions, system } = run.experiment;
  if (system !== tuning.system) {
    return `measured on ${system === undefined ? 'the lab’s own nodes' : SYSTEMS[system].name}`;
  }
  if (sameSettings(c, tuning.settings)) {
    return `measured with ${nonDefaultConditions(conditions, c.nodes).join(', ') || 'all nodes up and alike'}`;
  }
  const nodes = c.nodes === tuning.settings.nodes ? '' : `${plural(c.nodes, 'node')}, `;
  return `measured at ${nodes}${c.electionTimeoutMinMs}–${c.electionTimeoutMaxMs} ms, delay ${linksInWords(c)}`;
});
const without = computed(() => predictedWithout(tuning.own, tuning.settings.nodes));
/** With the measurement's own settings, its prediction is the prediction shown: one number, not two. */
const against = computed(() => (elsewhere.value === null ? (agreement.value?.predicted ?? null) : null));
const rows = computed(() =>
  predictionRows(
    tuning.prediction?.is ?? null,
    measured.value?.summary ?? null,
    against.value,
    measurement.running,
  ),
);
const spurious = computed(() => spuriousRow(tuning.prediction?.is ?? null));
</script>

<template>
  <div class="box">
    <table>
      <thead>
        <tr>
          <th scope="col">{{ occasion(tuning.own, tuning.settings.nodes) }}</th>
          <th scope="col">predicted</th>
          <th scope="col">measured</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.name">
          <UiTip :text="row.about" side="left">
            <th scope="row">{{ row.name }}</th>
          </UiTip>
          <UiTip :text="row.source" side="left">
            <td :class="{ unknown: row.predicted === 'n/a', waiting: tuning.predicting }">
              {{ row.predicted }}
            </td>
          </UiTip>
          <td :class="{ unknown: row.measured === 'n/a', elsewhere: elsewhere !== null }">
            {{ row.measured }} <span v-if="row.beside" class="beside">{{ row.beside }}</span>
          </td>
        </tr>
        <tr>
          <UiTip :text="spurious.about" side="left">
            <th scope="row">{{ spurious.name }}</th>
          </UiTip>
          <UiTip :text="spurious.source" side="left">
            <td
              colspan="2"
              :class="{
                unknown: spurious.predicted === 'n/a',
                waiting: tuning.predicting,
                often: spurious.often,
              }"
            >
              {{ spurious.predicted }}
            </td>
          </UiTip>
        </tr>
      </tbody>
    </table>
    <p v-if="without" class="note">{{ without }}</p>
    <!-- A verdict on other settings has no place beside what is predicted for these. -->
    <p v-if="elsewhere" class="note">{{ elsewhere }}</p>
    <div v-else-if="agreement" class="agreement">
      <AgreementNote :agreement="agreement" brief />
    </div>
  </div>
</template>

<style scoped>
.box {
  padding: 6px 8px 6px 10px;
  border-radius: var(--radius);
  background: var(--inset);
}

table {
  width: 100%;
}

th {
  padding: 0;
  color: var(--text-soft);
  font-weight: 400;
  text-align: left;
  white-space: nowrap;
}

thead th {
  color: var(--text-faint);
  font-size: var(--size-small);
}

thead th + th,
td {
  padding: 0 0 0 8px;
}

td {
  font-weight: 600;
  white-space: nowrap;
}

td.unknown {
  color: var(--text-faint);
  font-weight: 400;
}

td.waiting {
  color: var(--text-soft);
}

td.often {
  color: var(--warn);
}

td.elsewhere {
  color: var(--text-faint);
}

.beside {
  color: var(--text-faint);
  font-weight: 400;
  font-size: var(--size-small);
}

.agreement {
  padding-top: 4px;
}

.note {
  margin-top: 3px;
  color: var(--text-faint);
  font-size: 10.5px;
  text-align: right;
}
</style>
