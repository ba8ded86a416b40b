<script setup lang="ts">
import { computed, ref } from 'vue';
import { hasNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import type { Remark } from '../../../shared/cluster/remarks';
import { KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { jitterInShort } from '../../../shared/predict/caveatWords';
import { violationInWords } from '../../../shared/safety/safetyReport';
import { capitalised, count, duration, interval, percent, plural, rangeInWords } from '../../basics/format';
import { useActions } from '../../actions/useActions';
import { NO_FAULTS, sameSetup } from '../../../shared/pools/setup';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore } from '../../state/subject/answerStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTableStore } from '../../state/subject/tableStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import ActionButton from '../ui/ActionButton.vue';
import EnlargeButton from '../ui/EnlargeButton.vue';
import UiTip from '../ui/UiTip.vue';
import {
  answerWarnings,
  assumedInWords,
  interruptionRemark,
  isMachineNotable,
  machineInWords,
} from './answerWords';
import PredictionTable from './PredictionTable.vue';
import RemarkLine from './RemarkLine.vue';
import SubjectLine from './SubjectLine.vue';
import WhoWins from './WhoWins.vue';

const tuning = useTuningStore();
const measurement = useMeasurementStore();
const subject = useSubjectStore();
const prediction = usePredictionStore();
const answers = useAnswerStore();
const table = useTableStore();
const actions = useActions();

/** The shares of more nodes than this show only in the enlarged card. */
const WINNERS_PER_LINE = 5;

const enlarged = ref(false);
const hasOwnRanges = computed(() => hasNodeTimeouts(tuning.settings));
const range = computed(() =>
  hasOwnRanges.value ? 'with ranges per node' : `at ${rangeInWords(tuning.settings)}`,
);
const answer = computed(() => answers.answer);
/** The warning that replaces the rate if nothing commits, or if a crash would leave no leader. */
const danger = computed(() => tuning.stuck ?? tuning.unsurvivable);
const hasWinners = computed(() => answer.value !== null && !danger.value && !hasOwnRanges.value);
const areWinnersFew = computed(
  () => Boolean(tuning.settings.places) || tuning.settings.nodes <= WINNERS_PER_LINE,
);
const jitter = computed(() => (tuning.faults === null ? jitterInShort(table.caveats) : null));
const isMeasured = computed(() => answer.value !== null && answer.value.source !== 'predicted');
const isLeaderless = computed(() => prediction.whyNoLeader !== null && !isMeasured.value);
const showsSplitVote = computed(() => !measurement.running && actions.splitVoteTimeline.blocked() === null);
const trial = computed(() => KIND_WORDS[measurement.options.kind].trial);
const sample = computed(() => {
  const { successes = 0, n = 0 } = answer.value?.splitVotes ?? {};
  if (isMeasured.value) return `${count(successes)} of ${plural(n, ...trial.value)}`;
  return n === 0 ? 'by formula' : `${count(n)} simulated`;
});
const parts = computed(() => machineInWords(isMeasured.value ? prediction.shown : null, answers.added));
const arePartsNotable = computed(
  () => !measurement.running && isMachineNotable(answer.value?.splitVotes.value ?? null, answers.added),
);
const assumed = computed(() =>
  assumedInWords(isMeasured.value ? subject.result : null, tuning.healthy, enlarged.value),
);
/** The trials on screen, or a run of these settings that ended before its first trial. */
const stopped = computed(
  () =>
    subject.result ??
    measurement.runs.find(
      ({ experiment, state }) => state !== 'failed' && sameSetup(tuning.setupOfRun(experiment), tuning.setup),
    ),
);
const violation = computed(() =>
  measurement.runs
    .filter(({ experiment }) =>
      sameSetup({ ...tuning.setupOfRun(experiment), own: NO_FAULTS }, tuning.healthy),
    )
    .map(({ summary }) => violationInWords(summary.safety))
    .find((words) => words !== null),
);
const remarks = computed((): Remark[] => {
  const all = answerWarnings(
    measurement.running ? null : subject.result,
    prediction.shown,
    prediction.whyNoLeader === null ? prediction.spurious : null,
    Boolean(tuning.settings.stalls),
  );
  if (danger.value !== null || isLeaderless.value) return all;
  const interruption =
    measurement.running || !stopped.value ? null : interruptionRemark(stopped.value.summary);
  if (interruption !== null) all.push(interruption);
  if (answer.value !== null && arePartsNotable.value)
    all.push({ level: 'note', brief: 'This machine may add split votes.', text: parts.value });
  return all;
});
</script>

<template>
  <section class="card answer magnified" :class="{ enlarged }" tabindex="0" aria-label="Split-vote rate">
    <p v-if="violation" class="violation selectable" role="alert">{{ violation }}</p>
    <header>
      <UiTip
        text="A split vote is an election in which no candidate gets a majority, so the cluster must wait for another timeout."
        side="right"
      >
        <h2>
          Split votes {{ range
          }}<template v-if="tuning.faults"
            >, <span class="warning-text">with {{ tuning.faults }}</span></template
          >
        </h2>
      </UiTip>
      <EnlargeButton v-model="enlarged" panel="the split-vote rate" />
    </header>
    <p v-if="danger" class="none warning-text" role="status">{{ danger }}</p>
    <template v-else-if="isLeaderless">
      <p class="figure long"><strong>{{ tuning.unelectable ? 'No leader' : 'Unstable' }}</strong></p>
      <p class="warning-text selectable" role="status">{{ prediction.whyNoLeader }}</p>
      <p class="faint small">Predicted with {{ assumed }}</p>
    </template>
    <template v-else>
      <template v-if="answer">
        <p
          class="figure selectable"
          :class="{ waiting: !isMeasured && prediction.isPending, long: answer.rate.length > 6 }"
        >
          <strong>{{ answer.rate }}</strong>
          <span class="soft small">
            <span class="source" :class="{ measured: isMeasured }">{{ capitalised(answer.source) }}</span>
            <span v-if="answer.splitVotes.n > 0">95% CI {{ interval(answer.splitVotes) }}</span>
            <span>{{ sample }}</span>
          </span>
        </p>
        <UiTip
          v-if="jitter"
          text="A constant latency is the best case: the first candidate’s request then reaches every voter first. Enter a jitter beside the latency."
          side="right"
        >
          <p class="warning-text small">{{ jitter }}</p>
        </UiTip>
        <p v-if="answer.p50Ms !== null" class="downtime selectable">
          Downtime <strong>{{ duration(answer.p50Ms) }}</strong> median<template v-if="answer.p99Ms !== null"
            >, <span v-if="answer.isP99Uncertain">≈{{ duration(answer.p99Ms) }}</span
            ><strong v-else>{{ duration(answer.p99Ms) }}</strong>&nbsp;p99</template
          >
        </p>
        <p v-else-if="!isMeasured && prediction.shown.cappedShare" class="warning-text selectable">
          {{ percent(prediction.shown.cappedShare) }} of simulated crashes elect no leader in time.
        </p>
      </template>
      <p v-else class="none soft">
        {{
          prediction.shown.whyNone ??
          (prediction.isPending ? 'Predicting…' : 'No prediction for these settings.')
        }}
      </p>
      <p v-if="answer" class="faint small">{{ assumed }}</p>
    </template>
    <RemarkLine v-model:enlarged="enlarged" :remarks="remarks" />
    <WhoWins v-if="hasWinners && areWinnersFew" :compact="!enlarged" />
    <ActionButton v-if="showsSplitVote" class="last" :action="actions.splitVoteTimeline" look="quiet" small />
    <div v-show="enlarged" class="details">
      <WhoWins v-if="hasWinners && !areWinnersFew" />
      <SubjectLine />
      <p v-if="!arePartsNotable" class="soft small">{{ parts }}</p>
      <PredictionTable v-if="enlarged" />
    </div>
  </section>
</template>

<style scoped>
.answer {
  --line-gap: clamp(0px, 1.25vh - 10px, 4px);

  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  gap: var(--line-gap);
  padding: clamp(7px, 1vh, 14px) 12px 0;
  overflow: hidden auto;
  line-height: 1.35;
}

header {
  display: flex;
  align-items: start;
  justify-content: space-between;
}

h2 {
  line-height: 1.3;
}

h2 span {
  display: inline-block;
}

header :deep(.button) {
  margin: -4px -6px -4px 0;
}

.source {
  justify-self: start;
  padding: 0 7px;
  border: 1px dashed var(--control-line);
  border-radius: 10px;
  font-weight: 560;
}

.source.measured {
  border-color: transparent;
  background: var(--accent-soft);
  color: var(--accent);
}

.figure {
  display: flex;
  align-items: center;
  gap: 0 10px;
}

.figure strong {
  font-size: var(--size-figure);
  font-weight: 680;
  letter-spacing: -0.03em;
  line-height: 1.1;
}

.figure > span {
  display: grid;
  line-height: 1.25;
}

.figure.long strong {
  zoom: 0.7;
}

.waiting strong {
  color: var(--text-soft);
}

.answer > :deep(.last) {
  justify-self: start;
  height: 18px;
  margin-left: -8px;
  color: var(--accent);
}

.none {
  min-height: 64px;
  padding: 6px 0;
}

.violation {
  color: var(--bad);
  font-weight: 600;
}

.enlarged {
  grid-template-columns: minmax(0, calc(420px * var(--zoom)));
  justify-content: center;
}
</style>
