<script setup lang="ts">
import { Download, Grid3x3, Play, Square } from '@lucide/vue';
import { computed } from 'vue';
import type { Replay, ReplayEngine } from '../../../shared/diagnosis/diagnosis';
import { table } from '../../../shared/blocks/blocks';
import { lengthsInWords } from '../../../shared/diagnosis/words';
import { axisLook, cellSettings } from '../../../shared/sweep/readings';
import { count, UNKNOWN } from '../../basics/format';
import { useReplayStore } from '../../state/diagnosis/replayStore';
import BlockTable from '../../widgets/blocks/BlockTable.vue';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import SweepProgressBar from '../experiments/SweepProgressBar.vue';

/** Replays the diagnosed stalls and compares the election counts under the current and the advised settings. */
const props = defineProps<{ replay: Replay }>();
const store = useReplayStore();

const ENGINES: Readonly<Record<ReplayEngine, string>> = { simulation: 'Simulation', etcd: 'Real etcd' };
const engines = computed(() => props.replay.engines.map((value) => ({ value, name: ENGINES[value] })));
const isBusy = computed(() => store.isRunning || store.isWaiting);

const rows = computed(() => {
  const axes = store.result?.sweep.axes.map(axisLook) ?? [];
  return (store.result?.cells ?? []).map((cell, number, { length }) => {
    const elections = cell?.summary.spurious?.elections;
    const stalls = (cell?.summary.trials ?? 0) * props.replay.stallsMs.length;
    // The replay's sweep file lists the current value of each axis first, so cell 0 is the current setting.
    const name = number === 0 ? 'Current' : number === length - 1 ? 'Advised' : 'Mixed';
    const settings = cellSettings(axes, number).map((pair) => pair.join(' '));
    const counted = elections === undefined || stalls === 0 ? UNKNOWN : count(elections);
    return [
      `${name} · ${settings.join(', ')}`,
      count(stalls),
      cell?.problem ?? { text: counted, tone: 'strong' as const },
    ];
  });
});
const caption = computed(() => {
  const where =
    store.result?.sweep.base.system === undefined ? 'Built-in nodes, simulated' : 'Real etcd members';
  return store.result?.state === 'stopped' ? `${where}. The replay was stopped.` : where;
});
</script>

<template>
  <section class="card sheet" aria-label="Try it">
    <header>
      <h2>
        Try it
        <span class="soft"
          >Pause the leader for {{ lengthsInWords(replay.stallsMs) }} with both settings.</span
        >
      </h2>
      <SegmentedField v-if="engines.length > 1" v-model="store.engine" label="Replay on" :options="engines" />
      <button type="button" class="button small-button" @click="store.save">
        <Download :size="13" aria-hidden="true" />Save file
      </button>
      <button
        type="button"
        class="button small-button"
        :class="{ primary: !isBusy }"
        @click="isBusy ? store.stop() : store.run()"
      >
        <component :is="isBusy ? Square : Play" :size="13" aria-hidden="true" />{{
          isBusy ? 'Stop replay' : 'Run replay'
        }}
      </button>
    </header>
    <p v-if="store.isWaiting" role="status">
      The replay is queued: only one sweep or measurement runs at a time.
    </p>
    <template v-else-if="store.result !== null">
      <p v-if="store.result.problem !== null" class="problem" role="alert">{{ store.result.problem }}</p>
      <BlockTable :table="table([caption, 'Stalls', 'Elections'], rows)" />
      <footer>
        <SweepProgressBar v-if="store.isRunning" :view="store.result" />
        <button type="button" class="button small-button" @click="store.openSweep">
          <Grid3x3 :size="13" aria-hidden="true" />Open in Experiments
        </button>
      </footer>
    </template>
  </section>
</template>

<style scoped src="./diagnose.css"></style>
<style scoped>
h2 span {
  margin-left: 6px;
  font-size: var(--size-body);
  font-weight: 400;
}

footer button {
  margin-left: auto;
}
</style>
