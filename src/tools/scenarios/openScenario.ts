import { stepsAhead, type ScenarioRun } from './scenarioRun';
import { LabError } from '../../shared/basics/errors';
import type { Action } from '../../shared/cluster/action';
import type { SlowMotion } from '../../shared/cluster/slowMotion';
import type { LabApi } from '../../shared/contract/contract';
import {
  completedSteps,
  type OpenScenarioState,
  type ScenarioProgress,
} from '../../shared/scenario/progress';
import { timersHeldAfter, type Scenario } from '../../shared/scenario/scenario';
import type { ScenarioChoice, ScenarioList } from '../../shared/scenario/scenarioInfo';
import type { StartedCluster } from '../../service/cluster/liveCluster';
import type { JobQueue } from '../../service/jobs/jobQueue';
import type { ScenarioPlayer } from '../../service/toolService';

/** A cluster that has what the scenario begins with, and what plays it there. */
export interface ScenarioCluster<C> extends StartedCluster<C> {
  readonly run: Pick<ScenarioRun, 'next' | 'interrupt'>;
  readonly setTimersHeld: (held: boolean) => Promise<void>;
  readonly setSlowMotion: (times: SlowMotion | null) => Promise<void>;
}

/** What does the work behind the calls. */
export interface ScenarioBackend<C> {
  list(): Promise<ScenarioList>;
  /** @throws LabError `bad-file` for one with a mistake */
  read(choice: ScenarioChoice): Promise<Scenario>;
  start(scenario: Scenario, onProgress: (progress: ScenarioProgress) => void): Promise<ScenarioCluster<C>>;
}

/** Has the live cluster. */
interface Host<C> {
  /** Ends the cluster that runs and starts this one in its place. */
  launchForScenario(start: () => Promise<StartedCluster<C>>): Promise<void>;
  /** Ends it, and starts one like the cluster that was there before. */
  endScenario(): Promise<void>;
}

type ScenarioCalls = Pick<
  LabApi,
  | 'listScenarios'
  | 'openScenario'
  | 'replayScenario'
  | 'nextStep'
  | 'takeOverScenario'
  | 'handBackScenario'
  | 'leaveScenario'
>;

/** A scenario on one cluster. Real nodes cannot go back in time, so an earlier step takes a new playback. */
interface Playback<C> {
  readonly choice: ScenarioChoice;
  readonly scenario: Scenario;
  state: OpenScenarioState;
  slowMotion: SlowMotion | null;
  /** Null until its nodes run. */
  player: ScenarioCluster<C> | null;
}

/**
 * The one scenario that windows play. It has a cluster of its own in the place of the live one, and is over when that
 * cluster ends, whoever ends it.
 */
export class OpenScenario<C> implements ScenarioPlayer {
  private playback: Playback<C> | null = null;
  private launching: Promise<unknown> = Promise.resolve();

  readonly calls: ScenarioCalls = {
    listScenarios: () => this.backend.list(),
    openScenario: (choice) => this.open(choice, 'id' in choice ? (choice.completed ?? 0) : 0),
    replayScenario: async (completed) => {
      const { choice, slowMotion } = this.requireReady().playback;
      await this.open(choice, completed, slowMotion);
    },
    nextStep: () => this.next(),
    takeOverScenario: (timersRun) => this.takeOver(timersRun),
    handBackScenario: () => this.handBack(),
    leaveScenario: () => this.leave(),
  };

  constructor(
    private readonly backend: ScenarioBackend<C>,
    private readonly host: Host<C>,
    private readonly jobs: JobQueue,
  ) {}

  /** Null while none is open. Another object whenever something has changed. */
  get state(): OpenScenarioState | null {
    return this.playback?.state ?? null;
  }

  /** @throws LabError `busy` while a scenario has the cluster */
  requireNone(wish: string): void {
    if (this.playback !== null) throw new LabError('busy', `A scenario is open: leave it to ${wish}.`);
  }

  /**
   * The user is about to act on the scenario's cluster. Anything but a change of speed takes it over.
   * @param action null: a client command
   */
  async beforeAction(action: Action | null): Promise<void> {
    const { playback } = this.requireReady();
    if (action?.type === 'slowMotion') playback.slowMotion = action.times;
    else if (!playback.state.takenOver) await this.takeOver(true);
  }

  /** @param slowMotion absent: as the file says */
  private async open(
    choice: ScenarioChoice,
    completed: number,
    slowMotion?: SlowMotion | null,
  ): Promise<void> {
    const scenario = await this.backend.read(choice);
    this.jobs.requireCluster('open a scenario');
    if (this.playback !== null) this.requireReady();
    const replaying = Math.min(completed, scenario.steps.length);
    const { name, about } = scenario;
    const playback: Playback<C> = {
      choice,
      scenario,
      slowMotion: slowMotion === undefined ? (scenario.slowMotion ?? null) : slowMotion,
      player: null,
      state: {
        id: 'id' in choice ? choice.id : null,
        name,
        about,
        steps: stepsAhead(scenario),
        commands: [],
        verdict: null,
        replaying,
        takenOver: false,
        modified: false,
        interrupted: false,
      },
    };
    this.playback = playback;
    const launched = this.launch(playback);
    this.launching = launched.catch(() => undefined);
    await launched;
    try {
      await this.replay(playback, replaying);
    } finally {
      change(playback, { replaying: null });
    }
  }

  private async launch(playback: Playback<C>): Promise<void> {
    const close = (): void => {
      if (this.playback === playback) this.playback = null;
    };
    try {
      await this.host.launchForScenario(async () => {
        const player = await this.backend.start(playback.scenario, (progress) => {
          change(playback, progress);
        });
        playback.player = player;
        return {
          cluster: player.cluster,
          end: async () => {
            close();
            await player.end();
          },
        };
      });
    } catch (error) {
      close();
      await this.host.endScenario();
      throw error;
    }
  }

  /** Ends early at a step that fails. */
  private async replay(playback: Playback<C>, steps: number): Promise<void> {
    const { player } = playback;
    for (let step = 0; step < steps; step += 1) await player?.run.next();
    if (this.playback === playback) await player?.setSlowMotion(playback.slowMotion);
  }

  /** Resolves as soon as the step has begun. */
  private async next(): Promise<void> {
    const { playback, player } = this.requireReady();
    if (playback.state.takenOver)
      throw new LabError('busy', 'You have taken over the cluster: return to the steps first.');
    void player.run.next();
    return Promise.resolve();
  }

  private async takeOver(timersRun: boolean): Promise<void> {
    const { playback, player } = this.requireReady();
    const { steps, interrupted } = playback.state;
    player.run.interrupt();
    change(playback, {
      takenOver: true,
      modified: true,
      interrupted: interrupted || steps.some(({ state }) => state === 'running'),
    });
    await player.setTimersHeld(!timersRun);
  }

  private async handBack(): Promise<void> {
    const { playback, player } = this.requireReady();
    if (!playback.state.takenOver) return;
    if (playback.state.interrupted)
      throw new LabError('busy', 'A step was interrupted on this cluster: replay the steps instead.');
    change(playback, { takenOver: false });
    await player.setTimersHeld(timersHeldAfter(playback.scenario, completedSteps(playback.state)));
  }

  private async leave(): Promise<void> {
    // Between two clusters the host does not know which one to bring back.
    await this.launching;
    if (this.playback !== null) await this.host.endScenario();
  }

  private requireReady(): { playback: Playback<C>; player: ScenarioCluster<C> } {
    const { playback } = this;
    if (playback === null) throw new LabError('not-running', 'No scenario is open.');
    if (playback.player === null || playback.state.replaying !== null)
      throw new LabError('busy', 'The scenario is still starting.');
    return { playback, player: playback.player };
  }
}

function change<C>(playback: Playback<C>, changed: Partial<OpenScenarioState>): void {
  playback.state = { ...playback.state, ...changed };
}
