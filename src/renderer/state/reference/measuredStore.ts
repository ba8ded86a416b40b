import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { FIGURE_16_LINES } from '../../../shared/reference/figure16';
import {
  FIGURE_16_RANDOMISED,
  type Figure16Measurement,
  type ReproducedLine,
} from '../../../shared/reference/reference';
import { useLabStore } from '../cluster/labStore';
import { useToastStore } from '../view/toastStore';

/** How often its progress is requested, ms. */
const POLL_MS = 400;
const RANDOMISED = FIGURE_16_RANDOMISED.map((line) => FIGURE_16_LINES.indexOf(line));

/** Figure 16 on real nodes: the current measurement, or the last one. It goes on when the window is closed. */
export const useMeasuredStore = defineStore('figure16Measured', () => {
  const lab = useLabStore();
  const toasts = useToastStore();
  const measurement = shallowRef<Figure16Measurement | null>(null);
  const starting = shallowRef(false);
  const stopping = shallowRef(false);
  const running = computed(() => starting.value || measurement.value?.state === 'running');
  let asking: Promise<void> | null = null;

  /** Each of FIGURE_16_LINES; null where not measured. */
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
      // Answers to requests from before its start do not know of it.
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

  /** Asks for the progress until it is over, while the lab is connected. @param heard called with the first answer */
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
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    await ask();
  }

  /** Asks once how far it is. @returns whether there was an answer */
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
