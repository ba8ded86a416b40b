import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import type { Experiment } from '../../../shared/experiment/experiment';
import type { Engine } from '../../../shared/experiment/fields';
import type { ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { withDefaultHeartbeat } from '../../../shared/experiment/liveSettings';
import { SIMULATION_SEED } from '../../../shared/experiment/seed';
import type { CommonSettings } from '../../../shared/cluster/settings';
import type { SettingId } from '../../../shared/settings/settings';
import type { SweepInput } from '../../../shared/sweep/sweep';
import type { ExperimentFrame } from '../../../shared/settings/setting';
import { loadRemarks } from '../../../shared/predict/liveCluster';
import { useTuningStore } from '../tuning/tuningStore';
import { useToastStore } from '../view/toastStore';
import { usePreferencesStore } from '../preferences/preferencesStore';
import {
  draftOf,
  draftOfComplete,
  draftOfExperiment,
  readDraft,
  withHeartbeatOfSweep,
  type StopDraft,
  type SweepDraft,
} from './draft';
import { editedBase, withAxis, withFittingFailure, withFittingMode, withFrame } from './draftEdits';
import { afterEdit, NEW_SWEEP, withLive } from './liveDraft';
import { exampleFor } from './systemSupport';

export const useDraftStore = defineStore('sweepDraft', () => {
  const tuning = useTuningStore();
  const toasts = useToastStore();
  const stored = shallowRef(NEW_SWEEP);
  usePreferencesStore().bind('sweepForm', stored);
  const followed = (form: SweepDraft): SweepDraft =>
    form.followsLive === true ? withLive(form, tuning.wanted) : form;
  const draft = computed<SweepDraft>({
    get: () => followed(stored.value),
    set: (edited) => (stored.value = afterEdit(edited, tuning.wanted)),
  });
  const reading = computed(() => readDraft(draft.value));
  /** The form as it is shown and saved, with any heartbeat that follows from the ranges per node. */
  const shown = computed(() => withHeartbeatOfSweep(draft.value, reading.value.sweep));
  /** Reason why the sweep in the form cannot be started, or null if it can. */
  const unready = computed(
    () =>
      reading.value.problem ??
      (reading.value.sweep === null ? 'Some values are invalid: see the highlighted field.' : null),
  );

  function edit(change: Partial<SweepDraft>): void {
    draft.value = withFittingMode(
      draft.value,
      withFittingFailure(draft.value, { ...draft.value, ...change }),
    );
  }

  /** Replaces the form with a question or a stored sweep. On real nodes, its old seed would add no independent trials. */
  function write(sweep: SweepInput): void {
    const next = { ...draftOfComplete(sweep), hasOwnSeed: false };
    replaceUndoably(`Loaded “${next.name}” into the form`, next);
  }

  function editBase(change: Partial<Experiment>): void {
    edit({ base: editedBase(draft.value, change) });
  }

  /** Sets the base seed, or restores the engine's default if `seed` is null. */
  function setSeed(seed: number | null): void {
    edit({ base: { ...draft.value.base, seed: seed ?? SIMULATION_SEED }, hasOwnSeed: seed !== null });
  }

  function editCluster(change: Partial<CommonSettings>): void {
    editBase({ cluster: { ...draft.value.base.cluster, ...change } });
  }

  /** Changes the kind or the engine. The write time and the load that Live's cluster has depend on both. */
  function setFrame(frame: Partial<ExperimentFrame>): void {
    draft.value = followed(withFittingMode(draft.value, withFrame(draft.value, frame)));
  }

  const setEngine = (engine: Engine): void => {
    setFrame({ engine });
  };

  const setKind = (kind: ExperimentKind): void => {
    setFrame({ kind });
  };

  function replaceUndoably(message: string, next: SweepDraft): void {
    toasts.changeUndoably(stored, message, () => (draft.value = next));
  }

  function reset(): void {
    replaceUndoably('Sweep form reset to defaults', followed(NEW_SWEEP));
  }

  /**
   * Replaces the form with a sweep file, or with an experiment file as a sweep of one cell.
   *
   * @throws LabError `bad-file`, with one line per problem
   */
  async function load(text: string, name: string): Promise<void> {
    // Imported on demand, because nothing else here needs the YAML library.
    const { parseEither, statesSetting } = await import('../../../shared/sweep/experimentFile');
    const read = parseEither(text, name);
    const next = read.type === 'sweep' ? draftOf(read.sweep) : draftOfExperiment(read.experiment);
    const hasOwnHeartbeat = statesSetting(text, name, 'heartbeat');
    const base = hasOwnHeartbeat ? next.base : withDefaultHeartbeat(next.base);
    replaceUndoably(`Loaded the ${read.type} from ${name}`, { ...next, base, hasOwnHeartbeat });
  }

  /** Says how the base settings depart from the cluster on Live, if they are taken from there. */
  const departures = computed(() => {
    const { base } = withLive(draft.value, tuning.wanted);
    return [
      ...(base.engine === 'simulation' && base.failure === undefined
        ? loadRemarks(tuning.wanted, base.cluster)
        : []),
      ...tuning.faultRemarks,
    ];
  });

  const followsLive = computed({
    get: () => draft.value.followsLive === true,
    set: (follows) => {
      if (!follows) edit({ followsLive: false });
      else
        replaceUndoably('The base settings now follow Live', followed({ ...draft.value, followsLive: true }));
    },
  });

  function takeLive(): void {
    const message = ['Copied the live cluster’s settings.', ...departures.value].join(' ');
    replaceUndoably(message, { ...withLive(draft.value, tuning.wanted), followsLive: false });
  }

  const addAxis = (): void => {
    edit(withAxis(draft.value));
  };

  function removeAxis(key: number): void {
    edit({ axes: draft.value.axes.filter((axis) => axis.key !== key) });
  }

  /** Changes an axis's parameter, and resets its values to that parameter's example. */
  function setParameter(key: number, parameter: SettingId): void {
    edit({
      axes: draft.value.axes.map((axis) =>
        axis.key === key ? { key, parameter, text: exampleFor(draft.value.base.system, parameter) } : axis,
      ),
    });
  }

  function setValues(key: number, text: string): void {
    edit({ axes: draft.value.axes.map((axis) => (axis.key === key ? { ...axis, text } : axis)) });
  }

  function setStop(change: Partial<StopDraft>): void {
    edit({ stop: { ...draft.value.stop, ...change } });
  }

  return {
    draft,
    reading,
    shown,
    unready,
    followsLive,
    liveRemarks: computed(() => (followsLive.value ? departures.value : [])),
    edit,
    write,
    reset,
    editBase,
    editCluster,
    setSeed,
    setEngine,
    setKind,
    load,
    takeLive,
    addAxis,
    removeAxis,
    setParameter,
    setValues,
    setStop,
  };
});
