import { defineStore } from 'pinia';
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { AdviceRequest } from '../../../shared/predict/adviceRequest';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import type { TradeOff } from '../../../shared/predict/tradeOff';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { messageOf } from '../../../shared/basics/errors';
import { isMeasured, type WantedCluster } from '../../../shared/cluster/wantedCluster';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import type { SystemSetting } from '../../../shared/systems/system';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { same } from '../../../shared/basics/same';
import { useToastStore } from '../view/toastStore';
import { useViewStore } from '../view/viewStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { NO_FAULTS } from '../../../shared/pools/setup';
import { diagnosedInputs } from './diagnosedInputs';
import { rangeOrigin } from './rangeOrigin';
import { advisedMembers, goalsForLive, triedRemarks, withAdvised } from './triedOnLive';
import { asMeasured, DEFAULT_OPTIONS, requestOf } from '../measurement/options';
import { useAdvisorInputs } from './useAdvisorInputs';

/** Advice is requested this long after the last change of the form, ms. */
const ASK_AFTER_MS = 350;
/** Number of real leader crashes in the check of a setting. */
export const CHECK_TRIALS = 100;

export const useAdvisorStore = defineStore('advisor', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measure = useMeasurementStore();
  const applying = useApplying();
  const view = useViewStore();
  const given = useAdvisorInputs();
  const { inputs, system, request } = given;
  const advice = shallowRef<SystemAdvice | null>(null);
  /** The trade-off of `advice`, which arrives after it; null until then. */
  const tradeOff = shallowRef<TradeOff | null>(null);
  const problem = ref<string | null>(null);
  const stopped = ref(false);
  /** The advice request in flight, or null. Responses to older requests are dropped. */
  const pending = shallowRef<AdviceRequest | null>(null);
  let timer: ReturnType<typeof setTimeout> | null = null;

  const busy = computed(() => pending.value !== null);
  const stale = computed(() => advice.value !== null && !same(advice.value.request, request.value));
  const isComplete = computed(() => advice.value !== null && tradeOff.value !== null && !stale.value);
  /** Whether the advice for the form has arrived or is being calculated. */
  const isAsked = computed(() =>
    pending.value === null ? isComplete.value : same(pending.value, request.value),
  );

  let asking = Promise.resolve();
  const ask = (): Promise<void> => (asking = calculate());

  async function calculate(): Promise<void> {
    cancelTimer();
    const question = request.value;
    if (lab.connection.kind !== 'connected' || question === null) return;
    pending.value = question;
    problem.value = null;
    stopped.value = false;
    try {
      const answer = await lab.lab().advise(question);
      if (pending.value !== question) return;
      if (!('verdict' in answer)) throw new Error('The lab gave no verdict on this system.');
      [advice.value, tradeOff.value] = [answer, null];
      const traded = await lab.lab().adviseTradeOff(question);
      if (pending.value === question) tradeOff.value = traded;
    } catch (error) {
      if (pending.value !== question) return;
      // Clear the earlier advice, which the user would otherwise mistake for the answer to this input.
      if (stale.value) advice.value = null;
      problem.value = messageOf(error);
    } finally {
      if (pending.value === question) pending.value = null;
    }
  }

  /** Resolves to the whole answer for the form as it is at the time of the call. @throws Error if there is none */
  async function obtain(): Promise<{ readonly advice: SystemAdvice; readonly tradeOff: TradeOff }> {
    const question = request.value;
    if (measure.running && !isAsked.value) throw new Error('Nothing is simulated during a measurement.');
    await (isAsked.value ? asking : ask());
    if (advice.value === null || tradeOff.value === null || !same(advice.value.request, question))
      throw new Error(problem.value ?? 'The calculation was stopped, or the inputs changed before it ended.');
    return { advice: advice.value, tradeOff: tradeOff.value };
  }

  function cancelTimer(): void {
    if (timer !== null) clearTimeout(timer);
    timer = null;
  }
  onScopeDispose(cancelTimer);

  async function stop(): Promise<void> {
    cancelTimer();
    pending.value = null;
    stopped.value = true;
    await lab.attempt((api) => api.stopAdvising());
  }

  /** Cancels a calculation that would compete with a measurement for the CPU. `open` repeats it afterwards. */
  async function makeWay(): Promise<void> {
    if (!busy.value) return;
    await stop();
    stopped.value = false;
  }

  /** Requests advice if it is missing or stale, unless the user stopped it or a measurement needs the CPU. */
  function open(): void {
    if (!isAsked.value && !stopped.value && !measure.running) void ask();
  }

  watch([system, request], ([chosen], [before]) => {
    cancelTimer();
    if (chosen === before) {
      if (view.screen === 'advisor') timer = setTimeout(() => void ask(), ASK_AFTER_MS);
      // A change on Live is a new question, which `open` asks even if the last one was stopped.
      else stopped.value = false;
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

  /** Opens the Advisor screen with its inputs replaced by those of a diagnosis, and offers an undo. */
  function adopt(diagnosis: Diagnosis): void {
    const diagnosed = diagnosedInputs(diagnosis, inputs.value);
    if (diagnosed === null) return;
    useToastStore().changeUndoably(
      inputs,
      'Loaded the current configuration and the stalls from the diagnosis',
      () => (inputs.value = diagnosed),
    );
    advice.value = null;
    view.screen = 'advisor';
  }

  /** Reason why advice cannot be applied to the live cluster now, or null if it can. */
  const blocked = computed(applying.blocked);

  /** Returns a cluster of `system` with this setting in the advice's environment; null if unsupported or no advice. */
  function membersWith(system: SystemId, setting: SystemSetting): WantedCluster | null {
    if (advice.value === null || !isMeasured(system)) return null;
    return advisedMembers(system, setting, advice.value.request);
  }

  /** Starts a live cluster of the advised system itself and measures repeated leader crashes on it. */
  async function measureMembers(wanted: WantedCluster): Promise<void> {
    if (advice.value === null || blocked.value !== null) return;
    const { goals, remarks } = goalsForLive(advice.value.request, measure.goals);
    if (!(await applying.apply(wanted, NO_FAULTS, { goals }))) return;
    // A message that offers Undo would leave as soon as the measurement starts.
    if (remarks.length > 0) useToastStore().done(remarks.join(' '));
    await makeWay();
    view.screen = 'live';
    await measure.start(
      requestOf(
        asMeasured(
          { ...DEFAULT_OPTIONS, kind: 'leader-crash', until: 'trials', trials: CHECK_TRIALS },
          wanted.system,
        ),
        { settings: wanted, system: wanted.system, own: NO_FAULTS },
      ),
    );
  }

  /** Gives the built-in nodes on Live the timing nearest to a setting, in the advice's environment. */
  async function tryLive(setting: SystemSetting): Promise<void> {
    if (advice.value === null || blocked.value !== null) return;
    const { system, request } = advice.value;
    const before = tuning.running ?? tuning.settings;
    const after = withAdvised(before, setting.timing, request);
    const { goals, remarks } = goalsForLive(request, measure.goals);
    const message = [
      rangeOrigin(SYSTEMS[system].name, setting),
      'The live cluster now has the Advisor’s timing and environment.',
      ...triedRemarks(before, after, request),
      ...remarks,
    ];
    if (await applying.apply(after, undefined, { goals }, message.join(' '))) view.screen = 'live';
  }

  return {
    ...given,
    advice,
    tradeOff,
    isComplete,
    isAsked,
    unfolded: ref({ goals: false, environment: false }),
    problem,
    stopped,
    busy,
    stale,
    blocked,
    membersWith,
    measureMembers,
    ask,
    obtain,
    stop,
    open,
    adopt,
    tryLive,
  };
});
