<script setup lang="ts">
import { computed } from 'vue';
import {
  adviceEvidence,
  adviceTrade,
  assumptionSection,
  recommendationLead,
} from '../../../shared/blocks/adviceBlocks';
import { asFolded } from '../../../shared/blocks/blocks';
import type { Advice } from '../../../shared/predict/advice';
import { isAssumedHeartbeat } from '../../../shared/predict/adviceFigures';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import BlockList from '../../widgets/blocks/BlockList.vue';
import AdvicePage from './AdvicePage.vue';
import LiveCheck from './LiveCheck.vue';

/** The recommended range for the user's own implementation. */
const props = defineProps<{ advice: Advice }>();
const advisor = useAdvisorStore();

const verdict = computed(() => {
  const { request, recommended } = props.advice;
  const isAssumed = isAssumedHeartbeat(request, recommended.heartbeatMs);
  return [...recommendationLead(props.advice, isAssumed), ...adviceTrade(props.advice)];
});
</script>

<template>
  <AdvicePage
    :advice="advice"
    name="Recommendation"
    :verdict="verdict"
    :notes="[asFolded(assumptionSection(advice))]"
  >
    <section class="card sheet full-row" aria-label="Figures">
      <LiveCheck :of="advisor.liveCheck(advice.timing)" :request="advice.request" />
      <BlockList :blocks="adviceEvidence(advice)" />
    </section>
  </AdvicePage>
</template>
