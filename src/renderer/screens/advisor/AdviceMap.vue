<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { adviceFigure, outlookInWords } from '../../../shared/figures/adviceFigure';
import type { MappedAdvice } from '../../../shared/predict/advice';
import ChartMenu from '../../widgets/charts/ChartMenu.vue';
import MapView from '../../widgets/charts/MapView.vue';

/** Heatmap of the settings around the recommended one. Hovering or the arrow keys show a cell's predictions. */
const props = defineProps<{ advice: MappedAdvice }>();

const chart = computed(() => adviceFigure(props.advice));
const enlarged = ref(false);
const hovered = ref<number | null>(null);
const selected = ref<number | null>(null);
watch(chart, () => (hovered.value = selected.value = null));
const reading = computed(() => {
  const { map, recommended } = props.advice;
  return outlookInWords(map.cells.flat()[hovered.value ?? selected.value ?? -1] ?? recommended);
});
</script>

<template>
  <section class="card all" :class="{ enlarged }" aria-label="Heatmap of the settings">
    <header>
      <h2>{{ chart.title }}</h2>
      <ChartMenu v-model:enlarged="enlarged" :title="chart.title" :chart="chart" file-name="advice" />
    </header>
    <p class="soft small selectable" role="status">
      <span v-for="part in reading" :key="part">{{ part }}</span>
    </p>
    <MapView v-model:selected="selected" :map="chart" @look="hovered = $event" @focusout="selected = null" />
  </section>
</template>

<style scoped>
.all {
  display: flex;
  flex-direction: column;
  padding: 10px 12px 9px;
}

header {
  display: flex;
  align-items: center;
  justify-content: space-between;
}

p {
  display: flex;
  flex-wrap: wrap;
  align-content: start;
  gap: 0 12px;
  min-height: 3.2em;
}

span:first-child {
  color: var(--text);
  font-weight: 580;
}
</style>
