import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { FIGURE_16_LINES } from '../../../shared/reference/figure16';
import {
  FIGURE_16_RANDOMISED,
  type Figure16Measurement,
  type ReproducedLine,
} from '../../../shared/reference/reference';
import { usePause } from '../../basics/usePause';
import { useLabStore } from '../cluster/labStore';
import { useToastStore } from '../view/toastStore';

const POLL_MS = 400;
const RANDOMISED = FIGURE_16_RANDOMISED.map((line) => FIGURE_16_LINES.indexOf(line));

/** Store for the running or latest measurement of Figure 16 on real nodes, which continues if the window closes. */
export const useMeasuredStore = defineStore('figure16Measured', () => {
  const lab = useLabStore();
  const toasts = useToastStore();
  const pause = usePause(POLL_MS);
  const measurement = shallowRef<Figure16Measurement | null>(null);
  const starting = shallowRef(false);
  const stopping = shallowRef(false);
  const running = computed(() => starting.value || measurement.value?.state === 'running');
  let asking: Promise<void> | null = null;

  /** Measured result for each entry of `FIGURE_16_LINES`; null for lines not measured. */
  const lines = computed<readonly (ReproducedLine | null)[]>(() =>
    FIGURE_16_LINES.map(
      ({ minMs, maxMs }) =>
        measurement.value?.lines.find(
          ({ comparison: { line } }) => line.minMs === minMs && line.maxMs === maxMs,
        ) ?? null,
    ),
  );

  async function start(trials: number, seed: number): Promise<void> {
    starting.value = true;
    stopping.value = false;
    const request = { lines: RANDOMISED, trials, seed };
    const begun = await lab.attempt((api) => api.measureFigure16(request));
    if (begun) {
      // Let any earlier polling finish first, because its responses predate the new measurement.
      await asking;
      await follow(() => {
        starting.value = false;
      });
    }
    starting.value = false;
  }

  async function stop(): Promise<void> {
    stopping.value = true;
    stopping.value = await lab.attempt((api) => api.stopMeasuringFigure16());
  }

  /** Polls the progress until the measurement ends or a request fails. @param heard called after the first response */
  function follow(heard?: () => void): Promise<void> {
    if (lab.connection.kind !== 'connected') return Promise.resolve();
    asking ??= ask(heard).finally(() => {
      asking = null;
    });
    return asking;
  }

  async function ask(heard?: () => void): Promise<void> {
    const answered = await read();
    heard?.();
    if (!answered || measurement.value?.state !== 'running') return;
    await pause();
    await ask();
  }

  /** Fetches the measurement's progress once. Resolves to whether the request succeeded. */
  async function read(): Promise<boolean> {
    const before = measurement.value;
    const answered = await lab.attempt(async (api) => {
      measurement.value = await api.figure16Measurement();
    });
    const now = measurement.value;
    if (now !== null && now.problem !== null && now.problem !== before?.problem) toasts.problem(now.problem);
    return answered;
  }

  watch(
    () => lab.connection.kind,
    (kind) => {
      if (kind === 'connected') void follow();
    },
  );

  return { measurement, running, stopping, lines, start, stop, follow };
});
