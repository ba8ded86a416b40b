<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { count, duration, interval, percent, plural, rangeInWords } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore } from '../../state/subject/answerStore';
import { predictedRate } from '../../state/subject/predicted';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import UiTip from '../ui/UiTip.vue';
import { answerWarnings, machineInWords } from './answerWords';
import PredictionTable from './PredictionTable.vue';
import RecommendedRange from './RecommendedRange.vue';

/** The split-vote rate of the chosen range, its cost in downtime, and the range to use. */
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const subject = useSubjectStore();
const prediction = usePredictionStore();
const answers = useAnswerStore();

const answer = computed(() => answers.answer);
const isMeasured = computed(() => answer.value?.source === 'measured');
const trial = computed(() => KIND_WORDS[measurement.options.kind].trial);
const rate = computed(() =>
  isMeasured.value ? percent(answer.value?.splitVotes.value ?? null) : predictedRate(prediction.shown),
);
const source = computed(() => {
  if (!isMeasured.value) return 'Predicted';
  return measurement.running ? 'Measuring' : 'Measured';
});
const sample = computed(() => {
  const { successes = 0, n = 0 } = answer.value?.splitVotes ?? {};
  if (isMeasured.value) return `${count(successes)} of ${plural(n, ...trial.value)}`;
  return n === 0 ? 'by formula' : `${count(n)} simulated`;
});
const parts = computed(() => machineInWords(isMeasured.value ? prediction.shown : null, answers.added));
const warnings = computed(() =>
  answerWarnings(measurement.running ? null : subject.result, prediction.spurious),
);
</script>

<template>
  <section class="card answer" aria-label="Split-vote rate">
    <header>
      <UiTip
        text="A split vote is an election in which no candidate gets a majority, so the cluster must wait for another timeout."
        side="right"
      >
        <h2>Split votes at {{ rangeInWords(tuning.settings) }}</h2>
      </UiTip>
      <span v-if="answer && !tuning.unsurvivable" class="source" :class="answer.source">{{ source }}</span>
    </header>
    <p v-if="tuning.unsurvivable" class="none warn" role="status">{{ tuning.unsurvivable }}</p>
    <template v-else>
      <template v-if="answer">
        <p class="figure selectable" :class="{ waiting: !isMeasured && prediction.lagging }">
          <strong>{{ rate }}</strong>
          <span class="soft">
            <span v-if="answer.splitVotes.n > 0">95% CI {{ interval(answer.splitVotes) }}</span>
            <span>{{ sample }}</span>
          </span>
        </p>
        <p class="downtime selectable">
          Downtime <strong>{{ duration(answer.p50Ms) }}</strong> median<template v-if="answer.p99Ms !== null"
            >, <strong>{{ duration(answer.p99Ms) }}</strong> at p99</template
          >
        </p>
        <p class="parts faint small">{{ parts }}</p>
      </template>
      <p v-else class="none soft">
        {{ prediction.whyNone ?? (prediction.lagging ? 'Predicting…' : 'No prediction for these settings.') }}
      </p>
      <RecommendedRange />
    </template>
    <p v-for="warning in warnings" :key="warning" class="warning small" role="status">
      <TriangleAlert :size="13" aria-hidden="true" />{{ warning }}
    </p>
    <details v-if="!tuning.unsurvivable" class="fold">
      <summary>Compare with the prediction</summary>
      <PredictionTable />
    </details>
  </section>
</template>

<style scoped>
.answer {
  display: grid;
  flex: none;
  grid-template-columns: minmax(0, 1fr);
  gap: 3px;
  padding: 10px 14px 6px;
}

header {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
  min-height: 20px;
}

.source {
  padding: 1px 8px;
  border: 1px dashed var(--control-line);
  border-radius: 10px;
  color: var(--text-soft);
  font-size: var(--size-small);
  font-weight: 560;
}

.source.measured {
  border: 1px solid transparent;
  background: var(--accent-soft);
  color: var(--accent);
}

.figure {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 12px;
}

.figure strong {
  font-size: clamp(36px, 5.6vh, 56px);
  font-weight: 680;
  letter-spacing: -0.03em;
  line-height: 1.1;
}

.figure > span {
  display: grid;
  line-height: 1.3;
}

.waiting strong {
  color: var(--text-soft);
}

.downtime strong {
  font-size: 15px;
  font-weight: 640;
}

.parts {
  min-height: 1lh;
}

.none {
  min-height: 64px;
  padding: 6px 0;
  font-size: 14px;
}

.warn,
.warning {
  color: var(--warn);
}

.warning {
  display: flex;
  gap: 6px;
}

.warning svg {
  flex: none;
  margin-top: 1px;
}
</style>
