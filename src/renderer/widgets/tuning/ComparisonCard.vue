<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue';
import { hasNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import { isFirstClick, type LabAction } from '../../actions/action';
import { useActions } from '../../actions/useActions';
import { duration } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useExportStore } from '../../state/subject/exportStore';
import { useRangesStore } from '../../state/subject/rangesStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { ROWS_IN_VIEW } from '../../state/subject/tableRows';
import { useTableStore } from '../../state/subject/tableStore';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import MeasurementProgress from '../measurement/MeasurementProgress.vue';
import ActionButton from '../ui/ActionButton.vue';
import EnlargeButton from '../ui/EnlargeButton.vue';
import ExplainedText from '../ui/ExplainedText.vue';
import { useSize } from '../ui/useSize';
import DesignViews from './DesignViews.vue';
import { partsOf } from './rangeParts';
import RangeTable from './RangeTable.vue';
import RemarkLine from './RemarkLine.vue';
import TraitOffer from './TraitOffer.vue';
import { useHeldHeight } from './useHeldHeight';
import { useVerdictWords } from './useVerdictWords';
import WholeAnswer from './WholeAnswer.vue';

/** The verdict on which design to use, the one main action, and the table and views behind the verdict. */
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const ranges = useRangesStore();
const verdicts = useVerdictStore();
const table = useTableStore();
const subject = useSubjectStore();
const exports = useExportStore();
const actions = useActions();
const { verdict, invitesGoal, namesOffers, withoutTraits, warning, note } = useVerdictWords();
const enlarged = ref(false);
const heldHeight = useHeldHeight(useTemplateRef('words'), () => namesOffers.value && !enlarged.value);

const main = computed((): LabAction => {
  const { step } = verdicts.judgement;
  if (step === 'measure' && (tuning.faults === null || measurement.options.kind !== 'leader-crash'))
    return actions.measure;
  if (step !== 'export') return actions.useRecommended;
  return exports.hasComparison || tuning.faults !== null ? actions.exportRanges : actions.export;
});
const card = useTemplateRef<HTMLElement>('card');
const heading = computed(() =>
  table.rows.every(({ settings }) => hasNodeTimeouts(settings)) ? 'other nodes' : 'range',
);
const limit = computed(() =>
  verdicts.limitMs === undefined || verdicts.offer.kind === 'more' || main.value.blocked() !== null
    ? ''
    : `takes up to ${duration(verdicts.limitMs, 'coarse')}`,
);

// Labels that wrap leave room for fewer rows. The advised row must be in view, and the current one as far as that allows.
const frame = useTemplateRef<HTMLElement>('frame');
const tableSize = useSize(computed(() => frame.value?.querySelector('table') ?? null));
const keyRows = computed(() => [
  table.rows.findIndex(({ isCurrent }) => isCurrent),
  table.rows.findIndex(({ isRecommended }) => isRecommended),
]);
watch(
  () => [...keyRows.value, tableSize.value.height].join(),
  () => {
    const box = frame.value;
    if (!box) return;
    const rows = box.querySelectorAll<HTMLElement>('tbody tr');
    box.scrollTop = 0;
    for (const row of keyRows.value.flatMap((at) => rows[at] ?? [])) {
      const [atTop, atBottom] = [
        row.offsetTop - (rows[0]?.offsetTop ?? 0),
        row.offsetTop + row.offsetHeight - box.clientHeight,
      ];
      box.scrollTop = Math.min(atTop, Math.max(box.scrollTop, atBottom));
    }
  },
  { flush: 'post' },
);

async function select(id: string): Promise<void> {
  const row = table.rows.find((one) => one.id === id);
  if (row !== undefined) await ranges.select(row.settings, id);
}

function focusGoal(): void {
  card.value?.querySelector<HTMLElement>('.goal input')?.focus();
}

function ignoreSecondClick(event: MouseEvent): void {
  if (!isFirstClick(event)) event.stopPropagation();
}
</script>

<template>
  <section
    ref="card"
    class="card comparison magnified flex-column"
    :class="{ enlarged }"
    aria-label="Comparison"
  >
    <header>
      <EnlargeButton v-model="enlarged" class="enlarge" panel="the comparison" />
      <div class="main" @click.capture="ignoreSecondClick">
        <MeasurementProgress v-if="measurement.running" />
        <template v-else>
          <ActionButton :action="main" :class="{ long: main.title.length > 23 }" look="primary" bare />
          <small class="faint">{{ limit }}</small>
        </template>
      </div>
      <div ref="words" class="verdict selectable" role="status" :style="heldHeight">
        <h2 class="headline">
          <span v-for="(part, i) in partsOf(verdict.headline)" :key="i" :class="{ range: i % 2 }">{{
            part
          }}</span>
        </h2>
        {{ ' ' }}<strong v-if="tuning.faults !== null && !measurement.running">Without faults: </strong
        ><span v-for="(part, i) in partsOf(verdict.why)" :key="i" :class="{ range: i % 2 }"
          ><ExplainedText :text="part"
        /></span>
        <TraitOffer
          v-if="withoutTraits !== null"
          :enough="withoutTraits"
          @click.capture="ignoreSecondClick"
        />
        <template v-if="invitesGoal">
          To fail over faster,
          <button type="button" class="link" @click="focusGoal">set a downtime goal</button>.
        </template>
      </div>
    </header>
    <div
      ref="frame"
      class="rows"
      tabindex="0"
      role="group"
      aria-label="Ranges"
      :style="{ '--rows': ROWS_IN_VIEW }"
      @click.capture="ignoreSecondClick"
    >
      <RangeTable
        class="selectable"
        :rows="table.rows"
        :heading="heading"
        :proviso="tuning.faults === null ? '' : 'without faults'"
        :selected-id="subject.result?.id"
        @select="select"
      />
    </div>
    <p v-if="warning" class="note small warning-text selectable"><ExplainedText :text="warning" /></p>
    <RemarkLine
      v-if="note"
      v-model:enlarged="enlarged"
      class="reason"
      :remarks="[{ level: 'note', brief: 'The reason for this advice', text: note }]"
    />
    <DesignViews class="curve" />
    <WholeAnswer v-if="enlarged" class="whole" />
  </section>
</template>

<style scoped>
.comparison {
  padding: 10px 8px 4px 12px;
  overflow: hidden auto;
}

header {
  flex: none;
}

/* The usual verdicts fit the least height, so that the table keeps its place. */
.verdict {
  min-height: calc(3lh + 24px);
  line-height: 1.34;
}

.verdict :deep(.link) {
  color: var(--accent);
  font-weight: 560;
  text-align: left;
  text-decoration: underline;
  text-underline-offset: 2px;
}

.verdict :deep(.range) {
  white-space: nowrap;
}

header > :deep(.enlarge) {
  float: right;
  margin: -2px -2px 0 2px;
}

.main {
  display: grid;
  float: right;
  width: 196px;
  height: 43px;
  margin: -4px 0 0 8px;
  align-content: start;
  gap: 2px;
  line-height: 1;
  text-align: center;
}

.main:has(.long) {
  height: auto;
  min-height: 43px;
}

.main :deep(.button) {
  height: auto;
  min-height: 28px;
  gap: 5px;
  padding: 2px 4px;
  line-height: 1.15;
  white-space: normal;
}

@media (width >= 1160px) {
  .main:has(.long) {
    width: max-content;
    min-width: 196px;
    max-width: 48%;
  }

  .main :deep(.button.long) {
    padding-inline: 8px;
  }
}

.main :deep(.words) {
  white-space: normal;
}

.main :deep(.long kbd) {
  display: none;
}

/* The table keeps its size, so that a new row moves nothing. */
.rows {
  --row-height: 1.54em;
  --height: calc(var(--rows) * var(--row-height) + 2.2em);

  flex: none;
  height: var(--height);
  overflow: auto;
  container: ranges / inline-size;
  scrollbar-gutter: stable;
  scrollbar-width: thin;
}

.enlarged .rows {
  height: auto;
  min-height: var(--height);
  max-height: 45%;
}

.note {
  padding: 3px 4px 0;
  line-height: 1.3;
}

.reason {
  padding: 2px 2px 0;
}

/* The whole answer stands beside the rest, and scrolls by itself. */
.comparison.enlarged {
  padding-right: 38%;
}

.whole {
  position: absolute;
  inset: 0 0 0 auto;
  width: 37%;
}

/* Chart.js draws at the canvas's own size, so the curves are not magnified. */
.comparison > :is(.curve, .whole) {
  --zoom: 1;

  flex: 1 0 110px;
}

/* This height leaves the curves 120 px between their axes. */
@media (height >= 760px) {
  .comparison > .curve {
    flex-basis: 202px;
  }
}

@media (width < 1160px) {
  .main {
    width: 104px;
    height: 52px;
  }

  .main :deep(kbd) {
    display: none;
  }
}
</style>
