<script setup lang="ts">
import { computed, shallowRef, useId, useTemplateRef } from 'vue';
import { serverIds, type NodeId } from '../../../shared/basics/ids';
import { colourToken } from '../ui/colours';
import { ordinal, shortNames } from '../../basics/format';
import { useSize } from '../ui/useSize';
import { lookOf, messageWords, shownMessages } from './arrows';
import type { TimelineEvent } from './events';
import { marksOf, spansOf } from './lanes';
import { labelOf, spanWords } from './spanWords';
import { namesOf, type Timeline } from './timeline';
import TimelineAxis from './TimelineAxis.vue';
import { usePanning } from './usePanning';
import type { Viewport } from './viewport';

/** A space–time diagram: time runs to the right, each node has its lane, messages cross between them. */
const props = defineProps<{
  trace: Timeline;
  event: TimelineEvent | null;
  /** Disables panning and zooming, so that the wheel scrolls the page. */
  still?: boolean;
}>();
const view = defineModel<Viewport>('view', { required: true });

const LEFT_PX = 46;
const NAME_LETTER_PX = 7;
const RIGHT_PX = 16;
const TOP_PX = 40;
const BOTTOM_PX = 26;
const BAR_PX = 14;
const MOST_STEP_PX = 140;

const box = useTemplateRef<HTMLDivElement>('box');
const size = useSize(box);
const pointed = shallowRef<{ readonly words: string; readonly x: number; readonly y: number } | null>(null);

const clipId = useId();
const nameOf = computed(() => namesOf(props.trace));
const nodes = computed(() => serverIds(props.trace.nodes));
const laneNames = computed(() => shortNames(nodes.value.map(nameOf.value)));
const leftPx = computed(
  () => LEFT_PX + NAME_LETTER_PX * (Math.max(...laneNames.value.map(({ length }) => length)) - 1),
);
const innerPx = computed(() => Math.max(1, size.value.width - leftPx.value - RIGHT_PX));
const scale = computed(() => innerPx.value / (view.value.toMs - view.value.fromMs));
const laneStep = computed(() =>
  props.trace.nodes < 2
    ? 0
    : Math.min(MOST_STEP_PX, (size.value.height - TOP_PX - BOTTOM_PX - 2 * BAR_PX) / (props.trace.nodes - 1)),
);
const bottomPx = computed(() => TOP_PX + 2 * BAR_PX + laneStep.value * (props.trace.nodes - 1));

const xOf = (ms: number): number => leftPx.value + (ms - view.value.fromMs) * scale.value;
const yOf = (node: NodeId): number => TOP_PX + BAR_PX + laneStep.value * (node - 1);
const { dragging, wheel, press, drag, release } = usePanning(view, {
  all: () => props.trace,
  scale: () => scale.value,
  msAt: (clientX) => {
    const left = leftPx.value + (box.value?.getBoundingClientRect().left ?? 0);
    return view.value.fromMs + (clientX - left) / scale.value;
  },
});

const spans = computed(() => spansOf(props.trace));
const shownSpans = computed(() =>
  spans.value
    .filter((span) => span.toMs >= view.value.fromMs && span.fromMs <= view.value.toMs)
    .map((span) => {
      const x = Math.max(leftPx.value, xOf(span.fromMs));
      const width = Math.min(leftPx.value + innerPx.value, xOf(span.toMs)) - x;
      return { span, x, width: Math.max(1, width), label: labelOf(span, width) };
    }),
);
const marks = computed(() => marksOf(props.trace, nameOf.value));
const shownMarks = computed(() =>
  marks.value.filter((mark) => mark.atMs >= view.value.fromMs && mark.atMs <= view.value.toMs),
);
const shown = computed(() => shownMessages(props.trace.messages, view.value));
const sampled = computed(() =>
  props.trace.traceEvery > 1
    ? `every ${ordinal(props.trace.traceEvery)} message was recorded`
    : shown.value.every > 1
      ? `every ${ordinal(shown.value.every)} heartbeat and reply shown: zoom in to see all`
      : '',
);
const arrows = computed(() =>
  shown.value.messages.map((message) => {
    const { arrivedMs } = message;
    const x1 = xOf(message.sentMs);
    const down = message.to > message.from ? 1 : -1;
    const y1 = yOf(message.from) + (down * BAR_PX) / 2;
    const lost = arrivedMs === null;
    const x2 = arrivedMs === null ? x1 : xOf(arrivedMs);
    // A lost message's arrow stops short of halfway.
    const y2 = y1 + (yOf(message.to) - down * (BAR_PX / 2 + 4) - y1) * (lost ? 0.4 : 1);
    return { message, lost, x1, y1, x2, y2, look: lookOf(message.kind) };
  }),
);
const chosen = computed(() => {
  const { event } = props;
  if (event === null) return null;
  const message = 'message' in event ? event.message : null;
  const node = 'disturbance' in event ? event.disturbance.node : 'node' in event ? event.node : null;
  return { x: xOf(event.atMs), message, node };
});

function point(words: string, event: PointerEvent): void {
  const edge = box.value?.getBoundingClientRect();
  pointed.value = { words, x: event.clientX - (edge?.left ?? 0), y: event.clientY - (edge?.top ?? 0) };
}
</script>

<template>
  <div
    ref="box"
    class="plot"
    :class="{ dragging, still }"
    v-on="still ? {} : { wheel, pointerdown: press }"
    @pointermove="drag"
    @pointerup="release"
    @pointerleave="
      release();
      pointed = null;
    "
  >
    <svg
      v-if="size.width > 0"
      :width="size.width"
      :height="size.height"
      role="img"
      :aria-label="`Timeline of the ${'record' in trace ? 'trial' : 'election'}`"
    >
      <defs>
        <clipPath :id="clipId">
          <rect :x="leftPx" y="0" :width="innerPx" :height="size.height" />
        </clipPath>
        <pattern
          id="timeline-hatch"
          width="5"
          height="5"
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <line class="hatch" x1="0" y1="0" x2="0" y2="5" />
        </pattern>
      </defs>

      <g :clip-path="`url(#${clipId})`">
        <TimelineAxis
          :trace="trace"
          :view="view"
          :left="leftPx"
          :inner="innerPx"
          :top="TOP_PX - 14"
          :bottom="bottomPx + 6"
        />

        <g
          v-for="({ message, lost, x1, y1, x2, y2, look }, i) in arrows"
          :key="i"
          class="arrow"
          :class="[look, { lost, chosen: message === chosen?.message }]"
          :style="{ '--node': colourToken(message.from) }"
          @pointermove="point(messageWords(message, trace.facts), $event)"
          @pointerleave="pointed = null"
        >
          <line class="reach" :x1="x1" :y1="y1" :x2="x2" :y2="y2" />
          <line class="line" :x1="x1" :y1="y1" :x2="x2" :y2="y2" />
          <path
            v-if="lost || look === 'refused'"
            class="cross"
            :d="`M${x2 - 3.5} ${y2 - 3.5}l7 7m0-7l-7 7`"
          />
          <circle v-else-if="look === 'append' || look === 'reply'" class="head" :cx="x2" :cy="y2" r="2" />
          <rect v-else-if="look === 'snapshot'" class="head" :x="x2 - 4" :y="y2 - 4" width="8" height="8" />
          <path v-else class="head" :d="`M${x2} ${y2 - 5}l4.5 5l-4.5 5l-4.5-5z`" />
        </g>

        <g
          v-for="{ span, x, width, label } in shownSpans"
          :key="`${span.node}-${span.fromMs}`"
          class="span"
          :class="[span.state, { cut: span.cutOff }]"
          :style="{ '--node': colourToken(span.node) }"
          @pointermove="point(spanWords(span, nameOf(span.node)), $event)"
          @pointerleave="pointed = null"
        >
          <rect class="reach" :x="x" :y="yOf(span.node) - BAR_PX" :width="width" :height="2 * BAR_PX" />
          <line
            v-if="span.state === 'down' || span.state === 'unknown'"
            class="dead"
            :x1="x"
            :x2="x + width"
            :y1="yOf(span.node)"
            :y2="yOf(span.node)"
          />
          <rect
            v-else
            class="bar"
            :x="x"
            :y="yOf(span.node) - BAR_PX / 2"
            :width="width"
            :height="BAR_PX"
            rx="2"
          />
          <text
            v-if="label"
            class="state"
            :x="x + 4"
            :y="yOf(span.node) + (span.state === 'leader' || span.state === 'candidate' ? 4.2 : -BAR_PX + 4)"
          >
            {{ label }}
          </text>
        </g>

        <g
          v-for="(mark, i) in shownMarks"
          :key="i"
          class="mark"
          :class="mark.kind"
          :style="{ '--node': colourToken(mark.node) }"
          @pointermove="point(mark.words, $event)"
          @pointerleave="pointed = null"
        >
          <line
            v-if="mark.kind === 'timeout'"
            :x1="xOf(mark.atMs)"
            :x2="xOf(mark.atMs)"
            :y1="yOf(mark.node) - BAR_PX - 3"
            :y2="yOf(mark.node) + BAR_PX + 3"
          />
          <path v-else :d="`M${xOf(mark.atMs) - 5} ${yOf(mark.node) - 5}l10 10m0-10l-10 10`" />
        </g>
        <g v-if="chosen !== null" class="chosen">
          <line :x1="chosen.x" :x2="chosen.x" :y1="TOP_PX - 14" :y2="bottomPx + 6" />
          <circle v-if="chosen.node !== null" :cx="chosen.x" :cy="yOf(chosen.node)" r="9" />
        </g>
      </g>

      <g v-for="node in nodes" :key="node" class="name" :style="{ '--node': colourToken(node) }">
        <rect x="11" :y="yOf(node) - 11" :width="leftPx - 24" height="22" rx="11" />
        <text :x="leftPx / 2 - 1" :y="yOf(node) + 4">{{ laneNames[node - 1] }}</text>
      </g>
    </svg>
    <p
      v-if="pointed !== null && !dragging"
      class="floating words"
      :style="{ left: `${Math.min(pointed.x + 14, size.width - 330)}px`, top: `${pointed.y + 16}px` }"
    >
      {{ pointed.words }}
    </p>
    <p v-if="sampled" class="sampled">{{ sampled }}</p>
  </div>
</template>

<style scoped src="./timelinePlot.css"></style>
