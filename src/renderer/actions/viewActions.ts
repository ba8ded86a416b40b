import {
  BookOpenCheck,
  ChartLine,
  CircleHelp,
  Command,
  Compass,
  FileCog,
  FileSearch,
  GraduationCap,
  Grid3x3,
  History,
  Keyboard,
  Radio,
  Shapes,
  SlidersHorizontal,
  SunMoon,
} from '@lucide/vue';
import type { Component } from 'vue';
import { COMMIT_MODE_NAMES, MANUAL_PAGES, THEMES, useViewStore, type Screen } from '../state/view/viewStore';
import type { LabAction } from './action';

const always = { group: 'View', keys: [], blocked: () => null } as const;

const after = <T>(current: T, all: readonly [T, ...T[]]): T => all[all.indexOf(current) + 1] ?? all[0];

/** Actions that change what the window shows, and never the cluster. */
export function viewActions() {
  const view = useViewStore();

  const goTo = (screen: Screen, name: string, about: string, icon: Component) => ({
    ...always,
    id: `show${name}`,
    title: `Go to ${name}`,
    about,
    icon,
    run: () => {
      view.screen = screen;
    },
  });

  return {
    showLive: goTo('live', 'Live', 'The running cluster.', Radio),
    showLearn: {
      ...goTo('learn', 'Learn', 'Lessons and scenarios on real nodes, step by step.', GraduationCap),
      keys: ['o'],
    },
    showExperiments: goTo('experiments', 'Experiments', 'Sweeps over any settings, as heatmaps.', Grid3x3),
    showAdvisor: goTo(
      'advisor',
      'Advisor',
      'A timeout range and heartbeat interval for your goals, as configuration for your system.',
      Compass,
    ),
    showDiagnose: {
      ...goTo(
        'diagnose',
        'Diagnose',
        'Why your cluster elected a new leader, from its logs or by watching etcd.',
        FileSearch,
      ),
      keys: ['d'],
    },
    showReference: {
      ...goTo(
        'reference',
        'Reference',
        'Reference results from the Raft paper and thesis, compared with ours.',
        BookOpenCheck,
      ),
      title: 'Go to published experiments',
    },
    showRuns: goTo('runs', 'Runs', 'All saved measurements.', History),
    showPrograms: {
      ...always,
      id: 'showPrograms',
      title: 'Choose programs',
      about: 'The etcd, NATS and OVSDB binaries that the lab runs.',
      icon: FileCog,
      run: () => {
        view.programsOpen = true;
      },
    },
    showMoreSettings: {
      ...always,
      id: 'showMoreSettings',
      title: 'More settings',
      about: 'Loss, load, write rate, stalls, durability and system.',
      icon: SlidersHorizontal,
      run: () => {
        view.screen = 'live';
        view.moreSettingsOpen = true;
      },
    },
    toggleLegend: {
      ...always,
      id: 'toggleLegend',
      title: 'Message legend',
      about: 'Shows or hides what each shape means. Pausing, slow motion and enlarging always show it.',
      icon: Shapes,
      run: () => {
        view.legendShown = !view.legendShown;
      },
    },
    nextCommitMode: {
      ...always,
      id: 'nextCommitMode',
      title: 'Switch commit chart',
      about: 'Plots the commit index, rate, lag or latency, in turn.',
      icon: ChartLine,
      run: () => {
        view.commitMode = after(view.commitMode, COMMIT_MODE_NAMES);
      },
    },
    nextTheme: {
      ...always,
      id: 'nextTheme',
      title: 'Switch theme',
      about: 'Uses the system’s theme, light or dark, in turn.',
      icon: SunMoon,
      run: () => {
        view.theme = after(view.theme, THEMES);
      },
    },
    showManual: {
      ...always,
      id: 'showManual',
      title: 'Manual',
      about: 'Opens the manual at the page for this screen. It works offline.',
      keys: ['f1'],
      icon: CircleHelp,
      run: () => {
        view.manualPage = MANUAL_PAGES[view.screen];
      },
    },
    showKeys: {
      ...always,
      id: 'showKeys',
      title: 'Keyboard shortcuts',
      about: 'Lists all keyboard shortcuts.',
      keys: ['?'],
      icon: Keyboard,
      run: () => {
        view.keysOpen = true;
      },
    },
    commandPalette: {
      ...always,
      id: 'commandPalette',
      title: 'Find an action',
      about: 'Searches all actions by name.',
      keys: ['mod+k'],
      icon: Command,
      run: () => {
        view.paletteOpen = true;
      },
    },
  } satisfies Record<string, LabAction>;
}
