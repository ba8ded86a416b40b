<script setup lang="ts">
import { FAILURE_TABLE_KEY, failureGrids } from '../../../shared/blocks/failureBlocks';
import type { FailureTable } from '../../../shared/sweep/failureTable';
import type { SweepCell } from '../../../shared/sweep/sweepData';
import BlockValue from '../../widgets/blocks/BlockValue.vue';

/** The outcomes of a sweep with named failures. Each cell is a button that shows its details and opens its trials. */
defineProps<{ table: FailureTable; cells: readonly (SweepCell | null)[] }>();
const selected = defineModel<number | null>('selected', { required: true });
const emit = defineEmits<{ look: [cell: number | null]; open: [cell: number] }>();

function open(cell: number): void {
  selected.value = cell;
  emit('open', cell);
}
</script>

<template>
  <div class="failures">
    <table v-for="(grid, nth) in failureGrids(table, cells)" :key="nth" aria-label="Outcomes">
      <thead>
        <tr>
          <th v-for="(heading, at) in grid.head" :key="at" scope="col" class="soft">
            <BlockValue :value="heading" />
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, at) in grid.rows" :key="at">
          <th scope="row"><BlockValue :value="row.name" /></th>
          <td v-for="({ cell, value }, column) in row.outcomes" :key="column">
            <button
              v-if="cell !== null"
              type="button"
              :class="{ selected: cell === selected }"
              @click="open(cell)"
              @focus="selected = cell"
              @pointerenter="emit('look', cell)"
              @pointerleave="emit('look', null)"
            >
              <BlockValue :value="{ ...value, tip: '' }" />
            </button>
            <BlockValue v-else :value="value" />
          </td>
        </tr>
      </tbody>
    </table>
    <p class="soft small">{{ FAILURE_TABLE_KEY }}</p>
  </div>
</template>

<style scoped>
.failures {
  display: grid;
  gap: 12px;
  align-content: start;
  min-height: 0;
  overflow: auto;
  container: failures / inline-size;
}

table {
  width: 100%;
  table-layout: fixed;
}

th {
  padding: 6px;
  font-weight: 400;
  text-align: left;
}

tbody tr {
  border-top: 1px solid var(--line);
}

td {
  height: 44px;
  padding: 0 6px;
}

@container failures (width < 700px) {
  table {
    font-size: var(--size-small);
  }

  td {
    height: 30px;
  }
}

td:has(button) {
  padding: 0;
}

button {
  width: 100%;
  height: 100%;
  padding: 3px 6px;
  border-radius: var(--radius);
  text-align: left;
  outline-offset: -2px;
}

button:hover,
button.selected {
  box-shadow: inset 0 0 0 1px var(--accent);
}

button :deep(small) {
  display: block;
  margin-left: 0;
}
</style>
