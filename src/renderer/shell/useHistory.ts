import { computed, nextTick, onBeforeUnmount, onMounted, watch } from 'vue';
import { useSweepStore } from '../state/experiments/sweepStore';
import { useLabStore } from '../state/cluster/labStore';
import { useDiagnosisStore } from '../state/diagnosis/diagnosisStore';
import { useRunsStore } from '../state/runs/runsStore';
import { hashOf, placeOf, type Place } from './address';
import { useViewStore } from '../state/view/viewStore';

/**
 * Keeps the window's address in step with what is open, so that Back and Forward lead through screens, runs and sweeps,
 * and a reload comes back to where it was.
 */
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

  /** Counts journeys: a screen opened on the way to another is no entry of its own. */
  let journey = 0;
  let arrived = true;

  async function go({ screen, open }: Place): Promise<void> {
    const mine = ++journey;
    arrived = false;
    view.screen = screen;
    if (screen === 'live') view.lowerRow = open[0] === 'logs' ? 'logs' : 'charts';
    if (screen === 'diagnose') diagnosis.source = open[0] === 'watch' ? 'watch' : 'logs';
    // By then a screen that is left has closed its parts.
    await nextTick();
    if (screen === 'runs') await runs.show(open);
    if (screen === 'experiments') await sweeps.show(open);
    if (mine !== journey) return;
    arrived = true;
    // What the address names may be gone.
    if (here.value !== location.hash) history.replaceState(null, '', addressOf(here.value));
  }

  watch(here, (hash) => {
    if (arrived && hash !== location.hash) history.pushState(null, '', addressOf(hash));
  });

  const first = placeOf(location.hash);
  view.screen = first.screen;
  if (first.screen === 'live') {
    // An address without a word on it leaves the choice that was made before.
    if (first.open[0] === 'logs') view.lowerRow = 'logs';
    if (here.value !== location.hash) history.replaceState(null, '', addressOf(here.value));
  } else if (first.open.length > 0) {
    arrived = false;
    const stop = watch(
      () => lab.connection.kind === 'connected',
      (connected) => {
        if (!connected) return;
        stop();
        // Who has gone elsewhere meanwhile stays there.
        if (view.screen === first.screen) void go(first);
        else arrived = true;
      },
    );
  }

  const onPop = (): void => void go(placeOf(location.hash));
  onMounted(() => {
    window.addEventListener('popstate', onPop);
  });
  onBeforeUnmount(() => {
    window.removeEventListener('popstate', onPop);
  });
}

/** Without its hash, the page's own address. */
function addressOf(hash: string): string {
  return hash === '' ? location.pathname : hash;
}
