import { defineStore } from 'pinia';
import { shallowRef, toRef, watch } from 'vue';
import type { Preferences, SavedPreset, WindowPreferences } from '../../../shared/contract/preferences';
import { same } from '../../../shared/basics/same';
import { useLabStore } from '../cluster/labStore';
import { useToastStore } from '../view/toastStore';
import { useViewStore } from '../view/viewStore';

/** Store for persistent preferences. The lab saves them, because browser storage is tied to a port that changes. */
export const usePreferencesStore = defineStore('preferences', () => {
  const lab = useLabStore();
  const toasts = useToastStore();
  const view = useViewStore();
  /** The preferences as loaded when the window opened, or null until the lab has responded. */
  const loaded = shallowRef<Preferences | null>(null);
  const presets = shallowRef<readonly SavedPreset[]>([]);

  async function load(): Promise<void> {
    await lab.attempt(async (api) => {
      const stored = await api.preferences();
      presets.value = stored.presets ?? [];
      if (loaded.value !== null) return;
      loaded.value = stored;
      if (typeof stored.notice !== 'string') return;
      toasts.notice(stored.notice);
      await api.remember({ notice: null });
    });
  }
  lab.onConnected(load);

  /** Restores `state` from a section of the preferences, and saves every later change to it. */
  function bind<Section extends keyof WindowPreferences>(
    section: Section,
    state: { value: WindowPreferences[Section] },
  ): void {
    let stored = state.value;
    let saving = false;
    async function save(): Promise<void> {
      if (saving) return;
      saving = true;
      while (lab.connection.kind === 'connected' && !same(stored, state.value)) {
        const before: WindowPreferences = { [section]: stored };
        stored = state.value;
        await lab.attempt((api) =>
          api.remember({ [section]: stored, ...(before.lessons && { lessonsBefore: before.lessons }) }),
        );
      }
      saving = false;
    }
    watch(
      loaded,
      (preferences: WindowPreferences | null) => {
        const saved = preferences?.[section];
        if (saved !== undefined) state.value = stored = saved;
      },
      { immediate: true },
    );
    watch([() => state.value, () => lab.connection.kind], save);
  }

  bind('theme', toRef(view, 'theme'));
  bind('lowerPanelPx', toRef(view, 'lowerPanelPx'));

  const savePreset = (preset: SavedPreset): Promise<boolean> =>
    lab.attempt(async (api) => {
      presets.value = await api.savePreset(preset);
    });

  async function deletePreset(preset: SavedPreset): Promise<void> {
    await lab.attempt(async (api) => {
      presets.value = await api.deletePreset(preset.name);
      const isNameFree = (): boolean => presets.value.every(({ name }) => name !== preset.name);
      toasts.undoableWhile(isNameFree, `Preset “${preset.name}” deleted`, () => void savePreset(preset));
    });
  }

  return { loaded, presets, load, bind, savePreset, deletePreset };
});
