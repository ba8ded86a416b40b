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

/** A cluster started in a scenario's initial state, with the controls for playing the scenario on it. */
export interface ScenarioCluster<C> extends StartedCluster<C> {
  readonly run: Pick<ScenarioRun, 'next' | 'interrupt'>;
  readonly setTimersHeld: (held: boolean) => Promise<void>;
  readonly setSlowMotion: (times: SlowMotion | null) => Promise<void>;
}

export interface ScenarioBackend<C> {
  list(): Promise<ScenarioList>;
  /** @throws LabError `bad-file` if the scenario is invalid */
  read(choice: ScenarioChoice): Promise<Scenario>;
  start(scenario: Scenario, onProgress: (progress: ScenarioProgress) => void): Promise<ScenarioCluster<C>>;
}

/** The owner of the live cluster, which a scenario temporarily replaces. */
interface Host<C> {
  /** Stops the running cluster and replaces it with the one that `start` creates. */
  launchForScenario(start: () => Promise<StartedCluster<C>>): Promise<void>;
  /** Stops the scenario's cluster and starts a new one with the settings and faults of the previous cluster. */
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

/** One playback of a scenario on a cluster. Real nodes cannot rewind, so going back a step starts a new playback. */
interface Playback<C> {
  readonly choice: ScenarioChoice;
  readonly scenario: Scenario;
  state: OpenScenarioState;
  slowMotion: SlowMotion | null;
  /** The scenario's cluster and its controls, or null until the nodes are running. */
  player: ScenarioCluster<C> | null;
}

/**
 * Manages the one scenario that the app can have open. The scenario's cluster replaces the live one, and the scenario
 * closes when that cluster stops for any reason.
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

  /** State of the open scenario, or null if none is open. Each change produces a new object. */
  get state(): OpenScenarioState | null {
    return this.playback?.state ?? null;
  }

  /** @throws LabError `busy` if a scenario is open */
  requireNone(wish: string): void {
    if (this.playback !== null) throw new LabError('busy', `A scenario is open: leave it to ${wish}.`);
  }

  /**
   * Must be called before a user action on the scenario's cluster. Any action but a speed change switches the cluster
   * to manual control.
   *
   * @param action the user's action, or null for a client command
   */
  async beforeAction(action: Action | null): Promise<void> {
    const { playback } = this.requireReady();
    if (action?.type === 'slowMotion') playback.slowMotion = action.times;
    else if (!playback.state.takenOver) await this.takeOver(true);
  }

  /** Starts a scenario and replays its first `completed` steps. `slowMotion` defaults to the scenario's own setting. */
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

  /** Runs the first `steps` steps at full speed, stopping at a failed one, and then applies the slow motion. */
  private async replay(playback: Playback<C>, steps: number): Promise<void> {
    const { player } = playback;
    for (let step = 0; step < steps; step += 1) await player?.run.next();
    if (this.playback === playback) await player?.setSlowMotion(playback.slowMotion);
  }

  /** Starts the next step, and resolves without waiting for it to finish. */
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
    // Wait for a launch in progress: until it ends, the host does not know which cluster to restore.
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
