import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import {
  DEFAULT_GOAL,
  FAILOVER_GOALS,
  type AdviceGoal,
  type AdviceRequest,
  type FailoverGoal,
  type MappedAdvice,
} from '../../../shared/predict/advice';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import type { WindowPreferences } from '../../../shared/contract/preferences';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { messageOf } from '../../../shared/basics/errors';
import type { Timing } from '../../../shared/cluster/settings';
import { isMeasured, type WantedCluster } from '../../../shared/cluster/wantedCluster';
import { systemIdSchema, SYSTEMS, type SystemId } from '../../../shared/systems';
import { settingsWith } from '../../../shared/systems/measured';
import type { SystemSetting } from '../../../shared/systems/system';
import { nonDefaultConditions } from '../../../shared/settings/describe';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { same } from '../../basics/same';
import { useToastStore } from '../view/toastStore';
import { useViewStore } from '../view/viewStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { NO_FAULTS } from '../cluster/setup';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { diagnosedInputs } from './diagnosedInputs';
import { FIRST_ENVIRONMENT, inputsOf, type EnvironmentForm } from './environment';
import { checkedBy, checkedOn } from './liveCheck';
import { rangeOrigin } from './rangeOrigin';
import type { Measurement } from '../measurement/measurement';
import { asMeasured, DEFAULT_OPTIONS, requestOf } from '../measurement/options';
import { NO_LOAD } from '../../../shared/cluster/load';

/** Advice is requested this long after the last change of the form, ms. */
const ASK_AFTER_MS = 350;
const SEED = 1;
/** Real crashes that check a recommendation. A second check has more: a hundred seldom settle a p99. */
export const CHECK_TRIALS = 100;
const THOROUGH_TRIALS = 1000;

type SystemChoice = SystemId | 'own';
export const SYSTEM_CHOICES: readonly { readonly value: SystemChoice; readonly name: string }[] = [
  ...systemIdSchema.options.map((value) => ({ value, name: SYSTEMS[value].name })),
  { value: 'own', name: 'My own implementation' },
];

/** The advisor's form, its newest answer, and what can be done with it. */
export const useAdvisorStore = defineStore('advisor', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measure = useMeasurementStore();
  const applying = useApplying();
  const view = useViewStore();
  const goal = shallowRef<AdviceGoal>(DEFAULT_GOAL);
  const statedGoals = shallowRef<FailoverGoal[]>([]);
  /** Null until the user has chosen. */
  const system = ref<SystemChoice | null>(null);
  const form = shallowRef<EnvironmentForm>(FIRST_ENVIRONMENT);
  /** The present keys of systems, as pasted. */
  const presentKeys = shallowRef<Partial<Record<SystemId, string>>>({});
  /** Elections per day with these keys. */
  const observed = shallowRef<Partial<Record<SystemId, number | null>>>({});
  /** The longest stall that a setting must survive. */
  const pausesMs = shallowRef<Partial<Record<SystemId, number | null>>>({});
  const inputs = computed<NonNullable<WindowPreferences['advisor']>>({
    get: () => ({
      system: system.value,
      goal: goal.value,
      statedGoals: statedGoals.value,
      form: form.value,
      presentKeys: presentKeys.value,
      observed: observed.value,
      pausesMs: pausesMs.value,
    }),
    set: (given) => {
      system.value = given.system ?? null;
      goal.value = given.goal;
      statedGoals.value =
        given.statedGoals ?? FAILOVER_GOALS.filter((name) => given.goal[name] !== DEFAULT_GOAL[name]);
      form.value = given.form;
      presentKeys.value = given.presentKeys;
      observed.value = given.observed ?? {};
      pausesMs.value = given.pausesMs ?? {};
    },
  });
  const defaults = inputs.value;
  usePreferencesStore().bind('advisor', inputs);
  const advice = shallowRef<MappedAdvice | SystemAdvice | null>(null);
  const problem = ref<string | null>(null);
  const stopped = ref(false);
  /** The question that waits for its answer; answers to older ones are dropped. */
  const pending = shallowRef<AdviceRequest | null>(null);
  /** The recommended range for the pending question, while its evidence is simulated. */
  const early = shallowRef<string | null>(null);
  let timer: ReturnType<typeof setTimeout> | null = null;

  const request = computed<AdviceRequest>(() => {
    const common = { goal: goal.value, statedGoals: statedGoals.value, seed: SEED };
    const id = system.value;
    const { current } = form.value;
    if (id === null || id === 'own')
      return { ...common, ...inputsOf(form.value), ...(current && { current }) };
    const present = presentKeys.value[id] ?? '';
    const pauseMs = pausesMs.value[id] ?? null;
    const perDay = observed.value[id] ?? null;
    return {
      ...common,
      ...inputsOf(form.value, perDay === null ? undefined : { perDay }),
      system: id,
      ...(pauseMs !== null && { pauseMs }),
      ...(present.trim() !== '' && { present }),
    };
  });
  const busy = computed(() => pending.value !== null);
  /** The answer shown is to another question than the form now asks. */
  const stale = computed(() => advice.value !== null && !same(advice.value.request, request.value));

  async function ask(): Promise<void> {
    cancelTimer();
    if (lab.connection.kind !== 'connected' || system.value === null) return;
    const question = request.value;
    pending.value = question;
    early.value = null;
    problem.value = null;
    stopped.value = false;
    try {
      if (question.system === undefined) {
        const { warnings, trade } = await lab.lab().adviseRange(question);
        if (pending.value !== question) return;
        early.value = [...warnings, trade].join(' ');
      }
      const answer = await lab.lab().advise(question);
      if (pending.value === question) advice.value = answer;
    } catch (error) {
      if (pending.value !== question) return;
      // An earlier answer beside the error would pass for the answer to this input.
      advice.value = null;
      problem.value = messageOf(error);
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

  watch([system, request], ([chosen], [before]) => {
    cancelTimer();
    if (chosen === before) {
      if (view.screen === 'advisor') timer = setTimeout(() => void ask(), ASK_AFTER_MS);
      return;
    }
    advice.value = pending.value = problem.value = null;
    stopped.value = false;
    if (view.screen === 'advisor') open();
  });
  watch(
    () => lab.connection.kind === 'connected' && !measure.running && view.screen === 'advisor',
    (free) => {
      if (free) open();
    },
  );

  /** Opens the screen with the inputs of a diagnosis in place of the form's. */
  function adopt(diagnosis: Diagnosis): void {
    const before = inputs.value;
    const diagnosed = diagnosedInputs(diagnosis, before);
    if (diagnosed === null) return;
    inputs.value = diagnosed;
    advice.value = null;
    view.screen = 'advisor';
    useToastStore().undoable(
      'Loaded the current configuration and the stalls from the diagnosis',
      () => (inputs.value = before),
    );
  }

  /** Why nothing can be tried now, or null. */
  const blocked = computed(applying.blocked);

  /** Why nothing can be measured now, or null. Conditions of single nodes and links would stay in force. */
  const uncheckable = computed(() => {
    const cluster = tuning.running;
    if (blocked.value !== null || cluster === null || measure.own === null) return blocked.value;
    if (cluster.nodes !== advice.value?.request.environment.nodes) return null;
    const own = nonDefaultConditions(measure.own, cluster.nodes);
    return own.length === 0
      ? null
      : `The check needs all nodes running and configured identically. Currently: ${own.join(', ')}.`;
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
    await measure.start(
      requestOf(
        asMeasured(
          { ...DEFAULT_OPTIONS, kind: 'leader-crash', until: 'trials', trials: CHECK_TRIALS },
          wanted.system,
        ),
      ),
    );
  }

  /** How a system's setting leads to this timing; null where the advice states the range itself. */
  function originOf(timing: Timing): string | null {
    const shown = advice.value;
    if (shown === null || !('system' in shown)) return null;
    const judged = [shown.present, shown.advised].find(({ setting }) => same(setting.timing, timing));
    return judged === undefined ? null : rangeOrigin(SYSTEMS[shown.system].name, judged.setting);
  }

  /** The live cluster with this timing, and with the size, latency and loss of the advice's environment. */
  function clusterWith(timing: Timing, { environment }: AdviceRequest): WantedCluster {
    const { latency, places = null, loss, nodes } = environment;
    return { ...(tuning.running ?? tuning.settings), ...timing, latency, places, loss, nodes };
  }

  async function tryLive(timing: Timing): Promise<void> {
    if (advice.value === null || blocked.value !== null) return;
    const message =
      `${originOf(timing) ?? ''} The live cluster now uses the Advisor’s timing, latency and loss.`.trim();
    if (await applying.applyUndoably(message, clusterWith(timing, advice.value.request)))
      view.screen = 'live';
  }

  /** Crashes as the advice assumes them: no clients, and writes as slow as the environment's. */
  async function measureLive(timing: Timing): Promise<void> {
    const shown = advice.value;
    const trials = nextTrials(timing);
    if (shown === null || uncheckable.value !== null) return;
    if (!(await applying.apply({ ...clusterWith(timing, shown.request), ...NO_LOAD }))) return;
    view.screen = 'live';
    const origin = originOf(timing);
    if (origin !== null) useToastStore().done(origin);
    const { persist } = shown.request.environment;
    await measure.start(
      requestOf(
        asMeasured({ ...measure.options, kind: 'leader-crash', until: 'trials', trials, persist }, undefined),
      ),
    );
  }

  return {
    inputs,
    defaults,
    system,
    goal,
    statedGoals,
    observed,
    pausesMs,
    request,
    form,
    presentKeys,
    advice,
    problem,
    stopped,
    busy,
    progress: computed(() => (early.value === null ? 'Simulating elections…' : `${early.value} Checking…`)),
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
    adopt,
    originOf,
    tryLive,
    measureLive,
  };
});
