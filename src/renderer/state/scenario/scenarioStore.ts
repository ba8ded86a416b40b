import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import type { ScenarioChoice, ScenarioList } from '../../../shared/scenario/scenarioInfo';
import { useLabStore } from '../cluster/labStore';
import { useReplacementStore } from '../cluster/replacementStore';

/** Before the next step of a scenario that is played, ms: to read what has happened, and what comes. */
const PAUSE_MS = 1500;
const PAUSE_PER_LETTER_MS = 35;

/** The scenarios that can be chosen, and the one that is open. */
export const useScenarioStore = defineStore('scenario', () => {
  const lab = useLabStore();
  const replacement = useReplacementStore();
  const progress = computed(() => lab.scenario);
  const list = shallowRef<ScenarioList | null>(null);
  /** The list has the place of the settings. */
  const choosing = ref(false);
  /** A cluster for one is being started. */
  const opening = ref(false);
  /** What is wrong with the file that was to be opened, a line for each mistake; or why there is no list. */
  const problem = ref<string | null>(null);
  const playing = ref(false);

  const isOpen = computed(() => choosing.value || opening.value || progress.value !== null);
  /** The step under way, else the last one that is over; -1 before the first. */
  const latest = computed(() => progress.value?.steps.findLastIndex(({ state }) => state !== 'ahead') ?? -1);
  const acting = computed(() => progress.value?.steps[latest.value]?.state === 'running');
  /** Why there is no next step now, or null. */
  const blocked = computed(() => {
    if (progress.value === null) return 'No scenario is open.';
    if (acting.value) return 'A step is under way.';
    return progress.value.verdict === null ? null : 'The scenario is over: play it again, or leave it.';
  });

  async function choose(): Promise<void> {
    choosing.value = true;
    problem.value = null;
    try {
      list.value = await lab.lab().listScenarios();
    } catch (error) {
      problem.value = messageOf(error);
    }
  }

  async function open(choice: ScenarioChoice): Promise<void> {
    const reason =
      'A scenario runs on its own cluster. A new one with the current settings starts when you leave it.';
    if (progress.value === null && replacement.atStake !== null && !(await replacement.allow(reason))) return;
    await start(() => lab.lab().openScenario(choice));
  }

  /** From the beginning. */
  const repeat = (): Promise<void> => start(() => lab.lab().repeatScenario());

  async function start(ask: () => Promise<void>): Promise<void> {
    if (opening.value) return;
    playing.value = false;
    problem.value = null;
    opening.value = true;
    try {
      await ask();
      choosing.value = false;
    } catch (error) {
      problem.value = messageOf(error);
      choosing.value = true;
    }
    opening.value = false;
  }

  async function next(): Promise<void> {
    if (blocked.value === null) await lab.attempt((api) => api.nextStep());
  }

  /** Does step after step, or no longer. */
  function play(): void {
    playing.value = !playing.value;
    if (playing.value) void next();
  }

  /** Back to the settings, and to a cluster like the one before. */
  async function leave(): Promise<void> {
    playing.value = false;
    choosing.value = false;
    problem.value = null;
    if (progress.value !== null) await lab.attempt((api) => api.leaveScenario());
  }

  watch(
    () => progress.value?.verdict,
    (verdict) => {
      if (verdict !== null) playing.value = false;
    },
  );

  /** The step that a scenario which is played comes to next; null while it must wait. */
  const due = computed(() => (playing.value && blocked.value === null ? latest.value + 1 : null));
  watch(due, (step, _, onCleanup) => {
    const say = step === null ? undefined : progress.value?.steps[step]?.say;
    if (say === undefined) return;
    const timer = setTimeout(() => void next(), PAUSE_MS + PAUSE_PER_LETTER_MS * say.length);
    onCleanup(() => {
      clearTimeout(timer);
    });
  });

  return {
    progress,
    list,
    choosing,
    opening,
    problem,
    playing,
    isOpen,
    latest,
    acting,
    blocked,
    choose,
    open,
    repeat,
    next,
    play,
    leave,
  };
});
