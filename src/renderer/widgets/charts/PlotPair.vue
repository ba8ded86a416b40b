<script setup lang="ts">
import { computed, shallowRef, useTemplateRef } from 'vue';
import { scaleOf } from '../../../shared/figures/axis';
import type { Plot } from '../../../shared/figures/plot';
import { useSize } from '../ui/useSize';
import PlotCanvas from './PlotCanvas.vue';

/** Two plots with the same x axis, side by side. Pointing at either rules both, and shows the default slot as a label. */
const props = defineProps<{
  plot: Plot & { readonly beneath: Plot };
  /** The remark after the name of each plot. */
  remarks?: readonly [string, string] | undefined;
  /** Returns the x value with figures that is nearest to the pointer's, or undefined if there is none. */
  snap: (x: number) => number | undefined;
  /** Whether the plots give up the titles of their x axes where they are low. */
  compact?: boolean;
}>();
defineEmits<{ choose: [x: number] }>();
defineSlots<{ default(props: { x: number }): unknown }>();

/** Lower plots give the room of their axis titles to the curves. */
const TITLED_FROM_PX = 130;
/** Plots this wide and below this height name the x axis in a heading instead. */
const IN_HEADING_PX = { width: 520, height: 230 };
const size = useSize(useTemplateRef<HTMLElement>('root'));
const isAxisInHeading = computed(
  () => props.compact && size.value.width >= IN_HEADING_PX.width && size.value.height < IN_HEADING_PX.height,
);
const isTitled = computed(
  () => !props.compact || (!isAxisInHeading.value && size.value.height >= TITLED_FROM_PX),
);
/** The axis's name takes the first heading that has no remark. */
const shownRemarks = computed(() => {
  const all = props.remarks ?? ['', ''];
  return isAxisInHeading.value
    ? all.with(all.indexOf(''), `by ${props.plot.x.label.replace(/, ms$/, '')}`)
    : all;
});

const pointer = shallowRef<{ readonly x: number; readonly panel: number } | null>(null);
const pointed = computed(() => {
  const x = pointer.value === null ? undefined : props.snap(pointer.value.x);
  return x === undefined ? null : { x, place: `${scaleOf(props.plot.x, 0, 100)(x)}%` };
});
</script>

<template>
  <div ref="root" class="plots">
    <div v-for="(panel, at) in [plot, plot.beneath]" :key="at" class="one flex-column">
      <span class="small soft truncate" :title="shownRemarks[at]"
        >{{ panel.y.label }} <span v-if="shownRemarks[at]" class="faint">· {{ shownRemarks[at] }}</span></span
      >
      <PlotCanvas
        :plot="panel"
        :titled="isTitled && 'x'"
        @point="pointer = $event === null ? null : { x: $event, panel: at }"
        @choose="$emit('choose', $event)"
      >
        <template v-if="pointed">
          <div class="rule" :style="{ left: pointed.place }"></div>
          <p v-if="pointer?.panel === at" class="pointed" :style="{ '--place': pointed.place }">
            <slot :x="pointed.x" />
          </p>
        </template>
      </PlotCanvas>
    </div>
  </div>
</template>

<style scoped>
.plots {
  position: absolute;
  inset: 0;
  display: grid;
  grid-template: 1fr / 1fr 1fr;
  gap: 6px;
}

.one {
  min-width: 0;
}

.one :deep(.area) {
  pointer-events: none;
}

/* Tabular figures would widen the hyphen. */
.one > span {
  font-feature-settings: normal;
  font-variant-numeric: normal;
}

.rule {
  position: absolute;
  inset-block: 0;
  border-left: 1px solid var(--text);
}

/* The label slides along with the rule, so that it never leaves the plot. */
.pointed {
  position: absolute;
  top: 0;
  left: var(--place);
  padding: 3px 7px;
  border-radius: 5px;
  background: var(--text);
  color: var(--surface);
  font-size: var(--size-small);
  line-height: 1.3;
  white-space: nowrap;
  transform: translateX(calc(-1 * var(--place)));
}
</style>
