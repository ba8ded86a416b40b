<script setup lang="ts">
import { adviceBlocks, isNearest, recommendationFacts } from '../../../shared/blocks/adviceBlocks';
import { folded, text } from '../../../shared/blocks/blocks';
import type { Advice } from '../../../shared/predict/advice';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import BlockList from '../../widgets/blocks/BlockList.vue';
import BlockValue from '../../widgets/blocks/BlockValue.vue';
import LiveButtons from './LiveButtons.vue';
import LiveCheck from './LiveCheck.vue';

defineProps<{ advice: Advice }>();
const advisor = useAdvisorStore();

const FEASIBLE = { text: 'Recommended', tone: 'good' } as const;
const NEAREST = { text: 'No setting meets all goals. Closest match', tone: 'bad' } as const;
</script>

<template>
  <section class="card sheet" aria-label="Recommendation" aria-live="polite">
    <h2><BlockValue :value="isNearest(advice) ? NEAREST : FEASIBLE" /></h2>
    <BlockList :blocks="[text(advice.warnings, 'warn'), recommendationFacts(advice)]" />
    <LiveCheck :of="advisor.liveCheck(advice.timing)" :request="advice.request" />
    <BlockList :blocks="[adviceBlocks(advice), folded('Assumptions', text(advice.assumptions, 'soft'))]" />
    <footer><LiveButtons :timing="advice.timing" /></footer>
  </section>
</template>
