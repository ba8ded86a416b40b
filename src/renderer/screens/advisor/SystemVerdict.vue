<script setup lang="ts">
import { computed } from 'vue';
import {
  assumptionSection,
  judgedSettings,
  systemSection,
  verdictBlocks,
} from '../../../shared/blocks/adviceBlocks';
import { asFolded, folded, text } from '../../../shared/blocks/blocks';
import { siteSections } from '../../../shared/blocks/siteBlocks';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import { SYSTEMS } from '../../../shared/systems';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import BlockList from '../../widgets/blocks/BlockList.vue';
import AdvicePage from './AdvicePage.vue';
import LiveCheck from './LiveCheck.vue';

const props = defineProps<{ advice: SystemAdvice }>();
const advisor = useAdvisorStore();

const settings = computed(() => judgedSettings(props.advice));
const notes = computed(() => {
  const { about, sources } = SYSTEMS[props.advice.system];
  const more = [...text(about, 'soft'), folded('Sources', text(`${sources.join('; ')}.`, 'soft'))];
  return [assumptionSection(props.advice), systemSection(props.advice, ...more)].map(asFolded);
});
</script>

<template>
  <AdvicePage :advice="advice" name="Verdict" :verdict="verdictBlocks(advice)" :notes="notes">
    <section
      v-for="{ title, judged: { setting }, block } in settings"
      :key="title"
      class="card sheet"
      :class="{ 'full-row': settings.length === 1 }"
      :aria-label="title"
    >
      <BlockList :blocks="[block]" :narrow="settings.length > 1" :stale="advisor.stale" />
      <LiveCheck :of="advisor.liveCheck(setting.timing)" :request="advice.request" />
      <LiveCheck :of="advisor.membersCheck(advice.system, setting)" :request="advice.request" />
    </section>
    <section v-if="advice.leaders.length > 0" class="card sheet full-row" aria-label="Leader placement">
      <BlockList :blocks="siteSections(advice.leaders)" />
    </section>
  </AdvicePage>
</template>
