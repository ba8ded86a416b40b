<script setup lang="ts">
import {
  ChevronDown,
  FileCode,
  FileSpreadsheet,
  ImageDown,
  PencilLine,
  StepForward,
  Tag,
  X,
} from '@lucide/vue';
import { computed, ref } from 'vue';
import { useActions } from '../../actions/useActions';
import type { Chart, Figure } from '../../../shared/figures/plot';
import { useSaving } from '../../state/export/saving';
import { count, plural } from '../../basics/format';
import ActionButton from '../../widgets/ui/ActionButton.vue';
import MenuItem from '../../widgets/ui/MenuItem.vue';
import UiMenu from '../../widgets/ui/UiMenu.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import { useDraftStore } from '../../state/experiments/draftStore';
import SweepFileDialog from './SweepFileDialog.vue';
import SweepLabelsDialog from './SweepLabelsDialog.vue';
import SweepHeader from './SweepHeader.vue';
import SweepProgressBar from './SweepProgressBar.vue';
import { useSweepStore } from '../../state/experiments/sweepStore';
import type { SweepView } from '../../state/experiments/sweepView';

const props = defineProps<{ view: SweepView; chart: Chart<Figure> | null }>();

const sweeps = useSweepStore();
const form = useDraftStore();
const actions = useActions();
const fileOpen = ref(false);
const labelsOpen = ref(false);
const info = computed(() => sweeps.infoOf(props.view.sweepId));
const named = computed(() => ({ ...props.view.sweep, name: sweeps.nameOf(props.view) }));
const { saveChart } = useSaving();

const running = computed(() => props.view.state === 'running');
const waits = computed(() => !running.value && sweeps.waits(props.view.sweepId));
const words = computed(describeProgress);

function describeProgress(): string {
  const { state, cells, cellsDone, trialsDone, problem } = props.view;
  const failed = cells.filter((cell) => cell?.state === 'failed').length;
  const done = `${plural(trialsDone, 'trial')}${failed === 0 ? '' : `, ${plural(failed, 'cell')} failed`}`;
  if (waits.value) return `queued${trialsDone === 0 ? '' : `: ${done}`}`;
  switch (state) {
    case 'running':
      return '';
    case 'done':
      return `${plural(cells.length, 'cell')}, ${done}`;
    case 'stopped':
      return `stopped: ${count(cellsDone)} of ${plural(cells.length, 'cell')} done, ${done}`;
    case 'failed':
      return `failed after ${done}: ${problem ?? 'reason unknown'}`;
  }
}

function change(): void {
  form.write(named.value);
  sweeps.close();
}
</script>

<template>
  <SweepHeader back="All experiments" :name="named.name" @back="sweeps.close()">
    <template #state>
      <SweepProgressBar v-if="running" :view="view" />
      <span v-else class="faint truncate" :class="{ 'error-text': view.state === 'failed' }" role="status">{{
        words
      }}</span>
    </template>
    <ActionButton v-if="running" :action="actions.stopSweep" label="Stop" small />
    <UiButton
      v-else-if="waits"
      :icon="X"
      small
      tip="Removes the sweep from the queue. Finished trials are kept, so you can resume it."
      @click="sweeps.unqueue(view.sweepId)"
    >
      Remove from queue
    </UiButton>
    <UiButton
      v-else-if="view.state !== 'done'"
      :icon="StepForward"
      small
      look="primary"
      :blocked="sweeps.blocked"
      :tip="sweeps.waitsFor ?? 'Continues where it stopped; finished trials are kept.'"
      @click="sweeps.resume(view.sweepId)"
    >
      Resume
    </UiButton>
    <UiButton
      v-if="info !== null"
      :icon="Tag"
      small
      tip="Changes the sweep’s name, tags and note."
      @click="labelsOpen = true"
    >
      Label
    </UiButton>
    <UiButton
      :icon="PencilLine"
      small
      tip="Loads this sweep into the form, so you can edit it and run it again."
      @click="change"
    >
      Edit
    </UiButton>
    <UiMenu>
      <template #trigger>
        <button type="button" class="button small-button">
          Save <ChevronDown :size="13" aria-hidden="true" />
        </button>
      </template>
      <template v-if="chart !== null">
        <MenuItem :icon="FileSpreadsheet" @select="saveChart(chart, chart.title, 'csv')"
          >Chart data, CSV</MenuItem
        >
        <MenuItem :icon="ImageDown" @select="saveChart(chart, chart.title, 'png')">Image, PNG</MenuItem>
        <MenuItem :icon="ImageDown" @select="saveChart(chart, chart.title, 'svg')">Image, SVG</MenuItem>
      </template>
      <MenuItem :icon="FileCode" @select="fileOpen = true">Sweep file…</MenuItem>
    </UiMenu>
    <SweepLabelsDialog v-if="info !== null" v-model:open="labelsOpen" :info="info" />
    <SweepFileDialog v-model:open="fileOpen" :sweep="named" />
  </SweepHeader>
</template>
