import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import { defaultSeed, SIMULATION_SEED } from '../../../shared/experiment/seed';
import type { LabApi } from '../../../shared/contract/contract';
import type { Engine } from '../../../shared/experiment/fields';
import { FIGURE_16_LINES } from '../../../shared/reference/figure16';
import {
  FIGURE_16_TRIALS,
  MOST_MEASURED_TRIALS,
  THESIS_WAN_SETTINGS,
  THESIS_WAN_TRIALS,
  type ReproducedLine,
  type ThesisWanComparison,
} from '../../../shared/reference/reference';
import { useLabStore } from '../cluster/labStore';
import { useReplacementStore } from '../cluster/replacementStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useMeasuredStore } from './measuredStore';

export type ReferenceName = 'figure-16' | 'thesis-wan';

/** Results per plotted line (one per setting) of a published experiment, in order; null if not yet reproduced. */
type Lines<T> = readonly (T | null)[];

const NO_LINES: Lines<never> = FIGURE_16_LINES.map(() => null);
/** Order in which to simulate Figure 16's lines. The fixed timeout is last: its elections take hundreds of terms. */
const QUICKEST_FIRST = [...FIGURE_16_LINES.keys()].sort((a, b) => Number(isStill(a)) - Number(isStill(b)));
const NO_SETTINGS: Lines<never> = THESIS_WAN_SETTINGS.map(() => null);
/** Default real crashes per line of Figure 16: enough to show the curve's shape, as a line takes minutes. */
const DEFAULT_MEASURED_TRIALS = 100;
/** Default number of simulated trials, the same as in the published experiments. */
const DEFAULT_TRIALS = { 'figure-16': FIGURE_16_TRIALS, 'thesis-wan': THESIS_WAN_TRIALS } as const;

export const useReferenceStore = defineStore('reference', () => {
  const lab = useLabStore();
  const replacement = useReplacementStore();
  const measurement = useMeasurementStore();
  const measured = useMeasuredStore();
  const open = ref<ReferenceName>('figure-16');
  /** Engine for Figure 16. The thesis's wide-area experiment is always simulated. */
  const engine = ref<Engine>('simulation');
  const real = computed(() => open.value === 'figure-16' && engine.value === 'processes');
  const measuredTrials = ref(DEFAULT_MEASURED_TRIALS);
  const chosen = shallowRef<Readonly<Record<ReferenceName, number>>>(DEFAULT_TRIALS);
  /** Trial count chosen for the open experiment: crashes per line, or elections per setting. */
  const trials = computed({
    get: () => (real.value ? measuredTrials.value : chosen.value[open.value]),
    set: (wanted) => {
      if (real.value) measuredTrials.value = Math.min(MOST_MEASURED_TRIALS, wanted);
      else chosen.value = { ...chosen.value, [open.value]: wanted };
    },
  });
  /** Trial count of each experiment's latest simulation; null if it has not been simulated. */
  const simulated = shallowRef<Readonly<Record<ReferenceName, number | null>>>({
    'figure-16': null,
    'thesis-wan': null,
  });
  const simulatedFigure16 = shallowRef<Lines<ReproducedLine>>(NO_LINES);
  const figure16 = computed(() => (engine.value === 'processes' ? measured.lines : simulatedFigure16.value));
  const thesisWan = shallowRef<Lines<ThesisWanComparison>>(NO_SETTINGS);
  /** The published experiment that is being simulated, or null. */
  const simulating = ref<ReferenceName | null>(null);
  const running = computed<ReferenceName | null>(
    () => simulating.value ?? (measured.running ? 'figure-16' : null),
  );
  const stoppingSimulation = ref(false);
  const stopping = computed(() => (simulating.value === null ? measured.stopping : stoppingSimulation.value));
  /** Trials per plotted line in the displayed or pending results, or null if there are none. */
  const trialsALine = computed(() =>
    real.value ? (measured.measurement?.request.trials ?? null) : simulated.value[open.value],
  );

  const lines = computed(() => (open.value === 'figure-16' ? figure16.value : thesisWan.value));
  const done = computed(() => lines.value.filter((line) => line !== null).length);
  /** Why nothing can be simulated now, or null. */
  const blocked = computed(() => {
    if (lab.connection.kind !== 'connected') return 'The lab is not connected.';
    if (measurement.running)
      return 'A measurement is running and needs the CPU. Wait for it to finish, or stop it.';
    if (measured.running)
      return 'Figure 16 is being measured on real nodes, which need the CPU. Wait for it to finish, or stop it.';
    return null;
  });

  async function reproduce(): Promise<void> {
    if (blocked.value !== null || running.value !== null) return;
    const name = open.value;
    const count = trials.value;
    if (real.value) {
      const reason =
        'Figure 16 on real nodes needs the whole machine. A new cluster with your settings starts afterwards.';
      if (await replacement.allow(reason)) await measured.start(count, defaultSeed('processes'));
      return;
    }
    simulating.value = name;
    stoppingSimulation.value = false;
    simulated.value = { ...simulated.value, [name]: count };
    if (name === 'figure-16') {
      simulatedFigure16.value = NO_LINES;
      await eachLine(QUICKEST_FIRST, async (api, line) => {
        const reproduced = await api.reproduceFigure16({ line, trials: count, seed: SIMULATION_SEED });
        simulatedFigure16.value = simulatedFigure16.value.with(line, reproduced);
      });
    } else {
      thesisWan.value = NO_SETTINGS;
      await eachLine(NO_SETTINGS.keys(), async (api, setting) => {
        const comparison = await api.reproduceThesisWan({ setting, trials: count, seed: SIMULATION_SEED });
        thesisWan.value = thesisWan.value.with(setting, comparison);
      });
    }
    simulating.value = null;
  }

  /** Simulates each plotted line in turn, stopping on an error, on request, or when a measurement needs the CPU. */
  async function eachLine(
    lines: Iterable<number>,
    simulate: (api: LabApi, line: number) => Promise<void>,
  ): Promise<void> {
    for (const line of lines) {
      if (stoppingSimulation.value || blocked.value !== null) return;
      if (!(await lab.attempt((api) => simulate(api, line)))) return;
    }
  }

  /** Stops a simulation after its current plotted line, or a measurement of real nodes immediately. */
  function stop(): void {
    if (simulating.value === null) void measured.stop();
    else stoppingSimulation.value = true;
  }

  return {
    open,
    engine,
    real,
    trials,
    trialsALine,
    figure16,
    thesisWan,
    running,
    stopping,
    lines,
    done,
    blocked,
    reproduce,
    stop,
  };
});

function isStill(line: number): boolean {
  return FIGURE_16_LINES[line]?.minMs === FIGURE_16_LINES[line]?.maxMs;
}
