import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import {
  DEFAULT_SETTINGS,
  FIRST_SETTINGS,
  type ClusterSettings,
  type Retune,
} from '../../../shared/cluster/settings';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import { placesFor } from '../../../shared/delays/places';
import { latenessRemark, remarksOn, type Remark } from '../../../shared/cluster/remarks';
import type { MeasuredSystem, WantedCluster } from '../../../shared/cluster/wantedCluster';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { SYSTEMS } from '../../../shared/systems';
import { asSystemHasThem, systemSetting, usualSettings } from '../../../shared/systems/measured';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { followCluster, retuneBetween, type Draft } from '../cluster/draft';
import { faultsInWords, NO_FAULTS, setupOf, type Setup } from '../cluster/setup';
import { asMeasured, requestOf, unfit, whyNoSurvival } from '../measurement/options';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { share } from '../../basics/share';

/** While a thumb moves, the cluster is retuned at most this often, ms. */
const RETUNE_GAP_MS = 200;
const UNDO_STEPS = 30;

/** The chosen settings: shown in the panel and applied to the cluster. A scenario's cluster never changes them. */
export const useTuningStore = defineStore('tuning', () => {
  const lab = useLabStore();
  const measurement = useMeasurementStore();
  const preferences = usePreferencesStore();
  const draft = shallowRef<Draft>({ settings: FIRST_SETTINGS, editedAtMs: null });
  const past = shallowRef<readonly ClusterSettings[]>([]);
  /** Whose members another cluster is to have, whose settings the draft has then; null: the running one is followed. */
  const planned = shallowRef<{ readonly system: MeasuredSystem | undefined } | null>(null);
  let followed: ClusterSettings | null = null;
  /** Of the user's cluster, also while a sweep or a scenario has its place. */
  const followedSystem = shallowRef<MeasuredSystem | undefined>();
  const followedFaults = shallowRef(NO_FAULTS);
  /** What the lab was last asked for, until a frame confirms it. */
  let requested: ClusterSettings | null = null;
  const beforeDrag = shallowRef<ClusterSettings | null>(null);
  let retuneTimer: ReturnType<typeof setTimeout> | null = null;

  const settings = computed(() => draft.value.settings);
  const running = computed(() => (lab.scenario === null ? (lab.running?.settings ?? null) : null));
  /** Whose members the settings are for; undefined: the lab's own nodes. */
  const system = computed(() => (planned.value === null ? followedSystem.value : planned.value.system));
  /** As measured, to two digits: the last ones flicker and change no remark. */
  const roundTripMs = computed(() => {
    const measured = lab.running?.measured.roundTripMs ?? null;
    return measured === null ? null : Number(measured.toPrecision(2));
  });
  const tooLate = computed(() =>
    lab.running === null ? null : latenessRemark(lab.running.settings, lab.running.timerLateP99Ms),
  );
  /** The most harmful first. */
  const remarks = computed(() => {
    if (system.value !== undefined) return [remarkOn(system.value, settings.value)];
    const own = remarksOn(settings.value, roundTripMs.value);
    if (tooLate.value === null) return own;
    const warnings = own.filter(({ level }) => level === 'warning');
    return [...warnings, tooLate.value, ...own.filter(({ level }) => level === 'note')];
  });
  /** The system, nodes or durability were changed: that takes another cluster. */
  const needsRestart = computed(
    () =>
      running.value !== null &&
      !measurement.running &&
      (planned.value !== null ||
        running.value.nodes !== settings.value.nodes ||
        running.value.durability !== settings.value.durability),
  );

  /** What Measure would measure. A new cluster starts without faults. */
  const setup = computed<Setup>((last) =>
    share(last, {
      settings: startable(settings.value),
      system: system.value,
      own: needsRestart.value || planned.value !== null ? NO_FAULTS : followedFaults.value,
    }),
  );
  const healthy = computed<Setup>((last) => share(last, { ...setup.value, own: NO_FAULTS }));
  /** The faults of `setup` in words; null without any. */
  const faults = computed(() =>
    faultsInWords(setup.value, lab.running === null ? [] : votersOf(lab.running)),
  );
  /** False before the first frame. */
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
    if (cluster === null || lab.scenario !== null || beforeDrag.value !== null) return;
    if (cluster.system !== followedSystem.value) past.value = [];
    followedSystem.value = cluster.system;
    followedFaults.value = measurement.own ?? NO_FAULTS;
    // A trial may remove a node for a moment; and whatever was planned is not what is being measured.
    const measured = measure?.state === 'running' ? setupOf(measure.experiment).settings : null;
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

  /** A value moving under the hand: the cluster follows a little behind. */
  function drag(next: ClusterSettings): void {
    beforeDrag.value ??= settings.value;
    set(next);
    // Members of other systems start anew for it: once is enough.
    if (system.value !== undefined) return;
    retuneTimer ??= setTimeout(() => {
      retuneTimer = null;
      void retune();
    }, RETUNE_GAP_MS);
  }

  /** A value decided on: the cluster follows at once, and it can be undone. Resolves to whether it did. */
  async function commit(next: ClusterSettings): Promise<boolean> {
    const before = beforeDrag.value ?? settings.value;
    beforeDrag.value = null;
    if (retuneTimer !== null) clearTimeout(retuneTimer);
    retuneTimer = null;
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
    if (from === null || planned.value !== null) return true;
    const wanted = {
      ...retuneBetween(requested ?? from, settings.value),
      ...retuneBetween(from, settings.value),
    };
    if (Object.keys(wanted).length === 0) return true;
    requested = settings.value;
    const done = await lab.attempt((api) => api.retune(wanted));
    // Refused: what the cluster runs with is the truth again.
    if (!done) draft.value = { ...draft.value, editedAtMs: null };
    return done;
  }

  /** For what only another cluster can have. Nothing reaches the cluster before `restart`. */
  function plan(part: Partial<Pick<ClusterSettings, 'nodes' | 'durability'>>): void {
    draft.value = { ...draft.value, settings: { ...settings.value, ...part } };
  }

  /** The same for another system, with its usual settings on links like these. */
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

  /** Plans no other cluster any more. */
  function keep(): void {
    planned.value = null;
    draft.value = { settings: running.value ?? followed ?? FIRST_SETTINGS, editedAtMs: null };
  }

  const restart = (): Promise<boolean> => lab.startCluster({ ...setup.value.settings, system: system.value });

  /** Starts a cluster with other settings than the panel's. Plans and undo steps end with the old one. */
  async function replaceCluster(wanted: WantedCluster): Promise<boolean> {
    if (!(await lab.startCluster(wanted))) return false;
    planned.value = null;
    followed = null;
    past.value = [];
    draft.value = { ...draft.value, editedAtMs: null };
    return true;
  }

  const unsurvivable = computed(() =>
    KIND_TRAITS[measurement.options.kind].struck
      ? whyNoSurvival(settings.value.nodes, setup.value.own)
      : null,
  );

  /** Why the settings in the panel cannot be measured now, or null. */
  const unmeasurable = computed(() => {
    if (measurement.running) return 'A measurement is running.';
    if (lab.restarting) return 'The cluster is starting.';
    const isNew = needsRestart.value && lab.connection.kind === 'connected';
    return (isNew ? unfit(measurement.options, settings.value) : measurement.blocked) ?? unsurvivable.value;
  });

  /** Measures the settings in the panel, on a new cluster if they need one. */
  async function measure(request = requestOf(asMeasured(measurement.options, system.value))): Promise<void> {
    if (unmeasurable.value !== null || (needsRestart.value && !(await restart()))) return;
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
    isKnown,
    unsurvivable,
    unmeasurable,
    dragging: computed(() => beforeDrag.value !== null),
    canUndo: computed(() => running.value !== null && planned.value === null && past.value.length > 0),
    drag,
    commit,
    change,
    undo,
    plan,
    planSystem,
    keep,
    restart,
    replaceCluster,
    measure,
  };
});

/** A cluster with fewer nodes than the one before may have fewer sites. */
function startable(settings: ClusterSettings): ClusterSettings {
  const { places, nodes } = settings;
  return places ? { ...settings, places: placesFor(places, nodes) } : settings;
}

/** What the system calls these settings, or why it does not take them. */
function remarkOn(system: MeasuredSystem, settings: ClusterSettings): Remark {
  const setting = systemSetting(system, settings);
  return 'problem' in setting
    ? { level: 'warning', text: setting.problem }
    : { level: 'note', text: `${SYSTEMS[system].name}: ${setting.inShort}.` };
}
