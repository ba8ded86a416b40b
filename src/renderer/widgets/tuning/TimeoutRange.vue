<script setup lang="ts">
import { SliderRange, SliderRoot, SliderThumb, SliderTrack } from 'reka-ui';
import { computed, onBeforeUnmount, ref } from 'vue';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { whyNotSet } from '../../../shared/systems/support';
import NumberField from '../ui/NumberField.vue';
import { numberLimits } from '../ui/settingField';
import { enterMinimum, whyNotMaximum } from '../ui/rangeEdits';
import { useCurveStore } from '../../state/subject/curveStore';
import { useRecommendationStore } from '../../state/subject/recommendationStore';
import { useTableStore } from '../../state/subject/tableStore';
import { sliderStep, snapped } from '../../state/subject/timeoutScale';
import { colourStyle } from '../ui/colours';
import { TERMS } from '../ui/terms';
import UiTip from '../ui/UiTip.vue';
import PerNodeButton from './PerNodeButton.vue';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** The fields and the slider of the election timeout range, as two rows of the parent's grid. A drag applies to the running cluster when it ends. */
const tuning = useTuningStore();
const curve = useCurveStore();
const table = useTableStore();
const recommendation = useRecommendationStore();
const moving = ref(false);
let isPointing = false;
const minMs = computed(() => tuning.entered.electionTimeoutMinMs);
const maxMs = computed(() => tuning.entered.electionTimeoutMaxMs);
/** Reason why the selected system does not support setting the minimum timeout, or null if it does. */
const fixedMin = computed(() => whyNotSet('electionTimeoutMinMs', tuning.system));
const fixedMax = computed(() => whyNotSet('electionTimeoutMaxMs', tuning.system));

const end = computed(() => curve.endMs);
const placeOf = (ms: number): string => `${100 * Math.min(1, ms / end.value)}%`;
const advised = computed(() => {
  const range = curve.advised;
  // If no range elects a leader, the recommendation holds the current one.
  if (range === null || recommendation.recent?.outlook.p99DowntimeMs === null) return null;
  const words = range.minMs === minMs.value ? range.maxMs : `${range.minMs}–${range.maxMs}`;
  return {
    place: placeOf(range.maxMs),
    colour: colourStyle(table.colourAt(range)),
    label: `recommended ${words}`,
  };
});
const fragileTip = computed(() =>
  fixedMax.value === null && curve.fragileUntilMs(minMs.value) > minMs.value
    ? `A maximum in the shaded part is fragile. ${TERMS.fragile}`
    : '',
);
const step = computed(() => sliderStep(end.value));

/** Returns the settings with the slider's two values as timeout range, or null if they are missing or unchanged. */
function withValues(values: number[] | undefined): ClusterSettings | null {
  const [low, high] = values ?? [];
  if (low === undefined || high === undefined) return null;
  const valueOf = (ms: number, markedMs: number | undefined): number =>
    isPointing && ms !== minMs.value && ms !== maxMs.value
      ? snapped(ms, end.value, markedMs)
      : Math.max(1, ms);
  const bounds = [valueOf(low, curve.advised?.minMs), valueOf(high, curve.advised?.maxMs)];
  const [electionTimeoutMinMs, electionTimeoutMaxMs] = [Math.min(...bounds), Math.max(...bounds)];
  const same = electionTimeoutMinMs === minMs.value && electionTimeoutMaxMs === maxMs.value;
  return same ? null : { ...tuning.entered, electionTimeoutMinMs, electionTimeoutMaxMs };
}

function moved(values: number[] | undefined): void {
  const next = withValues(values);
  // A keyboard step arrives here already committed, so its values are unchanged and must not start a drag.
  if (next === null) return;
  moving.value = true;
  tuning.drag(next);
}

function released(values: number[]): void {
  moving.value = false;
  void tuning.commit(withValues(values) ?? tuning.entered);
}

/** Ends a drag that returned to its start or was cancelled, since the slider emits no commit event for either. */
function letGo(): void {
  isPointing = false;
  if (moving.value) released([minMs.value, maxMs.value]);
}
onBeforeUnmount(letGo);

function setMinimum(ms: number): void {
  const range = enterMinimum({ minMs: minMs.value, maxMs: maxMs.value }, ms);
  void tuning.change({ electionTimeoutMinMs: range.minMs, electionTimeoutMaxMs: range.maxMs });
}
</script>

<template>
  <NumberField
    :model-value="minMs"
    v-bind="numberLimits('electionTimeoutMin')"
    label="Minimum timeout"
    shown-label="Timeout"
    :step="step"
    :disabled="fixedMin !== null"
    :tip="
      fixedMin ??
      'The minimum election timeout. A follower waits a random time from this range for its leader, and then starts an election (§5.2). A lower minimum detects crashes sooner, but causes more spurious elections when the leader is merely slow.'
    "
    @update:model-value="setMinimum"
  />
  <NumberField
    :model-value="maxMs"
    v-bind="numberLimits('electionTimeoutMax')"
    label="to"
    full-name="Maximum timeout"
    :refusal="(ms) => whyNotMaximum(minMs, ms)"
    :step="step"
    :disabled="fixedMax !== null"
    :tip="
      fixedMax ??
      'The maximum election timeout. A wider range causes fewer split votes, but delays the first timeout.'
    "
    @update:model-value="tuning.change({ electionTimeoutMaxMs: $event })"
  />
  <div class="range">
    <div>
      <SliderRoot
        class="slider"
        :model-value="[minMs, maxMs]"
        :min="0"
        :max="end"
        :step="step"
        :disabled="fixedMax !== null"
        aria-label="Election timeout range"
        @update:model-value="moved"
        @value-commit="released"
        @pointerdown.capture="isPointing = true"
        @lostpointercapture="letGo"
      >
        <SliderTrack class="track">
          <span class="marks">
            <UiTip v-if="fragileTip" :text="fragileTip"
              ><span
                class="fragile"
                :style="{
                  left: placeOf(minMs),
                  right: `calc(100% - ${placeOf(curve.fragileUntilMs(minMs))})`,
                }"
              ></span
            ></UiTip>
            <span
              v-if="advised"
              class="advised"
              :style="{ left: advised.place, color: advised.colour }"
            ></span>
          </span>
          <SliderRange class="filled" />
        </SliderTrack>
        <SliderThumb
          class="thumb"
          aria-label="Shortest election timeout"
          :aria-valuetext="`${minMs} milliseconds`"
        />
        <UiTip :text="fragileTip"
          ><SliderThumb
            class="thumb"
            aria-label="Longest election timeout"
            :aria-valuetext="`${maxMs} milliseconds`"
        /></UiTip>
      </SliderRoot>
      <div class="scale faint" aria-hidden="true">
        <span>0</span>
        <template v-if="advised">
          <span
            class="space"
            :style="{ maxWidth: `calc(${advised.place} - ${advised.label.length / 2}ch)` }"
          ></span>
          <span class="label" :style="{ color: advised.colour }">{{ advised.label }}</span>
        </template>
        <span class="end">{{ end }} ms</span>
      </div>
    </div>
    <PerNodeButton />
  </div>
</template>

<style scoped>
/* The button grows with the ranges per node that it shows. */
.range {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: minmax(0, 1fr) fit-content(45%);
  align-items: start;
  gap: 10px;
}

.slider {
  position: relative;
  display: flex;
  align-items: center;
  height: 18px;
  touch-action: none;
  cursor: pointer;
}

.slider[data-disabled] {
  opacity: 0.5;
  cursor: not-allowed;
}

.track {
  position: relative;
  flex: 1;
  height: 4px;
  border-radius: 2px;
  background: var(--inset-strong);
}

.filled {
  position: absolute;
  height: 100%;
  border-radius: 2px;
  background: var(--accent);
  pointer-events: none;
}

.thumb {
  z-index: 2;
  display: block;
  width: 16px;
  height: 16px;
  border: 2px solid var(--accent);
  border-radius: 50%;
  background: var(--surface);
  box-shadow: 0 1px 3px rgb(0 0 0 / 15%);
  cursor: grab;
}

.thumb:active {
  cursor: grabbing;
}

/* The labels stand in one row, so they cannot overprint. If the end has no room, it wraps out of sight. */
.scale {
  display: flex;
  flex-wrap: wrap;
  column-gap: 4px;
  height: 14px;
  overflow: hidden;
  line-height: 14px;
  white-space: nowrap;
  font-size: var(--size-small);
}

/* The centre of a thumb stays half its width from the ends of the track. */
.marks {
  position: absolute;
  inset: 0 8px;
}

.marks > * {
  position: absolute;
}

.fragile {
  inset-block: -4px;
  background: color-mix(in srgb, var(--bad) 16%, transparent);
}

.advised {
  inset-block: -6px;
  z-index: 1;
  margin-left: -1px;
  border-left: 2px solid;
}

.label {
  margin-right: 4px;
  font-weight: 560;
}

.end {
  margin-left: auto;
}

/* In a short window, hide the slider's scale; the fields show the exact values. */
@media (height < 860px) {
  .scale {
    display: none;
  }
}

@media (forced-colors: active) {
  .track {
    forced-color-adjust: none;
    background: GrayText;
  }

  .filled {
    background: Highlight;
  }
}
</style>
