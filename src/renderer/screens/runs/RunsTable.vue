<script setup lang="ts">
import { defaultRangeExtractor, useVirtualizer, type Range } from '@tanstack/vue-virtual';
import { computed, onMounted, useTemplateRef, watch, watchEffect, type ComponentPublicInstance } from 'vue';
import type { SortKey } from '../../../shared/results/runs/sorting';
import { share } from '../../basics/share';
import { useRunTableStore } from '../../state/runs/runTableStore';
import UiTip from '../../widgets/ui/UiTip.vue';
import RunRow from './RunRow.vue';
import { useRowFocus } from './useRowFocus';

/** This component lists runs, and draws only the rows in view. */
const props = defineProps<{ runIds: readonly string[] }>();
const store = useRunTableStore();

/** The height of a row whose name takes one line. */
const ROW_PX = 32;
/** Rows drawn beyond each edge of the view, which Tab can reach before the list scrolls. */
const OVERSCAN = 4;

/** `chars` reserves the width of usual values, so that columns keep their places while other rows scroll in. */
const HEAD: readonly { title: string; sort?: SortKey; chars: number; tip: string }[] = [
  { title: 'run', sort: 'name', chars: 0, tip: '' },
  { title: 'started', sort: 'started', chars: 21, tip: '' },
  { title: 'timeouts, ms', chars: 10, tip: 'The range from which election timeouts are drawn.' },
  { title: 'latency', chars: 8, tip: 'One way, on every link.' },
  { title: 'trials', sort: 'trials', chars: 7, tip: '' },
  { title: 'split votes', sort: 'split', chars: 19, tip: 'With the 95% Wilson interval.' },
  { title: 'downtime p50', sort: 'p50', chars: 13, tip: '' },
  {
    title: 'p99',
    sort: 'p99',
    chars: 8,
    tip: 'n/a with fewer than 100 trials, where it would equal the maximum.',
  },
];

const scroller = useTemplateRef<HTMLElement>('scroller');
const { focusedRow, onFocus, onKey } = useRowFocus(scroller, () => props.runIds.length, ROW_PX);
const keyAt = computed(() => {
  const { runIds } = props;
  return (index: number) => runIds[index] ?? index;
});
const list = useVirtualizer(
  computed(() => {
    const count = props.runIds.length;
    const focused = focusedRow.value !== null && focusedRow.value < count ? [focusedRow.value] : [];
    return {
      count,
      getScrollElement: () => scroller.value,
      estimateSize: () => ROW_PX,
      getItemKey: keyAt.value,
      // Hidden rows have no height, which must not replace their estimate.
      measureElement: (row: Element) => Math.max(ROW_PX, Math.round(row.getBoundingClientRect().height)),
      indexAttribute: 'data-row',
      overscan: OVERSCAN,
      initialOffset: () => store.scrolledPx,
      rangeExtractor: (range: Range) =>
        [...new Set([...defaultRangeExtractor(range), ...focused])].sort((a, b) => a - b),
    };
  }),
);
const drawn = computed<number[]>((last) =>
  share(
    last,
    list.value.getVirtualItems().map(({ index }) => index),
  ),
);
watchEffect(() => {
  if (drawn.value.length > 0) store.drawnRows = drawn.value;
});

/** The drawn rows that have been loaded, each with the height of the rows left out above, px. */
const rows = computed(() =>
  list.value
    .getVirtualItems()
    .flatMap(({ index, start, end }) => {
      const run = store.infoOf(props.runIds[index] ?? '');
      return run === undefined ? [] : { index, run, start, end };
    })
    .map((row, at, all) => ({ ...row, skipped: row.start - (all[at - 1]?.end ?? 0) })),
);
const skippedAtEnd = computed(() => list.value.getTotalSize() - (rows.value.at(-1)?.end ?? 0));

function measure(row: Element | ComponentPublicInstance | null): void {
  const element: unknown = row !== null && '$el' in row ? row.$el : row;
  if (element instanceof Element) list.value.measureElement(element);
}

function restoreScroll(): void {
  if (scroller.value !== null) scroller.value.scrollTop = store.scrolledPx;
}
onMounted(restoreScroll);
watch(() => store.answered, restoreScroll);

const isAllChosen = computed(() => store.chosenShown.length === props.runIds.length);

function toggleAll({ target }: Event): void {
  store.toggleAll();
  // A click on a partly ticked box ticks it, although the selection is cleared.
  if (target instanceof HTMLInputElement) target.checked = isAllChosen.value;
}

function sortBy(by: SortKey): void {
  store.order = { by, descending: store.order.by === by ? !store.order.descending : by !== 'name' };
}

function directionOf(by: SortKey | undefined): 'ascending' | 'descending' | undefined {
  if (by === undefined || store.order.by !== by) return undefined;
  return store.order.descending ? 'descending' : 'ascending';
}
</script>

<template>
  <div ref="scroller" class="scroller" @scroll.passive="store.scrolledPx = scroller?.scrollTop ?? 0">
    <table class="item-table" :aria-rowcount="runIds.length + 1" :aria-busy="store.isSearching">
      <thead>
        <tr aria-rowindex="1">
          <th scope="col">
            <span class="unseen">select</span>
            <input
              type="checkbox"
              :checked="isAllChosen"
              :indeterminate="store.chosenShown.length > 0 && !isAllChosen"
              :aria-label="store.chosenShown.length === 0 ? 'Select all listed runs' : 'Clear the selection'"
              @change="toggleAll"
            />
          </th>
          <th
            v-for="head in HEAD"
            :key="head.title"
            scope="col"
            :style="{ '--reserved': `${head.chars}ch` }"
            :aria-sort="directionOf(head.sort)"
          >
            <UiTip :text="head.tip">
              <button v-if="head.sort" type="button" @click="sortBy(head.sort)">
                {{ head.title }}
                <span aria-hidden="true">{{
                  directionOf(head.sort) === undefined ? '' : store.order.descending ? '↓' : '↑'
                }}</span>
              </button>
              <span v-else>{{ head.title }}</span>
            </UiTip>
          </th>
          <th scope="col"><span class="unseen">pin, delete</span></th>
        </tr>
      </thead>
      <tbody tabindex="-1" @focusin="onFocus" @keydown="onKey">
        <template v-for="{ index, run, skipped } in rows" :key="run.runId">
          <tr v-if="skipped > 0" class="skipped" aria-hidden="true" :style="{ height: `${skipped}px` }"></tr>
          <RunRow
            :ref="measure"
            :run="run"
            :is-chosen="store.chosen.has(run.runId)"
            :data-row="index"
            :aria-rowindex="index + 2"
            :style="`height: ${ROW_PX}px`"
            @toggle="store.toggle(run.runId, $event)"
          />
        </template>
        <tr
          v-if="skippedAtEnd > 0"
          class="skipped"
          aria-hidden="true"
          :style="{ height: `${skippedAtEnd}px` }"
        ></tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.scroller {
  --side: 8px;

  height: 100%;
  overflow: auto;
  overflow-anchor: none;
  /* Keep a focused row clear of the sticky header. */
  scroll-padding-top: 32px;
}

table :deep(tr > *) {
  box-sizing: content-box;
  padding: 0 var(--side);
  text-align: right;
}

table :deep(tr > :nth-child(-n + 3)) {
  text-align: left;
}

table :deep(tr > :first-child) {
  width: 1px;
  padding-right: 0;
}

table :deep(input) {
  display: block;
}

thead th {
  min-width: var(--reserved, 0);
}

thead tr {
  height: 30px;
}

tbody {
  outline: none;
}

/* The delay keeps a quick search from flickering. */
[aria-busy='true'] tbody {
  opacity: 0.5;
  transition: opacity var(--quick) 300ms;
}

.skipped {
  pointer-events: none;
}

@media (max-width: 1120px) {
  .scroller {
    --side: 6px;
  }

  /* A narrow window needs the reserved width for the names. */
  thead th {
    min-width: 0;
  }
}
</style>
