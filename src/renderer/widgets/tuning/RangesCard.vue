<script setup lang="ts">
import { useActions } from '../../actions/useActions';
import { useAnswerStore } from '../../state/subject/answerStore';
import { useRangesStore } from '../../state/subject/rangesStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import ActionButton from '../ui/ActionButton.vue';
import RangeTable from './RangeTable.vue';

const ranges = useRangesStore();
const subject = useSubjectStore();
const answers = useAnswerStore();
const { exportRanges } = useActions();
</script>

<template>
  <section class="card sheet" aria-label="Ranges">
    <header>
      <h2>Ranges <span class="faint small">▸ current ★ recommended</span></h2>
      <ActionButton
        :action="exportRanges"
        label="Export table"
        :look="answers.isDone ? 'primary' : 'plain'"
        small
      />
    </header>
    <p
      v-if="ranges.verdict"
      class="selectable"
      role="status"
      title="The fewest split votes among ranges whose p99 downtime is not clearly longer than the lowest."
    >
      <strong v-if="ranges.verdict.best">{{ `✓ Best measured: ${ranges.verdict.best.name}. ` }}</strong
      >{{ ranges.verdict.why }}
    </p>
    <RangeTable
      class="selectable"
      :rows="ranges.rows"
      heading="timeout"
      :best-id="ranges.verdict?.best?.id"
      :selected-id="subject.result?.id"
      @select="ranges.select"
    />
  </section>
</template>

<style scoped>
.sheet {
  gap: 3px;
  padding: 7px 8px;
  font-size: 11.5px;
}

header {
  min-height: 26px;
}

h2,
p {
  padding: 0 4px;
}

h2 span {
  margin-left: 5px;
  font-weight: 400;
}
</style>
