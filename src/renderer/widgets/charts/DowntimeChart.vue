<script setup lang="ts">
import { CircleCheck, CircleHelp, PinOff, TriangleAlert } from '@lucide/vue';
import { computed, ref } from 'vue';
import { ecdf, shareAt } from '../../../shared/basics/histogram';
import type { TrialsOf } from '../../../shared/contract/calls';
import { KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { downtimeFigure } from '../../../shared/figures/downtimeFigure';
import { downtimeShares, measuredName, type DowntimeShares } from '../../../shared/figures/downtimeShares';
import type { Chart, Layer } from '../../../shared/figures/plot';
import { titleOfRun } from '../../../shared/results/runs/title';
import { NO_SPREAD } from '../../../shared/results/spread';
import type { RunAgreement } from '../../../shared/predict/agreement';
import { duration, percent, plural } from '../../basics/format';
import { madeWord, type Measurement } from '../../state/measurement/measurement';
import UiTip from '../ui/UiTip.vue';
import { traced, useTimelineStore } from '../../state/timeline/timelineStore';
import type { Tested } from '../../../shared/settings/columns';
import ChartCard from './ChartCard.vue';
import { trialsAt } from '../../state/measurement/downtime';
import PlotCanvas from './PlotCanvas.vue';
import PlotKey from './PlotKey.vue';

type Overlay = Omit<DowntimeShares, 'spread' | 'tested' | 'predictedMs' | 'pinned'> & {
  readonly pinned: readonly (DowntimeShares['pinned'][number] & { readonly runId: string })[];
};

const props = defineProps<{
  current: Measurement | null;
  /** The settings of `current`. */
  tested: Tested | undefined;
  /** If given, the chart shows these distributions and the current one as shares of their trials. */
  overlay?: Overlay;
  /** Predicted downtimes, ms, in ascending order. */
  predictedMs: readonly number[];
  /** Agreement between the current measurement and the prediction, or null until they have been compared. */
  agreement: RunAgreement | null;
  empty: string;
  /** Source of the trials' timelines. Defaults to the run with the measurement's id; null if there are no timelines. */
  timelines?: TrialsOf | null;
}>();

const emit = defineEmits<{ unpin: [runId: string] }>();
const timeline = useTimelineStore();
// A separate computed avoids redraws: progress updates are frequent, but `spread` changes only with new trials.
const spread = computed(() => props.current?.spread ?? NO_SPREAD);
const predicted = computed(() => ecdf(props.predictedMs, Infinity));
const name = computed(() => madeWord(props.current));
const figure = computed(() => {
  const { overlay, tested, predictedMs } = props;
  const own = { spread: spread.value, tested, predictedMs };
  return overlay === undefined
    ? { chart: downtimeFigure({ ...own, name: name.value }), bins: spread.value.bins }
    : downtimeShares({ ...own, ...overlay });
});
const chart = computed(() => figure.value.chart);
const enlarged = ref(false);
const rivals = computed(() => props.overlay?.rivals ?? []);
/** The chart as its legend shows it. Beside the table, whose colours name them, several rivals share one entry. */
const key = computed((): Chart => {
  const names = rivals.value.map(measuredName);
  if (names.length < 2 || enlarged.value) return chart.value;
  const layers = chart.value.layers.flatMap((layer): Layer | [] => {
    if (layer.name === names[0])
      return { ...layer, name: `${plural(names.length, 'other row')} of the table`, colour: 'grey' };
    return names.includes(layer.name ?? '') ? [] : layer;
  });
  return { ...chart.value, layers };
});
const hoverMs = ref<number | null>(null);

/** Placeholder text for a chart without data, or '' if there is data to draw. */
const nothing = computed(() => {
  const { current, empty } = props;
  if (current === null || current.done === 0) return empty;
  const longest = spread.value.steps.at(-1)?.x;
  if (longest === undefined)
    return current.done === 1
      ? 'The only trial so far hit the time cap.'
      : `All ${plural(current.done, 'trial')} hit the time cap, so the downtime is unknown.`;
  return longest === 0 ? 'No downtime: the cluster always had a leader.' : '';
});
const hasTrials = computed(() => (props.current?.done ?? 0) > 0);
const quantiles = computed(() => props.current?.summary.downtimeMs ?? null);
const ICONS = { agrees: CircleCheck, differs: TriangleAlert, 'too-few': CircleHelp } as const;
const verdict = computed(() => {
  const { clean, all } = props.agreement ?? {};
  const shown = clean !== undefined && clean.trials > 0 ? clean : all;
  if (shown === undefined) return null;
  return {
    icon: ICONS[shown.verdict],
    look: shown.verdict,
    text: `Measured against the model with the machine’s delays: ${shown.downtimeInWords}.`,
  };
});
const reading = computed(() => {
  const at = hoverMs.value;
  if (at === null) return null;
  const predictedName = props.overlay && !hasTrials.value ? `${props.overlay.name} predicted` : 'predicted';
  const words = [
    [props.overlay?.name ?? name.value, shareAt(spread.value.steps, at)],
    ...(rivals.value.length > 0 && hasTrials.value
      ? []
      : [[predictedName, shareAt(predicted.value, at)] as const]),
    ...rivals.value.map((rival) => [rival.name, shareAt(rival.spread.steps, at)] as const),
  ] as const;
  const known = words.flatMap(([name, share]) => (share === null ? [] : `${name} ${percent(share)}`));
  return `≤ ${duration(at)}: ${known.join(', ')}`;
});

function openTrials(atMs: number): void {
  const { current } = props;
  const { bins } = figure.value;
  if (current === null || bins === null) return;
  const { timelines: of = { runId: current.runId } } = props;
  if (of === null) return;
  const trials = trialsAt(traced(current), bins, atMs);
  if (trials.length === 0) return;
  const fromMs = bins.start + Math.floor((atMs - bins.start) / bins.width) * bins.width;
  const about = `downtime ${duration(fromMs)} to ${duration(fromMs + bins.width)}`;
  void timeline.open({
    of,
    runName: titleOfRun(current.experiment),
    trials,
    about,
    isSampled: current.experiment.fast,
  });
}
</script>

<template>
  <ChartCard
    v-model:enlarged="enlarged"
    :chart="chart"
    :label="
      current === null
        ? 'Downtime: nothing measured yet.'
        : `Downtime after ${plural(current.done, ...KIND_WORDS[current.experiment.kind].trial)}: median ${duration(quantiles?.p50 ?? null)}, 99th percentile ${duration(quantiles?.p99 ?? null)}.`
    "
    :empty="nothing"
    :empty-at="predictedMs.length > 0 || rivals.length > 0 ? 'top' : 'middle'"
    file-name="downtime"
  >
    <template #reading>
      <span v-if="reading" class="hovered">{{ reading }}</span>
      <template v-else-if="hasTrials && !overlay">
        <span>p50 <strong>{{ duration(quantiles?.p50 ?? null) }}</strong></span>
        <span class="more">p99 <strong>{{ duration(quantiles?.p99 ?? null) }}</strong></span>
      </template>
      <span v-else>ms</span>
      <UiTip v-if="verdict && hasTrials && !reading" :text="verdict.text">
        <span class="verdict" :class="verdict.look" role="img" tabindex="0" :aria-label="verdict.text">
          <component :is="verdict.icon" :size="13" aria-hidden="true" />
        </span>
      </UiTip>
    </template>
    <template #key>
      <PlotKey v-slot="{ entry }" :plot="key">
        <button
          v-for="run in overlay?.pinned.filter((one) => one.label === entry)"
          :key="run.runId"
          type="button"
          class="unpin"
          :aria-label="`Unpin ${run.name}`"
          @click="emit('unpin', run.runId)"
        >
          <PinOff :size="10" aria-hidden="true" />
        </button>
      </PlotKey>
    </template>
    <PlotCanvas :plot="chart" @point="hoverMs = $event" @choose="openTrials" />
  </ChartCard>
</template>

<style scoped>
.unpin {
  display: inline-flex;
  padding: 2px;
  border-radius: 3px;
  color: var(--text-soft);
}

.unpin:hover {
  background: var(--inset-strong);
  color: var(--text);
}

.verdict {
  align-self: center;
  display: inline-flex;
}

.agrees {
  color: var(--good);
}

.differs {
  color: var(--warn);
}
</style>
