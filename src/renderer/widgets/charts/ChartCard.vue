<script setup lang="ts">
import { ChartLine, Maximize2, Table2 } from '@lucide/vue';
import { computed, ref, shallowRef, toValue, watch } from 'vue';
import { tableOf } from '../../../shared/figures/chartTable';
import type { Chart, ChartTable, Figure } from '../../../shared/figures/plot';
import EnlargeButton from '../ui/EnlargeButton.vue';
import MenuItem from '../ui/MenuItem.vue';
import ChartMenu from './ChartMenu.vue';
import PlotCanvas from './PlotCanvas.vue';
import PlotKey from './PlotKey.vue';

/** Card with a chart, its title, legend, data table and menu. Slots override the parts derived from the chart. */
const props = defineProps<{
  /** The chart, or a function that returns a live chart. With a function, also pass the title, label and slots. */
  chart: Chart | (() => Chart<Figure>);
  fileName: string;
  title?: string;
  /** One-sentence description of the chart, for screen readers. */
  label?: string;
  /** Whether the plot contains controls, which the role of an image would hide from screen readers. */
  interactive?: boolean;
  /** Whether the chart is a part of another card, and so has no frame of its own. */
  nested?: boolean;
  empty?: string;
  /** Position of the no-data message, chosen so that it does not cover the plotted lines. */
  emptyAt?: 'top' | 'middle' | 'bottom';
}>();

const REFRESH_MS = 1000;
const shown = computed(() => (typeof props.chart === 'function' ? null : props.chart));
const heading = computed(() => props.title ?? shown.value?.title ?? '');
const enlarged = defineModel<boolean>('enlarged', { default: false });
const asTable = ref(false);
const table = shallowRef<ChartTable>({ head: [], rows: [] });

watch(asTable, (isShown, _, onCleanup) => {
  if (!isShown) return;
  const read = () => (table.value = tableOf(toValue<Chart<Figure>>(props.chart)));
  read();
  const timer = setInterval(read, REFRESH_MS);
  onCleanup(() => {
    clearInterval(timer);
  });
});
</script>

<template>
  <section class="chart flex-column" :class="{ card: !nested, enlarged }" :aria-label="heading">
    <header class="flex-row">
      <h2><slot name="title">{{ heading }}</slot></h2>
      <div class="reading">
        <slot name="reading"><span class="about" :title="shown?.about">{{ shown?.about }}</span></slot>
      </div>
      <slot name="tools" />
      <ChartMenu :title="heading" :chart="chart" :file-name="fileName">
        <slot name="menu" />
        <MenuItem :icon="asTable ? ChartLine : Table2" @select="asTable = !asTable">
          {{ asTable ? 'Show chart' : 'Show data' }}
        </MenuItem>
        <MenuItem v-if="!nested && !enlarged" :icon="Maximize2" @select="enlarged = true">Enlarge</MenuItem>
      </ChartMenu>
      <span v-if="!nested" v-show="enlarged"><EnlargeButton v-model="enlarged" :panel="heading" /></span>
    </header>
    <div v-show="!asTable" class="key">
      <slot name="key"><PlotKey v-if="shown" :plot="shown" /></slot>
    </div>
    <div
      v-show="!asTable"
      class="plot"
      :role="interactive ? 'group' : 'img'"
      :aria-label="label ?? shown?.description"
    >
      <slot><PlotCanvas v-if="shown" :plot="shown" titled /></slot>
      <p v-if="empty" class="empty" :class="emptyAt">{{ empty }}</p>
    </div>
    <div v-if="asTable" class="table selectable" tabindex="0">
      <table v-if="table.rows.length > 0" :aria-label="heading">
        <thead>
          <tr>
            <th v-for="(head, i) in table.head" :key="i" scope="col">{{ head }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, i) in table.rows" :key="i">
            <td v-for="(cell, j) in row" :key="j">{{ cell }}</td>
          </tr>
        </tbody>
      </table>
      <p v-else class="soft">There is no data yet.</p>
    </div>
    <slot name="footer" />
  </section>
</template>

<style scoped>
.chart {
  min-height: 0;
  overflow: hidden;
  container: chart / inline-size;
}

.card {
  padding: 7px 8px 6px 12px;
}

header {
  gap: 2px;
  min-height: 28px;
}

h2 {
  margin-right: 7px;
  white-space: nowrap;
}

.reading {
  display: flex;
  flex: 1;
  align-items: baseline;
  gap: 6px;
  min-width: 0;
  overflow: hidden;
  color: var(--text-faint);
  font-size: var(--size-small);
  white-space: nowrap;
}

.reading :deep(.about) {
  overflow: hidden;
  text-overflow: ellipsis;
}

.reading :deep(strong) {
  color: var(--text);
  font-weight: 600;
}

.reading :deep(.large) {
  font-size: var(--size-large);
  letter-spacing: -0.01em;
}

/*
 * In a narrow card, wrap the controls below the title, show only the first number, and overlay the hover readout on the
 * legend, so that the plot keeps its height.
 */
@container chart (width < 262px) {
  header {
    position: relative;
    flex-wrap: wrap;
  }

  .reading :deep(.more) {
    display: none;
  }

  .reading :deep(.hovered) {
    position: absolute;
    top: 100%;
    right: 0;
    left: 0;
    z-index: 1;
    overflow: hidden;
    height: 18px;
    background: var(--surface);
    text-overflow: ellipsis;
  }
}

/* A long legend in a short card scrolls, and leaves room for the plot. */
.key {
  flex: none;
  max-height: 42%;
  overflow: hidden auto;
}

.plot {
  position: relative;
  display: flex;
  flex: 1;
  min-height: 0;
}

.empty {
  position: absolute;
  top: 42%;
  left: 50%;
  width: max-content;
  max-width: 66%;
  padding: 1px 5px;
  border-radius: 5px;
  background: color-mix(in srgb, var(--surface) 85%, transparent);
  color: var(--text-soft);
  font-size: var(--size-small);
  text-align: center;
  text-wrap: balance;
  transform: translate(-50%, -50%);
  pointer-events: none;
}

.empty.top {
  top: 22%;
}

.empty.bottom {
  top: 66%;
}

.table {
  flex: 1;
  min-height: 0;
  overflow: auto;
}

table {
  width: 100%;
  font-size: var(--size-small);
}

th {
  position: sticky;
  top: 0;
  background: var(--surface);
  color: var(--text-faint);
  font-weight: 500;
}

th,
td {
  padding: 1.5px 6px;
  text-align: right;
  white-space: nowrap;
}

th:first-child,
td:first-child {
  text-align: left;
}

tbody tr:nth-child(odd) {
  background: var(--inset);
}
</style>
