<script setup lang="ts">
import { computed } from 'vue';
import { duration } from '../../basics/format';
import { phasesOf } from './lanes';
import { zeroMsOf, type Timeline } from './timeline';
import { tickWords, ticksOf, type Viewport } from './viewport';

/** Background of a timeline: its phases and a time axis measured from the crash or logged win. Lengths are px. */
const props = defineProps<{
  trace: Timeline;
  view: Viewport;
  left: number;
  /** Width of the plot area, px. */
  inner: number;
  /** Y coordinate at which the vertical grid lines start, px. */
  top: number;
  bottom: number;
}>();

const TICK_EVERY_PX = 90;
/** Tick labels this close to an edge are aligned inward instead of centred, so that they are not clipped. */
const EDGE_PX = 20;
const LETTER_PX = 6.6;

const xOf = (ms: number): number =>
  props.left + ((ms - props.view.fromMs) / (props.view.toMs - props.view.fromMs)) * props.inner;

/** The timeline's phases, clipped to the visible range. */
const phases = computed(() =>
  phasesOf(props.trace).map(({ name, fromMs, toMs, isLowerBound }) => {
    const x = Math.max(props.left, xOf(fromMs));
    const width = Math.max(0, Math.min(props.left + props.inner, xOf(toMs)) - x);
    return {
      name,
      x,
      width,
      words: `${name} ${isLowerBound === true ? '≥ ' : ''}${duration(toMs - fromMs)}`,
    };
  }),
);
const ticks = computed(() => {
  const zeroMs = zeroMsOf(props.trace);
  const relative = { fromMs: props.view.fromMs - zeroMs, toMs: props.view.toMs - zeroMs };
  const times = ticksOf(relative, props.inner / TICK_EVERY_PX);
  return times.map((ms) => ({ x: xOf(ms + zeroMs), words: tickWords(ms, times) }));
});
</script>

<template>
  <g>
    <g v-for="phase in phases" :key="phase.name">
      <rect
        class="phase"
        :class="phase.name === 'no leader' ? 'election' : phase.name"
        :x="phase.x"
        y="0"
        :width="phase.width"
        :height="bottom"
      />
      <text
        v-if="phase.width > phase.words.length * LETTER_PX"
        class="phase-name"
        :x="phase.x + phase.width / 2"
        y="16"
      >
        {{ phase.words }}
      </text>
    </g>
    <g v-for="tick in ticks" :key="tick.x">
      <line class="grid" :x1="tick.x" :x2="tick.x" :y1="top" :y2="bottom" />
      <text
        class="tick"
        :class="{ first: tick.x < left + EDGE_PX, last: tick.x > left + inner - EDGE_PX }"
        :x="tick.x"
        :y="bottom + 16"
      >
        {{ tick.words }}
      </text>
    </g>
  </g>
</template>

<style scoped>
.phase {
  fill: var(--accent);
  opacity: 0.05;
}

.phase.election {
  opacity: 0.12;
}

.phase.recovery {
  fill: var(--good);
  opacity: 0.12;
}

.phase-name {
  fill: var(--text-soft);
  font-weight: 520;
  font-size: var(--size-small);
  text-anchor: middle;
}

.grid {
  stroke: var(--line);
}

.tick {
  fill: var(--text-faint);
  font-size: var(--size-tick);
  text-anchor: middle;
}

.tick.first {
  text-anchor: start;
}

.tick.last {
  text-anchor: end;
}
</style>
