import { computed, nextTick, onBeforeUnmount, onMounted, watch } from 'vue';
import { useSweepStore } from '../state/experiments/sweepStore';
import { useLabStore } from '../state/cluster/labStore';
import { useDiagnosisStore } from '../state/diagnosis/diagnosisStore';
import { useRunsStore } from '../state/runs/runsStore';
import { hashOf, placeOf, type Place } from './address';
import { applyTypedText } from '../state/view/typedText';
import { useViewStore } from '../state/view/viewStore';

/** Syncs the URL hash with the open screen, run or sweep, so that Back, Forward and reload work. */
export function useHistory(): void {
  const lab = useLabStore();
  const view = useViewStore();
  const runs = useRunsStore();
  const sweeps = useSweepStore();
  const diagnosis = useDiagnosisStore();

  const here = computed(() => hashOf({ screen: view.screen, open: openOn(view.screen) }));

  function openOn(screen: Place['screen']): readonly string[] {
    if (screen === 'live') return view.lowerRow === 'logs' ? [view.lowerRow] : [];
    if (screen === 'diagnose') return diagnosis.source === 'watch' ? [diagnosis.source] : [];
    if (screen === 'runs') return runs.shown;
    return screen === 'experiments' ? sweeps.shown : [];
  }

  /** Navigation counter, used to detect superseded navigations so that they add no history entries. */
  let journey = 0;
  let arrived = true;

  async function go({ screen, open }: Place): Promise<void> {
    const mine = ++journey;
    arrived = false;
    view.screen = screen;
    if (screen === 'live') view.lowerRow = open[0] === 'logs' ? 'logs' : 'charts';
    if (screen === 'diagnose') diagnosis.source = open[0] === 'watch' ? 'watch' : 'logs';
    // Wait for the previous screen to unmount and close its open items.
    await nextTick();
    if (screen === 'runs') await runs.show(open);
    if (screen === 'experiments') await sweeps.show(open);
    if (mine !== journey) return;
    arrived = true;
    // The run or sweep named in the URL may no longer exist; if so, correct the URL.
    if (here.value !== location.hash) history.replaceState(null, '', addressOf(here.value));
  }

  watch(here, (hash) => {
    if (arrived && hash !== location.hash) history.pushState(null, '', addressOf(hash));
  });

  const first = placeOf(location.hash);
  view.screen = first.screen;
  if (first.screen === 'live') {
    // A URL that does not specify the lower panel keeps the user's saved choice.
    if (first.open[0] === 'logs') view.lowerRow = 'logs';
    if (here.value !== location.hash) history.replaceState(null, '', addressOf(here.value));
  } else if (first.open.length > 0) {
    arrived = false;
    const stop = watch(
      () => lab.connection.kind === 'connected',
      (connected) => {
        if (!connected) return;
        stop();
        // Do not navigate if the user has switched to another screen while waiting for the connection.
        if (view.screen === first.screen) void go(first);
        else arrived = true;
      },
    );
  }

  function onPop(): void {
    applyTypedText();
    view.manualPage = null;
    void go(placeOf(location.hash));
  }
  onMounted(() => {
    window.addEventListener('popstate', onPop);
  });
  onBeforeUnmount(() => {
    window.removeEventListener('popstate', onPop);
  });
}

/** Returns the URL for a history entry: the hash, or the page's path if the hash is empty. */
function addressOf(hash: string): string {
  return hash === '' ? location.pathname : hash;
}
