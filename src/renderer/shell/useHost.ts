import { onScopeDispose } from 'vue';
import { editsStored } from '../state/cluster/pendingEdits';
import { useSaving } from '../state/export/saving';
import { useTuningStore } from '../state/tuning/tuningStore';
import { applyTypedText } from '../state/view/typedText';
import { useAppMenu } from './useAppMenu';

/** Connects the page to the desktop app or the browser around it. Either host saves typed text before it closes. */
export function useHost(): void {
  const bridge = window.raftLab;
  if (bridge === undefined) {
    const saving = useSaving();
    const tuning = useTuningStore();
    const onUnload = (event: Event): void => {
      applyTypedText();
      // The browser then asks whether to leave.
      if (saving.unsent > 0 || tuning.needsRestart) event.preventDefault();
    };
    window.addEventListener('beforeunload', onUnload);
    onScopeDispose(() => {
      window.removeEventListener('beforeunload', onUnload);
    });
    return;
  }
  bridge.beforeLeaving(() => {
    applyTypedText();
    return editsStored();
  });
  useAppMenu(bridge);
}
