<script setup lang="ts">
import { computed } from 'vue';
import { linesFigure } from '../../../shared/figures/linesFigure';
import { count, shortNames } from '../../basics/format';
import { colourToken, dashOf, type Colours } from '../ui/colours';
import { rangeOf } from './bucket';
import ChartCard from './ChartCard.vue';
import type { TermsSource } from './termsSource';
import { timeCursor } from './timeMarks';
import type { TimePicture } from './timePlot';
import TimePlot from './TimePlot.vue';

/** Terms over time, in steps. */
const props = defineProps<{ source: TermsSource }>();

function picture(endMs: number, c: Colours): Pick<TimePicture, 'lines' | 'y' | 'stepped'> {
  const lines = props.source.lines(endMs, c);
  const { low, high } = rangeOf(lines) ?? { low: 0, high: 1 };
  const pad = Math.max(0.5, (high - low) * 0.08);
  return { lines, y: { min: low - pad, max: high + pad, whole: true, tick: count }, stepped: true };
}

/** A longer legend would leave no room for the plot. Pointing at a term still names its winner. */
const MAX_LEGEND_CHARACTERS = 150;
const legend = computed(() => {
  const names = shortNames(props.source.names);
  return names.join('').length > MAX_LEGEND_CHARACTERS ? [] : names;
});

const reading = computed(() => (timeCursor.value === null ? null : props.source.reading(timeCursor.value)));

function figure(): string {
  const y = { label: 'term', tick: count, whole: true };
  return linesFigure({ ...props.source.figure(), y, stepped: true });
}
</script>

<template>
  <ChartCard
    title="Terms"
    :about="source.about"
    :label="source.label"
    :table="source.table"
    :figure="figure"
    :points="source.points"
    file-name="terms"
  >
    <template #reading
      ><span :class="{ hovered: reading }">{{ reading ?? source.explanation }}</span></template
    >
    <template #key>
      <ul v-if="legend.length > 0">
        <li v-for="(name, i) in legend" :key="i" :title="source.names[i]">
          <svg width="18" height="4" aria-hidden="true">
            <path
              d="M0 2h18"
              :style="{ stroke: colourToken(i + 1) }"
              :stroke-dasharray="dashOf(i + 1).join(' ')"
            />
          </svg>
          {{ name }}
        </li>
      </ul>
    </template>
    <TimePlot
      v-if="source.period === null || source.empty === null"
      :picture="picture"
      :period="source.period"
    />
    <p v-if="source.empty !== null" class="empty">{{ source.empty }}</p>
  </ChartCard>
</template>

<style scoped src="./measured.css"></style>

<style scoped>
.key li::before {
  content: none;
}

li path {
  stroke-width: 2;
}
</style>
