import { Undo2 } from '@lucide/vue';
import { useLabStore } from '../state/cluster/labStore';
import { useTuningStore } from '../state/tuning/tuningStore';
import { useToastStore, type Toast } from '../state/view/toastStore';
import { SETTINGS_PANEL, useViewStore } from '../state/view/viewStore';
import type { LabAction } from './action';

/** Undo presses the newest Undo button on screen: that of a toast, or that of the settings on Live. */
export function undoActions() {
  const lab = useLabStore();
  const view = useViewStore();
  const tuning = useTuningStore();
  const toasts = useToastStore();

  const showsSettings = (): boolean =>
    view.screen === 'live' && lab.scenario === null && [null, SETTINGS_PANEL].includes(view.enlargedPanel);

  function toastToUndo(): Toast | undefined {
    const toast = toasts.lastUndoable;
    const step = showsSettings() ? tuning.lastStep : undefined;
    return toast !== undefined && toast.id > (step?.afterToast ?? 0) ? toast : undefined;
  }

  return {
    undo: {
      id: 'undo',
      title: 'Undo',
      get about() {
        const toast = toastToUndo();
        return toast === undefined
          ? 'Reverts the last change on screen: of the settings on Live, or in a message with Undo.'
          : `Reverts: ${toast.text}`;
      },
      group: 'Measure',
      keys: ['mod+z'],
      icon: Undo2,
      blocked: () => {
        if (toastToUndo() !== undefined) return null;
        return showsSettings() ? tuning.whyNoUndo : 'There is nothing on screen to undo.';
      },
      run: () => {
        const toast = toastToUndo();
        if (toast === undefined) void tuning.undo();
        else toasts.act(toast);
      },
    },
  } satisfies Record<string, LabAction>;
}
