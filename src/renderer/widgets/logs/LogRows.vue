<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, shallowRef, useTemplateRef, watch } from 'vue';
import { hasClients } from '../../../shared/cluster/load';
import { colourOf, useColours } from '../ui/colours';
import { drawLoop } from '../../basics/drawLoop';
import { useLabStore } from '../../state/cluster/labStore';
import { share } from '../../basics/share';
import { useSize } from '../ui/useSize';
import { useClientStore } from '../../state/logs/clientStore';
import { drawLogs, drawNumbers } from './drawLogs';
import EntryCard from './EntryCard.vue';
import { entryInWords } from './entryWords';
import LogNodes from './LogNodes.vue';
import { isStill, leadersView, rowsOf, type LogRow } from './logRows';
import { layoutOf } from './logsLayout';
import { useLogsStore } from '../../state/logs/logsStore';
import type { EntryPlace } from '../../state/logs/logWindow';
import { TermColours } from './termColours';
import { useEntriesHands } from './useEntriesHands';

const props = defineProps<{ whole: boolean }>();
const lab = useLabStore();
const store = useLogsStore();
const client = useClientStore();
const colours = useColours();

/** Text refresh interval, ms. Faster updates would be unreadable. */
const WORDS_INTERVAL_MS = 200;
const ENTRIES_INTERVAL_MS = 66;

const numbers = useTemplateRef<HTMLCanvasElement>('numbers');
const entries = useTemplateRef<HTMLCanvasElement>('entries');
const scroller = useTemplateRef<HTMLElement>('scroller');
const head = useSize(numbers);
const room = useSize(scroller);
const terms = new TermColours();
const rows = shallowRef<readonly LogRow[]>([]);

const nodes = computed(() => lab.cluster?.nodes.length ?? 1);
const fittedEntries = computed(() => (props.whole ? (store.logs?.lastIndex ?? 0) : null));
const layout = computed(() =>
  layoutOf(head.value.width, room.value.height, nodes.value, fittedEntries.value),
);
const { grasp, drag, release, letGo, turn, press } = useEntriesHands(entries, scroller, layout);
watch(
  () => (head.value.width === 0 ? 0 : layout.value.columns),
  (columns) => (store.columns = columns),
  { immediate: true },
);
const heightPx = computed(() => layout.value.rowPx * rows.value.length);
const told = computed(() =>
  store.selected === null || store.logs === null ? '' : entryInWords(store.logs, store.selected),
);

/** Inputs of the last draw, used to skip redrawing when nothing has changed. */
let drawn: readonly unknown[] = [];

function draw(): void {
  const { logs, selected } = store;
  const pen = entries.value?.getContext('2d') ?? null;
  const numbersPen = numbers.value?.getContext('2d') ?? null;
  const cluster = lab.view.latest;
  if (logs === null || cluster === null || pen === null || numbersPen === null) return;
  const first = store.first();
  const from = [
    logs,
    first,
    selected,
    layout.value,
    colours.value,
    client.sent,
    cluster.leader,
    heightPx.value,
  ];
  if (from.every((part, i) => part === drawn[i])) return;
  drawn = from;
  fit(pen.canvas, head.value.width, heightPx.value);
  fit(numbersPen.canvas, head.value.width, head.value.height);
  drawNumbers(numbersPen, layout.value, head.value.height, { logs, first }, colours.value);
  const picture = {
    logs,
    first,
    still: new Set(cluster.nodes.filter(isStill).map(({ id }) => id)),
    progress: leadersView(logs, cluster),
    leaderColour: colourOf(colours.value, cluster.leader ?? 1),
    isMine: client.isMine,
    selected,
    namesLoad: lab.scenario === null || hasClients(cluster.settings),
  };
  drawLogs(pen, layout.value, picture, terms, colours.value);
}

function fit(canvas: HTMLCanvasElement, width: number, height: number): void {
  const [w, h] = [width, height].map((px) => Math.round(px * window.devicePixelRatio));
  if (w === undefined || h === undefined || (canvas.width === w && canvas.height === h)) return;
  canvas.width = w;
  canvas.height = h;
}

function write(): void {
  const { logs } = store;
  const { cluster } = lab.view;
  if (logs !== null && cluster !== null) rows.value = share(rows.value, rowsOf(logs, cluster));
}

let endings: readonly (() => void)[] = [];
onMounted(() => {
  endings = [
    drawLoop.add({ intervalMs: ENTRIES_INTERVAL_MS, draw }),
    drawLoop.add({ intervalMs: WORDS_INTERVAL_MS, draw: write }),
  ];
});
onBeforeUnmount(() => {
  for (const end of endings) end();
});

/** Returns the bounding box of a log entry in viewport coordinates. */
function boxOf({ node, index }: EntryPlace): DOMRect {
  const { left, top } = entries.value?.getBoundingClientRect() ?? { left: 0, top: 0 };
  const { columnPx, rowPx } = layout.value;
  const row = store.logs?.nodes.findIndex(({ id }) => id === node) ?? 0;
  return new DOMRect(left + (index - store.first()) * columnPx, top + row * rowPx, columnPx, rowPx);
}
</script>

<template>
  <div
    class="rows"
    :style="{ '--row': `${layout.rowPx}px` }"
    :class="{ low: layout.rowPx < 22, high: layout.rowPx >= 48, whole }"
  >
    <canvas ref="numbers" class="numbers" aria-hidden="true"></canvas>
    <span class="applied small faint" aria-hidden="true">{{ whole ? 'applied' : 'applied values' }}</span>
    <div ref="scroller" class="scroller">
      <div class="all">
        <LogNodes :rows="rows" />
        <canvas
          ref="entries"
          class="entries"
          tabindex="0"
          role="application"
          aria-roledescription="entries"
          aria-label="Entries of all logs"
          aria-description="Arrow keys move between entries and logs. Page Up and Page Down move by a page, Home and End to either end. Enter opens an entry."
          :style="{ height: `${heightPx}px` }"
          @pointerdown="grasp"
          @pointermove="drag"
          @pointerup="release"
          @pointercancel="letGo"
          @wheel="turn"
          @keydown="press"
        ></canvas>
      </div>
    </div>
    <p v-if="store.logs?.lastIndex === 0" class="empty soft">
      No entries yet. The first leader writes the first one.
    </p>
    <p class="unseen" role="status">{{ told }}</p>
    <EntryCard :box-of="boxOf" @closed="entries?.focus()" />
  </div>
</template>

<style scoped>
.rows {
  --head: 100px;
  --values: 184px;
  position: relative;
  container-type: inline-size;
  display: grid;
  flex: 1;
  grid-template: 14px minmax(0, 1fr) / var(--head) minmax(0, 1fr) var(--values);
  min-height: 0;
}

.numbers {
  grid-column: 2;
  width: 100%;
  height: 14px;
}

.applied {
  padding-left: 8px;
  line-height: 14px;
  text-align: right;
}

/* The negative margin places the scrollbar in the card's padding. */
.scroller {
  grid-area: 2 / 1 / auto / -1;
  min-height: 0;
  margin-right: -10px;
  overflow: hidden auto;
}

.all {
  position: relative;
  width: 100cqw;
}

.entries {
  position: absolute;
  top: 0;
  left: var(--head);
  width: calc(100% - var(--head) - var(--values));
  cursor: pointer;
  touch-action: pan-y;
}

.entries:focus-visible {
  outline-offset: -2px;
}

.empty {
  grid-area: 2 / 2;
  place-self: center;
}

@media (max-width: 1150px) {
  .rows {
    --values: 110px;
  }
}

.rows.high {
  --head: 122px;
}

.rows.whole {
  --values: clamp(48px, 8vw - 32px, 130px);
}
</style>
