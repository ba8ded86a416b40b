<script setup lang="ts">
import { computed } from 'vue';
import { operationRowsOf } from '../../../shared/safety/operationRows';
import type { TraceEvent } from '../../../shared/safety/traceView';
import { plural } from '../../basics/format';

/** Table of the operations in a linearizability violation, one per row, with a bar from call to response. */
const props = defineProps<{ events: readonly TraceEvent[] }>();

/** Gap between the bars of consecutive operations, as a fraction of a column. */
const GAP = 0.3;

const layout = computed(() => operationRowsOf(props.events));
const hasOrigins = computed(() => layout.value.rows.some(({ origin }) => origin !== ''));
const share = (columns: number): string => `${(100 * columns) / layout.value.columns}%`;
</script>

<template>
  <div class="frame">
    <table class="selectable">
      <thead>
        <tr class="faint">
          <th scope="col">Client</th>
          <th scope="col">Operation</th>
          <th scope="col" class="bars">From call to response, in event order</th>
          <th v-if="hasOrigins" scope="col">Source</th>
        </tr>
      </thead>
      <tbody>
        <tr v-if="layout.omitted > 0">
          <td class="faint" :colspan="hasOrigins ? 4 : 3">
            {{ plural(layout.omitted, 'earlier operation') }} not shown; Save includes all
          </td>
        </tr>
        <tr v-for="row in layout.rows" :key="row.from" :class="{ offending: row.isOffending }">
          <td>
            <div class="client truncate" :title="row.client">{{ row.client }}</div>
          </td>
          <td>
            <div class="words">{{ row.words }}</div>
          </td>
          <td>
            <div
              class="bar"
              :class="{ open: row.isOpen }"
              :style="{ marginLeft: share(row.from + GAP / 2), width: share(row.to - row.from + 1 - GAP) }"
            >
              {{ row.isOffending ? '✕' : '' }}
            </div>
            <span v-if="row.isOffending" class="unseen">No valid ordering explains this response.</span>
          </td>
          <td v-if="hasOrigins" class="soft">
            <div class="origin">{{ row.origin === '' ? 'earlier history' : row.origin }}</div>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.frame {
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius);
  background: var(--surface);
}

table {
  width: 100%;
}

th,
td {
  padding: 4px 10px;
}

th {
  font-weight: 480;
}

tbody td {
  border-top: 1px solid var(--line);
}

.bars {
  width: 100%;
}

.client {
  max-width: min(120px, 10vw);
}

.words,
.origin {
  width: max-content;
  max-width: min(270px, 22vw);
  overflow-wrap: anywhere;
}

.bar {
  height: 16px;
  padding-right: 4px;
  border-radius: 3px;
  background: var(--control-line);
  font-size: var(--size-small);
  line-height: 16px;
  text-align: right;
}

.bar.open {
  border: 1px dashed var(--control-line);
  border-right: 0;
  border-radius: 3px 0 0 3px;
  background: none;
}

.offending {
  background: var(--bad-soft);
}

.offending .words,
.offending .client {
  color: var(--bad);
  font-weight: 620;
}

.offending .bar {
  background: var(--bad);
  color: var(--surface-raised);
}
</style>
