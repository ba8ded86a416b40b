<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { inRoom } from '../../../shared/basics/characters';
import type { TraceEvent } from '../../../shared/safety/traceView';
import { colourToken } from '../ui/colours';
import { plural } from '../../basics/format';
import { useSize } from '../ui/useSize';
import { lanesOf, placeInWords } from './eventLanes';

/** Trace diagram with one column per event, so that close events stay distinct. Arrow keys move between events. */
const props = defineProps<{
  events: readonly TraceEvent[];
  /** Names of all nodes, in a fixed order, so that a node has the same colour in every diagram. */
  nodes: readonly string[];
  marked?: ReadonlySet<TraceEvent>;
}>();
const chosen = defineModel<number>('chosen', { required: true });

const LEFT_PX = 78;
const LANE_PX = 34;
const TOP_PX = 14;
const NARROWEST_PX = 62;
const WIDEST_PX = 150;
/** Number of extra columns rendered beyond each visible edge, so that scrolling shows no gaps. */
const BESIDE = 8;

const box = useTemplateRef<HTMLDivElement>('box');
const size = useSize(box);
const scrolled = ref(0);

const lanes = computed(() => lanesOf(props.events));
const laneCount = computed(() => lanes.value.nodes.length + lanes.value.clientLanes);
const step = computed(() =>
  Math.min(
    WIDEST_PX,
    Math.max(NARROWEST_PX, (size.value.width - LEFT_PX) / Math.max(1, props.events.length)),
  ),
);
const width = computed(() => Math.max(size.value.width, step.value * props.events.length + LEFT_PX));
const height = computed(() => TOP_PX + LANE_PX * laneCount.value + 6);
const from = computed(() => Math.max(0, Math.floor(scrolled.value / step.value) - BESIDE));
const to = computed(() => Math.ceil((scrolled.value + size.value.width) / step.value) + BESIDE);
const spans = computed(() =>
  lanes.value.spans.filter((span) => span.to >= from.value && span.from <= to.value),
);
const marks = computed(() => lanes.value.marks.filter(({ at }) => at >= from.value && at <= to.value));
const columns = computed(() =>
  props.events.flatMap((event, at) => (at >= from.value && at <= to.value ? [{ event, at }] : [])),
);
const words = computed(() => {
  const event = props.events[chosen.value];
  return event === undefined
    ? ''
    : placeInWords(event, props.events.find(({ atMs }) => atMs !== undefined)?.atMs ?? null);
});

function colourAt(lane: number): string {
  const node = lanes.value.nodes[lane];
  if (node === undefined) return 'var(--text-soft)';
  const place = props.nodes.indexOf(node);
  return colourToken((place < 0 ? lane : place) + 1);
}

const xOf = (place: number): number => LEFT_PX + place * step.value;
const yOf = (lane: number): number => TOP_PX + LANE_PX * (lane + 0.5);

watch(
  () => [chosen.value, props.events, size.value.width] as const,
  async () => {
    await nextTick();
    const element = box.value;
    if (element === null) return;
    const x = chosen.value * step.value;
    const isShown =
      x >= element.scrollLeft && x + step.value + LEFT_PX <= element.scrollLeft + size.value.width;
    if (!isShown) element.scrollLeft = x - size.value.width / 2;
  },
);

function key(event: KeyboardEvent): void {
  const last = props.events.length - 1;
  const places: Readonly<Record<string, number>> = {
    ArrowLeft: chosen.value - 1,
    ArrowRight: chosen.value + 1,
    PageUp: chosen.value - 10,
    PageDown: chosen.value + 10,
    Home: 0,
    End: last,
  };
  const place = places[event.key];
  if (place === undefined) return;
  event.preventDefault();
  chosen.value = Math.min(last, Math.max(0, place));
}
</script>

<template>
  <figure class="flex-column">
    <div
      ref="box"
      class="box"
      tabindex="0"
      role="slider"
      aria-label="Events"
      :aria-valuemin="1"
      :aria-valuemax="events.length"
      :aria-valuenow="chosen + 1"
      :aria-valuetext="words"
      @scroll="scrolled = box?.scrollLeft ?? 0"
      @keydown="key"
    >
      <svg :width="width" :height="height" aria-hidden="true">
        <g v-for="{ event, at } in columns" :key="at" @click="chosen = at">
          <rect
            class="column"
            :class="{ chosen: at === chosen, marked: marked?.has(event) }"
            :x="xOf(at)"
            y="0"
            :width="step"
            :height="height"
          />
        </g>
        <g
          v-for="span in spans"
          :key="`${span.lane} ${span.from}`"
          :class="['span', span.look]"
          :style="{ '--node': colourAt(span.lane) }"
        >
          <title>{{ span.words }}</title>
          <rect
            :x="xOf(span.from)"
            :y="yOf(span.lane) - (span.look === 'follower' ? 2 : 8)"
            :width="Math.max(2, xOf(span.to) - xOf(span.from) - 2)"
            :height="span.look === 'follower' ? 4 : 16"
            rx="2"
          />
          <svg
            v-if="span.label !== ''"
            :x="Math.max(xOf(span.from), scrolled + LEFT_PX)"
            :y="yOf(span.lane) - 8"
            :width="Math.max(0, xOf(span.to) - Math.max(xOf(span.from), scrolled + LEFT_PX) - 4)"
            height="16"
          >
            <text x="6" y="12">{{ span.label }}</text>
          </svg>
        </g>
        <g
          v-for="mark in marks"
          :key="mark.at"
          :class="['mark', mark.look]"
          :style="{ '--node': colourAt(mark.lane) }"
          :transform="`translate(${xOf(mark.at)} ${yOf(mark.lane)})`"
        >
          <path v-if="mark.look === 'vote'" d="M8 -6l6 6l-6 6l-6 -6z" />
          <path v-else-if="mark.look === 'crash'" class="cross" d="M3 -5l10 10m0 -10l-10 10" />
          <circle v-else-if="mark.look === 'start'" cx="8" r="5" />
          <line v-else-if="mark.look === 'apply'" x1="8" x2="8" y1="-12" y2="12" />
          <rect v-else-if="mark.look !== 'lead'" x="3" y="-5" width="10" height="10" rx="1" />
          <text v-if="mark.label !== ''" x="17" y="-10">{{ mark.label }}</text>
        </g>
        <g class="names" :transform="`translate(${scrolled} 0)`">
          <rect x="0" y="0" :width="LEFT_PX - 4" :height="height" />
          <text
            v-for="(node, lane) in lanes.nodes"
            :key="node"
            x="4"
            :y="yOf(lane) + 4"
            :style="{ fill: colourAt(lane) }"
          >
            {{ inRoom(node, 9) }}
          </text>
          <text v-if="lanes.clientLanes > 0" class="clients" x="4" :y="yOf(lanes.nodes.length) + 4">
            clients
          </text>
        </g>
      </svg>
    </div>
    <figcaption class="selectable">
      <span>{{ words }}</span>
      <span v-if="lanes.hidden > 0" class="faint"
        >{{ plural(lanes.hidden, 'command') }} not shown: too many at once</span
      >
    </figcaption>
  </figure>
</template>

<style scoped>
figure {
  gap: 6px;
  min-width: 0;
}

/* A scrollbar that came and went with the drawing would change the size from which it is drawn. */
.box {
  margin: 1px;
  overflow: scroll hidden;
  box-shadow: 0 0 0 1px var(--line);
  border-radius: var(--radius);
  background: var(--surface);
}

svg {
  display: block;
}

text {
  fill: var(--text-soft);
  font-size: var(--size-small);
}

.column {
  fill: transparent;
  cursor: pointer;
}

.column:hover {
  fill: var(--inset);
}

.column.marked {
  fill: var(--bad-soft);
}

.column.chosen {
  fill: var(--accent-soft);
}

.span,
.mark {
  pointer-events: none;
}

.span rect {
  fill: color-mix(in srgb, var(--node) 38%, var(--surface));
}

.span.leader rect {
  fill: var(--node);
}

.span.leader text {
  fill: var(--surface-raised);
  font-weight: 620;
}

.span.down rect {
  fill: none;
  stroke: var(--line-strong);
  stroke-dasharray: 2 4;
}

.span.operation rect,
.span.unanswered rect {
  fill: var(--inset-strong);
}

.span.unanswered rect {
  fill: none;
  stroke: var(--control-line);
  stroke-dasharray: 3 3;
}

.span.operation text,
.span.unanswered text {
  fill: var(--text);
}

.mark path,
.mark rect,
.mark circle {
  fill: var(--surface-raised);
  stroke: var(--node);
  stroke-width: 1.8;
}

.mark.vote path {
  fill: var(--node);
}

.mark line {
  stroke: var(--text);
  stroke-width: 2;
}

.mark .cross {
  fill: none;
  stroke: var(--bad);
  stroke-width: 2.4;
}

.mark text {
  paint-order: stroke;
  stroke: var(--surface);
  stroke-width: 3px;
}

.names rect {
  fill: var(--surface);
}

.names text {
  font-weight: 620;
  font-size: var(--size-small);
}

.names .clients {
  font-weight: 480;
}

figcaption {
  display: flex;
  justify-content: space-between;
  gap: 12px;
  min-height: 18px;
  overflow-wrap: anywhere;
}
</style>
