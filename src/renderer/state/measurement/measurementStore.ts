import { defineStore } from 'pinia';
import { computed, reactive, ref, shallowRef, watch } from 'vue';
import type { RunAgreement } from '../../../shared/predict/agreement';
import { wasCancelled } from '../../../shared/contract/bridge';
import type { RangeComparison } from '../../../shared/contract/calls';
import type { MeasurementRequest } from '../../../shared/contract/measurement';
import type { WindowPreferences } from '../../../shared/contract/preferences';
import { withFastMode } from '../../../shared/migrations/settings';
import { USUAL_GOALS, type Goals } from '../../../shared/predict/goals';
import { NOT_IN_SLOW_MOTION } from '../../../shared/cluster/slowMotion';
import { ownAmong, ownConditionsOf, type OwnConditions } from '../../../shared/experiment/ownConditions';
import { useLabStore } from '../cluster/labStore';
import { keepIfSameFaults } from '../cluster/repairAdvice';
import { share } from '../../basics/share';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { useScenarioStore } from '../scenario/scenarioStore';
import { useToastStore } from '../view/toastStore';
import { taskOf } from '../../../shared/pools/method';
import { unfit, DEFAULT_OPTIONS, type MeasurementOptions } from './options';
import { isRunning, NO_MEASUREMENTS, reduceMeasurements, type Measurements } from './measurement';

/** Interval between updates of a fast measurement's figures, ms. Each update redraws most of the Live screen. */
const FAST_FIGURES_MS = 950;

const NOTHING_COUNTED =
  'No trial finished within the time limit, so nothing was measured. Choose a number of trials in the measurement options.';

export const useMeasurementStore = defineStore('measurement', () => {
  const lab = useLabStore();
  const scenarios = useScenarioStore();
  const toasts = useToastStore();
  const known = shallowRef<Measurements>(NO_MEASUREMENTS);
  const options = reactive<MeasurementOptions>({ ...DEFAULT_OPTIONS });
  const starting = ref(false);
  const target = ref(USUAL_GOALS.splitVotes);
  const { splitVotes: _splitVotes, ...usualGoals } = USUAL_GOALS;
  const otherGoals = shallowRef(usualGoals);
  usePreferencesStore().bind('target', target);
  usePreferencesStore().bind('goals', otherGoals);
  /** The goals by which Live judges designs. `setGoals` of the tuning store changes them as an undo step. */
  const goals = computed<Goals>({
    get: () => ({ ...otherGoals.value, splitVotes: target.value }),
    set: ({ splitVotes, ...others }) => ([target.value, otherGoals.value] = [splitVotes, others]),
  });
  usePreferencesStore().bind(
    'measurement',
    computed<NonNullable<WindowPreferences['measurement']>>({
      get: () => ({ ...options }),
      set: (saved) => Object.assign(options, withFastMode(saved)),
    }),
  );

  /**
   * Whether this window has requested a measurement. Until it has, a run that is first seen as failed may be old and
   * raises no toast.
   */
  let hasRequested = false;

  /** The measurements as of the last frame, which `known` follows, and the lab time at which it last did. */
  let received = NO_MEASUREMENTS;
  let shownMs = 0;

  lab.onFrame((frame) => {
    if (frame.measure === null) return;
    const last = known.value.current;
    received = reduceMeasurements(received, frame.measure);
    const { runId, state, experiment } = frame.measure;
    const isRoutine = experiment.fast === true && state === 'running' && runId === last?.runId;
    if (isRoutine && frame.nowMs - shownMs < FAST_FIGURES_MS) return;
    shownMs = frame.nowMs;
    known.value = received;
    const { current } = known.value;
    // Adopt the running measurement's options, because the advisor or another window may have started it.
    if (current?.state === 'running') Object.assign(options, taskOf(current.experiment));
    const isNews = isRunning(last) || (hasRequested && current?.runId !== last?.runId);
    if (isNews && current?.state === 'failed')
      toasts.failure(`The measurement stopped: ${current.problem ?? 'reason unknown'}`);
    if (isNews && current?.state === 'done' && runs.value.every(({ summary }) => summary.trials === 0))
      toasts.problem(NOTHING_COUNTED);
  });

  /** Each run's agreement with the model, by run ID; null while pending or if the run cannot be compared. */
  const agreements = shallowRef<ReadonlyMap<string, RunAgreement | null>>(new Map());

  async function compare(runId: string): Promise<void> {
    agreements.value = new Map(agreements.value).set(runId, null);
    await lab.attempt(async (api) => {
      try {
        const agreement = await api.agreement(runId);
        agreements.value = new Map(agreements.value).set(runId, agreement);
      } catch (error) {
        if (!wasCancelled(error)) throw error;
        agreements.value = new Map([...agreements.value].filter(([other]) => other !== runId));
      }
    });
  }

  /**
   * Requests the comparison with the model for each run that `wanted` names, until the calling scope ends. A request
   * waits for the end of a measurement, which needs the CPU, and is repeated if an edit or a measurement cancels it.
   */
  function compareWhenWanted(wanted: () => string | undefined): void {
    watch(
      () => {
        const runId = starting.value || isRunning(known.value.current) ? undefined : wanted();
        return runId === undefined || agreements.value.has(runId) ? undefined : runId;
      },
      (runId) => {
        if (runId !== undefined) void compare(runId);
      },
      { immediate: true },
    );
  }

  /** Returns a run's agreement with the model, or null if it is unavailable or still pending. */
  const agreementOf = (runId: string | undefined): RunAgreement | null =>
    runId === undefined ? null : (agreements.value.get(runId) ?? null);

  const current = computed(() => known.value.current);
  /** The runs of the latest measurement: one per design that a comparison measures. */
  const runs = computed(() => [known.value.current, ...known.value.others].filter((run) => run !== null));
  const compared = computed(() => known.value.compared);
  const running = computed(() => isRunning(known.value.current));
  /**
   * Per-node and per-link conditions that a measurement keeps, or null without a cluster. During a measurement, the
   * conditions at its start, so that the faults it injects are excluded.
   */
  const own = computed<OwnConditions | null>((last) => {
    const run = known.value.current;
    if (isRunning(run) && run !== null) return share(last, ownAmong(run.experiment.conditions));
    return lab.running === null ? null : share(last, ownConditionsOf(lab.running));
  });
  /** The live cluster as of its last change of faults. Null during a measurement, which refuses repairs. */
  const repairable = computed<typeof lab.running>((last = null) =>
    keepIfSameFaults(last, running.value ? null : lab.running),
  );
  /** Why nothing can be measured now, or null. */
  const blocked = computed(() => whyNot(options));

  function whyNot(wanted: MeasurementOptions): string | null {
    if (lab.connection.kind !== 'connected') return 'The lab is not connected.';
    const cluster = lab.running;
    if (cluster === null) return lab.whyNoCluster;
    if (scenarios.progress !== null) return 'A scenario is open: leave it to measure.';
    if (cluster.slowdown > 1) return NOT_IN_SLOW_MOTION;
    return unfit(wanted, cluster.settings);
  }

  /** Starts a measurement. Does not check `blocked`, because a newly started cluster may not be in any frame yet. */
  async function start(request: MeasurementRequest | RangeComparison): Promise<void> {
    if (running.value || starting.value) return;
    starting.value = true;
    hasRequested = true;
    await lab.attempt((api) => ('ranges' in request ? api.compareRanges(request) : api.measure(request)));
    starting.value = false;
  }

  const stop = (): Promise<boolean> => lab.attempt((api) => api.stopMeasure());

  return {
    options,
    goals,
    current,
    runs,
    compared,
    running,
    starting,
    own,
    repairable,
    blocked,
    agreementOf,
    compareWhenWanted,
    start,
    stop,
  };
});
