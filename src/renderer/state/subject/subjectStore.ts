import { defineStore } from 'pinia';
import { computed, shallowRef, toRef, watch } from 'vue';
import { plural } from '../../../shared/basics/format';
import type { ManualElection } from '../../../shared/cluster/manualElection';
import type { TrialsOf } from '../../../shared/contract/calls';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import type { ComparisonRequest } from '../../../shared/results/runs/comparison';
import { titleOfRun } from '../../../shared/results/runs/title';
import { SYSTEMS } from '../../../shared/systems';
import { useAdvisorStore } from '../advisor/advisorStore';
import { useLabStore } from '../cluster/labStore';
import { experimentOf, NO_FAULTS, sameSetup, type Setup } from '../../../shared/pools/setup';
import { useDiagnosisStore } from '../diagnosis/diagnosisStore';
import { useWatchStore } from '../diagnosis/watchStore';
import { useSweepStore } from '../experiments/sweepStore';
import { measurementOf, type Measurement } from '../measurement/measurement';
import { useMeasurementStore } from '../measurement/measurementStore';
import { unusualStretchInWords } from '../../../shared/experiment/stretching';
import { methodOf } from '../../../shared/pools/method';
import { asMeasured, isShown, whyNoSurvival } from '../measurement/options';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { useComparisonStore } from '../runs/comparisonStore';
import { useRunsStore } from '../runs/runsStore';
import { useRunTableStore } from '../runs/runTableStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import { canContinue, type Pool } from '../../../shared/pools/pool';
import { useResultsStore } from './resultsStore';
import { usePoolRun } from './usePoolRun';

/** The content of the current screen, on which the Export, Report and Timelines actions operate. */
type Subject =
  | {
      readonly type: 'run';
      readonly name: string;
      readonly of: TrialsOf;
      readonly run: Measurement;
      /** All runs whose trials are pooled, starting with `of`. Set only on the Live screen. */
      readonly parts?: readonly TrialsOf[];
    }
  | { readonly type: 'selection'; readonly name: string; readonly parts: readonly TrialsOf[] }
  | { readonly type: 'sweep'; readonly name: string; readonly sweepId: string }
  | { readonly type: 'comparison'; readonly name: string; readonly request: ComparisonRequest }
  | { readonly type: 'diagnosis'; readonly name: string; readonly diagnosis: Diagnosis }
  | { readonly type: 'watch' | 'advice'; readonly name: string }
  | { readonly type: 'none'; readonly why: string };

/**
 * Store for the settings and run that the user is viewing. On the Live screen the run is derived from the tuning
 * panel's settings, so its figures always match them.
 */
export const useSubjectStore = defineStore('subject', () => {
  const lab = useLabStore();
  const view = useViewStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const results = useResultsStore();
  const runs = useRunsStore();
  const runTable = useRunTableStore();
  const comparison = useComparisonStore();
  const sweeps = useSweepStore();
  const logs = useDiagnosisStore();
  const watched = useWatchStore();

  const selectedId = toRef(results, 'selectedId');
  usePreferencesStore().bind('selectedRun', selectedId);
  watch(
    () => (measurement.running ? measurement.current?.runId : undefined),
    (runId) => {
      if (runId !== undefined) selectedId.value = runId;
    },
  );

  /** The results measured with the tuning panel's settings and any faults, pooled by method and machine, newest first. */
  const candidates = computed(() => {
    if (lab.scenario !== null || !tuning.isKnown) return [];
    const alike = results.all.filter(({ experiment }) =>
      sameSetup({ ...tuning.setupOfRun(experiment), own: NO_FAULTS }, tuning.healthy),
    );
    return results.pooled(alike.filter((one) => isShown(one, measurement.options, selectedId.value)));
  });
  const poolsFor = (setup: Setup): Pool[] =>
    candidates.value.filter(({ experiment }) => sameSetup(tuning.setupOfRun(experiment), setup));
  const healthyPools = computed(() => poolsFor(tuning.healthy));
  results.keepRead(() => candidates.value);

  /** Whether a pool was measured on this machine, and with the method that a new measurement would use. */
  function isOwn({ experiment, elsewhere }: Pool): boolean {
    const options = asMeasured(measurement.options, tuning.system);
    const method = methodOf({ ...options, cluster: experiment.cluster, concurrency: 1 });
    return (
      elsewhere === null && methodOf(experiment) === method && unusualStretchInWords(experiment) === null
    );
  }
  /** Picks the pool to show: the selected one, else one from this machine, preferring the current method. */
  const answerAmong = (pools: readonly Pool[]): Pool | null =>
    pools.find(({ ids }) => ids.includes(selectedId.value ?? '')) ??
    pools.find(isOwn) ??
    pools.find(({ elsewhere }) => elsewhere === null) ??
    null;
  const healthy = computed(() => answerAmong(healthyPools.value));
  /** The pool that a new measurement without faults would add to. */
  const continued = computed(() => healthyPools.value.filter(canContinue).find(isOwn));
  /** The trials of the running cluster with its faults, which the large figure, the histogram and Export use. */
  const result = computed(() => answerAmong(poolsFor(tuning.setup)));
  const { run, problem } = usePoolRun(result);
  /** Reason why the Live screen shows no trials, or null if it shows some. */
  const absence = computed(() => {
    if (lab.scenario !== null) return 'A scenario is open: leave it to measure.';
    if (result.value === null && results.isLoading) return 'The stored runs are still loading.';
    if (result.value === null)
      return (
        tuning.stuck ??
        whyNoSurvival(tuning.settings.nodes, tuning.setup.own, measurement.repairable) ??
        `These settings have not been measured${tuning.faults === null ? '' : ` with ${tuning.faults}`}: press M.`
      );
    if (run.value === null) return problem.value ?? 'Loading the run…';
    return run.value.done === 0 ? 'The first trial has not finished yet.' : null;
  });
  /** The name that a run of the current settings and faults would get. */
  const settingsName = computed(() => {
    const { kind } = measurement.options;
    return titleOfRun({ ...experimentOf(tuning.setup), kind, name: kind });
  });

  const allManual = shallowRef<readonly ManualElection[]>([]);
  let manualCount = 0;
  lab.onFrame(({ manualElections = 0 }) => {
    if (manualElections === manualCount) return;
    manualCount = manualElections;
    void lab.attempt(async (api) => (allManual.value = await api.manualElections()));
  });
  /** Manual elections that match the tuning panel's settings. Faults are not compared, since each began with one. */
  const manual = computed(() => {
    // Only predictions depend on the stalls and the write rate.
    const { stalls, writesPerSecond } = tuning.settings;
    return allManual.value.filter(
      ({ cluster: { system, ...settings } }) =>
        lab.scenario === null &&
        sameSetup(
          { ...tuning.setup, settings: { ...settings, stalls, writesPerSecond }, system },
          tuning.setup,
        ),
    );
  });

  function onLive(): Subject {
    if (absence.value !== null || result.value === null || run.value === null)
      return none(absence.value ?? '');
    const { name, of, parts } = result.value;
    return { type: 'run', name, of, run: run.value, parts: parts.map((part) => part.of) };
  }

  function inRunList(): Subject {
    const parts = [...runTable.chosen].map((runId) => ({ runId }));
    if (parts.length === 0) return none('Open or select a run first.');
    return { type: 'selection', name: plural(parts.length, 'selected run'), parts };
  }

  function onRuns(): Subject {
    if (runs.opened !== null) {
      const { runId, name } = runs.opened.info;
      return { type: 'run', name, of: { runId }, run: runs.opened.run };
    }
    if (runs.opening !== null) return none('Loading the run…');
    const { request } = comparison;
    if (runs.compared === null) return inRunList();
    if (request === null || comparison.isPending)
      return none(comparison.problem ?? 'The runs are still being compared.');
    return {
      type: 'comparison',
      name: `Comparison of ${plural(runs.compared.length, 'run')}`,
      request,
    };
  }

  function onExperiments(): Subject {
    const { open, openCell } = sweeps;
    if (open === null) return none('Open a sweep first.');
    const name = sweeps.nameOf(open);
    if (openCell === null) return { type: 'sweep', name, sweepId: open.sweepId };
    const cell = measurementOf(openCell.run);
    if (cell === null) return none('This cell has no trials yet.');
    const of = { sweepId: open.sweepId, cell: openCell.number };
    return { type: 'run', name: `${name}: ${openCell.run.name}`, of, run: cell };
  }

  function onDiagnose(): Subject {
    if (logs.source === 'watch')
      return watched.entries.length === 0
        ? none('Watch a cluster first.')
        : { type: 'watch', name: 'etcd watch' };
    const { diagnosis } = logs;
    return diagnosis === null
      ? none('Diagnose some logs first.')
      : { type: 'diagnosis', name: 'Diagnosis', diagnosis };
  }

  function onAdvisor(): Subject {
    const { system, request, problem, advice } = useAdvisorStore();
    if (system === null || request === null) return none('Choose a system first.');
    return advice === null && problem !== null
      ? none(problem)
      : { type: 'advice', name: SYSTEMS[system].name };
  }

  const onScreen = computed((): Subject => {
    switch (view.screen) {
      case 'live':
        return onLive();
      case 'runs':
        return onRuns();
      case 'experiments':
        return onExperiments();
      case 'diagnose':
        return onDiagnose();
      case 'advisor':
        return onAdvisor();
      case 'learn':
      case 'reference':
        return none('There is no run on this screen. Use a chart’s menu to save its data.');
    }
  });

  return {
    selectedId,
    candidates,
    healthy,
    continued,
    result,
    run,
    isOwn,
    absence,
    settingsName,
    manual,
    onScreen,
  };
});

const none = (why: string): Subject => ({ type: 'none', why });
