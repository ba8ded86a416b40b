import {
  BookOpenCheck,
  Command,
  Compass,
  FileCog,
  FileSearch,
  Grid3x3,
  History,
  Keyboard,
  Radio,
} from '@lucide/vue';
import type { Component } from 'vue';
import { useViewStore, type Screen } from '../state/view/viewStore';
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
    showExperiments: goTo('experiments', 'Experiments', 'Sweeps over any settings, as maps.', Grid3x3),
    showAdvisor: goTo(
      'advisor',
      'Advisor',
      'A range and a heartbeat for your goals, in your system’s own keys.',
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
    showReference: goTo('reference', 'Reference', 'Published experiments beside ours.', BookOpenCheck),
    showRuns: goTo('runs', 'Runs', 'Every measurement kept on disk.', History),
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
    showKeys: {
      id: 'showKeys',
      title: 'All keys',
      about: 'Every key of this window.',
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
      about: 'Every action by its name.',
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
