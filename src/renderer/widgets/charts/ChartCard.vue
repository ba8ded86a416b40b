<script setup lang="ts">
import { ChartLine, Table2 } from '@lucide/vue';
import { DropdownMenuItem } from 'reka-ui';
import { onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import ChartMenu from './ChartMenu.vue';

/**
 * The frame of one chart: title, reading, its data as a table, and the way to take it along. What its lines mean is in
 * the slot `key`, above them: there it covers nothing.
 */
const props = defineProps<{
  title: string;
  about: string;
  /** The picture in one sentence, for a screen reader. */
  label: string;
  table: () => TableData;
  /** The same as a figure for print, and as numbers. */
  figure: () => string;
  points: () => ChartPoints;
  fileName: string;
  /** The plot contains controls. */
  interactive?: boolean;
}>();

const REFRESH_MS = 1000;
const enlarged = ref(false);
const asTable = ref(false);
const data = shallowRef<TableData>({ head: [], rows: [] });
let timer: ReturnType<typeof setInterval> | null = null;

watch(asTable, (shown) => {
  if (timer !== null) clearInterval(timer);
  timer = null;
  if (!shown) return;
  const read = () => {
    data.value = props.table();
  };
  read();
  timer = setInterval(read, REFRESH_MS);
});
onBeforeUnmount(() => {
  if (timer !== null) clearInterval(timer);
});
</script>

<template>
  <section class="card chart" :class="{ enlarged }" :aria-label="title">
    <header>
      <h2>{{ title }}</h2>
      <div class="reading"><slot name="reading" /></div>
      <slot name="tools" />
      <ChartMenu v-model:enlarged="enlarged" :title="title" :chart="{ fileName, figure, points }">
        <DropdownMenuItem class="menu-item" @select="asTable = !asTable">
          <component :is="asTable ? ChartLine : Table2" :size="15" aria-hidden="true" />
          {{ asTable ? 'Show chart' : 'Show data' }}
        </DropdownMenuItem>
      </ChartMenu>
    </header>
    <div v-show="!asTable" class="key"><slot name="key" /></div>
    <div v-show="!asTable" class="plot" :role="interactive ? 'group' : 'img'" :aria-label="label">
      <slot />
    </div>
    <div v-if="asTable" class="table selectable" tabindex="0">
      <table>
        <caption class="unseen">
          {{ about }}
        </caption>
        <thead>
          <tr>
            <th v-for="head in data.head" :key="head" scope="col">{{ head }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, i) in data.rows" :key="i">
            <td v-for="(cell, j) in row" :key="j">{{ cell }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="data.rows.length === 0" class="soft">There is no data yet.</p>
    </div>
    <slot name="footer" />
  </section>
</template>

<style scoped>
.chart {
  display: flex;
  flex-direction: column;
  padding: 7px 8px 6px 12px;
  overflow: hidden;
  container: chart / inline-size;
}

header {
  display: flex;
  align-items: center;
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

.reading :deep(strong) {
  color: var(--text);
  font-weight: 600;
}

.reading :deep(.large) {
  font-size: 17px;
  letter-spacing: -0.01em;
}

/*
 * Without room beside the title, what can be chosen goes below it, the first number stays, and what is read at the
 * pointer lies over the key: the plot keeps its height.
 */
@container chart (width < 240px) {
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

.plot {
  position: relative;
  flex: 1;
  min-height: 0;
}

.key :deep(ul) {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
  padding-bottom: 3px;
  color: var(--text-faint);
  font-size: 10.5px;
}

.plot :deep(canvas) {
  position: absolute;
  inset: 0;
}

.table {
  flex: 1;
  min-height: 0;
  overflow: auto;
}

table {
  width: 100%;
  font-size: 11px;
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
