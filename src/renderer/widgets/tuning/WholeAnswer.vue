<script setup lang="ts">
import { computed, onUnmounted } from 'vue';
import { wholeAdvice } from '../../../shared/blocks/adviceBlocks';
import { useWhyPending } from '../../state/subject/useLabAnswer';
import { useViewsStore } from '../../state/subject/viewsStore';
import BlockList from '../blocks/BlockList.vue';

/** The predicted answer for the cluster on Live with its evidence, as `advise` prints it. */
const views = useViewsStore();
const whyPending = useWhyPending();

views.isWholeShown = true;
onUnmounted(() => (views.isWholeShown = false));

const blocks = computed(() => views.whole.current && wholeAdvice(views.whole.current));
</script>

<template>
  <aside class="answer" tabindex="0" aria-label="The whole prediction">
    <h2>The whole prediction</h2>
    <BlockList v-if="blocks" :blocks="blocks" narrow />
    <p v-else class="soft" role="status">{{ views.whole.whyNone ?? whyPending }}</p>
  </aside>
</template>

<style scoped>
.answer {
  padding: 12px 16px;
  overflow: hidden auto;
  border-left: 1px solid var(--line);
}

h2 {
  margin-bottom: 8px;
}
</style>
