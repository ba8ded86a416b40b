import { Hand, Play, StepBack, StepForward } from '@lucide/vue';
import { useCourseStore } from '../state/scenario/courseStore';
import { useScenarioStore } from '../state/scenario/scenarioStore';
import { useViewStore } from '../state/view/viewStore';
import type { LabAction } from './action';

export function scenarioActions() {
  const view = useViewStore();
  const scenarios = useScenarioStore();
  const course = useCourseStore();

  const onLearn = (run: () => unknown) => () => {
    view.screen = 'learn';
    void run();
  };

  function nextTitle(): string {
    const { stage, latest } = scenarios;
    if (stage === 'takenOver') return 'Return to the steps';
    if (stage === 'failed') return 'Reset this step';
    if (stage === 'finished') return course.following === null ? 'All lessons' : 'Next lesson';
    return stage === 'ready' && latest < 0 ? 'Start' : 'Next step';
  }

  return {
    nextStep: {
      id: 'nextStep',
      get title() {
        return nextTitle();
      },
      get about() {
        if (scenarios.stage === 'takenOver' || scenarios.stage === 'failed')
          return 'Repeats the completed steps on a new cluster.';
        return scenarios.stage === 'finished'
          ? 'Goes on with the course.'
          : 'Runs the next step of the lesson or scenario.';
      },
      group: 'View',
      keys: ['enter'],
      icon: StepForward,
      blocked: () => scenarios.blocked,
      run: onLearn(scenarios.proceed),
    },
    previousStep: {
      id: 'previousStep',
      title: 'Previous step',
      about: 'Goes back one step, by repeating the earlier steps on a new cluster.',
      group: 'View',
      keys: ['b'],
      icon: StepBack,
      blocked: () =>
        scenarios.cannotJump ??
        (scenarios.before < 0 && scenarios.stage !== 'asking' ? 'There is no earlier step.' : null),
      run: onLearn(scenarios.previous),
    },
    takeOver: {
      id: 'takeOver',
      title: 'Take over',
      about: 'Stops the steps and starts the election timers, so that you can experiment with the cluster.',
      group: 'View',
      keys: ['x'],
      icon: Hand,
      blocked: () =>
        scenarios.notReady ?? (scenarios.stage === 'takenOver' ? 'You already control the cluster.' : null),
      run: onLearn(() => scenarios.takeOver()),
    },
    playScenario: {
      id: 'playScenario',
      title: 'Autoplay',
      about: 'Runs the remaining steps with time to read, and skips the questions. Press again to stop.',
      group: 'View',
      keys: [],
      icon: Play,
      blocked: () =>
        scenarios.notReady ??
        (scenarios.stage === 'ready' || scenarios.stage === 'running' || scenarios.stage === 'asking'
          ? null
          : 'There is no step to run.'),
      run: onLearn(scenarios.play),
    },
  } satisfies Record<string, LabAction>;
}
