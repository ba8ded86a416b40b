<script setup lang="ts" generic="Row">
import { ChevronLeft, ChevronRight, ChevronsLeft, ChevronsRight } from '@lucide/vue';
import { computed } from 'vue';
import { count } from '../../basics/format';

/** Card with a paginated table. The default slot renders the `tr` elements of a row. */
const props = defineProps<{
  title: string;
  columns: readonly string[];
  rows: readonly Row[];
  empty: string;
}>();
/** Zero-based index of a row; the table shows the page that contains this row. */
const position = defineModel<number>('position', { default: 0 });
defineSlots<{ default(props: { row: Row }): unknown; tools?(): unknown }>();

const PAGE_ROWS = 25;

const lastPage = computed(() => Math.max(0, Math.ceil(props.rows.length / PAGE_ROWS) - 1));
const page = computed(() => Math.min(lastPage.value, Math.floor(position.value / PAGE_ROWS)));
const first = computed(() => page.value * PAGE_ROWS);
const shown = computed(() => props.rows.slice(first.value, first.value + PAGE_ROWS));
const turns = computed(() => [
  { name: 'First page', icon: ChevronsLeft, to: 0 },
  { name: 'Previous page', icon: ChevronLeft, to: Math.max(0, page.value - 1) },
  { name: 'Next page', icon: ChevronRight, to: Math.min(lastPage.value, page.value + 1) },
  { name: 'Last page', icon: ChevronsRight, to: lastPage.value },
]);
</script>

<template>
  <section class="card sheet" :aria-label="title">
    <header>
      <h2>{{ title }}</h2>
      <slot name="tools" />
      <template v-if="lastPage > 0">
        <span class="faint range"
          >{{ count(first + 1) }}–{{ count(first + shown.length) }} of {{ count(rows.length) }}</span
        >
        <button
          v-for="{ name, icon, to } in turns"
          :key="name"
          type="button"
          class="button icon-only"
          :aria-label="name"
          :aria-disabled="to === page"
          @click="position = to * PAGE_ROWS"
        >
          <component :is="icon" :size="15" aria-hidden="true" />
        </button>
      </template>
    </header>
    <p v-if="rows.length === 0" class="soft">{{ empty }}</p>
    <table v-else class="selectable">
      <thead>
        <tr>
          <th v-for="column in columns" :key="column" class="small faint" scope="col">{{ column }}</th>
        </tr>
      </thead>
      <tbody>
        <template v-for="(row, i) in shown" :key="first + i"><slot :row="row" /></template>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.range {
  margin: 0 4px 0 8px;
}

table {
  width: 100%;
}

th {
  font-weight: 400;
  overflow-wrap: normal;
}

th,
tbody > :deep(tr > td) {
  padding: 4px 12px 4px 0;
}

tbody > :deep(tr) {
  border-top: 1px solid var(--line);
}

tbody :deep(.unbroken) {
  white-space: nowrap;
}
</style>
