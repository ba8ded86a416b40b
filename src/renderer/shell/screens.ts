import { BookOpenCheck, Compass, FileSearch, GraduationCap, Grid3x3, History, Radio } from '@lucide/vue';
import { type Component } from 'vue';
import AdvisorView from '../screens/advisor/AdvisorView.vue';
import DiagnoseView from '../screens/diagnose/DiagnoseView.vue';
import ExperimentsView from '../screens/experiments/ExperimentsView.vue';
import LearnView from '../screens/learn/LearnView.vue';
import LiveView from '../screens/live/LiveView.vue';
import ReferenceView from '../screens/reference/ReferenceView.vue';
import RunsView from '../screens/runs/RunsView.vue';
import type { Screen } from '../state/view/viewStore';

export interface ScreenEntry {
  readonly name: string;
  readonly icon: Component;
  readonly view: Component;
  /** Parent screen. If set, this screen is reached from the parent and is not listed in the navigation rail. */
  readonly partOf?: Screen;
}

/** Every screen of the window, in the rail's order. */
export const SCREENS: Readonly<Record<Screen, ScreenEntry>> = {
  live: { name: 'Live', icon: Radio, view: LiveView },
  learn: { name: 'Learn', icon: GraduationCap, view: LearnView },
  experiments: { name: 'Experiments', icon: Grid3x3, view: ExperimentsView },
  advisor: { name: 'Advisor', icon: Compass, view: AdvisorView },
  diagnose: { name: 'Diagnose', icon: FileSearch, view: DiagnoseView },
  reference: {
    name: 'Published experiments',
    icon: BookOpenCheck,
    view: ReferenceView,
    partOf: 'experiments',
  },
  runs: { name: 'Runs', icon: History, view: RunsView },
};
