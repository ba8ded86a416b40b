<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import { hasClients, isSameLoad } from '../../../shared/cluster/load';
import { FIRST_SETTINGS } from '../../../shared/cluster/settings';
import { SYSTEMS } from '../../../shared/systems';
import { drawLoop } from '../../basics/drawLoop';
import { count, duration } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useMomentStore } from '../../state/cluster/momentStore';
import { COMMIT_MODE_NAMES, useViewStore } from '../../state/view/viewStore';
import ChartCard from '../charts/ChartCard.vue';
import MenuChoices from '../ui/MenuChoices.vue';
import { COMMIT_MODES } from './commitLines';
import ElectionDialog from './ElectionDialog.vue';
import type { Election } from './electionTrace';
import { historyChart, TITLE } from './historyChart';
import HistoryPlot from './HistoryPlot.vue';
import { sceneOf } from './scene';

/** Interval between redraws, ms: while there is something to follow, while there is too much, and while the plot only scrolls or must be cheap. */
const REDRAW_MS = { eventful: 125, restless: 400, calm: 900 };
const RESTLESS = { events: 20, withinMs: 3000 };
const TERMS_MODES = [
  { value: 'lanes', name: 'a lane per node' },
  { value: 'lines', name: 'lines of term over time' },
] as const;

/** Whether the plot stands beneath the enlarged ring, and so counts as enlarged. */
defineProps<{ projected?: boolean }>();
const enlarged = ref(false);

const lab = useLabStore();
const moment = useMomentStore();
const view = useViewStore();

/** Reason why commit indexes cannot be shown, or null if they can. */
const blocked = computed(() => {
  const system = lab.cluster?.system;
  return system === undefined ? null : `${SYSTEMS[system].name} does not report its members’ commit indexes.`;
});
const modes = computed(() =>
  COMMIT_MODE_NAMES.map((value) => ({
    value,
    name: COMMIT_MODES[value].label,
    blocked: COMMIT_MODES[value].ofNodes ? blocked.value : null,
  })),
);
const mode = computed({
  get: () => (COMMIT_MODES[view.commitMode].ofNodes && blocked.value !== null ? 'rate' : view.commitMode),
  set: (value) => (view.commitMode = value),
});

/** The state that the lanes show. It stays the same while the plot only scrolls. */
const roles = computed(() =>
  lab.cluster?.nodes.map(({ process, role, currentTerm }) => `${process} ${role} ${currentTerm}`).join(),
);
/** The history and the cluster as of the last redraw. The buffers are not reactive, so this sets the plot's pace. */
const sample = () => ({
  sections: lab.buffers.sections,
  nowMs: lab.buffers.nowMs,
  cluster: lab.cluster,
  events: lab.events,
  roles: roles.value,
});
const drawn = shallowRef(sample());

/** Whether elections follow each other without a break, so that no single one is news. */
function isRestless(): boolean {
  return (
    lab.isHectic ||
    (lab.events.at(-RESTLESS.events)?.atMs ?? -Infinity) > lab.buffers.nowMs - RESTLESS.withinMs
  );
}

function isEventful(): boolean {
  if (lab.following || drawLoop.restMs > 0) return false;
  if (lab.isStudied) return true;
  return !isRestless() && (lab.events !== drawn.value.events || roles.value !== drawn.value.roles);
}

watch(
  () => lab.view,
  () => {
    const intervalMs = isEventful()
      ? REDRAW_MS.eventful
      : isRestless() && !lab.following
        ? REDRAW_MS.restless
        : REDRAW_MS.calm;
    const { sections, nowMs } = lab.buffers;
    if (sections !== drawn.value.sections || Math.abs(nowMs - drawn.value.nowMs) >= intervalMs)
      drawn.value = sample();
  },
);
watch([() => lab.viewPaused, mode, () => view.termsMode], () => (drawn.value = sample()));
const isTimed = computed(() => lab.scenario === null);
const options = computed(() => ({
  termsMode: view.termsMode,
  commitMode: mode.value,
  isTimed: isTimed.value,
}));
const scene = computed(() => sceneOf(drawn.value, options.value));
const chart = () => historyChart(sceneOf(lab.buffers, options.value));
const isEmpty = computed(() => scene.value.episodes.length === 0);

const throughput = computed(() => {
  const { commitsPerSecond = 0, commitLatencyMs: latency } = drawn.value.cluster ?? {};
  const quantiles = latency ? [`p50 ${duration(latency.p50)}`, `p99 ${duration(latency.p99)}`] : [];
  return [`${count(commitsPerSecond)} commits/s`, ...quantiles];
});
const hasOwnLoad = computed(() => {
  const { settings = FIRST_SETTINGS } = drawn.value.cluster ?? {};
  return hasClients(settings) && !isSameLoad(settings, FIRST_SETTINGS);
});
const label = computed(
  () =>
    `Role and term of each node, above the ${COMMIT_MODES[mode.value].label}; the highest term is ${drawn.value.cluster?.term ?? 0}.`,
);
const reading = ref<string | null>(null);

/** The plot's elections at the time when one of them was opened, or null while none is open. */
const elections = shallowRef<readonly Election[] | null>(null);
const position = ref(0);

function open(index: number): void {
  position.value = index;
  elections.value = scene.value.episodes.flatMap(({ section, outages }) => {
    const kept = section.copy();
    return outages.map((outage) => ({ section: kept, outage }));
  });
}
</script>

<template>
  <ChartCard
    v-model:enlarged="enlarged"
    class="magnified"
    :nested="projected"
    :title="TITLE"
    :label="label"
    :chart="chart"
    :empty="isEmpty ? 'Terms and commits appear once a cluster is running.' : ''"
    file-name="terms-and-commits"
    interactive
  >
    <template #reading>
      <span v-if="reading !== null" class="truncate soft">{{ reading }}</span>
      <ul v-else class="about">
        <template v-if="enlarged || projected || hasOwnLoad">
          <li
            v-for="(figure, i) in throughput"
            :key="i"
            title="Commit rate and latency of the last few seconds"
          >
            {{ figure }}
          </li>
        </template>
        <template v-if="enlarged || projected || view.legendShown || lab.isStudied">
          <li><i class="outage"></i>no leader: click for messages</li>
          <li v-if="view.termsMode === 'lanes'"><i class="candidate"></i>candidate</li>
        </template>
      </ul>
    </template>
    <template #menu>
      <p class="menu-label">{{ throughput.join(', ') }}</p>
      <MenuChoices v-model="view.termsMode" label="Terms" :options="TERMS_MODES" />
      <MenuChoices v-model="mode" label="Commits" :options="modes" />
      <slot name="menu" />
    </template>
    <HistoryPlot :scene="scene" :shown-ms="moment.step?.atMs ?? null" @open="open" @read="reading = $event" />
    <template #footer>
      <ElectionDialog
        v-if="elections !== null"
        v-model:position="position"
        :elections="elections"
        @close="elections = null"
      />
    </template>
  </ChartCard>
</template>

<style scoped>
/* Items that do not fit wrap out of sight. */
.about {
  display: flex;
  flex-wrap: wrap;
  gap: 0 10px;
  height: 18px;
  overflow: hidden;
  line-height: 18px;
}

/* An empty first item lets the first real one wrap too. */
.about::before {
  content: '';
  height: 100%;
  margin-right: -10px;
}

li {
  display: flex;
  align-items: center;
  gap: 5px;
}

i {
  width: 8px;
  height: 12px;
  border-radius: 2px;
}

.outage {
  background: color-mix(in srgb, var(--bad) 24%, transparent);
}

.candidate {
  border: 1px solid var(--text-soft);
}
</style>
