<script setup lang="ts">
import { computed, useId } from 'vue';
import { LETTER_PX } from './mapLayout';
import { placeOf, ticksOf, type Scale } from '../../../shared/figures/mapScale';
import { SCALE_STOPS } from './cellLook';

/** What the colours, the hatching, the frames and the crosses on a map mean. */
const props = defineProps<{
  width: number;
  scale: Scale;
  metric: string;
  tick: (value: number) => string;
  hatch: string;
  knee: boolean;
  /** Some cell has failed. */
  failed: boolean;
}>();

const BAR = { most: 300, least: 120, height: 9 };
const id = useId();
const barWidth = computed(() => Math.max(BAR.least, Math.min(BAR.most, props.width * 0.5)));
/** Both ends, and from above as many ticks between them as do not touch. */
const ticks = computed(() => {
  const all = ticksOf(props.scale).map((value) => {
    const text = props.tick(value);
    return { x: placeOf(props.scale, value) * barWidth.value, text, half: (text.length * LETTER_PX) / 2 + 3 };
  });
  const kept: typeof all = [];
  const [first, ...others] = all;
  const last = others.pop();
  for (const one of [first, last, ...others.reverse()])
    if (one !== undefined && kept.every((other) => Math.abs(other.x - one.x) >= other.half + one.half))
      kept.push(one);
  return kept;
});
const how = computed(
  () => ({ root: ', square-root scale', log: ', logarithmic scale', linear: '' })[props.scale.kind],
);
</script>

<template>
  <g aria-hidden="true">
    <defs>
      <linearGradient :id="`${id}-scale`">
        <stop
          v-for="i in SCALE_STOPS"
          :key="i"
          :offset="(i - 1) / (SCALE_STOPS - 1)"
          :style="{ stopColor: `var(--scale-${i - 1})` }"
        />
      </linearGradient>
    </defs>
    <text class="name" x="0" y="18">{{ metric }}{{ how }}</text>
    <rect y="25" :width="barWidth" :height="BAR.height" rx="2.5" :fill="`url(#${id}-scale)`" />
    <text v-for="one in ticks" :key="one.text" class="tick" :x="one.x" :y="47">{{ one.text }}</text>
    <g :transform="`translate(${barWidth + 28} 25)`">
      <rect class="frame" width="16" :height="BAR.height" rx="2" :style="{ fill: hatch }" />
      <text class="note" x="22" y="8.5">n/a</text>
      <g v-if="failed" transform="translate(58 0)">
        <rect class="frame" width="16" :height="BAR.height" rx="2" :style="{ fill: hatch }" />
        <path class="cross" d="M5 1.5l6 6m0 -6l-6 6" />
        <text class="note" x="22" y="8.5">failed</text>
      </g>
      <g v-if="knee" :transform="`translate(${failed ? 126 : 58} 0)`">
        <rect class="knee" width="16" :height="BAR.height" rx="2" />
        <text class="note" x="22" y="8.5">threshold crossing</text>
      </g>
    </g>
  </g>
</template>

<style scoped>
text {
  fill: var(--text-faint);
  font-size: 10.5px;
}

.name {
  fill: var(--text-soft);
  font-size: 11px;
  font-weight: 540;
}

.tick {
  text-anchor: middle;
}

.cross {
  stroke: var(--bad);
  stroke-width: 1.6;
}

.knee {
  fill: none;
  stroke: var(--text);
  stroke-width: 1.6;
}
</style>
