import { computed, shallowRef } from 'vue';
import type { AdvisorInputs } from '../../../shared/contract/preferences';
import { DEFAULT_GOAL, type AdviceRequest } from '../../../shared/predict/adviceRequest';
import { asRequested, goalsOf } from '../../../shared/predict/goals';
import { inputsOf, type StatedEnvironment } from '../../../shared/predict/statedEnvironment';
import { switchesOf, type SystemId } from '../../../shared/systems';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useToastStore } from '../view/toastStore';
import { changedOnLive, limitRemarks } from './environment';

const SEED = 1;

const FIRST_INPUTS: AdvisorInputs = {
  system: null,
  goal: DEFAULT_GOAL,
  statedGoals: [],
  environment: null,
  presentKeys: {},
  observed: {},
  observedForMs: {},
  pausesMs: {},
  loggedPauses: {},
};

/** The Advisor's stored inputs, and the request for advice that they and the cluster on Live amount to. */
export function useAdvisorInputs() {
  const tuning = useTuningStore();
  const toasts = useToastStore();
  const inputs = shallowRef(FIRST_INPUTS);
  usePreferencesStore().bind('advisor', inputs);

  function edit(part: Partial<AdvisorInputs>): void {
    inputs.value = { ...inputs.value, ...part };
  }

  const system = computed({
    get: () => inputs.value.system,
    set: (chosen) => {
      edit({ system: chosen });
    },
  });

  const goals = computed({
    get: () => goalsOf(inputs.value),
    set: (stated) => {
      edit(asRequested(stated));
    },
  });

  /** The environment on screen. Setting it ends following Live, and keeps the other values that came from there. */
  const environment = computed<StatedEnvironment>({
    get: () => inputs.value.environment ?? changedOnLive(tuning.wanted),
    set: (edited) => {
      edit({ environment: edited });
    },
  });

  const followsLive = computed({
    get: () => inputs.value.environment === null,
    set: (follows) => {
      if (!follows) edit({ environment: environment.value });
      else
        toasts.changeUndoably(inputs, 'The environment now follows Live', () => {
          edit({ environment: null });
        });
    },
  });

  function reset(): void {
    toasts.changeUndoably(inputs, 'Advisor inputs reset to defaults', () => (inputs.value = FIRST_INPUTS));
  }

  /** Sets a system's current configuration, as pasted text. */
  function configure(id: SystemId, text: string): void {
    edit({ presentKeys: { ...inputs.value.presentKeys, [id]: text } });
  }

  /** Sets the elections per day that the user counted, or removes them if `perDay` is null. */
  function observe(id: SystemId, perDay: number | null): void {
    const { observed, observedForMs } = inputs.value;
    edit({ observed: { ...observed, [id]: perDay }, observedForMs: { ...observedForMs, [id]: null } });
  }

  /** Sets the stall that a setting must survive, or removes it if `ms` is null. */
  function statePause(id: SystemId, ms: number | null): void {
    const { pausesMs, loggedPauses } = inputs.value;
    edit({ pausesMs: { ...pausesMs, [id]: ms }, loggedPauses: { ...loggedPauses, [id]: null } });
  }

  return {
    inputs,
    system,
    goals,
    environment,
    followsLive,
    liveRemarks: computed(() =>
      followsLive.value ? [...limitRemarks(tuning.wanted), ...tuning.faultRemarks] : [],
    ),
    /** The request for advice, or null until the user has chosen a system. */
    request: computed(() => system.value && requestFor(system.value, inputs.value, environment.value)),
    reset,
    configure,
    observe,
    statePause,
  };
}

function requestFor(system: SystemId, inputs: AdvisorInputs, stated: StatedEnvironment): AdviceRequest {
  const present = inputs.presentKeys[system] ?? '';
  const pauseMs = inputs.pausesMs[system] ?? null;
  const perDay = inputs.observed[system] ?? null;
  const forMs = inputs.observedForMs[system] ?? null;
  const loggedPauses = inputs.loggedPauses[system];
  const observation = perDay === null ? undefined : { perDay, ...(forMs !== null && { forMs }) };
  const { environment, evidence } = inputsOf(stated, observation);
  return {
    system,
    goal: inputs.goal,
    statedGoals: inputs.statedGoals,
    environment: { ...environment, ...switchesOf(system) },
    evidence: { ...evidence, ...(loggedPauses && { loggedPauses }) },
    ...(pauseMs !== null && { pauseMs }),
    ...(present.trim() !== '' && { present }),
    seed: SEED,
  };
}
