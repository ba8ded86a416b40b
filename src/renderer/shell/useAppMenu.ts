import { computed, onScopeDispose, reactive, watch } from 'vue';
import { menuActions, type Bridge, type MenuAction } from '../../shared/contract/bridge';
import type { PageState } from '../../shared/contract/pageState';
import { perform } from '../actions/action';
import { isTyping } from '../actions/shortcuts';
import { useActions } from '../actions/useActions';
import { share } from '../basics/share';
import { useLabStore } from '../state/cluster/labStore';
import { useViewStore } from '../state/view/viewStore';

/** Tells the desktop app which items of its menu can run, and performs the chosen one. */
export function useAppMenu(bridge: Bridge): void {
  const lab = useLabStore();
  const view = useViewStore();
  const actions = useActions();
  const page = useDocumentState();

  const state = computed<PageState>((last) =>
    share(last, {
      ...page,
      available: page.hasDialog ? [] : menuActions.filter((id) => actions[id].blocked() === null),
      isViewPaused: lab.viewPaused,
      theme: view.theme,
    }),
  );
  watch(
    state,
    (now) => {
      bridge.reportState(now);
    },
    { immediate: true },
  );

  function choose(id: MenuAction): void {
    const action = actions[id];
    perform(action);
    // A fault or a pause would seem to do nothing on a screen without the cluster.
    if (action.group === 'Faults' || id === 'pauseView') {
      if (view.screen !== 'learn' || lab.scenario === null) view.screen = 'live';
    }
  }
  onScopeDispose(bridge.onMenuAction(choose));
}

function useDocumentState(): Pick<PageState, 'hasDialog' | 'isTyping' | 'hasSelection'> {
  const state = reactive({ hasDialog: false, isTyping: false, hasSelection: false });
  function look(): void {
    // Every modal dialog adds the veil of DialogFrame.vue to the body. A popover does not, and disables no item.
    state.hasDialog = document.querySelector('body > .veil') !== null;
    state.isTyping = isTyping() && !(document.activeElement instanceof HTMLSelectElement);
    state.hasSelection = document.getSelection()?.isCollapsed === false;
  }
  const listening = new AbortController();
  for (const event of ['focusin', 'focusout', 'selectionchange'])
    document.addEventListener(event, look, { signal: listening.signal });
  const dialogs = new MutationObserver(look);
  dialogs.observe(document.body, { childList: true });
  onScopeDispose(() => {
    listening.abort();
    dialogs.disconnect();
  });
  return state;
}
