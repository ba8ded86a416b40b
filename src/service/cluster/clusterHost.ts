import { LabError, messageOf } from '../../shared/basics/errors';
import type { Action } from '../../shared/cluster/action';
import type { WantedCluster } from '../../shared/cluster/wantedCluster';
import { actionsFor } from '../../shared/experiment/conditionActions';
import { ownConditionsOf } from '../../shared/experiment/ownConditions';
import type { ManualElections } from './manualElections';
import { MeasuredClusters } from './measuredClusters';
import { WatchedCluster, type LiveCluster, type StartedCluster } from './liveCluster';
import type { Windows } from '../windows/windows';

export interface ClusterBackend<C> {
  /**
   * Finds what a cluster takes, and answers what starts it.
   * @throws LabError `unsupported` that says how to get the system's program, or `bad-argument` for settings it refuses
   */
  prepareCluster(wanted: WantedCluster): Promise<() => Promise<StartedCluster<C>>>;
  /** Does to the cluster what a person asks for. @throws LabError for what cannot be done now */
  act(cluster: C, action: Action): Promise<void>;
}

const nothingToGiveBack = (): Promise<void> => Promise.resolve();

/** Has the one live cluster. Starts and ends that are requested at once happen one after another. */
export class ClusterHost<C extends LiveCluster> {
  readonly measured: MeasuredClusters;
  private current: WatchedCluster<C> | null = null;
  /** While a scenario has the place of the live cluster: what the one before it was; null where none ran. */
  private before: { readonly wanted: WantedCluster | null } | null = null;
  private turn: Promise<void> = Promise.resolve();
  private readonly changes = new Set<Promise<unknown>>();
  private closed = false;

  constructor(
    private readonly backend: ClusterBackend<C>,
    private readonly windows: Windows,
    private readonly elections: ManualElections,
  ) {
    this.measured = new MeasuredClusters(windows);
  }

  /** Null when none runs. */
  get cluster(): C | null {
    return this.current?.cluster ?? null;
  }

  /** @throws LabError `not-running` */
  require(): C {
    if (this.cluster === null) {
      throw new LabError('not-running', 'No cluster is running: start one first.');
    }
    return this.cluster;
  }

  /**
   * Does something to the one that runs. Resolves once it has taken effect.
   *
   * @throws LabError `not-running`, and what `work` throws
   */
  async change<T>(work: (cluster: C) => Promise<T>): Promise<T> {
    const done = work(this.require());
    this.changes.add(done);
    try {
      return await done;
    } finally {
      this.changes.delete(done);
    }
  }

  /** Is something done to it that has not taken effect yet? */
  get changing(): boolean {
    return this.changes.size > 0;
  }

  /** Resolves when all of that has taken effect, or has failed. */
  async changed(): Promise<void> {
    await Promise.allSettled(this.changes);
  }

  /** Ends the one that runs, if any, and starts another. What cannot be started leaves it running. */
  async launch(wanted: WantedCluster): Promise<void> {
    await this.replace(await this.backend.prepareCluster(wanted), null);
  }

  /** The same for a cluster that a scenario needs. */
  async launchForScenario(start: () => Promise<StartedCluster<C>>): Promise<void> {
    await this.replace(start, { wanted: this.usual });
  }

  /** Ends the scenario's cluster, and starts one like the cluster before it. */
  async endScenario(): Promise<void> {
    const { usual } = this;
    if (usual === null) await this.end();
    else await this.launch(usual);
  }

  /** What the live cluster is, also while a scenario has its place; null without one. */
  private get usual(): WantedCluster | null {
    if (this.before !== null) return this.before.wanted;
    return this.cluster === null ? null : { ...this.cluster.settings, system: this.cluster.system };
  }

  private async replace(start: () => Promise<StartedCluster<C>>, before: typeof this.before): Promise<void> {
    await this.inTurn(async () => {
      await this.endCurrent();
      if (this.closed) return;
      this.before = before;
      try {
        const started = await start();
        if (started.warning !== undefined) this.windows.alert(started.warning);
        this.current = new WatchedCluster(started, {
          event: (event) => {
            this.windows.tell(event);
            this.elections.event(event);
          },
          message: this.windows.addMessage,
          fact: (fact) => {
            this.elections.fact(fact);
            this.windows.addFact(fact);
          },
        });
      } catch (error) {
        this.windows.note(messageOf(error), 'warning');
        throw error;
      }
      this.watch();
    });
  }

  async end(): Promise<void> {
    await this.inTurn(() => this.endCurrent());
  }

  /** From now on none is started. The one that runs goes on until `end`. */
  startNoMore(): void {
    this.closed = true;
  }

  /** To be called when a window opens, closes, hides or shows: a cluster that nobody sees traces nothing, and idles. */
  watch(): void {
    this.current?.setWatched(this.windows.anyVisible);
  }

  /** Call when a fast measurement or sweep on this machine begins and ends. */
  setFastMode(isRunning: boolean): void {
    this.windows.setFastMode(isRunning);
    this.measured.clear();
    // An election that the freeze interrupts has no meaningful downtime.
    this.elections.reset();
  }

  /**
   * Timed processes need the whole machine, so the live cluster ends first.
   *
   * @param processes which they are, in words: "the nodes of the sweep"
   * @returns starts one like it, with the same faults
   */
  async makeRoom(processes: string): Promise<() => Promise<void>> {
    // One that is just starting would be in the way, too.
    await this.turn;
    if (this.cluster === null) return nothingToGiveBack;
    const { usual } = this;
    const faults = this.before === null ? actionsFor(ownConditionsOf(this.cluster.snapshot())) : [];
    this.windows.note(
      `The live cluster stops because ${processes} need the whole machine; it restarts afterwards`,
    );
    await this.end();
    if (usual === null) return nothingToGiveBack;
    return async () => {
      await this.launch(usual);
      await this.change(async (cluster) => {
        for (const fault of faults) await this.backend.act(cluster, fault);
        this.elections.reset();
      });
    };
  }

  private async inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.turn.then(work);
    this.turn = done.catch(() => undefined);
    await done;
  }

  private async endCurrent(): Promise<void> {
    const ending = this.current;
    this.current = null;
    this.before = null;
    await ending?.stop();
    this.elections.reset();
  }
}
