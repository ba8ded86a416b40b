import { Clapperboard, Play, StepForward } from '@lucide/vue';
import { useLabStore } from '../state/cluster/labStore';
import { useScenarioStore } from '../state/scenario/scenarioStore';
import { useViewStore } from '../state/view/viewStore';
import type { LabAction } from './action';

/** Scenarios: faults step by step, with what is expected of the cluster. */
export function scenarioActions() {
  const lab = useLabStore();
  const view = useViewStore();
  const scenarios = useScenarioStore();

  return {
    showScenarios: {
      id: 'showScenarios',
      title: 'Scenarios…',
      about: 'A split vote, a stale leader, the paper’s Figure 8 …, step by step, on a cluster of their own.',
      group: 'Faults',
      keys: ['o'],
      icon: Clapperboard,
      blocked: () => (lab.connection.kind === 'connected' ? null : 'The lab is not connected.'),
      run: () => {
        view.screen = 'live';
        void scenarios.choose();
      },
    },
    nextStep: {
      id: 'nextStep',
      title: 'Next step',
      about: 'Does the next step of the scenario, and waits for what is expected then.',
      group: 'View',
      keys: ['enter'],
      icon: StepForward,
      blocked: () => scenarios.blocked,
      run: () => {
        view.screen = 'live';
        void scenarios.next();
      },
    },
    playScenario: {
      id: 'playScenario',
      title: 'Play scenario',
      about: 'Plays the steps one after another, with time to read. Press again to stop.',
      group: 'View',
      keys: [],
      icon: Play,
      blocked: () => (scenarios.playing ? null : scenarios.blocked),
      run: () => {
        scenarios.play();
      },
    },
  } satisfies Record<string, LabAction>;
}
