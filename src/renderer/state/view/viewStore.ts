import { defineStore } from 'pinia';
import { ref, watchEffect } from 'vue';
import type { NodeId } from '../../../shared/basics/ids';

export const SCREEN_NAMES = [
  'live',
  'learn',
  'experiments',
  'advisor',
  'diagnose',
  'reference',
  'runs',
] as const;
export type Screen = (typeof SCREEN_NAMES)[number];

export const MANUAL_PAGES: Readonly<Record<Screen, string>> = {
  live: 'live',
  learn: 'learn',
  experiments: 'sweeps',
  advisor: 'advisor',
  diagnose: 'diagnose',
  reference: 'references',
  runs: 'runs',
};

export const THEMES = ['system', 'light', 'dark'] as const;
type Theme = (typeof THEMES)[number];

/** The quantity that the commit chart plots; `lag` is each node's distance from the highest commit index. */
export const COMMIT_MODE_NAMES = ['index', 'rate', 'lag', 'latency'] as const;
export type CommitMode = (typeof COMMIT_MODE_NAMES)[number];

/** How the plot of terms and commits draws terms: as a lane of roles per node, or as lines of term over time. */
export type TermsMode = 'lanes' | 'lines';

type LowerRow = 'charts' | 'logs';

export const DESIGN_VIEWS = ['width', 'minimum', 'failures'] as const;

/** The name of Live's settings panel in `enlargedPanel`. */
export const SETTINGS_PANEL = 'the settings';

const THEME_KEY = 'raft-lab.theme';
const LOWER_ROW_KEY = 'raft-lab.lower-row';

export const useViewStore = defineStore('view', () => {
  const screen = ref<Screen>('live');
  const selectedNode = ref<NodeId | null>(null);
  const keysOpen = ref(false);
  /** The open page of the manual, such as `live` or `files#exit-codes`; null while it is closed. */
  const manualPage = ref<string | null>(null);
  const paletteOpen = ref(false);
  const eventsOpen = ref(false);
  const partitionOpen = ref(false);
  const programsOpen = ref(false);
  /** The name of the panel that fills the window and hides the others, or null. */
  const enlargedPanel = ref<string | null>(null);
  /** Whether the legends of the ring and the lanes are shown even at full speed. */
  const legendShown = ref(false);
  const commitMode = ref<CommitMode>('index');
  const termsMode = ref<TermsMode>('lanes');
  /** Height of the lower panel, px, or null to derive it from the window's height. */
  const lowerPanelPx = ref<number | null>(null);
  /** Colour theme. Read from localStorage for the first paint, then replaced by the lab's stored preference. */
  const theme = ref<Theme>(THEMES.find((name) => name === remembered(THEME_KEY)) ?? 'system');
  const lowerRow = ref<LowerRow>(remembered(LOWER_ROW_KEY) === 'logs' ? 'logs' : 'charts');
  const moreSettingsOpen = ref(false);
  const designView = ref<(typeof DESIGN_VIEWS)[number]>('width');

  watchEffect(() => {
    if (theme.value === 'system') delete document.documentElement.dataset['theme'];
    else document.documentElement.dataset['theme'] = theme.value;
    remember(THEME_KEY, theme.value);
  });
  watchEffect(() => {
    remember(LOWER_ROW_KEY, lowerRow.value);
  });

  /** Selects a node, or deselects it if it is already selected. */
  function selectNode(id: NodeId | null): void {
    selectedNode.value = selectedNode.value === id ? null : id;
  }

  return {
    screen,
    selectedNode,
    keysOpen,
    manualPage,
    paletteOpen,
    eventsOpen,
    partitionOpen,
    moreSettingsOpen,
    designView,
    programsOpen,
    enlargedPanel,
    legendShown,
    commitMode,
    termsMode,
    lowerPanelPx,
    theme,
    lowerRow,
    selectNode,
  };
});

/** Reads a value from localStorage. Returns null if it is missing or storage is denied, as in private windows. */
function remembered(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

function remember(key: string, choice: string): void {
  try {
    localStorage.setItem(key, choice);
  } catch {
    // Storage may be denied; the choice then lasts only as long as the window.
  }
}
