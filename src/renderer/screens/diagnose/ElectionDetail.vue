<script setup lang="ts">
import { Maximize2 } from '@lucide/vue';
import { computed } from 'vue';
import { text } from '../../../shared/blocks/blocks';
import { explanationBlocks, quotedLines } from '../../../shared/blocks/diagnosisBlocks';
import type { Election } from '../../../shared/diagnosis/findings';
import { capitalised } from '../../../shared/basics/format';
import { failedTermsInWords } from '../../../shared/diagnosis/words';
import { failedTermInWords } from '../../widgets/timeline/failedTerms';
import type { LoggedTrace } from '../../widgets/timeline/timeline';
import TimelineLegend from '../../widgets/timeline/TimelineLegend.vue';
import TimelinePlot from '../../widgets/timeline/TimelinePlot.vue';
import BlockList from '../../widgets/blocks/BlockList.vue';

const props = defineProps<{
  election: Election;
  isPrevented: boolean;
  trace: LoggedTrace | null;
  withoutTimeline: string;
}>();
const emit = defineEmits<{ enlarge: [] }>();

const LISTED_TERMS = 5;
const AXIS_PX = 90;
const LANE_PX = 38;

const failedTerms = computed(() => {
  const { failedTermCount, failedTerms } = props.election;
  const total = failedTermsInWords(props.election);
  if (total === null) return null;
  const listed = failedTerms.slice(-LISTED_TERMS).map((one) => `Term ${one.term}: ${failedTermInWords(one)}`);
  const omission = listed.length > 0 && listed.length < (failedTermCount ?? failedTerms.length) ? ['…'] : [];
  return [`${capitalised(total)}.`, ...omission, ...listed].join(' ');
});
const blocks = computed(() => [
  explanationBlocks(props.election),
  text(failedTerms.value, 'soft'),
  props.isPrevented && text('With the advised settings, this election would not have happened.', 'good'),
  quotedLines(props.election.evidence),
]);
</script>

<template>
  <div class="about stack">
    <BlockList :blocks="blocks" />
    <p v-if="trace === null" class="faint">{{ withoutTimeline }}</p>
    <template v-else>
      <div class="flex-column" :style="{ height: `${AXIS_PX + LANE_PX * (trace.nodes - 1)}px` }">
        <TimelinePlot :view="trace" :trace="trace" :event="null" still />
      </div>
      <footer>
        <TimelineLegend of="election" is-logged />
        <button type="button" class="button small-button" @click="emit('enlarge')">
          <Maximize2 :size="13" aria-hidden="true" />Open timeline
        </button>
      </footer>
    </template>
  </div>
</template>

<style scoped>
.about {
  gap: 6px;
  padding: 0 0 8px 20px;
}

footer {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  gap: 14px;
}
</style>
