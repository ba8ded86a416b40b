import {
  BookOpenCheck,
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
} from '@lucide/vue';
import type { Component } from 'vue';
import { MANUAL_PAGES, useViewStore, type Screen } from '../state/view/viewStore';
import type { LabAction } from './action';

/** What is looked at. None of it touches the cluster. */
export function viewActions() {
  const view = useViewStore();

  const goTo = (screen: Screen, name: string, about: string, icon: Component) => ({
    id: `show${name}`,
    title: `Go to ${name}`,
    about,
    group: 'View' as const,
    keys: [],
    icon,
    blocked: () => null,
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
      id: 'showPrograms',
      title: 'Choose programs',
      about: 'The etcd, NATS and OVSDB binaries that the lab runs.',
      group: 'View',
      keys: [],
      icon: FileCog,
      blocked: () => null,
      run: () => {
        view.programsOpen = true;
      },
    },
    showManual: {
      id: 'showManual',
      title: 'Manual',
      about: 'Opens the manual at the page for this screen. It works offline.',
      group: 'View',
      keys: ['f1'],
      icon: CircleHelp,
      blocked: () => null,
      run: () => {
        view.manualPage = MANUAL_PAGES[view.screen];
      },
    },
    showKeys: {
      id: 'showKeys',
      title: 'Keyboard shortcuts',
      about: 'Lists all keyboard shortcuts.',
      group: 'View',
      keys: ['?'],
      icon: Keyboard,
      blocked: () => null,
      run: () => {
        view.keysOpen = true;
      },
    },
    commandPalette: {
      id: 'commandPalette',
      title: 'Find an action',
      about: 'Searches all actions by name.',
      group: 'View',
      keys: ['mod+k'],
      icon: Command,
      blocked: () => null,
      run: () => {
        view.paletteOpen = true;
      },
    },
  } satisfies Record<string, LabAction>;
}
