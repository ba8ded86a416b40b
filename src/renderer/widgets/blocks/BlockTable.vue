<script setup lang="ts">
import { computed } from 'vue';
import type { Table, Value } from '../../../shared/blocks/blocks';
import BlockValue from './BlockValue.vue';

/** Renders a table block. The default slot replaces each row's heading. */
const props = defineProps<{
  table: Table;
  /** Swaps rows and columns, for a narrow card. */
  transposed?: boolean;
  highlighted?: number | null;
}>();
const emit = defineEmits<{ point: [row: number | null] }>();
defineSlots<{ default?(props: { row: number; value: Value }): unknown }>();

const grid = computed(() => {
  const { head, rows } = props.table;
  const [first = [], ...rest] = props.transposed
    ? head.map((value, column) => [value, ...rows.map((row) => row[column] ?? { text: '' })])
    : [head, ...rows];
  return { head: first, rows: rest };
});
</script>

<template>
  <table :class="{ numeric: table.isNumeric }">
    <caption v-if="table.caption" class="faint small">
      {{ table.caption }}
    </caption>
    <thead v-if="grid.head.length > 0">
      <tr>
        <template v-for="(value, i) in grid.head" :key="i">
          <th v-if="value.text" class="soft" scope="col" :title="value.detail">
            <BlockValue :value="value" />
          </th>
          <td v-else></td>
        </template>
      </tr>
    </thead>
    <tbody>
      <tr
        v-for="([first = { text: '' }, ...values], row) in grid.rows"
        :key="row"
        :data-highlighted="highlighted === row"
        @pointerenter="emit('point', row)"
        @pointerleave="emit('point', null)"
      >
        <th class="soft" scope="row">
          <slot :row="row" :value="first"><BlockValue :value="first" /></slot>
        </th>
        <td v-for="(value, i) in values" :key="i"><BlockValue :value="value" /></td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  overflow-wrap: break-word;
}

caption,
th,
td {
  padding: 3px 0;
  font-weight: 450;
  vertical-align: baseline;
}

tr > * + * {
  padding-left: 12px;
}

thead th {
  max-width: 240px;
  box-shadow: inset 0 -1px var(--line);
  font-size: var(--size-small);
  font-weight: 560;
}

.numeric tr > * + * {
  text-align: right;
}

tr[data-highlighted='true'] {
  background: var(--inset);
}
</style>
