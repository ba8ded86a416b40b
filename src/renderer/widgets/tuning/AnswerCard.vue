<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { KIND_TRAITS, KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { jitterInShort } from '../../../shared/predict/caveatWords';
import { unfinishedInWords } from '../../../shared/results/runStatistics';
import { TARGET_LIMITS } from '../../../shared/results/target';
import { nodesDiffer } from '../../../shared/results/wins';
import { violationInWords } from '../../../shared/safety/safetyReport';
import {
  capitalised,
  clusterInWords,
  count,
  duration,
  interval,
  plural,
  rangeInWords,
} from '../../basics/format';
import { useActions } from '../../actions/useActions';
import { experimentOf, NO_FAULTS, sameSetup, setupOf } from '../../../shared/pools/setup';
import { whyNoSurvival } from '../../state/measurement/options';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore } from '../../state/subject/answerStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTableStore } from '../../state/subject/tableStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import ActionButton from '../ui/ActionButton.vue';
import NumberField from '../ui/NumberField.vue';
import UiTip from '../ui/UiTip.vue';
import {
  answerWarnings,
  assumedInWords,
  interruptionInWords,
  isMachineNotable,
  machineInWords,
} from './answerWords';
import PredictionTable from './PredictionTable.vue';
import SubjectLine from './SubjectLine.vue';
import TargetVerdict from './TargetVerdict.vue';
import WhoWins from './WhoWins.vue';

const tuning = useTuningStore();
const measurement = useMeasurementStore();
const subject = useSubjectStore();
const prediction = usePredictionStore();
const answers = useAnswerStore();
const table = useTableStore();
const actions = useActions();

/** The value from which the arrow keys step an empty Target field, %. */
const FIRST_PERCENT = 1;

function setTarget(percent: number | null): void {
  measurement.target = percent === null ? null : Number((percent / 100).toPrecision(12));
}

const answer = computed(() => answers.answer);
const jitter = computed(() =>
  jitterInShort(table.rows.find(({ isCurrent }) => isCurrent)?.forecast?.caveats ?? {}),
);
/** Whether the cluster has neither faults nor unequal nodes, so that its name can make room for other lines. */
const isPlain = computed(() => tuning.faults === null && !nodesDiffer(experimentOf(tuning.setup)));
const isMeasured = computed(() => answer.value !== null && answer.value.source !== 'predicted');
const tooSmall = computed(() =>
  KIND_TRAITS[measurement.options.kind].struck ? whyNoSurvival(tuning.settings.nodes, NO_FAULTS) : null,
);
const showsSplitVote = computed(
  () =>
    !measurement.running &&
    subject.result === subject.healthy &&
    actions.splitVoteTimeline.blocked() === null,
);
const trial = computed(() => KIND_WORDS[measurement.options.kind].trial);
const sample = computed(() => {
  const { successes = 0, n = 0 } = answer.value?.splitVotes ?? {};
  if (isMeasured.value) return `${count(successes)} of ${plural(n, ...trial.value)}`;
  return n === 0 ? 'by formula' : `${count(n)} simulated`;
});
const parts = computed(() => machineInWords(isMeasured.value ? prediction.healthy : null, answers.added));
const arePartsNotable = computed(
  () => !measurement.running && isMachineNotable(answer.value?.splitVotes.value ?? null, answers.added),
);
const assumed = computed(() => assumedInWords(isMeasured.value ? subject.healthy : null, tuning.healthy));
/** The trials on screen, or a run of these settings that ended before its first trial. */
const stopped = computed(
  () =>
    subject.healthy ??
    measurement.runs.find(
      ({ experiment, state }) => state !== 'failed' && sameSetup(setupOf(experiment), tuning.healthy),
    ),
);
const violation = computed(() =>
  measurement.runs
    .filter(({ experiment }) => sameSetup({ ...setupOf(experiment), own: NO_FAULTS }, tuning.healthy))
    .map(({ summary }) => violationInWords(summary.safety))
    .find((words) => words !== null),
);
const interruption = computed(() => (measurement.running ? '' : interruptionInWords(stopped.value?.summary)));
const warnings = computed(() =>
  answerWarnings(measurement.running ? null : subject.healthy, prediction.spurious),
);
</script>

<template>
  <section class="card answer" tabindex="0" aria-label="Split-vote rate">
    <p v-if="violation" class="violation selectable" role="alert">{{ violation }}</p>
    <header>
      <UiTip
        text="A split vote is an election in which no candidate gets a majority, so the cluster must wait for another timeout."
        side="right"
      >
        <h2>Split votes at {{ rangeInWords(tuning.settings) }}</h2>
      </UiTip>
      <span v-if="answer && !tooSmall" class="source" :class="{ measured: isMeasured }">{{
        capitalised(answer.source)
      }}</span>
    </header>
    <p v-if="tooSmall" class="none warn" role="status">{{ tooSmall }}</p>
    <template v-else>
      <template v-if="answer">
        <p
          class="figure selectable"
          :class="{ waiting: !isMeasured && prediction.lagging, long: answer.rate.length > 6 }"
        >
          <strong>{{ answer.rate }}</strong>
          <span class="soft">
            <span v-if="answer.splitVotes.n > 0">95% CI {{ interval(answer.splitVotes) }}</span>
            <span>{{ sample }}</span>
          </span>
        </p>
        <UiTip
          v-if="jitter"
          text="A constant latency is the best case: the first candidate’s request then reaches every voter first. Enter a jitter beside the latency."
          side="right"
        >
          <p class="warn small">{{ jitter }}</p>
        </UiTip>
        <p v-if="answer.p50Ms !== null" class="downtime selectable">
          Downtime <strong>{{ duration(answer.p50Ms) }}</strong> median<template v-if="answer.p99Ms !== null"
            >, <strong>{{ duration(answer.p99Ms) }}</strong> at p99</template
          >
        </p>
      </template>
      <p v-else class="none soft">
        {{
          prediction.healthy.whyNone ??
          (prediction.lagging ? 'Predicting…' : 'No prediction for these settings.')
        }}
      </p>
      <UiTip
        v-if="interruption"
        :text="unfinishedInWords(stopped?.summary ?? {}) ?? interruption"
        side="right"
      >
        <p class="soft small" role="status">{{ interruption }}</p>
      </UiTip>
      <p v-if="answer" class="faint small">
        <span v-if="!isPlain || jitter === null" :class="{ obvious: isPlain }"
          >{{ clusterInWords(tuning.lettered) }} · </span
        >{{ assumed }}
      </p>
      <p v-if="answer && arePartsNotable" class="soft small">{{ parts }}</p>
      <TargetVerdict />
    </template>
    <p v-for="warning in warnings" :key="warning" class="warning-line small" role="status">
      <TriangleAlert :size="13" aria-hidden="true" />{{ warning }}
    </p>
    <WhoWins v-if="answer && !tooSmall" />
    <div v-if="!tooSmall" class="last">
      <ActionButton v-if="showsSplitVote" :action="actions.splitVoteTimeline" look="quiet" small />
    </div>
    <details v-if="!tooSmall" class="fold">
      <summary>Details and target</summary>
      <div class="target">
        <NumberField
          :model-value="measurement.target === null ? FIRST_PERCENT : 100 * measurement.target"
          label="Target"
          unit="%"
          optional="none"
          :empty="measurement.target === null"
          :min="100 * TARGET_LIMITS.min"
          :max="100 * TARGET_LIMITS.max"
          :step="0.5"
          :disabled="measurement.running"
          tip="An optional limit on the split-vote rate. The range is then widened until half of this rate is predicted, which costs downtime. A verdict is wrong in at most 5% of measurements."
          @enter="setTarget"
        />
      </div>
      <SubjectLine />
      <p v-if="!arePartsNotable" class="soft small">{{ parts }}</p>
      <PredictionTable />
    </details>
  </section>
</template>

<style scoped>
.answer {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  gap: clamp(0px, 1.25vh - 7px, 7px);
  padding: clamp(7px, 1.2vh, 14px) 12px 2px;
  overflow: hidden auto;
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
  align-items: center;
  gap: 0 10px;
}

.figure strong {
  font-size: clamp(30px, min(5.4vh, 3.1vw), 60px);
  font-weight: 680;
  letter-spacing: -0.03em;
  line-height: 1.1;
}

.figure > span {
  display: grid;
  font-size: calc(var(--size-body) - 1px);
  line-height: 1.3;
}

.figure.long strong {
  font-size: 26px;
}

.waiting strong {
  color: var(--text-soft);
}

.downtime strong {
  font-weight: 650;
}

.last {
  height: 0;
  margin-right: -8px;
  text-align: right;
}

.last :deep(.button) {
  position: relative;
  color: var(--accent);
}

.target {
  display: grid;
  grid-template-columns: auto 68px 1fr;
  align-items: center;
  gap: 8px;
  margin: 4px 0;
}

.none {
  min-height: 64px;
  padding: 6px 0;
  font-size: 14px;
}

.violation {
  color: var(--bad);
  font-weight: 600;
}

.warn {
  color: var(--warn);
}

/* In a short window, the line that this saves keeps the details in view. */
@media (height < 720px) {
  .obvious {
    display: none;
  }
}
</style>
