import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { RangeComparison } from '../../../shared/contract/calls';
import type { MeasurementRequest } from '../../../shared/contract/measurement';
import { DEFAULT_SETTINGS, type ClusterSettings, type Retune } from '../../../shared/cluster/settings';
import { serverIds, type NodeId } from '../../../shared/basics/ids';
import { same } from '../../../shared/basics/same';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import { machineSettingsOf } from '../../../shared/cluster/machineSettings';
import { nodeTimeoutsInShort } from '../../../shared/cluster/nodeTimeouts';
import { whyNoElection } from '../../../shared/cluster/noElection';
import {
  latenessRemark,
  remarksOn,
  siteRemarks,
  STRAIN_REMARKS,
  type Remark,
} from '../../../shared/cluster/remarks';
import { retuneBetween } from '../../../shared/cluster/retune';
import type { MeasuredSystem, WantedCluster } from '../../../shared/cluster/wantedCluster';
import { quickestWriteMs } from '../../../shared/experiment/chargedWrites';
import type { Experiment } from '../../../shared/experiment/experiment';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { restated } from '../../../shared/experiment/liveSettings';
import type { OwnConditions } from '../../../shared/experiment/ownConditions';
import type { Goals } from '../../../shared/predict/goals';
import { writeRateRemarks } from '../../../shared/predict/liveCluster';
import { SYSTEMS } from '../../../shared/systems';
import { asSystemHasThem, systemSetting, usualSettings } from '../../../shared/systems/measured';
import { whyNotSet } from '../../../shared/systems/support';
import { useLabStore } from '../cluster/labStore';
import { stuckLeaderInWords, stuckLeaderOf } from '../cluster/stuckLeader';
import { useMeasurementStore } from '../measurement/measurementStore';
import { startable } from '../cluster/draft';
import { faultsInWords } from '../../../shared/experiment/faultWords';
import { renumbered } from '../../../shared/experiment/ownConditions';
import { NO_FAULTS, setupOf, type Setup } from '../../../shared/pools/setup';
import { asMeasured, requestOf, unfit, whyNoSurvival } from '../measurement/options';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { useToastStore } from '../view/toastStore';
import { share } from '../../basics/share';
import { useEdits } from './useEdits';
import { useUndoSteps, type Overwritten } from './useUndoSteps';

/** Store for the settings shown in the tuning panel and applied to the live cluster. Scenarios never change them. */
export const useTuningStore = defineStore('tuning', () => {
  const lab = useLabStore();
  const measurement = useMeasurementStore();
  const preferences = usePreferencesStore();
  const edits = useEdits();
  const { reported, planned } = edits;
  const steps = useUndoSteps(edits);
  const followedFaults = shallowRef(NO_FAULTS);
  /** The range under a slider's thumb, which the cluster gets only when the drag ends; otherwise null. */
  const dragged = shallowRef<Retune | null>(null);

  /** The values of the panel's fields. */
  const entered = computed(() => ({ ...edits.entered.value, ...dragged.value }));
  /** The settings that the figures describe: the entered ones, except that a running measurement keeps its own. */
  const settings = computed(() => (measurement.running ? edits.base.value.settings : entered.value));
  const running = computed(() => (lab.scenario === null ? (lab.running?.settings ?? null) : null));
  /** The Raft system that the settings are for, or undefined for the built-in nodes. */
  const system = computed(() => edits.base.value.system);
  /** Measured round-trip time, ms, rounded to two significant digits so that jitter does not recompute the remarks. */
  const roundTripMs = computed(() => {
    const measured = lab.running?.measured.roundTripMs ?? null;
    return measured === null ? null : Number(measured.toPrecision(2));
  });
  const tooLate = computed(() =>
    lab.running === null ? null : latenessRemark(lab.running.settings, lab.running.timerLateP99Ms),
  );
  const strain = computed(() => lab.running?.strain);
  /** Warnings and notes about the current settings, most serious first. */
  const remarks = computed(() => {
    const ofSites = siteRemarks(startable(settings.value));
    if (system.value !== undefined) return [...ofSites, remarkOn(system.value, settings.value)];
    const own = remarksOn(settings.value, roundTripMs.value, quickestWriteMs(settings.value)).filter(
      ({ isRuleOfThumb }) => !isRuleOfThumb,
    );
    if (strain.value === 'halted') return [STRAIN_REMARKS.halted, ...own];
    if (strain.value === 'hectic') own.push(STRAIN_REMARKS.hectic);
    const warnings = own.filter(({ level }) => level === 'warning');
    const notes = own.filter(({ level }) => level === 'note');
    return [
      ...ofSites,
      ...warnings,
      ...(tooLate.value === null ? [] : [tooLate.value]),
      ...writeRateRemarks(settings.value),
      ...notes,
    ];
  });
  /** Whether the user changed the system or the durability, which requires a new cluster. */
  const needsRestart = computed(
    () => running.value !== null && !measurement.running && edits.isPlanned.value && !edits.isStarting.value,
  );
  const isNew = computed(() => edits.isNew.value && !measurement.running);

  /** The setup that the Measure action would use. It has no faults if a new cluster must be started first. */
  const setup = computed<Setup>((last) =>
    share(last, {
      settings: startable(settings.value),
      system: system.value,
      own: isNew.value ? NO_FAULTS : followedFaults.value,
    }),
  );
  const healthy = computed<Setup>((last) => share(last, { ...setup.value, own: NO_FAULTS }));
  /** The cluster without faults, from which the other screens start. */
  const wanted = computed<WantedCluster>(() => ({ ...healthy.value.settings, system: healthy.value.system }));
  /** The current setup's faults and nodes, with the IDs that the live cluster has. */
  const liveFaults = computed(() => ({
    own: renumbered(setup.value.own, idOf),
    nodes: serverIds(setup.value.settings.nodes).map(idOf),
  }));
  /** Description of the current setup's faults, or null if it has none. */
  const faults = computed(() => faultsInWords(liveFaults.value.own, liveFaults.value.nodes));
  const voters = computed<readonly NodeId[]>((last) =>
    share(last, lab.running === null || isNew.value ? [] : votersOf(lab.running)),
  );
  /** Returns the live ID of a node of the settings, which number the voters from 1 without gaps. */
  const idOf = (node: NodeId): NodeId => voters.value[node - 1] ?? node;
  /** The ranges per node in short, under the letters of the ring; '' if there are none. */
  const ownRanges = computed(() =>
    nodeTimeoutsInShort(
      (startable(entered.value).nodeTimeouts ?? []).map(({ node, range }) => ({ node: idOf(node), range })),
    ),
  );
  /** Whether the first frame has arrived, so that the cluster's settings are known. */
  const isKnown = computed(() => lab.view.frames > 0);

  watch(
    () => preferences.loaded?.cluster,
    (saved) => {
      if (saved === undefined) return;
      const { system, ...settings } = saved;
      reported.value ??= { system, settings };
    },
    { immediate: true },
  );
  lab.onFrame(({ cluster }) => {
    if (cluster !== null && lab.scenario === null) followedFaults.value = measurement.own ?? NO_FAULTS;
  });

  /** Returns the changes that lead from the entered settings to these, as the chosen system would have them. */
  const changeTo = (next: ClusterSettings): Retune | null =>
    retuneBetween(
      edits.entered.value,
      system.value === undefined ? next : asSystemHasThem(system.value, next),
    );

  /** Shows settings during a slider drag. The cluster gets only those of the `commit` that ends the drag. */
  function drag(next: ClusterSettings): void {
    dragged.value = changeTo(next) ?? {};
  }

  /** Enters settings as one undo step. A node count starts a new cluster, and a durability waits for `restart`. */
  function edit(part: Partial<ClusterSettings>): Promise<boolean> {
    steps.begin();
    return edits.edit(part);
  }

  /** Applies the tunable settings as soon as the cluster can take them. Resolves to false if refused. */
  function commit(next: ClusterSettings): Promise<boolean> {
    dragged.value = null;
    return edit({ ...changeTo(next) });
  }

  const change = (part: Retune): Promise<boolean> => commit({ ...entered.value, ...part });

  function setGoals(goals: Goals): void {
    if (same(goals, measurement.goals)) return;
    steps.begin({ goals: measurement.goals });
    measurement.goals = goals;
  }

  /** Discards the changes that wait for a new cluster. */
  function keep(): void {
    steps.begin();
    edits.cancel();
  }

  /** Selects the system for the next cluster, with its default settings and the current network, disk and stalls. */
  function planSystem(next: MeasuredSystem | undefined): void {
    const { latency, places, loss, persist, stalls, writesPerSecond } = entered.value;
    const usual = next === undefined ? DEFAULT_SETTINGS : usualSettings(next);
    keep();
    if (lab.running !== null && next === lab.running.system) return;
    const whyNoDisk = persist ? whyNotSet('persist', next) : null;
    if (whyNoDisk !== null) useToastStore().problem(`The disk write time is left out. ${whyNoDisk}`);
    const machine = machineSettingsOf({
      persist: whyNoDisk === null ? persist : null,
      stalls,
      writesPerSecond,
    });
    planned.value = {
      system: next,
      settings: { ...usual, latency, loss, ...(places && { places }), ...machine },
    };
  }

  /**
   * Puts settings in place of the entered and planned ones, as one undo step. Resolves to whether they were applied.
   *
   * @param faults the faults of a new cluster to start, or null to retune the running one
   */
  async function adopt(
    next: WantedCluster,
    faults: OwnConditions | null,
    overwritten: Overwritten,
  ): Promise<boolean> {
    steps.begin(overwritten);
    if (faults === null && needsRestart.value) edits.cancel();
    const isApplied = await (faults === null
      ? edits.edit({ ...changeTo(next) })
      : edits.replace(next, faults));
    if (!isApplied) steps.abandon(overwritten);
    return isApplied;
  }

  /** Why no node can win an election with these settings, and what to change; null if one may. */
  const unelectable = computed(() =>
    whyNoElection(
      setup.value.settings,
      quickestWriteMs(wanted.value),
      whyNotSet('electionTimeoutMinMs', system.value) !== null,
    ),
  );

  /** Why the running cluster commits nothing although it has a leader, or null. */
  const stuck = computed(() => {
    const leader =
      lab.running === null || measurement.running || isNew.value ? null : stuckLeaderOf(lab.running);
    return leader && stuckLeaderInWords(leader);
  });

  function whyUnsurvivable({ own }: Setup): string | null {
    if (!KIND_TRAITS[measurement.options.kind].struck) return null;
    const why = whyNoSurvival(settings.value.nodes, own, measurement.repairable);
    // The crash of a stuck leader would be a cure.
    return why !== null && own.links.length > 0 ? (stuck.value ?? why) : why;
  }
  const unsurvivable = computed(() => whyUnsurvivable(setup.value));

  function whyUnmeasurable(measured: Setup): string | null {
    if (measurement.running) return 'A measurement is running.';
    if (edits.isStarting.value) return 'The cluster is starting.';
    if (strain.value === 'halted' && !asMeasured(measurement.options, system.value).fast)
      return STRAIN_REMARKS.halted.text;
    const startsCluster = needsRestart.value && lab.connection.kind === 'connected';
    return (
      (startsCluster ? unfit(measurement.options, settings.value) : measurement.blocked) ??
      whyUnsurvivable(measured)
    );
  }
  /** Why the settings in the panel cannot be measured now, or null. */
  const unmeasurable = computed(() => whyUnmeasurable(setup.value));
  const unmeasurableWithoutFaults = computed(() => whyUnmeasurable(healthy.value));

  /** Measures the settings in the panel, on a new cluster if they need one. */
  async function measure(
    request: MeasurementRequest | RangeComparison = requestOf(
      asMeasured(measurement.options, system.value),
      setup.value,
    ),
  ): Promise<void> {
    const isHealthy = 'ranges' in request || request.withoutFaults === true;
    const why = isHealthy ? unmeasurableWithoutFaults.value : unmeasurable.value;
    if (why !== null || (needsRestart.value && !(await edits.restart()))) return;
    await measurement.start(request);
  }

  return {
    entered,
    settings,
    running,
    system,
    remarks,
    roundTripMs,
    needsRestart,
    setup,
    healthy,
    wanted,
    /** Returns the setup of an experiment in the form in which the panel would state it. */
    setupOfRun: (experiment: Experiment): Setup => setupOf(restated(experiment, healthy.value.settings)),
    faults,
    /** For a screen that starts from `wanted`: a sentence on the faults that it leaves out, if there are any. */
    faultRemarks: computed(() =>
      faults.value === null ? [] : [`Live’s faults are left out: ${faults.value}.`],
    ),
    liveFaults,
    idOf,
    ownRanges,
    isKnown,
    stuck,
    unsurvivable,
    unelectable,
    strain,
    unmeasurable,
    unmeasurableWithoutFaults,
    dragging: computed(() => dragged.value !== null),
    canUndo: computed(() => steps.last.value !== undefined),
    lastStep: steps.last,
    whyNoUndo: steps.blocked,
    drag,
    commit,
    change,
    setGoals,
    undo: steps.undo,
    edit,
    isNew,
    isStarting: edits.isStarting,
    waitingFor: edits.waitingFor,
    planSystem,
    keep,
    restart: edits.restart,
    adopt,
    measure,
  };
});

/** Returns a note with the settings in the system's own terms, or a warning if the system rejects them. */
function remarkOn(system: MeasuredSystem, settings: ClusterSettings): Remark {
  const setting = systemSetting(system, settings);
  return 'problem' in setting
    ? { level: 'warning', brief: 'The system refuses this timing.', text: setting.problem }
    : {
        level: 'note',
        brief: 'The system’s own options',
        text: `${SYSTEMS[system].name}: ${setting.inShort}.`,
      };
}
