<script setup lang="ts">
import { ArrowLeftRight } from '@lucide/vue';
import { computed } from 'vue';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import SelectField from '../../widgets/ui/SelectField.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import UiTip from '../../widgets/ui/UiTip.vue';
import {
  axisIn,
  drawsLines,
  lineCount,
  MOST_LINES,
  putAxis,
  type Arrangement,
  type Place,
} from '../../../shared/sweep/arrangement';
import type { Metric, MetricId } from '../../../shared/results/metrics';
import type { AxisLook } from '../../../shared/sweep/readings';
import { THRESHOLDS, thresholdUnit, type Thresholds } from '../../../shared/sweep/thresholds';

const props = defineProps<{
  axes: readonly AxisLook[];
  metrics: readonly Metric[];
  shown: Metric;
  /** Whether an axis is a timeout. A threshold marks nothing otherwise. */
  variesTimeout: boolean;
}>();
const arrangement = defineModel<Arrangement>('arrangement', { required: true });
const metric = defineModel<MetricId>('metric', { required: true });
const thresholds = defineModel<Thresholds>('thresholds', { required: true });

const options = computed(() => props.metrics.map(({ id, short }) => ({ value: id, name: short })));
const axisOptions = computed(() => props.axes.map(({ label }, i) => ({ value: String(i), name: label })));
const shape = computed<Arrangement['shape']>({
  get: () => (drawsLines(props.axes, arrangement.value) ? 'lines' : 'map'),
  set: (chosen) => (arrangement.value = { ...arrangement.value, shape: chosen }),
});
const shapes = computed(() => {
  const isCrowded = lineCount(props.axes, arrangement.value) > MOST_LINES;
  const blocked = isCrowded ? `A chart can have at most ${MOST_LINES} lines.` : null;
  return [
    { value: 'lines', name: 'Lines', blocked },
    { value: 'map', name: 'Map' },
  ] as const;
});
const PLACES = [
  { place: 'columns', lines: 'x-axis', map: 'x-axis' },
  { place: 'rows', lines: 'lines', map: 'y-axis' },
  { place: 'panels', lines: 'and', map: 'panels' },
  { place: 'held', lines: 'fixed', map: 'fixed' },
] as const;
const places = computed(() =>
  props.axes.length < 3
    ? []
    : PLACES.flatMap(({ place, [shape.value]: name }) => {
        const axis = axisIn(arrangement.value, place);
        return axis === null ? [] : [{ place, name, axis: String(axis) }];
      }),
);
const held = computed(() => {
  const at = arrangement.value.held;
  const values = at === null ? [] : (props.axes[at.axis]?.values ?? []);
  return at === null
    ? null
    : {
        value: String(at.value),
        options: values.map((value, i) => ({ value: String(i), name: value })),
      };
});
const kneeUnit = computed(() => (props.variesTimeout ? thresholdUnit(props.shown) : null));
const knees = computed(() =>
  kneeUnit.value === null
    ? []
    : [
        ...(kneeUnit.value === 'share' ? [{ value: String(null), name: 'no threshold' }] : []),
        ...THRESHOLDS[kneeUnit.value].map(({ value, words }) => ({
          value: String(value),
          name: `threshold ${words}`,
        })),
      ],
);

function setThreshold(value: string): void {
  const threshold = value === String(null) ? null : Number(value);
  if (kneeUnit.value !== null) thresholds.value = { ...thresholds.value, [kneeUnit.value]: threshold };
}

function put(place: Place, axis: string): void {
  arrangement.value = putAxis(arrangement.value, place, Number(axis));
}

function swap(): void {
  const { rows } = arrangement.value;
  if (rows !== null) arrangement.value = putAxis(arrangement.value, 'columns', rows);
}

function hold(value: string): void {
  const at = arrangement.value.held;
  if (at !== null) arrangement.value = { ...arrangement.value, held: { ...at, value: Number(value) } };
}
</script>

<template>
  <div class="controls wrap-row">
    <UiTip :text="shown.about">
      <div><SegmentedField v-model="metric" label="Metric shown" :options="options" /></div>
    </UiTip>
    <span class="space"></span>
    <SegmentedField v-if="axes.length > 1" v-model="shape" label="Chart" :options="shapes" />
    <template v-for="one in places" :key="one.place">
      <span class="faint small">{{ one.name }}</span>
      <SelectField
        :model-value="one.axis"
        :label="`Parameter: ${one.name}`"
        hide-label
        :options="axisOptions"
        @update:model-value="put(one.place, $event)"
      />
    </template>
    <SelectField
      v-if="held !== null"
      :model-value="held.value"
      label="Fixed value"
      hide-label
      :options="held.options"
      @update:model-value="hold"
    />
    <UiButton
      v-if="axes.length === 2"
      :icon="ArrowLeftRight"
      small
      :tip="shape === 'lines' ? 'Swaps the x-axis and the lines.' : 'Swaps the two axes.'"
      aria-label="Swap axes"
      @click="swap"
    >
      Swap
    </UiButton>
    <SelectField
      v-if="kneeUnit !== null"
      :model-value="String(thresholds[kneeUnit])"
      label="Threshold"
      hide-label
      tip="Marks the threshold crossing: the smallest timeout from which the rate stays at or below this threshold. Without one, a sweep over ranges marks the recommended range."
      :options="knees"
      @update:model-value="setThreshold"
    />
  </div>
</template>

<style scoped>
.controls {
  gap: 6px 8px;
}

.controls :deep(.segments) {
  flex-wrap: wrap;
}

.controls :deep(.segment) {
  flex: none;
}
</style>
