<script setup lang="ts">
import { SliderRange, SliderRoot, SliderThumb, SliderTrack } from 'reka-ui';
import { computed, onBeforeUnmount, ref, watch } from 'vue';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { whyNotSet } from '../../../shared/systems/support';
import NumberField from '../ui/NumberField.vue';
import { numberLimits } from '../ui/settingField';
import UiTip from '../ui/UiTip.vue';
import { sliderEnd, sliderStep, withRange } from '../../state/cluster/draft';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** Two-thumb slider and number fields for the election timeout range. Changes apply to the running cluster. */
const props = defineProps<{ disabled: boolean }>();

const tuning = useTuningStore();
const moving = ref(false);
const minMs = computed(() => tuning.settings.electionTimeoutMinMs);
const maxMs = computed(() => tuning.settings.electionTimeoutMaxMs);
/** Reason why the selected system does not support setting the minimum timeout, or null if it does. */
const fixedMin = computed(() => whyNotSet('electionTimeoutMinMs', tuning.system));
const fixedMax = computed(() => whyNotSet('electionTimeoutMaxMs', tuning.system));

/** Upper end of the slider's scale, ms. It is not rescaled during a drag. */
const end = ref(sliderEnd(maxMs.value));
watch([maxMs, moving], () => {
  if (moving.value) return;
  const fits = maxMs.value <= end.value && maxMs.value >= end.value / 4;
  if (!fits || maxMs.value === end.value) end.value = sliderEnd(maxMs.value);
});
const step = computed(() => sliderStep(end.value));

/** Returns the settings with the slider's two values as timeout range, or null if they are missing or unchanged. */
function withValues(values: number[] | undefined): ClusterSettings | null {
  const [low, high] = values ?? [];
  if (low === undefined || high === undefined) return null;
  const electionTimeoutMinMs = Math.max(1, low);
  const electionTimeoutMaxMs = Math.max(1, high);
  const same = electionTimeoutMinMs === minMs.value && electionTimeoutMaxMs === maxMs.value;
  return same ? null : { ...tuning.settings, electionTimeoutMinMs, electionTimeoutMaxMs };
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
  void tuning.commit(withValues(values) ?? tuning.settings);
}

/** Ends a drag that returned to its start or was cancelled, since the slider emits no commit event for either. */
function letGo(): void {
  if (moving.value) released([minMs.value, maxMs.value]);
}
onBeforeUnmount(letGo);

const min = computed({
  get: () => minMs.value,
  set: (value) => void tuning.commit(withRange(tuning.settings, 'min', value)),
});
const max = computed({
  get: () => maxMs.value,
  set: (value) => void tuning.commit(withRange(tuning.settings, 'max', value)),
});
</script>

<template>
  <div class="range">
    <UiTip
      text="How long a follower waits to hear from the leader before it starts an election. Each node picks a random timeout from this range every time it resets its timer (§5.2)."
      side="left"
    >
      <h2>Election timeout</h2>
    </UiTip>
    <SliderRoot
      class="slider"
      :model-value="[minMs, maxMs]"
      :min="0"
      :max="end"
      :step="step"
      :disabled="props.disabled || fixedMax !== null"
      aria-label="Election timeout range"
      @update:model-value="moved"
      @value-commit="released"
      @lostpointercapture="letGo"
    >
      <SliderTrack class="track"><SliderRange class="filled" /></SliderTrack>
      <SliderThumb
        class="thumb"
        aria-label="Shortest election timeout"
        :aria-valuetext="`${minMs} milliseconds`"
      />
      <SliderThumb
        class="thumb"
        aria-label="Longest election timeout"
        :aria-valuetext="`${maxMs} milliseconds`"
      />
    </SliderRoot>
    <div class="scale faint" aria-hidden="true">
      <span>0</span><span>{{ end / 2 }}</span><span>{{ end }} ms</span>
    </div>
    <div class="fields">
      <NumberField
        v-model="min"
        v-bind="numberLimits('electionTimeoutMin')"
        label="from"
        :step="step"
        :disabled="props.disabled || fixedMin !== null"
        :tip="
          fixedMin ??
          'The minimum election timeout. A lower value detects crashes sooner, but causes more spurious elections when the leader is merely slow.'
        "
      />
      <NumberField
        v-model="max"
        v-bind="numberLimits('electionTimeoutMax')"
        label="to"
        :step="step"
        :disabled="props.disabled || fixedMax !== null"
        :tip="
          fixedMax ??
          'The maximum election timeout. A wider range causes fewer split votes, but delays the first timeout.'
        "
      />
    </div>
  </div>
</template>

<style scoped>
.slider {
  position: relative;
  display: flex;
  align-items: center;
  height: 22px;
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
}

.thumb {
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

.scale {
  display: grid;
  grid-template-columns: 1fr auto 1fr;
  margin-top: -2px;
  font-size: 10px;
}

.scale :last-child {
  text-align: right;
}

.fields {
  display: grid;
  grid-template-columns: auto 1fr auto 1fr;
  align-items: center;
  gap: 8px;
  margin-top: 6px;
}

/* In a short window, put the slider beside its title and hide its scale; the fields show the exact values. */
@media (height < 720px) {
  .range {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: center;
    gap: 0 10px;
  }

  .scale {
    display: none;
  }

  .fields {
    grid-column: 1 / -1;
    margin-top: 3px;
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
