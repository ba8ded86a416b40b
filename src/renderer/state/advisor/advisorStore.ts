import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { Advice, AdviceGoal, AdviceRequest } from '../../../shared/predict/advice';
import { messageOf } from '../../../shared/basics/errors';
import type { Retune, Timing } from '../../../shared/cluster/settings';
import { isMeasured, type WantedCluster } from '../../../shared/cluster/wantedCluster';
import type { SystemId } from '../../../shared/systems';
import { settingsWith } from '../../../shared/systems/measured';
import type { SystemSetting } from '../../../shared/systems/system';
import { nonDefaultConditions } from '../../../shared/settings/describe';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { same } from '../../basics/same';
import { useViewStore } from '../view/viewStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { NO_FAULTS } from '../cluster/setup';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { environmentOf, FIRST_ENVIRONMENT, type EnvironmentForm } from './environment';
import { checkedBy, checkedOn } from './liveCheck';
import type { Measurement } from '../measurement/measurement';
import { DEFAULT_OPTIONS } from '../measurement/options';
import { loadReader, readableKeys, type TextBySystem } from './presentKeys';
import { NO_LOAD } from '../../../shared/cluster/load';

/** Advice is requested this long after the last change of the form, ms. */
const ASK_AFTER_MS = 350;
const SEED = 1;
/** Real crashes that check a recommendation. A second check has more: a hundred seldom settle a p99. */
export const CHECK_TRIALS = 100;
const THOROUGH_TRIALS = 1000;
const FIRST_GOAL: AdviceGoal = {
  p99DowntimeMs: 500,
  spuriousPerDay: 1,
  splitVotes: 0.01,
  heartbeatsPerSecond: null,
};

/** The advisor's form, its newest answer, and what can be done with it. */
export const useAdvisorStore = defineStore('advisor', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measure = useMeasurementStore();
  const applying = useApplying();
  const view = useViewStore();
  const goal = shallowRef<AdviceGoal>(FIRST_GOAL);
  const form = shallowRef<EnvironmentForm>(FIRST_ENVIRONMENT);
  /** The present keys of systems, as pasted. */
  const presentKeys = shallowRef<TextBySystem>({});
  const inputs = computed({
    get: () => ({ goal: goal.value, form: form.value, presentKeys: presentKeys.value }),
    set: (given) => {
      goal.value = given.goal;
      form.value = given.form;
      presentKeys.value = given.presentKeys;
      if (Object.keys(given.presentKeys).length > 0) void loadReader();
    },
  });
  const defaults = inputs.value;
  usePreferencesStore().bind('advisor', inputs);
  const advice = shallowRef<Advice | null>(null);
  const problem = ref<string | null>(null);
  const stopped = ref(false);
  /** The question that waits for its answer; answers to older ones are dropped. */
  const pending = shallowRef<AdviceRequest | null>(null);
  let timer: ReturnType<typeof setTimeout> | null = null;

  const request = computed<AdviceRequest>(() => ({
    goal: goal.value,
    environment: environmentOf(form.value),
    present: readableKeys(presentKeys.value),
    seed: SEED,
  }));
  const busy = computed(() => pending.value !== null);
  /** The answer shown is to another question than the form now asks. */
  const stale = computed(() => advice.value !== null && !same(advice.value.request, request.value));

  async function ask(): Promise<void> {
    cancelTimer();
    if (lab.connection.kind !== 'connected') return;
    const question = request.value;
    pending.value = question;
    problem.value = null;
    stopped.value = false;
    try {
      const answer = await lab.lab().advise(question);
      if (pending.value === question) advice.value = answer;
    } catch (error) {
      if (pending.value === question) problem.value = messageOf(error);
    } finally {
      if (pending.value === question) pending.value = null;
    }
  }

  function cancelTimer(): void {
    if (timer !== null) clearTimeout(timer);
    timer = null;
  }

  async function stop(): Promise<void> {
    cancelTimer();
    pending.value = null;
    stopped.value = true;
    await lab.attempt((api) => api.stopAdvising());
  }

  /**
   * For the screen when it opens: it asks by itself, but not during a measurement of real nodes, which need the
   * processors.
   */
  function open(): void {
    if ((advice.value === null || stale.value) && !busy.value && !stopped.value && !measure.running)
      void ask();
  }

  watch(request, () => {
    cancelTimer();
    if (view.screen === 'advisor') timer = setTimeout(() => void ask(), ASK_AFTER_MS);
  });
  watch(
    () => lab.connection.kind === 'connected' && !measure.running && view.screen === 'advisor',
    (free) => {
      if (free) open();
    },
  );

  /** Why nothing can be tried now, or null. */
  const blocked = computed(applying.blocked);

  /** Why nothing can be measured now, or null. Conditions of single nodes and links would stay in force. */
  const uncheckable = computed(() => {
    const cluster = tuning.running;
    if (blocked.value !== null || cluster === null || measure.own === null) return blocked.value;
    if (cluster.nodes !== advice.value?.request.environment.nodes) return null;
    const own = nonDefaultConditions(measure.own, cluster.nodes);
    return own.length === 0 ? null : `The check needs all nodes up and alike. Here: ${own.join(', ')}.`;
  });

  /** The real crashes of this timing in the environment of the advice, or null. */
  function liveCheck(timing: Timing): Measurement | null {
    const request = advice.value?.request;
    return request === undefined ? null : checkedBy({ timing, request }, [measure.current, measure.before]);
  }

  /** How many crashes its next check takes. */
  function nextTrials(timing: Timing): number {
    return liveCheck(timing)?.state === 'done' ? THOROUGH_TRIALS : CHECK_TRIALS;
  }

  /** Members of a system with these keys, in the environment of the advice; null where the lab cannot start them. */
  function membersWith(system: SystemId, setting: SystemSetting): WantedCluster | null {
    if (advice.value === null || !isMeasured(system)) return null;
    const { latency, places, loss, nodes } = advice.value.request.environment;
    return { ...settingsWith(system, setting), latency, places, loss, nodes, clientLoadPerSecond: 0, system };
  }

  /** The real crashes of a system's members with these keys, or null. */
  function membersCheck(system: SystemId, setting: SystemSetting): Measurement | null {
    const wanted = membersWith(system, setting);
    return wanted && checkedOn(wanted, [measure.current, measure.before]);
  }

  /** Starts members of the system itself with these keys, and crashes their leader again and again. */
  async function measureMembers(wanted: WantedCluster): Promise<void> {
    if (blocked.value !== null || !(await applying.apply(wanted, NO_FAULTS))) return;
    view.screen = 'live';
    await measure.start({ ...DEFAULT_OPTIONS, kind: 'leader-crash', until: 'trials', trials: CHECK_TRIALS });
  }

  /**
   * The live cluster takes on this timing, and the environment's delays and loss; then it is shown. Resolves to whether
   * it did.
   *
   * @param otherSettings what else it takes on
   */
  async function tryLive(timing: Timing, otherSettings: Retune = {}): Promise<boolean> {
    if (advice.value === null || blocked.value !== null) return false;
    const { latency, places = null, loss, nodes } = advice.value.request.environment;
    const change: Retune = { ...timing, latency, places, loss, ...otherSettings };
    const base = tuning.running ?? tuning.settings;
    const done = await applying.apply({ ...base, ...change, nodes, durability: base.durability });
    if (done) view.screen = 'live';
    return done;
  }

  /** Crashes as the advice assumes them: no clients, and writes as slow as the environment's. */
  async function measureLive(timing: Timing): Promise<void> {
    const shown = advice.value;
    const trials = nextTrials(timing);
    if (shown === null || uncheckable.value !== null) return;
    if (!(await tryLive(timing, NO_LOAD))) return;
    const { persist } = shown.request.environment;
    await measure.start({ ...measure.options, kind: 'leader-crash', until: 'trials', trials, persist });
  }

  return {
    inputs,
    defaults,
    goal,
    form,
    presentKeys,
    advice,
    problem,
    stopped,
    busy,
    stale,
    blocked,
    uncheckable,
    liveCheck,
    nextTrials,
    membersWith,
    membersCheck,
    measureMembers,
    ask,
    stop,
    open,
    tryLive,
    measureLive,
  };
});
