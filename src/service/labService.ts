import { LabError, messageOf } from '../shared/basics/errors';
import type { Action } from '../shared/cluster/action';
import type { ClientCommand, CommandOutcome } from '../shared/cluster/clientCommand';
import type { FailureName } from '../shared/cluster/failures';
import type { EntryHolders } from '../shared/cluster/logView';
import type { Hello, LabApi, WindowApi } from '../shared/contract/contract';
import type { StorageCall } from '../shared/contract/storageCalls';
import type { Prediction, PredictQuestion, PredictRequest } from '../shared/predict/prediction';
import { FIRST_SETTINGS, type Retune } from '../shared/cluster/settings';
import type { WantedCluster } from '../shared/cluster/wantedCluster';
import type { SafetyReport } from '../shared/safety/safetyReport';
import { monotonicMs } from '../shared/basics/time';
import { ClusterHost, type ClusterBackend } from './cluster/clusterHost';
import { LastLed } from './cluster/lastLed';
import { livePredictions, type LivePredictions } from './cluster/livePredictions';
import { ManualElections } from './cluster/manualElections';
import { ChosenPrograms } from './preferences/chosenPrograms';
import type { ProgramStorage } from './preferences/programsFile';
import type { PreferenceStorage } from './preferences/settingsFile';
import { StoredPreferences } from './preferences/storedPreferences';
import type { FileOffers } from './windows/fileOffers';
import type { FrameSource } from './windows/frames';
import type { RunningCluster } from '../lab/predict/machineModel';
import type { LiveCluster } from './cluster/liveCluster';
import { MeasurementJob, type MeasurementBackend } from './jobs/measurementJob';
import { JobQueue } from './jobs/jobQueue';
import { jobStatus, type JobStatus } from './jobs/jobStatus';
import type { BlockSleep } from './jobs/sleepBlocker';
import type { Connection, HostedLab } from './windows/rpc';
import { SweepJobs, type SweepStorage } from './jobs/sweepJobs';
import type { ScenarioPlayer, ServiceParts, ToolService } from './toolService';
import { Windows } from './windows/windows';

/** Implements the lab service's operations on cluster processes, worker threads and the disk. */
export interface LabBackend<C extends LiveCluster> extends ClusterBackend<C>, MeasurementBackend<C> {
  readonly hello: Hello;
  readonly preferences: PreferenceStorage;
  readonly programs: ProgramStorage;
  /** Sends a user's client command to the cluster and resolves with its final outcome. */
  command(cluster: C, command: ClientCommand): Promise<CommandOutcome>;
  predict(question: PredictQuestion, running: RunningCluster | null): Promise<Prediction>;
  /** Ends the pending predictions of Live. Windows ask again for those that they still need. */
  cancelPredictions(): void;
  readonly sweeps: SweepStorage;
  readonly blockSleep: BlockSleep;
  /** Stops the backend's worker threads and spare processes. Call after all jobs have ended. */
  close(): Promise<void>;
  /** API calls that need no live cluster. */
  readonly features: LabFeatures;
  readonly files: FileOffers;
}

type LiveCalls = Pick<
  LabApi,
  | 'hello'
  | 'startCluster'
  | 'stopCluster'
  | 'retune'
  | 'act'
  | 'playFailure'
  | 'manualElections'
  | 'safetyReport'
  | 'command'
  | 'entryHolders'
  | 'predict'
>;

/** Calls that need no live cluster: stored runs and sweeps, where sweeps run, and recommendations. */
export type LabFeatures = Pick<
  LabApi,
  | Exclude<StorageCall, 'deleteSweep'>
  | 'loadRun'
  | 'loadPool'
  | 'readSoFar'
  | 'relabelRun'
  | 'importRun'
  | 'compareRuns'
  | 'traceTrial'
  | 'tracedTrials'
  | 'splitVoteTrials'
  | 'agreement'
  | 'recommend'
  | 'whatHelps'
  | 'tradeOff'
  | 'prefer'
  | 'stability'
  | 'simulateCell'
  | 'forecast'
  | 'rateCaveats'
  | 'predictCurve'
  | 'exportRun'
  | 'exportPool'
  | 'exportComparison'
  | 'listSweeps'
  | 'countSweep'
  | 'loadSweepCell'
  | 'relabelSweep'
  | 'exportSweep'
  | 'exportSweepCell'
  | 'shareSweeps'
  | 'sweepQueueAddress'
>;

type CoreCalls = LiveCalls &
  LabFeatures &
  StoredPreferences['calls'] &
  ChosenPrograms['calls'] &
  MeasurementJob<LiveCluster>['calls'] &
  SweepJobs['calls'];

/**
 * Implements the lab API with one live cluster, at most one measurement, and any number of windows that share this
 * state. A cluster is started when the first window connects.
 */
export class LabService<C extends LiveCluster> implements HostedLab, LiveCalls {
  private readonly windows = new Windows(() => this.frameSource());
  private readonly live: ClusterHost<C>;
  private readonly jobs: JobQueue;
  private readonly tools: readonly ToolService[];
  private readonly scenario: ScenarioPlayer | undefined;
  private readonly measurement: MeasurementJob<C>;
  private readonly sweeps: SweepJobs;
  private readonly preferences: StoredPreferences;
  private readonly predictions: LivePredictions;
  private readonly elections = new ManualElections(() =>
    this.jobs.isMeasuring || this.scenarioState !== null ? null : (this.live.cluster?.snapshot() ?? null),
  );
  private readonly lastLed = new LastLed();
  private firstStart: Promise<void> | null = null;
  private started = false;

  /** The calls that all windows share, without those of the tools. */
  readonly api: CoreCalls;
  readonly files: FileOffers;

  constructor(
    private readonly backend: LabBackend<C>,
    tools: readonly ((parts: ServiceParts<C>) => ToolService)[] = [],
  ) {
    this.files = backend.files;
    this.preferences = new StoredPreferences(backend.preferences, (message) => {
      this.windows.alert(message);
    });
    this.live = new ClusterHost(backend, this.windows, this.elections);
    this.jobs = new JobQueue(async (processes) => {
      await this.firstStart?.catch(() => undefined);
      return this.live.makeRoom(processes);
    }, backend.blockSleep);
    const { live, jobs, windows, files } = this;
    this.predictions = livePredictions(backend, live, jobs);
    this.tools = tools.map((start) => start({ live, jobs, windows, files }));
    this.scenario = this.tools.find((tool) => tool.scenario !== undefined)?.scenario;
    this.measurement = new MeasurementJob(jobs, live, windows, backend, {
      requireNoScenario: (wish) => this.scenario?.requireNone(wish),
      retune: (change) => this.retuneNow(change),
    });
    this.sweeps = new SweepJobs(this.jobs, backend.sweeps, {
      onBegin: (cells) => {
        this.windows.each((feed) => {
          feed.replaceCells(cells);
        });
      },
      onChange: (cell) => {
        this.windows.each((feed) => {
          feed.addCell(cell);
        });
      },
      onFastMode: (isRunning) => {
        this.live.setFastMode(isRunning);
      },
      onCluster: this.live.measured.add,
      onProblem: (problem) => {
        this.windows.note(problem, 'warning');
      },
      onHeldFile: (warning) => {
        this.windows.alert(warning);
      },
    });
    const programs = new ChosenPrograms(backend.programs, () => {
      if (this.jobs.queue.length === 0) return;
      throw new LabError('busy', 'Queued sweeps use the current programs: wait for them to finish first.');
    });
    this.api = {
      ...backend.features,
      ...this.preferences.calls,
      ...programs.calls,
      ...this.measurement.calls,
      ...this.sweeps.calls,
      hello: () => this.hello(),
      startCluster: (wanted) => this.startCluster(wanted),
      stopCluster: () => this.stopCluster(),
      retune: (change) => this.retune(change),
      act: (action) => this.act(action),
      playFailure: (name) => this.playFailure(name),
      manualElections: () => this.manualElections(),
      safetyReport: () => this.safetyReport(),
      command: (command) => this.command(command),
      entryHolders: (index) => this.entryHolders(index),
      ...this.predictions,
    };
  }

  connect(window: WindowApi): Connection {
    const opened = this.windows.open(window, {
      trials: this.measurement.trials,
      cells: this.sweeps.cells,
    });
    this.live.watch();
    if (!this.started) this.firstStart ??= this.startFirstCluster();
    // Ignore a failure here: it has already been reported to the windows.
    this.firstStart?.catch(() => undefined);
    const perWindow = [this.files.connect(), ...this.tools.flatMap((tool) => tool.connect?.() ?? [])];
    const api: Partial<LabApi> = {
      ...this.api,
      watchLogs: async (range) => {
        opened.watchLogs(range);
        return Promise.resolve();
      },
      setVisible: async (isVisible) => {
        opened.setVisible(isVisible);
        this.live.watch();
        return Promise.resolve();
      },
    };
    for (const { calls } of [...this.tools, ...perWindow]) Object.assign(api, calls);
    return {
      // test/main/openLab.test.ts checks that the tools answer all remaining calls.
      api: api as LabApi,
      close: () => {
        opened.close();
        for (const part of perWindow) part.close();
        this.live.watch();
      },
    };
  }

  async hello(): Promise<Hello> {
    return Promise.resolve(this.backend.hello);
  }

  async startCluster(wanted: WantedCluster): Promise<void> {
    this.jobs.requireCluster('start a cluster');
    this.started = true;
    this.backend.cancelPredictions();
    await this.live.launch(wanted);
    this.rememberCluster();
  }

  /** Waits for the cluster that the first window has started, if any. @throws LabError if it did not start */
  async firstClusterStarted(): Promise<void> {
    await this.firstStart;
  }

  private async startFirstCluster(): Promise<void> {
    const { cluster, lastLed } = await this.preferences.read();
    this.lastLed.cluster ??= lastLed;
    if (this.started) return;
    this.started = true;
    try {
      await this.live.launch(cluster ?? FIRST_SETTINGS);
    } catch (error) {
      if (cluster === undefined) throw error;
      this.windows.alert(`The saved cluster did not start, so the defaults are used. ${messageOf(error)}`);
      await this.live.launch(FIRST_SETTINGS);
    }
  }

  private rememberCluster(): void {
    if (this.live.cluster === null || this.scenarioState !== null) return;
    const { settings, system, nodes } = this.live.cluster.snapshot();
    // `settings.nodes` counts only voters, so add the learners, which are newly added nodes.
    const learners = nodes.filter(({ isLearner }) => isLearner).length;
    void this.preferences.remember({
      cluster: { ...settings, nodes: settings.nodes + learners, system },
      ...(this.lastLed.cluster && { lastLed: this.lastLed.cluster }),
    });
  }

  async stopCluster(): Promise<void> {
    this.jobs.requireCluster('stop the cluster');
    await this.live.end();
  }

  async retune(change: Retune): Promise<void> {
    this.jobs.requireCluster('retune');
    this.scenario?.requireNone('retune');
    this.backend.cancelPredictions();
    await this.retuneNow(change);
  }

  private async retuneNow(change: Retune): Promise<void> {
    await this.live.change((cluster) => cluster.retune(change));
    this.rememberCluster();
  }

  async act(action: Action): Promise<void> {
    this.jobs.requireCluster('disturb the cluster');
    if (this.scenarioState !== null) await this.scenario?.beforeAction(action);
    const nodes = this.live.cluster?.snapshot().nodes.length;
    await this.live.act(action);
    if (action.type === 'nodeTimeout' || this.live.cluster?.snapshot().nodes.length !== nodes)
      this.rememberCluster();
  }

  async playFailure(name: FailureName): Promise<void> {
    this.jobs.requireCluster('disturb the cluster');
    if (this.scenarioState !== null) await this.scenario?.beforeAction(null);
    await this.live.playFailure(name);
  }

  async manualElections(): Promise<ManualElections['list']> {
    return Promise.resolve(this.elections.list);
  }

  async safetyReport(): Promise<SafetyReport | null> {
    return Promise.resolve(this.live.cluster?.safety.report ?? null);
  }

  async entryHolders(index: number): Promise<EntryHolders> {
    return Promise.resolve(this.live.require().logs.holders(index));
  }

  async command(command: ClientCommand): Promise<CommandOutcome> {
    this.jobs.requireCluster('send a command');
    if (this.scenarioState !== null) await this.scenario?.beforeAction(null);
    return this.live.change((cluster) => this.backend.command(cluster, command));
  }

  predict(request: PredictRequest): Promise<Prediction> {
    return this.predictions.predict(request);
  }

  /** The running job, or null if there is none. */
  get job(): JobStatus | null {
    const kind = this.jobs.running;
    return kind && jobStatus(kind, this.measurement.progress, this.sweeps.sweep?.progress);
  }

  /** Shows a warning in every window, including one that connects in the next few seconds. */
  alert(message: string): void {
    this.windows.alert(message);
  }

  /** Shuts down the lab: stops frames, the running job (keeping its completed trials), the cluster and the tools. */
  async close(): Promise<void> {
    this.started = true;
    this.live.startNoMore();
    this.windows.stop();
    this.backend.cancelPredictions();
    await this.jobs.close();
    await this.live.end();
    await this.preferences.flush();
    for (const tool of this.tools) await tool.close?.();
    await this.backend.close();
  }

  private get scenarioState(): ScenarioPlayer['state'] {
    return this.scenario?.state ?? null;
  }

  private frameSource(): FrameSource {
    const { cluster, measured } = this.live;
    const nowMs = monotonicMs();
    const followed = measured.followed(nowMs);
    const snapshot = this.live.snapshot();
    this.lastLed.observe(this.jobs.isMeasuring || this.scenarioState !== null ? null : snapshot, nowMs);
    return {
      nowMs,
      wallMs: Date.now(),
      cluster: snapshot,
      lastLed: this.lastLed.cluster,
      // The first window always starts a cluster, but reads the saved settings first.
      isStarting: !this.started || this.live.isStarting,
      ...(followed && { followed }),
      safety: cluster?.safety.counts ?? null,
      logReader: cluster?.logs ?? null,
      traceEvery: followed === null ? (cluster?.traceEvery ?? 1) : 1,
      scenario: this.scenarioState,
      measure: this.measurement.progress,
      sweep: this.sweeps.sweep,
      sweepQueue: this.jobs.queue,
      manualElections: this.elections.count,
    };
  }
}
