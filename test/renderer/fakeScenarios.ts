import type { OpenScenarioState, StepProgress } from '../../src/shared/scenario/progress';
import type { ScenarioChoice, ScenarioList } from '../../src/shared/scenario/scenarioInfo';

const STEPS = [
  ['A leads term 2, and every server has its first entry.', 'A leads', 'A stands for election'],
  ['A takes x←5 as entry 2, but only B gets a copy before A crashes.', 'B has the log 2 2', 'crash A'],
  ['E wins term 3 with the votes of C and D.', 'E leads', 'E stands for election'],
] as const;

/** Asked before the second step. */
const QUESTION = { question: 'Is x←5 committed?', choices: ['Yes, at once', 'No, never'], answer: 2 };

/** Scenarios whose steps go as expected, or not, as the test says. */
export class FakeScenarios {
  progress: OpenScenarioState | null = null;
  /** The step that fails, counted from 0. */
  failing = -1;
  /** Steps do not end by themselves. */
  slow = false;
  readonly list: ScenarioList = {
    ownFolder: '/home/ada/raft-lab/scenarios',
    scenarios: [
      {
        id: 'figure-8',
        name: 'Figure 8: why an old entry waits',
        about: 'An entry of an earlier term can stand on a majority of the servers and still be replaced.',
        steps: STEPS.length,
        lesson: 1,
        own: false,
        problem: null,
      },
      {
        id: 'split-vote',
        name: 'A split vote',
        about: 'Two candidates share the votes of a term, so that nobody wins it.',
        steps: STEPS.length,
        lesson: 2,
        own: false,
        problem: null,
      },
      {
        id: 'mine',
        name: 'mine.yaml',
        about: '',
        steps: 0,
        lesson: null,
        own: true,
        problem: 'mine.yaml:4:9: steps.0.say: missing',
      },
    ],
  };

  open(choice: ScenarioChoice): void {
    const chosen = 'id' in choice ? this.list.scenarios.find(({ id }) => id === choice.id) : undefined;
    if (chosen?.problem != null) throw new Error(chosen.problem);
    this.progress = {
      id: chosen?.id ?? null,
      name: chosen?.name ?? 'A file of one’s own',
      about: chosen?.about ?? 'Shows something.',
      steps: [],
      commands: [],
      interrupted: false,
      verdict: null,
      replaying: null,
      takenOver: false,
      modified: false,
    };
    this.replay('id' in choice ? (choice.completed ?? 0) : 0);
  }

  replay(completed: number): void {
    const steps = STEPS.map(([say, , done], i): StepProgress => ({
      say,
      ...(i === 0 && { cue: 'Watch the votes for A.' }),
      ...(i === 1 && { predict: QUESTION }),
      done: [done],
      state: i < completed ? 'held' : 'ahead',
      checks: [],
      problem: null,
    }));
    this.change({
      steps,
      verdict: completed === steps.length ? 'held' : null,
      takenOver: false,
      modified: false,
    });
  }

  change(change: Partial<OpenScenarioState>): void {
    this.progress &&= { ...this.progress, ...change };
  }

  next(): void {
    const at = this.progress?.steps.findIndex(({ state }) => state === 'ahead') ?? -1;
    if (at < 0) return;
    this.#change(at, { state: 'running' });
    if (!this.slow) this.finish();
  }

  /** The step under way is over. */
  finish(): void {
    const at = this.progress?.steps.findIndex(({ state }) => state === 'running') ?? -1;
    const fails = at === this.failing;
    this.#change(at, {
      state: fails ? 'failed' : 'held',
      checks: [{ expected: STEPS[at]?.[1] ?? '', found: fails ? 'nobody leads' : null }],
    });
  }

  #change(at: number, change: Partial<StepProgress>): void {
    if (this.progress === null) return;
    const steps = this.progress.steps.map((step, i) => (i === at ? { ...step, ...change } : step));
    const failed = steps.some(({ state }) => state === 'failed');
    const held = steps.every(({ state }) => state === 'held');
    this.progress = { ...this.progress, steps, verdict: failed ? 'failed' : held ? 'held' : null };
  }
}
