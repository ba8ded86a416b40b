<script setup lang="ts">
import { computed } from 'vue';
import { useActions } from '../../actions/useActions';
import { ordinal } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useMomentStore } from '../../state/cluster/momentStore';
import ActionButton from '../ui/ActionButton.vue';

const lab = useLabStore();
const moment = useMomentStore();
const actions = useActions();

const agoMs = computed(() => (moment.walk === null ? 0 : moment.walk.toMs - moment.atMs));
const ago = computed(() => (agoMs.value < 1 ? 'now' : `−${(agoMs.value / 1000).toFixed(3)} s`));
const missing = computed(() =>
  lab.view.traceEvery > 1 ? `Only every ${ordinal(lab.view.traceEvery)} message was recorded.` : null,
);

function slide(event: Event): void {
  if (event.target instanceof HTMLInputElement && moment.walk !== null)
    moment.goTo(moment.walk.toMs + Number(event.target.value));
}

/** Makes the slider's arrow keys step to the previous or next message or node state change. */
function step(event: KeyboardEvent): void {
  const by = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 } as const;
  const wanted = Object.entries(by).find(([key]) => key === event.key)?.[1];
  if (wanted === undefined) return;
  event.preventDefault();
  moment.move(wanted);
}
</script>

<template>
  <footer class="time" role="group" aria-label="Time">
    <p class="told">
      <span :aria-live="moment.playing ? 'off' : 'polite'">{{
        moment.words ?? 'Paused. Step back through recent messages.'
      }}</span>
      <span v-if="missing !== null" class="faint">{{ missing }}</span>
    </p>
    <div v-if="moment.walk !== null" class="row flex-row">
      <ActionButton :action="actions.stepBack" label="Back" small bare />
      <ActionButton :action="actions.stepForward" label="Next" small bare />
      <input
        type="range"
        aria-label="Moment"
        :aria-valuetext="`${(agoMs / 1000).toFixed(3)} seconds before the pause`"
        :min="moment.walk.fromMs - moment.walk.toMs"
        max="0"
        step="any"
        :value="-agoMs"
        @input="slide"
        @keydown="step"
      />
      <output>{{ ago }}</output>
    </div>
  </footer>
</template>

<style scoped>
.time {
  padding: 3px 10px 0;
}

.row {
  gap: 6px;
}

.told {
  display: flex;
  flex-wrap: wrap;
  gap: 0 10px;
  margin-bottom: 3px;
  font-weight: 520;
}

.told .faint {
  font-weight: 400;
}

input[type='range'] {
  flex: 1;
  min-width: 60px;
  margin: 0 6px;
  accent-color: var(--accent);
}

output {
  min-width: 62px;
  color: var(--text-soft);
  font-variant-numeric: tabular-nums;
  text-align: right;
  white-space: nowrap;
}
</style>
