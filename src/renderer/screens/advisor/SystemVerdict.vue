<script setup lang="ts">
import { computed } from 'vue';
import {
  assumptionSection,
  changeSection,
  judgedSettings,
  systemSection,
  verdictBlocks,
} from '../../../shared/blocks/adviceBlocks';
import { folded, text } from '../../../shared/blocks/blocks';
import { siteSections } from '../../../shared/blocks/siteBlocks';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import { SYSTEMS } from '../../../shared/systems';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import BlockList from '../../widgets/blocks/BlockList.vue';
import LiveButtons from './LiveButtons.vue';
import LiveCheck from './LiveCheck.vue';
import MeasureMembers from './MeasureMembers.vue';

const props = defineProps<{ advice: SystemAdvice }>();
const advisor = useAdvisorStore();

const settings = computed(() => judgedSettings(props.advice));
const about = computed(() => {
  const { about: summary, sources } = SYSTEMS[props.advice.system];
  return systemSection(
    props.advice,
    ...text(summary, 'soft'),
    folded('Sources', text(`${sources.join('; ')}.`, 'soft')),
  );
});
</script>

<template>
  <div class="page">
    <section class="card sheet full-row" aria-label="Verdict" aria-live="polite">
      <BlockList :blocks="verdictBlocks(advice)" />
    </section>
    <section
      v-for="{ title, judged: { setting }, block } in settings"
      :key="title"
      class="card sheet"
      :class="{ whole: settings.length === 1 }"
      :aria-label="title"
    >
      <BlockList :blocks="[block]" narrow />
      <div class="buttons">
        <LiveButtons :timing="setting.timing" small />
        <MeasureMembers :key="advice.system" :system="advice.system" :setting="setting" />
      </div>
      <LiveCheck :of="advisor.liveCheck(setting.timing)" :request="advice.request" />
      <LiveCheck :of="advisor.membersCheck(advice.system, setting)" :request="advice.request" />
    </section>
    <section v-if="advice.change.length > 0" class="card sheet full-row" aria-label="Rollout">
      <BlockList :blocks="[changeSection(advice)]" :stale="advisor.stale" />
    </section>
    <section v-if="advice.leaders.length > 0" class="card sheet full-row" aria-label="Leader placement">
      <BlockList :blocks="siteSections(advice.leaders)" />
    </section>
    <section class="card sheet" aria-label="Assumptions">
      <BlockList :blocks="[assumptionSection(advice)]" />
    </section>
    <section class="card sheet" aria-label="About the system"><BlockList :blocks="[about]" /></section>
  </div>
</template>

<style scoped>
.page {
  display: grid;
  flex: 1;
  grid-auto-rows: max-content;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--gap);
  min-width: 0;
  overflow-y: auto;
}

.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
  margin-top: auto;
}
</style>
