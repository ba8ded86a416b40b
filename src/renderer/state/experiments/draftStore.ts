import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import type { Experiment } from '../../../shared/experiment/experiment';
import type { Engine } from '../../../shared/experiment/fields';
import type { ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { SIMULATION_SEED } from '../../../shared/experiment/seed';
import type { CommonSettings } from '../../../shared/cluster/settings';
import type { SettingId } from '../../../shared/settings/settings';
import type { SweepInput } from '../../../shared/sweep/sweep';
import { useLabStore } from '../cluster/labStore';
import { usePreferencesStore } from '../preferences/preferencesStore';
import {
  draftOf,
  readDraft,
  withAxis,
  withFrame,
  withSystem,
  type StopDraft,
  type SweepDraft,
} from './draft';
import { SWEEP_PRESETS } from './sweepPresets';
import { exampleFor } from './systemSupport';

export const useDraftStore = defineStore('sweepDraft', () => {
  const lab = useLabStore();
  const first = SWEEP_PRESETS[0];
  if (first === undefined) throw new RangeError('there are no presets');
  const defaults: SweepDraft = { ...draftOf(first.sweep), name: 'My sweep' };
  const draft = shallowRef(defaults);
  usePreferencesStore().bind('sweepForm', draft);
  const reading = computed(() => readDraft(draft.value));
  /** Reason why the sweep in the form cannot be started, or null if it can. */
  const unready = computed(
    () =>
      reading.value.problem ??
      (reading.value.sweep === null ? 'Some values are invalid: see the highlighted field.' : null),
  );

  function edit(change: Partial<SweepDraft>): void {
    draft.value = { ...draft.value, ...change };
  }

  function write(sweep: SweepInput): void {
    draft.value = draftOf(sweep);
  }

  function editBase(change: Partial<Experiment>): void {
    edit({ base: { ...draft.value.base, ...change } });
  }

  /** Sets the base seed, or restores the engine's default if `seed` is null. */
  function setSeed(seed: number | null): void {
    edit({ base: { ...draft.value.base, seed: seed ?? SIMULATION_SEED }, hasOwnSeed: seed !== null });
  }

  function editCluster(change: Partial<CommonSettings>): void {
    editBase({ cluster: { ...draft.value.base.cluster, ...change } });
  }

  const setEngine = (engine: Engine): void => {
    draft.value = withFrame(draft.value, { engine });
  };

  const setKind = (kind: ExperimentKind): void => {
    draft.value = withFrame(draft.value, { kind });
  };

  /**
   * Loads a file into the form. An experiment file replaces the base settings, and keeps the axes that still apply.
   *
   * @returns a message for the user that describes what was loaded
   * @throws LabError `bad-file`, with one line per problem
   */
  async function load(text: string, name: string, warn?: (warning: string) => void): Promise<string> {
    // Imported on demand, because nothing else here needs the YAML library.
    const { parseEither } = await import('../../../shared/sweep/experimentFile');
    const read = parseEither(text, name, warn);
    if (read.type === 'sweep') {
      write(read.sweep);
      return `Loaded the sweep from ${name}`;
    }
    const { kind, engine, system } = read.experiment;
    draft.value = { ...withFrame(withSystem(draft.value, system), { kind, engine }), base: read.experiment };
    return `Loaded the base settings from ${name}`;
  }

  /** Current settings of the live cluster, or null if none is running or a scenario is open. */
  const live = computed(() => (lab.scenario === null ? (lab.running?.settings ?? null) : null));

  function takeLive(): void {
    if (live.value === null) return;
    draft.value = withSystem(draft.value, lab.running?.system);
    editCluster(live.value);
  }

  const addAxis = (): void => {
    draft.value = withAxis(draft.value);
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
    defaults,
    draft,
    reading,
    unready,
    live,
    edit,
    write,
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
