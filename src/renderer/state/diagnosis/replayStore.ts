import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { ReplayEngine } from '../../../shared/diagnosis/diagnosis';
import { replayFile } from '../../../shared/diagnosis/replayFile';
import { useLabStore } from '../cluster/labStore';
import { useSweepStore } from '../experiments/sweepStore';
import type { SweepView } from '../experiments/sweepView';
import { useSaving } from '../export/saving';
import { useViewStore } from '../view/viewStore';
import { useDiagnosisStore } from './diagnosisStore';

const FILE_NAME = 'replay.yaml';

/** The sweep that replays the stalls of the diagnosis on screen, with the current and the advised settings. */
export const useReplayStore = defineStore('replay', () => {
  const lab = useLabStore();
  const logs = useDiagnosisStore();
  const sweeps = useSweepStore();
  const view = useViewStore();
  const { saveText } = useSaving();
  const engine = ref<ReplayEngine>('simulation');
  const sweepId = ref<string | null>(null);
  /** The replay sweep's result, kept even after another sweep starts; null if there is none. */
  const result = shallowRef<SweepView | null>(null);

  watch(
    () => logs.diagnosis,
    () => {
      engine.value = 'simulation';
      sweepId.value = result.value = null;
    },
    { flush: 'sync' },
  );
  watch([sweepId, () => sweeps.latest, () => sweeps.open], ([id, latest, open]) => {
    result.value = [latest, open, result.value].find((one) => one?.sweepId === id) ?? null;
  });

  const isWaiting = computed(() => sweepId.value !== null && sweeps.waits(sweepId.value));
  const isRunning = computed(() => sweeps.running && sweeps.latest?.sweepId === sweepId.value);

  function save(): void {
    if (logs.diagnosis === null) return;
    saveText(FILE_NAME, replayFile(logs.diagnosis, engine.value));
  }

  async function run(): Promise<void> {
    const { diagnosis } = logs;
    if (diagnosis === null) return;
    await lab.attempt(async () => {
      const text = replayFile(diagnosis, engine.value);
      // Imported on demand, because the screen does not otherwise need the YAML library.
      const { parseSweep } = await import('../../../shared/sweep/experimentFile');
      const started = await sweeps.start(parseSweep(text, FILE_NAME));
      if (started !== null && logs.diagnosis === diagnosis) sweepId.value = started;
    });
  }

  async function stop(): Promise<void> {
    if (isRunning.value) await sweeps.stop();
    else if (sweepId.value !== null) await sweeps.unqueue(sweepId.value);
  }

  async function openSweep(): Promise<void> {
    if (sweepId.value === null) return;
    await sweeps.openSweep(sweepId.value);
    view.screen = 'experiments';
  }

  return { engine, result, isWaiting, isRunning, save, run, stop, openSweep };
});
