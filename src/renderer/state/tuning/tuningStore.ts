import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { Prediction } from '../../../shared/predict/prediction';
import { DEFAULT_SETTINGS, type ClusterSettings, type Retune } from '../../../shared/cluster/settings';
import { placesFor } from '../../../shared/delays/places';
import { latenessRemark, remarksOn, type Remark } from '../../../shared/cluster/remarks';
import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import { SYSTEMS } from '../../../shared/systems';
import { asSystemHasThem, systemSetting, usualSettings } from '../../../shared/systems/measured';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { followCluster, retuneBetween, sameSettings, type Draft } from '../cluster/draft';
import { Predictor } from './predictor';

/** While a thumb moves, the cluster is retuned at most this often, ms. */
const RETUNE_GAP_MS = 200;
const PREDICT_GAP_MS = 120;
const PREDICTED_ELECTIONS = 2000;
const PREDICTION_SEED = 1;
/** With fewer simulated elections the prediction is repeated: a lab that has just started is slow at first. */
const FEW_ELECTIONS = 1000;
const MOST_AGAIN = 4;
const UNDO_STEPS = 30;

/** The chosen settings: shown in the panel, applied to the cluster, and predicted. */
export const useTuningStore = defineStore('tuning', () => {
  const lab = useLabStore();
  const measurement = useMeasurementStore();
  const draft = shallowRef<Draft>({ settings: DEFAULT_SETTINGS, editedAtMs: null });
  const past = shallowRef<readonly ClusterSettings[]>([]);
  /** Null until it is known well enough. While settings are changed by hand, it is that of a moment ago. */
  const prediction = shallowRef<{ readonly of: ClusterSettings; readonly is: Prediction } | null>(null);
  const predicting = ref(false);
  /** Whose members another cluster is to have, whose settings the draft has then; null: the running one is followed. */
  const planned = shallowRef<{ readonly system: MeasuredSystem | undefined } | null>(null);
  let followed: ClusterSettings | null = null;
  let beforeDrag: ClusterSettings | null = null;
  let retuneTimer: ReturnType<typeof setTimeout> | null = null;

  const settings = computed(() => draft.value.settings);
  const running = computed(() => lab.running?.settings ?? null);
  /** Whose members the settings are for; undefined: the lab's own nodes. */
  const system = computed(() => (planned.value ?? lab.running)?.system);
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
      (planned.value !== null ||
        running.value.nodes !== settings.value.nodes ||
        running.value.durability !== settings.value.durability),
  );

  /** Conditions of single nodes and links; null for a cluster that has not started, which will have other nodes. */
  const own = computed(() => (running.value?.nodes === settings.value.nodes ? measurement.own : null));

  /** How often the prediction of the present settings was requested again. */
  let again = 0;
  const predictor = new Predictor({
    ask: (of) => {
      predicting.value = true;
      return lab.lab().predict({
        settings: startable(of),
        system: system.value,
        elections: PREDICTED_ELECTIONS,
        seed: PREDICTION_SEED,
      });
    },
    answer: (is, of) => {
      predicting.value = false;
      const inHand = sameSettings(of, settings.value);
      if (!isThin(is) || (inHand && again >= MOST_AGAIN)) {
        prediction.value = is === null ? null : { of, is };
        return;
      }
      // A few elections say next to nothing: what was known of other settings is not shown for these either.
      if (prediction.value !== null && !sameSettings(of, prediction.value.of)) prediction.value = null;
      if (!inHand) return;
      again++;
      predictor.want(of);
    },
    later: (run, ms) => {
      const timer = setTimeout(run, ms);
      return () => {
        clearTimeout(timer);
      };
    },
    gapMs: PREDICT_GAP_MS,
  });

  lab.onFrame((frame) => {
    if (frame.cluster === null || beforeDrag !== null) return;
    if (planned.value !== null) {
      // Until the planned cluster is there, started here or in another window.
      if (frame.cluster.system !== planned.value.system) return;
      planned.value = null;
      followed = null;
      past.value = [];
    }
    draft.value = followCluster(draft.value, followed, frame.cluster.settings, performance.now());
    followed = frame.cluster.settings;
  });

  /** Before the first frame the cluster's settings are unknown. */
  const isKnown = computed(() => lab.connection.kind === 'connected' && lab.view.frames > 0);
  watch(
    [settings, isKnown],
    ([now, known], [then]) => {
      if (!known || (prediction.value !== null && then !== undefined && sameSettings(now, then))) return;
      again = 0;
      predictor.want(now);
    },
    { immediate: true },
  );

  // The machine has been measured again, and has time for the simulations that it had missed.
  watch(
    () => measurement.running,
    (isRunning) => {
      if (isRunning) return;
      again = 0;
      predictor.want(settings.value);
    },
  );

  // A cluster that has just started, or has other links, does not know at first how late its heartbeats may be.
  watch(
    () => (lab.running?.measured.roundTripP99Ms ?? null) !== null,
    (isKnown) => {
      if (isKnown) predictor.want(settings.value);
    },
  );

  // The prediction depends on how many take part.
  watch(own, (now, before) => {
    if (now !== null && before !== null && lab.connection.kind === 'connected')
      predictor.want(settings.value);
  });

  function set(next: ClusterSettings): void {
    const settings = system.value === undefined ? next : asSystemHasThem(system.value, next);
    draft.value = { settings, editedAtMs: performance.now() };
  }

  /** A value moving under the hand: the cluster follows a little behind. */
  function drag(next: ClusterSettings): void {
    beforeDrag ??= settings.value;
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
    const before = beforeDrag ?? settings.value;
    beforeDrag = null;
    if (retuneTimer !== null) clearTimeout(retuneTimer);
    retuneTimer = null;
    if (planned.value === null && retuneBetween(before, next) !== null)
      past.value = [...past.value, before].slice(-UNDO_STEPS);
    set(next);
    return retune();
  }

  const change = (part: Retune): Promise<boolean> => commit({ ...settings.value, ...part });

  /** The same for the running cluster, whatever other system was planned. */
  function changeRunning(part: Retune): Promise<boolean> {
    if (planned.value !== null) keep();
    return change(part);
  }

  async function undo(): Promise<void> {
    const last = past.value.at(-1);
    if (last === undefined) return;
    past.value = past.value.slice(0, -1);
    set({ ...last, nodes: settings.value.nodes, durability: settings.value.durability });
    await retune();
  }

  async function retune(): Promise<boolean> {
    const from = running.value;
    const wanted = from === null || planned.value !== null ? null : retuneBetween(from, settings.value);
    if (wanted === null) return true;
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
    draft.value = { settings: running.value ?? DEFAULT_SETTINGS, editedAtMs: null };
  }

  const restart = (): Promise<boolean> =>
    lab.startCluster({ ...startable(settings.value), system: system.value });

  return {
    settings,
    running,
    system,
    remarks,
    needsRestart,
    own,
    prediction,
    predicting,
    canUndo: computed(() => planned.value === null && past.value.length > 0),
    drag,
    commit,
    change,
    changeRunning,
    undo,
    plan,
    planSystem,
    keep,
    restart,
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

function isThin(prediction: Prediction | null): boolean {
  return prediction !== null && (prediction.simulated?.summary.trials ?? 0) < FEW_ELECTIONS;
}
