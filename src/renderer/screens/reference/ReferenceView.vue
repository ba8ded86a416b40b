<script setup lang="ts">
import { ArrowLeft, Download, FlaskConical, Square } from '@lucide/vue';
import { computed, onMounted } from 'vue';
import {
  fittedDelaysInWords,
  publishedThesisWanTable,
  thesisWanTable,
} from '../../../shared/blocks/referenceBlocks';
import { thesisWanFigure } from '../../../shared/figures/thesisWanFigure';
import type { Engine } from '../../../shared/experiment/fields';
import { FIGURE_16_RANDOMISED } from '../../../shared/reference/reference';
import { count } from '../../basics/format';
import { useSaving } from '../../state/export/saving';
import BlockTable from '../../widgets/blocks/BlockTable.vue';
import BlockValue from '../../widgets/blocks/BlockValue.vue';
import ChartCard from '../../widgets/charts/ChartCard.vue';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import { figure16Csv, thesisWanCsv } from '../../../shared/reference/referenceRows';
import Figure16Panels from './Figure16Panels.vue';
import { useMeasuredStore } from '../../state/reference/measuredStore';
import { useReferenceStore, type ReferenceName } from '../../state/reference/referenceStore';
import { useViewStore } from '../../state/view/viewStore';
import { overall, progressInWords } from './words';

/** This screen reproduces published experiments, simulated or on real nodes, and compares the results. */
const reference = useReferenceStore();
const view = useViewStore();
const measured = useMeasuredStore();
const { saveTable } = useSaving();
onMounted(() => measured.follow());

const WHICH: readonly { readonly value: ReferenceName; readonly name: string }[] = [
  { value: 'figure-16', name: 'Figure 16' },
  { value: 'thesis-wan', name: 'Wide area' },
];
const ENGINES: readonly { readonly value: Engine; readonly name: string }[] = [
  { value: 'simulation', name: 'Simulated' },
  { value: 'processes', name: 'Real nodes' },
];
const TRIALS = computed(() =>
  (reference.real ? ['100', '1000'] : ['1000', '10000']).map((value) => ({
    value,
    name: count(Number(value)),
  })),
);
const trials = computed({
  get: () => String(reference.trials),
  set: (value) => (reference.trials = Number(value)),
});
const ABOUT: Readonly<Record<ReferenceName, string>> = {
  'figure-16':
    'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (extended), §9.3: five servers, the leader crashed after a synchronised heartbeat, logs of four lengths so that two of the four survivors cannot win.',
  'thesis-wan':
    'Ongaro, Consensus: Bridging Theory and Practice, chapter 9: five servers, one way 30–40 ms, timeouts 300–600 ms that start together, no disk; the mean time until a leader is elected.',
};
const verdict = computed(() => {
  const { trialsALine } = reference;
  if (trialsALine === null) return null;
  const lines =
    reference.open === 'figure-16'
      ? reference.figure16
          // On real nodes, the verdict covers only the lines of Figure 16 that the measurement includes.
          .filter((_, i) => !reference.real || measured.measurement?.request.lines.includes(i) === true)
          .map((line) => line?.comparison ?? null)
      : reference.thesisWan;
  return overall(lines, trialsALine);
});
const running = computed(() => reference.running === reference.open);
const action = computed(() => (reference.trialsALine === null ? 'Reproduce' : 'Reproduce again'));
const progress = computed(() =>
  measured.running && measured.measurement?.progress ? progressInWords(measured.measurement.progress) : null,
);
/** Tooltip saying which published experiment is being simulated and blocks the other. Null if neither is running. */
const elsewhere = computed(() => {
  const other = WHICH.find(({ value }) => value === reference.running);
  return other === undefined
    ? null
    : `${other.name} is being simulated. Wait for it to finish, or stop it there.`;
});
const tip = computed(
  () =>
    reference.blocked ??
    elsewhere.value ??
    (reference.real
      ? `Crashes real leaders, ${count(reference.trials)} times on each of the ${FIGURE_16_RANDOMISED.length} lines with randomness, with the fitted delays injected. Takes minutes per line. The live cluster is stopped first, and a new one with the same settings starts afterwards.`
      : `Simulates ${count(reference.trials)} elections per setting with the same Raft core, using all CPU cores. Takes a few seconds.`),
);

function saveCsv(): void {
  const table =
    reference.open === 'figure-16'
      ? figure16Csv(reference.figure16.flatMap((line) => line?.comparison ?? []))
      : thesisWanCsv(reference.thesisWan.flatMap((setting) => setting ?? []));
  saveTable(reference.open, table);
}
</script>

<template>
  <div class="screen reference">
    <header class="on-ground flex-row">
      <UiButton
        :icon="ArrowLeft"
        look="quiet"
        aria-label="Back to Experiments"
        @click="view.screen = 'experiments'"
      />
      <SegmentedField v-model="reference.open" class="which" label="Published experiment" :options="WHICH" />
      <SegmentedField
        v-if="reference.open === 'figure-16'"
        v-model="reference.engine"
        class="which"
        label="Engine"
        :options="ENGINES"
      />
      <div class="stand wrap-row">
        <span v-if="verdict" role="status"><BlockValue :value="verdict" /></span>
        <span v-if="progress" class="faint small">{{ progress }}</span>
      </div>
      <span class="trials-of faint small">{{
        reference.open === 'figure-16' ? 'crashes per line' : 'elections each'
      }}</span>
      <SegmentedField
        v-model="trials"
        class="trials"
        label="Trials per line"
        :options="TRIALS"
        :disabled="reference.running !== null"
      />
      <button
        v-if="running"
        type="button"
        class="button"
        :disabled="reference.stopping"
        @click="reference.stop()"
      >
        <Square :size="12" fill="currentColor" aria-hidden="true" />Stop
      </button>
      <UiButton
        v-else
        :icon="FlaskConical"
        look="primary"
        :tip="tip"
        :aria-disabled="reference.blocked !== null || reference.running !== null"
        @click="reference.reproduce()"
      >
        {{ action }}
      </UiButton>
      <UiButton
        :icon="Download"
        tip="Saves the published results and ours as CSV."
        :aria-disabled="reference.done === 0"
        @click="reference.done > 0 && saveCsv()"
      >
        CSV
      </UiButton>
    </header>
    <p class="about soft small selectable">
      {{ ABOUT[reference.open] }}
      {{ reference.open === 'figure-16' ? fittedDelaysInWords(reference.engine) : '' }}
    </p>
    <Figure16Panels v-if="reference.open === 'figure-16'" />
    <template v-else>
      <ChartCard class="means" :chart="thesisWanFigure(reference.thesisWan)" file-name="thesis-wan" />
      <section class="card sheet selectable" aria-label="Thesis, setting by setting">
        <BlockTable
          :table="reference.done === 0 ? publishedThesisWanTable() : thesisWanTable(reference.thesisWan)"
        />
      </section>
    </template>
  </div>
</template>

<style scoped>
.reference {
  overflow-y: auto;
}

header {
  gap: 12px;
  padding: 0 4px;
}

header > :deep(*) {
  flex: none;
}

/* The progress text fills the space that the controls leave; in a narrow window it gets its own line. */
header > .stand {
  flex: 1;
  gap: 0 12px;
  min-width: 0;
}

.means {
  flex: 0 1 240px;
  min-height: 200px;
}

.which {
  width: clamp(150px, 15vw, 190px);
}

.trials {
  width: 104px;
}

@media (max-width: 1120px) {
  header {
    flex-wrap: wrap;
    gap: 6px 8px;
  }

  .which {
    width: 140px;
  }

  header > .stand {
    flex-basis: 100%;
    order: 1;
  }

  header > .stand:empty {
    display: none;
  }

  header > .trials-of {
    margin-left: auto;
  }
}

.about {
  max-width: 1000px;
  padding: 0 4px;
}
</style>
