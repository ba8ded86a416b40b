<script setup lang="ts">
import { computed } from 'vue';
import { KIND_TRAITS, KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import AgreementNote from '../measurement/AgreementNote.vue';
import UiTip from '../ui/UiTip.vue';
import { occasion, predictionRows, spuriousRow } from './predictionRows';

/** What these settings should do, beside what was measured with them. */
const tuning = useTuningStore();
const subject = useSubjectStore();
const prediction = usePredictionStore();

const kind = computed(() => subject.result?.experiment.kind ?? 'leader-crash');
const heading = computed(() =>
  kind.value === 'leader-crash'
    ? occasion(subject.result?.experiment.conditions ?? tuning.healthy.own, tuning.settings.nodes)
    : KIND_WORDS[kind.value].title,
);
const summary = computed(() => (KIND_TRAITS[kind.value].elects ? (subject.result?.summary ?? null) : null));
const rows = computed(() => predictionRows(prediction.shown, summary.value));
const spurious = computed(() => spuriousRow(prediction.spurious));
</script>

<template>
  <div class="box">
    <table aria-label="Predicted and measured">
      <thead>
        <tr>
          <th scope="col">{{ heading }}</th>
          <th scope="col">predicted</th>
          <th scope="col">measured</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.name" :class="{ minor: row.minor }">
          <UiTip :text="row.about" side="left">
            <th scope="row">{{ row.name }}</th>
          </UiTip>
          <UiTip :text="prediction.shown.source" side="left">
            <td :class="{ unknown: row.predicted === 'n/a', waiting: prediction.lagging }">
              {{ row.predicted }}
            </td>
          </UiTip>
          <td :class="{ unknown: row.measured === 'n/a' }">
            {{ row.measured }}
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
                waiting: prediction.lagging,
                often: spurious.often,
              }"
            >
              {{ spurious.predicted }}
            </td>
          </UiTip>
        </tr>
        <tr v-if="spurious.predicted !== 'n/a'" class="minor">
          <th scope="row">stalls</th>
          <td colspan="2">{{ spurious.stalls }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="prediction.shown.whyNone" class="note">{{ prediction.shown.whyNone }}</p>
    <div v-if="prediction.agreement" class="agreement">
      <AgreementNote :agreement="prediction.agreement" />
    </div>
  </div>
</template>

<style scoped>
.box {
  margin: 2px 0 6px;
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
  padding: 0 0 0 6px;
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

.minor th,
.minor td {
  line-height: 1.15;
  color: var(--text-faint);
  font-weight: 400;
  font-size: 10.5px;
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
