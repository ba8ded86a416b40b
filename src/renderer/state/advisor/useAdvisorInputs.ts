import { computed, ref, shallowRef } from 'vue';
import { withTraits } from '../../../shared/cluster/traits';
import type { WindowPreferences } from '../../../shared/contract/preferences';
import {
  DEFAULT_GOAL,
  type AdviceGoal,
  type AdviceRequest,
  type FailoverGoal,
} from '../../../shared/predict/advice';
import type { LoggedPauses } from '../../../shared/predict/evidence';
import { asRequested, goalsOf } from '../../../shared/predict/goals';
import { networkRemarks, timingRemarks } from '../../../shared/predict/liveCluster';
import { switchesOf, type SystemId } from '../../../shared/systems';
import { useMeasurementStore } from '../measurement/measurementStore';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useToastStore } from '../view/toastStore';
import { FIRST_ENVIRONMENT, inputsOf, type EnvironmentForm } from './environment';
import { changedOnLive, withLiveMachines, withLiveNetwork, withLiveSettings } from './liveEnvironment';

const SEED = 1;

export type SystemChoice = SystemId | 'own';
type Inputs = NonNullable<WindowPreferences['advisor']>;

/** The Advisor's stored inputs, and the request for advice that they and the cluster on Live amount to. */
export function useAdvisorInputs() {
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const toasts = useToastStore();
  const goal = shallowRef<AdviceGoal>(DEFAULT_GOAL);
  const statedGoals = shallowRef<FailoverGoal[]>([]);
  /** The Raft system to advise on, or null until the user has chosen one. */
  const system = ref<SystemChoice | null>(null);
  /** The environment that the user edited, or null while the Advisor follows Live. */
  const ownForm = shallowRef<EnvironmentForm | null>(null);
  /** The user's current configuration for each system, as pasted text. */
  const presentKeys = shallowRef<Partial<Record<SystemId, string>>>({});
  /** Elections per day that the user observes with the current configuration, per system; null if not entered. */
  const observed = shallowRef<Partial<Record<SystemId, number | null>>>({});
  /** The period in which Diagnose counted `observed`, ms, per system; null if the user typed the rate. */
  const observedForMs = shallowRef<Partial<Record<SystemId, number | null>>>({});
  /** The longest stall that a setting must survive, ms, per system; null if not entered. */
  const pausesMs = shallowRef<Partial<Record<SystemId, number | null>>>({});
  /** The logged counts and cause of the stall in `pausesMs`, per system; null if the user typed that stall. */
  const loggedPauses = shallowRef<Partial<Record<SystemId, LoggedPauses | null>>>({});
  const inputs = computed<Inputs>({
    get: () => ({
      system: system.value,
      goal: goal.value,
      statedGoals: statedGoals.value,
      form: ownForm.value ?? FIRST_ENVIRONMENT,
      followsLive: ownForm.value === null,
      presentKeys: presentKeys.value,
      observed: observed.value,
      observedForMs: observedForMs.value,
      pausesMs: pausesMs.value,
      loggedPauses: loggedPauses.value,
    }),
    set: (given) => {
      system.value = given.system;
      goal.value = given.goal;
      statedGoals.value = given.statedGoals;
      ownForm.value = given.followsLive ? null : given.form;
      presentKeys.value = given.presentKeys;
      observed.value = given.observed;
      observedForMs.value = given.observedForMs;
      pausesMs.value = given.pausesMs;
      loggedPauses.value = given.loggedPauses;
    },
  });
  const defaults = inputs.value;
  usePreferencesStore().bind('advisor', inputs);

  const isOwn = computed(() => system.value === null || system.value === 'own');
  const statedBut = (name: FailoverGoal) => statedGoals.value.filter((other) => other !== name);
  /** Live's split-vote target while it stands in for a goal that the user has not stated here; otherwise null. */
  const liveTarget = computed(() =>
    ownForm.value === null && isOwn.value && !statedGoals.value.includes('splitVotes')
      ? measurement.goals.splitVotes
      : null,
  );
  const goalsWith = (target: number | null): { goal: AdviceGoal; statedGoals: FailoverGoal[] } =>
    target === null
      ? { goal: goal.value, statedGoals: statedGoals.value }
      : {
          goal: { ...goal.value, splitVotes: target },
          statedGoals: [...statedBut('splitVotes'), 'splitVotes'],
        };

  /** Makes an environment the user's own, and with it a split-vote target unless that is null. */
  function setOwn(edited: EnvironmentForm, target: number | null): void {
    const goals = goalsWith(target);
    goal.value = goals.goal;
    statedGoals.value = goals.statedGoals;
    ownForm.value = edited;
  }

  /** The environment on screen. Setting it ends following Live, and keeps the other values that came from there. */
  const form = computed<EnvironmentForm>({
    get: () =>
      ownForm.value ??
      (isOwn.value ? withLiveSettings(FIRST_ENVIRONMENT, tuning.wanted) : changedOnLive(tuning.wanted)),
    set: (edited) => {
      setOwn(edited, liveTarget.value);
    },
  });

  /** Says how the form departs from the cluster on Live, if it is filled from there. */
  const departures = computed(() => [
    ...networkRemarks(tuning.wanted),
    ...(isOwn.value ? timingRemarks(tuning.wanted) : []),
    ...tuning.faultRemarks,
  ]);

  function undoably(message: string, change: () => void): void {
    toasts.changeUndoably(inputs, message, change);
  }

  function reset(): void {
    undoably('Advisor inputs reset to defaults', () => (inputs.value = defaults));
  }

  function follow(): void {
    ownForm.value = null;
    if (isOwn.value) statedGoals.value = statedBut('splitVotes');
  }

  const followsLive = computed({
    get: () => ownForm.value === null,
    set: (follows) => {
      if (follows) undoably('The environment now follows Live', follow);
      else setOwn(form.value, liveTarget.value);
    },
  });

  /** Copies the settings on Live once. Another system has timing of its own, and takes only the environment. */
  function copyLive(): void {
    const copied = `Copied the live cluster’s ${isOwn.value ? 'settings' : 'nodes, network, disk and stalls'}.`;
    undoably([copied, ...departures.value].join(' '), () => {
      if (isOwn.value) setOwn(withLiveSettings(form.value, tuning.wanted), measurement.goals.splitVotes);
      else setOwn(withLiveMachines(withLiveNetwork(form.value, tuning.wanted), tuning.wanted), null);
    });
  }

  const goals = computed({
    get: () => goalsOf(goalsWith(liveTarget.value)),
    set: (stated) => {
      ({ goal: goal.value, statedGoals: statedGoals.value = [] } = asRequested(stated));
    },
  });

  /** Sets the elections per day that the user counted, or removes them if `perDay` is null. */
  function observe(id: SystemId, perDay: number | null): void {
    observed.value = { ...observed.value, [id]: perDay };
    observedForMs.value = { ...observedForMs.value, [id]: null };
  }

  /** Sets the stall that a setting must survive, or removes it if `ms` is null. */
  function statePause(id: SystemId, ms: number | null): void {
    pausesMs.value = { ...pausesMs.value, [id]: ms };
    loggedPauses.value = { ...loggedPauses.value, [id]: null };
  }

  const request = computed<AdviceRequest>(() => {
    const common = { ...goalsWith(liveTarget.value), seed: SEED };
    const id = system.value;
    const { current } = form.value;
    if (id === null || id === 'own')
      return { ...common, ...inputsOf(form.value), ...(current && { current }) };
    const present = presentKeys.value[id] ?? '';
    const pauseMs = pausesMs.value[id] ?? null;
    const perDay = observed.value[id] ?? null;
    const forMs = observedForMs.value[id] ?? null;
    const observation = perDay === null ? undefined : { perDay, ...(forMs !== null && { forMs }) };
    const logged = loggedPauses.value[id];
    const { environment, evidence } = inputsOf(
      { ...withTraits(form.value, {}), ...switchesOf(id), clientLoadPerSecond: 0 },
      observation,
    );
    return {
      ...common,
      environment,
      evidence: { ...evidence, ...(logged && { loggedPauses: logged }) },
      system: id,
      ...(pauseMs !== null && { pauseMs }),
      ...(present.trim() !== '' && { present }),
    };
  });

  return {
    inputs,
    reset,
    system,
    goal,
    statedGoals,
    observed,
    observe,
    pausesMs,
    statePause,
    presentKeys,
    form,
    followsLive,
    liveRemarks: computed(() => (followsLive.value ? departures.value : [])),
    request,
    copyLive,
    goals,
  };
}
