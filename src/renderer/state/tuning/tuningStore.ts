import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { RangeComparison } from '../../../shared/contract/calls';
import type { MeasurementRequest } from '../../../shared/contract/measurement';
import {
  DEFAULT_SETTINGS,
  FIRST_SETTINGS,
  type ClusterSettings,
  type Retune,
} from '../../../shared/cluster/settings';
import type { NodeId } from '../../../shared/basics/ids';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import { withNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import { placesFor } from '../../../shared/delays/places';
import { latenessRemark, remarksOn, type Remark } from '../../../shared/cluster/remarks';
import type { MeasuredSystem, WantedCluster } from '../../../shared/cluster/wantedCluster';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { SYSTEMS } from '../../../shared/systems';
import { asSystemHasThem, systemSetting, usualSettings } from '../../../shared/systems/measured';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { followCluster, retuneBetween, type Draft } from '../cluster/draft';
import { faultsInWords, NO_FAULTS, setupOf, type Setup } from '../../../shared/pools/setup';
import { asMeasured, requestOf, unfit, whyNoSurvival } from '../measurement/options';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { share } from '../../basics/share';

const UNDO_STEPS = 30;

/** Store for the settings shown in the tuning panel and applied to the live cluster. Scenarios never change them. */
export const useTuningStore = defineStore('tuning', () => {
  const lab = useLabStore();
  const measurement = useMeasurementStore();
  const preferences = usePreferencesStore();
  const draft = shallowRef<Draft>({ settings: FIRST_SETTINGS, editedAtMs: null });
  const past = shallowRef<readonly ClusterSettings[]>([]);
  /** The system chosen for the next cluster, whose settings the draft then holds; null if it tracks the running one. */
  const planned = shallowRef<{ readonly system: MeasuredSystem | undefined } | null>(null);
  let followed: ClusterSettings | null = null;
  /** Raft system of the user's cluster, remembered while a sweep or scenario replaces that cluster. */
  const followedSystem = shallowRef<MeasuredSystem | undefined>();
  const followedFaults = shallowRef(NO_FAULTS);
  /** The settings last sent to the lab, until a frame confirms them; otherwise null. */
  let requested: ClusterSettings | null = null;
  const beforeDrag = shallowRef<ClusterSettings | null>(null);
  /** Whether a cluster of another size is starting. The panel stays editable meanwhile. */
  const resizing = ref(false);

  const settings = computed(() => draft.value.settings);
  const running = computed(() => (lab.scenario === null ? (lab.running?.settings ?? null) : null));
  /** The Raft system that the settings are for, or undefined for the built-in nodes. */
  const system = computed(() => (planned.value === null ? followedSystem.value : planned.value.system));
  /** Measured round-trip time, ms, rounded to two significant digits so that jitter does not recompute the remarks. */
  const roundTripMs = computed(() => {
    const measured = lab.running?.measured.roundTripMs ?? null;
    return measured === null ? null : Number(measured.toPrecision(2));
  });
  const tooLate = computed(() =>
    lab.running === null ? null : latenessRemark(lab.running.settings, lab.running.timerLateP99Ms),
  );
  /** Warnings and notes about the current settings, most serious first. */
  const remarks = computed(() => {
    if (system.value !== undefined) return [remarkOn(system.value, settings.value)];
    const own = remarksOn(settings.value, roundTripMs.value).filter(({ isRuleOfThumb }) => !isRuleOfThumb);
    if (tooLate.value === null) return own;
    const warnings = own.filter(({ level }) => level === 'warning');
    return [...warnings, tooLate.value, ...own.filter(({ level }) => level === 'note')];
  });
  /** Whether the user changed the system, node count or durability, which requires a new cluster. */
  const needsRestart = computed(
    () =>
      running.value !== null &&
      !measurement.running &&
      (planned.value !== null ||
        running.value.nodes !== settings.value.nodes ||
        running.value.durability !== settings.value.durability),
  );

  /** The setup that the Measure action would use. It has no faults if a new cluster must be started first. */
  const setup = computed<Setup>((last) =>
    share(last, {
      settings: startable(settings.value),
      system: system.value,
      own: needsRestart.value || planned.value !== null ? NO_FAULTS : followedFaults.value,
    }),
  );
  const healthy = computed<Setup>((last) => share(last, { ...setup.value, own: NO_FAULTS }));
  /** Description of the current setup's faults, or null if it has none. */
  const faults = computed(() =>
    faultsInWords(setup.value, lab.running === null ? [] : votersOf(lab.running)),
  );
  const voters = computed<readonly NodeId[]>((last) =>
    share(last, lab.running === null || needsRestart.value ? [] : votersOf(lab.running)),
  );
  /** Returns the live ID of a node of the settings, which number the voters from 1 without gaps. */
  const idOf = (node: NodeId): NodeId => voters.value[node - 1] ?? node;
  /** The settings with their ranges per node under the live IDs, for text that stands beside the ring. */
  const lettered = computed(() => {
    const { nodes, places, nodeTimeouts } = healthy.value.settings;
    return {
      nodes,
      places,
      nodeTimeouts: (nodeTimeouts ?? []).map(({ node, range }) => ({ node: idOf(node), range })),
    };
  });
  /** Whether the first frame has arrived, so that the cluster's settings are known. */
  const isKnown = computed(() => lab.view.frames > 0);

  watch(
    () => preferences.loaded?.cluster,
    (saved) => {
      if (saved === undefined || followed !== null) return;
      const { system, ...settings } = saved;
      followedSystem.value = system;
      draft.value = { settings, editedAtMs: null };
    },
    { immediate: true },
  );

  lab.onFrame(({ cluster, measure }) => {
    if (cluster === null || lab.scenario !== null || beforeDrag.value !== null || resizing.value) return;
    if (cluster.system !== followedSystem.value) past.value = [];
    followedSystem.value = cluster.system;
    followedFaults.value = measurement.own ?? NO_FAULTS;
    // Show a running measurement's settings, since a trial may briefly change the node count. Drop planned changes.
    const ofRun = measure?.state === 'running' ? setupOf(measure.experiment).settings : null;
    const measured = ofRun !== null && measure?.comparison !== undefined ? cluster.settings : ofRun;
    if (measured !== null || (planned.value !== null && cluster.system === planned.value.system)) {
      planned.value = null;
      followed = null;
    }
    if (planned.value !== null) return;
    const actual = measured ?? cluster.settings;
    draft.value = followCluster(draft.value, followed, actual, performance.now());
    followed = actual;
    if (draft.value.editedAtMs === null) requested = null;
  });

  function set(next: ClusterSettings): void {
    const settings = system.value === undefined ? next : asSystemHasThem(system.value, next);
    draft.value = { settings, editedAtMs: performance.now() };
  }

  /** Shows settings during a slider drag. The cluster gets only those of the `commit` that ends the drag. */
  function drag(next: ClusterSettings): void {
    beforeDrag.value ??= settings.value;
    set(next);
  }

  /**
   * Applies settings to the cluster immediately and records an undo step. Resolves to false if the lab refuses them.
   */
  async function commit(next: ClusterSettings): Promise<boolean> {
    const before = beforeDrag.value ?? settings.value;
    beforeDrag.value = null;
    if (planned.value === null && retuneBetween(before, next) !== null)
      past.value = [...past.value, before].slice(-UNDO_STEPS);
    set(next);
    return retune();
  }

  const change = (part: Retune): Promise<boolean> => commit({ ...settings.value, ...part });

  async function undo(): Promise<void> {
    const last = past.value.at(-1);
    if (last === undefined) return;
    past.value = past.value.slice(0, -1);
    set(startable({ ...last, nodes: settings.value.nodes, durability: settings.value.durability }));
    await retune();
  }

  async function retune(): Promise<boolean> {
    const from = running.value;
    if (from === null || planned.value !== null || resizing.value) return true;
    const wanted = {
      ...retuneBetween(requested ?? from, settings.value),
      ...retuneBetween(from, settings.value),
    };
    if (Object.keys(wanted).length === 0) return true;
    requested = settings.value;
    const done = await lab.attempt((api) => api.retune(wanted));
    // The lab refused the change, so let the draft follow the cluster's actual settings again.
    if (!done) draft.value = { ...draft.value, editedAtMs: null };
    return done;
  }

  /** Edits settings that need a new cluster (nodes, durability). They take effect only on `restart`. */
  function plan(part: Partial<Pick<ClusterSettings, 'nodes' | 'durability'>>): void {
    draft.value = { ...draft.value, settings: { ...settings.value, ...part } };
  }

  /** Replaces the cluster with one of this size at once, unless other planned changes are waiting for a restart. */
  async function resize(nodes: number): Promise<void> {
    const isOnlyChange = !needsRestart.value && running.value !== null && running.value.nodes !== nodes;
    plan({ nodes });
    if (!isOnlyChange || resizing.value) return;
    resizing.value = true;
    let started: ClusterSettings;
    let isStarted: boolean;
    do {
      started = setup.value.settings;
      isStarted = await restart();
    } while (isStarted && started.nodes !== settings.value.nodes);
    set(setup.value.settings);
    resizing.value = false;
    const editedMeanwhile = retuneBetween(started, settings.value);
    if (isStarted && editedMeanwhile !== null) await lab.attempt((api) => api.retune(editedMeanwhile));
  }

  /** Selects the system for the next cluster, with its default settings and the current latency, loss and sites. */
  function planSystem(next: MeasuredSystem | undefined): void {
    if (lab.running !== null && next === lab.running.system) {
      keep();
      return;
    }
    planned.value = { system: next };
    const { latency, places, loss } = settings.value;
    const usual = next === undefined ? DEFAULT_SETTINGS : usualSettings(next);
    draft.value = { settings: { ...usual, latency, loss, ...(places && { places }) }, editedAtMs: null };
  }

  /** Discards the changes planned for a new cluster, and shows the running cluster's settings again. */
  function keep(): void {
    planned.value = null;
    draft.value = { settings: running.value ?? followed ?? FIRST_SETTINGS, editedAtMs: null };
  }

  const restart = (): Promise<boolean> => lab.startCluster({ ...setup.value.settings, system: system.value });

  /** Starts a cluster with the given settings in place of the panel's, discarding planned changes and undo steps. */
  async function replaceCluster(wanted: WantedCluster): Promise<boolean> {
    if (!(await lab.startCluster(wanted))) return false;
    planned.value = null;
    followed = null;
    past.value = [];
    draft.value = { ...draft.value, editedAtMs: null };
    return true;
  }

  const whyUnsurvivable = ({ own }: Setup): string | null =>
    KIND_TRAITS[measurement.options.kind].struck ? whyNoSurvival(settings.value.nodes, own) : null;
  const unsurvivable = computed(() => whyUnsurvivable(setup.value));

  function whyUnmeasurable(measured: Setup): string | null {
    if (measurement.running) return 'A measurement is running.';
    if (lab.restarting) return 'The cluster is starting.';
    const isNew = needsRestart.value && lab.connection.kind === 'connected';
    return (
      (isNew ? unfit(measurement.options, settings.value) : measurement.blocked) ?? whyUnsurvivable(measured)
    );
  }
  /** Why the settings in the panel cannot be measured now, or null. */
  const unmeasurable = computed(() => whyUnmeasurable(setup.value));
  const unmeasurableWithoutFaults = computed(() => whyUnmeasurable(healthy.value));

  /** Measures the settings in the panel, on a new cluster if they need one. */
  async function measure(
    request: MeasurementRequest | RangeComparison = requestOf(
      asMeasured(measurement.options, system.value),
      settings.value,
    ),
  ): Promise<void> {
    const isHealthy = 'ranges' in request || request.withoutFaults === true;
    const why = isHealthy ? unmeasurableWithoutFaults.value : unmeasurable.value;
    if (why !== null || (needsRestart.value && !(await restart()))) return;
    await measurement.start(request);
  }

  return {
    settings,
    running,
    system,
    remarks,
    needsRestart,
    setup,
    healthy,
    faults,
    idOf,
    lettered,
    isKnown,
    unsurvivable,
    unmeasurable,
    unmeasurableWithoutFaults,
    dragging: computed(() => beforeDrag.value !== null),
    canUndo: computed(() => running.value !== null && planned.value === null && past.value.length > 0),
    drag,
    commit,
    change,
    undo,
    plan,
    resize,
    resizing,
    planSystem,
    keep,
    restart,
    replaceCluster,
    measure,
  };
});

/** Returns the settings with their sites and ranges per node fitted to the node count, which may have fallen. */
function startable(settings: ClusterSettings): ClusterSettings {
  const { places, nodes, nodeTimeouts } = settings;
  const placed = places ? { ...settings, places: placesFor(places, nodes) } : settings;
  return nodeTimeouts === undefined ? placed : withNodeTimeouts(placed, nodeTimeouts ?? []);
}

/** Returns a note with the settings in the system's own terms, or a warning if the system rejects them. */
function remarkOn(system: MeasuredSystem, settings: ClusterSettings): Remark {
  const setting = systemSetting(system, settings);
  return 'problem' in setting
    ? { level: 'warning', text: setting.problem }
    : { level: 'note', text: `${SYSTEMS[system].name}: ${setting.inShort}.` };
}
