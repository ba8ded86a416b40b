<script setup lang="ts">
import { BookOpenCheck, PencilLine, Play } from '@lucide/vue';
import { computed } from 'vue';
import { gridSize, hasFailures } from '../../../shared/sweep/grid';
import { sweepSchema, type Sweep } from '../../../shared/sweep/sweep';
import { SYSTEMS } from '../../../shared/systems';
import { plural } from '../../basics/format';
import UiButton from '../../widgets/ui/UiButton.vue';
import UiTip from '../../widgets/ui/UiTip.vue';
import { useDraftStore } from '../../state/experiments/draftStore';
import { draftOf, readDraft, type DraftReading } from '../../state/experiments/draft';
import {
  SWEEP_PRESETS,
  sweepFor,
  takenFromLive,
  type SweepPreset,
} from '../../state/experiments/sweepPresets';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { useToastStore } from '../../state/view/toastStore';
import { useViewStore } from '../../state/view/viewStore';
import { estimateInWords, trialsLeft } from './estimate';

/** This component shows a card per preset sweep, titled with the question it answers. A click runs the sweep. */
const sweeps = useSweepStore();
const view = useViewStore();
const form = useDraftStore();
const tuning = useTuningStore();
const toasts = useToastStore();

const CRASHES_TIP =
  'Simulates the built-in nodes as they are set on Live, with their disk, one range for all and the network of this question, but no clients, faults or stated stalls. Takes a few seconds.';

const sweepOnLive = (preset: SweepPreset): DraftReading =>
  readDraft(draftOf(sweepFor(preset, tuning.wanted)));

function sizeOf({ axes, stop }: Sweep): { size: string; grid: string } {
  const cells = gridSize(axes);
  const trials = 'trials' in stop ? [plural(cells * stop.trials, 'trial')] : [];
  const grid = axes.length > 1 ? `${axes.map(({ values }) => values.length).join(' × ')} = ` : '';
  return { size: [plural(cells, 'cell'), ...trials].join(', '), grid };
}

function failuresTip(sweep: Sweep): string {
  const { system } = sweep.base;
  if (system === undefined)
    return 'Simulates the whole cluster on Live, without its faults and with a client that writes steadily. To use real nodes or etcd, edit the question.';
  return `Measures ${SYSTEMS[system].name} as it is set on Live, without its faults. Takes ${estimateInWords(sweep, trialsLeft({ sweep, trialsDone: 0 }), null)}.`;
}

const cards = SWEEP_PRESETS.map((preset) => ({ ...preset, usual: sweepSchema.parse(preset.sweep) }));
/** Only the size of a question about failures depends on the cluster. */
const presets = computed(() =>
  cards.map(({ usual, ...preset }) => {
    const fromLive = takenFromLive(preset, tuning.wanted).join(', ');
    if (!hasFailures(usual)) return { ...preset, ...sizeOf(usual), fromLive, tip: CRASHES_TIP };
    const sweep = sweepOnLive(preset).sweep ?? usual;
    return { ...preset, ...sizeOf(sweep), fromLive, tip: failuresTip(sweep) };
  }),
);

function start(preset: SweepPreset): void {
  const { sweep, problem } = sweepOnLive(preset);
  if (sweep !== null) void sweeps.start(sweep, preset.metric);
  else toasts.problem(`This question does not suit the cluster on Live. ${problem ?? ''}`);
}
</script>

<template>
  <section class="presets" aria-label="Questions">
    <article v-for="preset in presets" :key="preset.id" class="card preset">
      <UiTip :text="sweeps.blocked ?? sweeps.waitsFor ?? preset.tip">
        <button type="button" class="run" :aria-disabled="sweeps.blocked !== null" @click="start(preset)">
          <strong>{{ preset.question }}</strong>
          <span class="about small soft"
            >{{ preset.about }} <span class="from-live">From Live: {{ preset.fromLive }}.</span></span
          >
          <span class="size flex-row small faint"
            ><Play :size="12" fill="currentColor" aria-hidden="true" /><span
              ><span class="grid">{{ preset.grid }}</span>{{ preset.size }}</span
            ></span
          >
        </button>
      </UiTip>
      <UiButton
        :icon="PencilLine"
        look="quiet"
        tip="Loads this sweep into the form for editing."
        :aria-label="`Edit “${preset.question}”`"
        @click="form.write(sweepFor(preset, tuning.wanted))"
      />
    </article>
    <article class="card preset">
      <button type="button" class="run" @click="view.screen = 'reference'">
        <strong>Published experiments</strong>
        <span class="about small soft"
          >Figure 16 of the Raft paper and the thesis’s wide-area elections, compared with ours.</span
        >
        <span class="size flex-row small faint"
          ><BookOpenCheck :size="12" aria-hidden="true" />simulated or on real nodes</span
        >
      </button>
    </article>
  </section>
</template>

<style scoped>
.presets {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(max(180px, 30%), 1fr));
  gap: var(--gap);
}

.preset {
  container: preset / inline-size;
  position: relative;
  transition: border-color var(--quick);
}

.preset:hover {
  border-color: var(--accent);
}

.run {
  display: grid;
  grid-template-rows: auto 1fr auto;
  gap: 4px;
  width: 100%;
  height: 100%;
  padding: 12px 14px 11px;
  border-radius: var(--radius-card);
  text-align: left;
}

.run:focus-visible {
  outline-offset: -3px;
}

.run[aria-disabled='true'] {
  color: var(--text-faint);
  cursor: not-allowed;
}

strong {
  padding-right: 22px;
  font-size: var(--size-title);
  text-wrap: balance;
}

.about {
  line-height: 1.42;
}

.from-live {
  display: block;
  margin-top: 3px;
  color: var(--text);
  overflow-wrap: anywhere;
}

.size {
  gap: 6px;
  margin-top: 3px;
}

@container preset (width < 220px) {
  .grid {
    display: none;
  }
}

.preset:hover .size {
  color: var(--accent);
}

:deep(.icon-only) {
  position: absolute;
  top: 7px;
  right: 7px;
}
</style>
