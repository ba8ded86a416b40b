<script setup lang="ts">
import { FileCode, Play } from '@lucide/vue';
import { computed, ref } from 'vue';
import { openActions } from '../../actions/openActions';
import { count, plural, UNKNOWN } from '../../basics/format';
import ActionButton from '../../widgets/ui/ActionButton.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import UiTip from '../../widgets/ui/UiTip.vue';
import { inputOf } from '../../state/experiments/draft';
import { useDraftStore } from '../../state/experiments/draftStore';
import { estimateInWords } from './estimate';
import SweepFileDialog from './SweepFileDialog.vue';
import { useSweepStore } from '../../state/experiments/sweepStore';

const form = useDraftStore();
const sweeps = useSweepStore();
const { openSweep } = openActions();
defineProps<{
  /** Reason why the sweep cannot be started, or null if it can. */
  blocked: string | null;
}>();
const fileOpen = ref(false);

const size = computed(() => {
  const { cells, trials } = form.reading;
  if (cells === null || trials === null) return UNKNOWN;
  const most = form.draft.stop.rule === 'precision' ? 'up to ' : '';
  return `${plural(cells, 'cell')}, ${most}${plural(trials, 'trial')}`;
});
const time = computed(() => {
  const { sweep, trials } = form.reading;
  if (sweep === null || trials === null) return '';
  return estimateInWords(sweep, trials, sweeps.latest);
});
</script>

<template>
  <footer class="wrap-row">
    <p class="size small"><strong>{{ size }}</strong> <span class="faint">{{ time }}</span></p>
    <ActionButton :action="openSweep" label="Load" />
    <UiButton
      :icon="FileCode"
      tip="Shows this sweep as a file that you can save or run in a terminal."
      :aria-disabled="form.reading.sweep === null"
      @click="fileOpen = true"
    >
      File
    </UiButton>
    <UiTip
      :text="
        blocked ??
        sweeps.waitsFor ??
        `Runs ${count(form.reading.cells ?? 0)} cells in rotation and plots the results as they arrive.`
      "
    >
      <button type="submit" class="button primary" :aria-disabled="blocked !== null">
        <Play :size="13" fill="currentColor" aria-hidden="true" />{{
          sweeps.waitsFor === null ? 'Start sweep' : 'Queue sweep'
        }}
      </button>
    </UiTip>
    <SweepFileDialog v-model:open="fileOpen" :sweep="inputOf(form.shown)" />
  </footer>
</template>

<style scoped>
footer {
  gap: 8px;
  padding: 10px 14px;
  border-top: 1px solid var(--line);
}

/* The submit button takes the full width when it wraps onto its own line. */
.primary {
  flex: 1 0 auto;
}

.size {
  display: grid;
  flex: 1000 0 72px;
  line-height: 1.35;
}

.size strong {
  font-weight: 560;
}
</style>
