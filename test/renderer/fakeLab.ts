import { splitProbability } from '../../src/shared/cluster/splitProbability';
import { withFlush } from '../../src/shared/experiment/chargedWrites';
import { FIGURE_16_LINES } from '../../src/shared/reference/figure16';
import type { Advice } from '../../src/shared/predict/advice';
import type { AdviceRequest } from '../../src/shared/predict/adviceRequest';
import type { Action } from '../../src/shared/cluster/action';
import type { ClientCommand, CommandOutcome } from '../../src/shared/cluster/clientCommand';
import type { FailureName } from '../../src/shared/cluster/failures';
import type { EntryHolders, LogRange } from '../../src/shared/cluster/logView';
import type { Hello, LabApi, LabFrame } from '../../src/shared/contract/contract';
import type { MeasurementProgress, MeasurementRequest } from '../../src/shared/contract/measurement';
import type { PredictRequest, Prediction } from '../../src/shared/predict/prediction';
import type { ImportRequest, Relabel, RunData, RunInfo } from '../../src/shared/results/runs/run';
import type { ExportRequest, FileOffer } from '../../src/shared/results/export';
import { medianOf } from '../../src/shared/delays/delayTail';
import { formatDistribution } from '../../src/shared/delays/distribution';
import type { RunAgreement } from '../../src/shared/predict/agreement';
import { asExperimentFields } from '../../src/shared/experiment/liveSettings';
import { ownConditionsOf } from '../../src/shared/experiment/ownConditions';
import { experimentSchema, type Experiment } from '../../src/shared/experiment/experiment';
import { comparedLabels, titleOfComparison } from '../../src/shared/results/runs/title';
import type { RunSummary, TrialStatistics } from '../../src/shared/results/runStatistics';
import type { TrialRecord } from '../../src/shared/results/trialRecord';
import { DEFAULT_SETTINGS, type ClusterSettings, type Retune } from '../../src/shared/cluster/settings';
import type { WantedCluster } from '../../src/shared/cluster/wantedCluster';
import { nodeLetter } from '../../src/shared/basics/ids';
import { happeningOf } from '../../src/lab/safety/raftFacts';
import { SafetyChecker } from '../../src/lab/safety/safetyChecker';
import { countsOf, type RunSafety, type SafetyReport } from '../../src/shared/safety/safetyReport';
import type { TraceFile, TraceView } from '../../src/shared/safety/traceView';
import { wilson } from '../../src/shared/basics/proportion';
import { RateLine } from '../../src/lab/trial/rateLine';
import { spreadOf } from '../../src/shared/results/spread';
import type { Comparison, ComparisonRequest } from '../../src/shared/results/runs/comparison';
import { seededRandom } from '../../src/node/random';
import type {
  Figure16Measurement,
  MeasureFigure16Request,
  ReproducedLine,
  ThesisWanComparison,
} from '../../src/shared/reference/reference';
import { expectedSpurious } from '../../src/lab/predict/expectedSpurious';
import { RunCatalog } from '../../src/lab/runs/catalog';
import { REFERENCES } from '../../src/tools/reproduce/referenceCalls';
import { agreementOfRun } from '../../src/lab/predict/runAgreement';
import type { Connect, ConnectionListener } from '../../src/renderer/state/cluster/connection';
import type { ScenarioChoice, ScenarioList } from '../../src/shared/scenario/scenarioInfo';
import type { TrialTrace } from '../../src/shared/results/trace';
import type { TraceRequest } from '../../src/shared/contract/calls';
import { trialWith } from '../lab/trial/trials';
import type { ManualElection } from '../../src/shared/cluster/manualElection';
import type { PreferenceStorage } from '../../src/service/preferences/settingsFile';
import { StoredPreferences } from '../../src/service/preferences/storedPreferences';
import { memoryStorage } from '../service/memoryStorage';
import { advise, adviseTradeOff } from '../../src/tools/advisor/advise';
import { clusterSizeIn } from '../../src/tools/advisor/configuration/clusterSize';
import type { SystemAdvice } from '../../src/shared/predict/systemAdvice';
import { nameResults } from '../../src/shared/results/naming';
import { fakeAdvice, fakeRecommendation, fakeTradeOff } from './fakeAdvice';
import { forecastOf, rateCaveatsIn } from '../../src/lab/predict/forecast';
import { experimentOf, NO_FAULTS } from '../../src/shared/pools/setup';
import { settingsPreferring } from '../../src/lab/predict/choice/preferLeaders';
import { rangeTradeOff } from '../../src/lab/predict/choice/rangeTradeOff';
import { clusterQuestion } from '../../src/shared/predict/adviceInputs';
import { stabilityOf } from '../../src/lab/predict/choice/stability';
import { summariseTrials } from '../../src/lab/predict/summariseTrials';
import { planCell } from '../../src/lab/sweep/plan';
import { FakeComparison } from './fakeComparison';
import { FakeCluster } from './fakeCluster';
import { FakeDiagnosis } from './fakeDiagnosis';
import { FakeExports } from './fakeExports';
import { FakeScenarios } from './fakeScenarios';
import { FakeSweeps, HERE } from './fakeSweeps';
import { threeServers } from './timeline/trace';
import { describeCluster } from '../../src/shared/predict/description';

export interface FakeOptions {
  readonly settings?: Partial<ClusterSettings>;
  readonly seed?: number;
  readonly startMs?: number;
  /** Those that are on its disk already. */
  readonly runs?: FakeLab['runs'];
  readonly splitVotes?: FakeLab['splitVotes'];
  readonly storage?: PreferenceStorage;
  /** In place of `fakeRecommendation`. */
  readonly recommend?: LabApi['recommend'];
  /** By default, nothing helps and nothing is a cause. */
  readonly whatHelps?: LabApi['whatHelps'];
  /** Replaces the made-up prediction. */
  readonly predict?: (request: PredictRequest) => Prediction;
}

/** Shared by all tests, most of which have the same settings. */
const forecasts = new Map();

interface Measuring {
  readonly runId: string;
  readonly experiment: Experiment;
  readonly startedMs: number;
  readonly trials: TrialRecord[];
  fresh: TrialRecord[];
  state: MeasurementProgress['state'];
  problem: string | null;
  crashed: {
    readonly id: number;
    readonly atMs: number;
    readonly term: number;
    readonly split: number;
  } | null;
  nextCrashMs: number;
  splitTerms: number;
}

/** The contract over a `FakeCluster`. Time passes only in `advance`. */
export class FakeLab implements LabApi {
  cluster: FakeCluster | null;
  readonly calls: { readonly name: string; readonly argument: unknown }[] = [];
  readonly runs: (RunData & { readonly trials: readonly TrialRecord[] })[] = [];
  readonly sweeps = new FakeSweeps((settings, elections) => {
    const { simulated } = fakePrediction({ settings, elections, seed: 1 }, true);
    return simulated?.summary ?? summaryOf([]);
  });
  /** Tests tell it what goes wrong. */
  readonly safety = new SafetyChecker();
  /** The safety checks that measurements report. */
  runSafety: RunSafety | undefined;
  readonly exports = new FakeExports();
  readonly exportFromWindow = this.exports.calls.exportFromWindow;
  readonly supplyExport = this.exports.calls.supplyExport;
  readonly followExport = this.exports.calls.followExport;
  readonly cancelExport = this.exports.calls.cancelExport;
  readonly scenarios = new FakeScenarios();
  readonly diagnosis = new FakeDiagnosis();
  readonly startDiagnosis = this.diagnosis.calls.startDiagnosis;
  readonly sendChunk = this.diagnosis.calls.sendChunk;
  readonly closeDiagnosis = this.diagnosis.calls.closeDiagnosis;
  readonly exportDiagnosis = () => this.exports.offer('diagnosis.html');
  readonly startWatch = this.diagnosis.calls.startWatch;
  readonly watchProgress = this.diagnosis.calls.watchProgress;
  readonly stopWatch = this.diagnosis.calls.stopWatch;
  /** What `predict` answers with; null rejects. */
  simulate = true;
  /** Advice comes only when this is false. */
  adviceWaits = false;
  #stopAdvice = (): void => undefined;
  readonly #trash = new Map<string, FakeLab['runs'][number]>();
  #listener: ConnectionListener | null = null;
  #sequence = 0;
  #measuring: Measuring | null = null;
  #logRange: LogRange | null = null;
  /** Each answers its command once it can. */
  #waiting: (() => boolean)[] = [];
  #startMs: number;
  readonly #seed: number;
  readonly #stored: StoredPreferences;
  readonly recommend: LabApi['recommend'];
  readonly whatHelps: LabApi['whatHelps'];
  readonly #predict: ((request: PredictRequest) => Prediction) | undefined;
  /** By run ID. */
  readonly splitVotes: Map<string, number[]>;
  readonly manual: ManualElection[] = [];

  constructor(options: FakeOptions = {}) {
    this.#startMs = options.startMs ?? 5000;
    this.#seed = options.seed ?? 1;
    this.#predict = options.predict;
    this.recommend = options.recommend ?? ((request) => Promise.resolve(fakeRecommendation(request)));
    this.whatHelps = options.whatHelps ?? (() => Promise.resolve({ improvements: [], splitCauses: [] }));
    this.#stored = new StoredPreferences(options.storage ?? memoryStorage(), (message) => {
      throw new Error(message);
    });
    this.splitVotes = options.splitVotes ?? new Map<string, number[]>();
    this.runs.push(...(options.runs ?? []));
    this.cluster = new FakeCluster({ ...DEFAULT_SETTINGS, ...options.settings }, this.#seed, this.#startMs);
  }

  /** To be handed to the window in place of a real connection. */
  readonly connect: Connect = (listener) => {
    this.#listener = listener;
    queueMicrotask(() => {
      listener.state({ kind: 'connected' });
    });
    return this;
  };

  get nowMs(): number {
    return this.cluster?.nowMs ?? this.#startMs;
  }

  /** Lets time pass and measures on the way, without telling the window. */
  advance(ms: number): void {
    const until = this.nowMs + ms;
    while (this.nowMs < until) {
      const next = Math.min(until, this.nowMs + 1);
      if (this.cluster === null) this.#startMs = next;
      else this.cluster.advanceTo(next);
      this.#measure();
    }
    this.#waiting = this.#waiting.filter((answer) => !answer());
    this.sweeps.advance(ms);
  }

  /** Sends the window a frame of how things stand. */
  async tell(): Promise<void> {
    await this.#listener?.frame(this.frame());
  }

  lose(attempt = 1): void {
    this.#listener?.state({ kind: 'lost', attempt });
  }

  regain(): void {
    this.#listener?.state({ kind: 'connected' });
  }

  /** Whether frames announce a cluster that this window did not ask for. */
  isStarting = false;

  frame(): LabFrame {
    const measure = this.comparison?.progress() ?? this.#progress();
    const facts = this.cluster?.facts.splice(0) ?? [];
    for (const { node, atMs, fact } of facts) {
      const happening = happeningOf(fact, node);
      if (happening !== null) this.safety.take({ ...happening, node: nodeLetter(node), atMs });
    }
    const frame: LabFrame = {
      sequence: ++this.#sequence,
      nowMs: this.nowMs,
      wallMs: 1_700_000_000_000 + this.nowMs,
      cluster: this.cluster?.snapshot() ?? null,
      logs: this.#logRange === null ? null : (this.cluster?.logs(this.#logRange) ?? null),
      events: this.cluster?.events.splice(0) ?? [],
      messages: this.cluster?.traces.splice(0) ?? [],
      facts,
      safety: this.cluster && countsOf(this.safety.report),
      traceEvery: 1,
      isStarting: this.isStarting,
      scenario: this.scenarios.progress,
      measure,
      sweep: this.sweeps.progress(),
      sweepQueue: this.sweeps.queue,
      manualElections: this.manual.length,
      coalesced: 0,
    };
    return structuredClone(frame);
  }

  hello(): Promise<Hello> {
    return Promise.resolve({
      version: '0.1.0',
      host: 'browser',
      platform: 'linux',
      machine: HERE.machine,
      pauseUnavailable: null,
      runsFolder: '/home/ada/raft-lab/runs',
    });
  }

  readonly preferences: LabApi['preferences'] = () => this.#stored.calls.preferences();
  readonly remember: LabApi['remember'] = (sections) => this.#stored.calls.remember(sections);
  readonly programs: LabApi['programs'] = () => Promise.resolve([]);
  readonly chooseProgram: LabApi['chooseProgram'] = () => Promise.reject(new Error('No program is here.'));
  readonly savePreset: LabApi['savePreset'] = (preset) => this.#stored.calls.savePreset(preset);
  readonly deletePreset: LabApi['deletePreset'] = (name) => this.#stored.calls.deletePreset(name);
  readonly manualElections: LabApi['manualElections'] = () => Promise.resolve([...this.manual]);

  listScenarios(): Promise<ScenarioList> {
    return Promise.resolve(this.scenarios.list);
  }

  async openScenario(choice: ScenarioChoice): Promise<void> {
    this.calls.push({ name: 'openScenario', argument: choice });
    await Promise.resolve();
    this.scenarios.open(choice);
  }

  replayScenario(completed: number): Promise<void> {
    this.calls.push({ name: 'replayScenario', argument: completed });
    this.scenarios.replay(completed);
    return Promise.resolve();
  }

  takeOverScenario(timersRun: boolean): Promise<void> {
    this.calls.push({ name: 'takeOverScenario', argument: timersRun });
    this.scenarios.change({ takenOver: true, modified: true });
    return Promise.resolve();
  }

  handBackScenario(): Promise<void> {
    this.scenarios.change({ takenOver: false });
    return Promise.resolve();
  }

  nextStep(): Promise<void> {
    this.scenarios.next();
    return Promise.resolve();
  }

  leaveScenario(): Promise<void> {
    this.scenarios.progress = null;
    return Promise.resolve();
  }

  startCluster(wanted: WantedCluster): Promise<void> {
    this.calls.push({ name: 'startCluster', argument: wanted });
    const { system, ...settings } = wanted;
    this.cluster = new FakeCluster(settings, this.#seed, this.nowMs, system);
    this.#measuring = null;
    this.scenarios.progress = null;
    return Promise.resolve();
  }

  stopCluster(): Promise<void> {
    this.#startMs = this.nowMs;
    this.cluster = null;
    return Promise.resolve();
  }

  setVisible(isVisible: boolean): Promise<void> {
    this.calls.push({ name: 'setVisible', argument: isVisible });
    return Promise.resolve();
  }

  watchLogs(range: LogRange | null): Promise<void> {
    this.calls.push({ name: 'watchLogs', argument: range });
    this.#logRange = range;
    return Promise.resolve();
  }

  command({ operation, through }: ClientCommand): Promise<CommandOutcome> {
    this.calls.push({ name: 'command', argument: { operation, through } });
    const sentMs = this.nowMs;
    const entry = this.cluster?.propose(operation, through) ?? null;
    const told = () => ({ detours: [], tookMs: this.nowMs - sentMs });
    if (entry === null) return Promise.resolve({ ...told(), status: 'refused', why: 'Nobody leads.' });
    const { node, index, term } = entry;
    return new Promise((resolve) => {
      this.#waiting.push(() => {
        const nodes = this.cluster?.logs({ fromIndex: index, count: 1 }).nodes ?? [];
        const holders = nodes.filter(({ entries }) => entries[0]?.term === term).map(({ id }) => id);
        const committed = (nodes[node - 1]?.commitIndex ?? 0) >= index && holders.includes(node);
        const value = operation.type === 'get' ? '5' : null;
        if (committed)
          resolve({
            ...told(),
            status: 'committed',
            index,
            term,
            answeredBy: node,
            onDisk: holders,
            value,
            missing: false,
          });
        else if (this.nowMs - sentMs > 2000)
          resolve({ ...told(), status: 'unknown', why: 'The leader did not answer.' });
        else return false;
        return true;
      });
    });
  }

  entryHolders(index: number): Promise<EntryHolders> {
    this.calls.push({ name: 'entryHolders', argument: index });
    const nodes = this.cluster?.logs({ fromIndex: index, count: 1 }).nodes ?? [];
    return Promise.resolve({
      index,
      holders: nodes.flatMap(({ id, entries: [entry], commitIndex }) =>
        entry === undefined
          ? []
          : [{ node: id, term: entry.term, sinceMs: this.nowMs - 10 * id, committed: commitIndex >= index }],
      ),
    });
  }

  retune(change: Retune): Promise<void> {
    this.calls.push({ name: 'retune', argument: change });
    this.cluster?.retune(change);
    return Promise.resolve();
  }

  act(action: Action): Promise<void> {
    this.calls.push({ name: 'act', argument: action });
    return Promise.resolve().then(() => {
      this.cluster?.act(action);
    });
  }

  playFailure(name: FailureName): Promise<void> {
    this.calls.push({ name: 'playFailure', argument: name });
    return Promise.resolve().then(() => {
      this.cluster?.playFailure(name);
    });
  }

  measure(argument: MeasurementRequest): Promise<{ readonly runId: string }> {
    this.calls.push({ name: 'measure', argument });
    this.comparison = null;
    const { timeLimitMs, target, flush, ...request } = argument;
    const withDisk = (experiment) => withFlush(experiment, flush === true);
    if (this.cluster === null) return Promise.reject(new Error('No cluster is running.'));
    const runId = `2026-11-21T08-00-0${this.runs.length}Z-leader-crash`;
    this.cluster.tell('measure', null, `measuring: ${request.trials} leader crashes`, 'measure');
    this.#measuring = {
      runId,
      experiment: withDisk(
        experimentSchema.parse({
          ...request,
          system: this.cluster.snapshot().system,
          ...asExperimentFields(this.cluster.settings, ownConditionsOf(this.cluster.snapshot())),
          // A trial takes about 300 ms here.
          ...(timeLimitMs !== undefined && {
            trials: timeLimitMs / 300,
            precision: { ...request.precision, minTrials: timeLimitMs / 300 },
          }),
          ...(target !== undefined && { trials: 3, precision: null }),
          concurrency: request.fast === true ? 'auto' : 1,
        }),
      ),
      startedMs: this.nowMs,
      trials: [],
      fresh: [],
      state: 'running',
      problem: null,
      crashed: null,
      nextCrashMs: this.nowMs + 100,
      splitTerms: 0,
    };
    return Promise.resolve({ runId });
  }

  /** The comparison that was last requested, until a plain measurement follows. */
  comparison: FakeComparison | null = null;

  readonly compareRanges: LabApi['compareRanges'] = (argument) => {
    this.calls.push({ name: 'compareRanges', argument });
    this.comparison = new FakeComparison(argument);
    return Promise.resolve();
  };

  readonly prefer: LabApi['prefer'] = ({ settings, nodes }) =>
    Promise.resolve(settingsPreferring(settings, nodes));

  readonly stability: LabApi['stability'] = ({ cluster, goals }) =>
    Promise.resolve(stabilityOf(describeCluster(cluster), goals));

  readonly tradeOff: LabApi['tradeOff'] = (request) => {
    this.calls.push({ name: 'tradeOff', argument: request });
    return rangeTradeOff(clusterQuestion(describeCluster(request.settings), request.goals));
  };

  readonly forecast: LabApi['forecast'] = (request) => {
    this.calls.push({ name: 'forecast', argument: request });
    const { settings, system, faults: own = NO_FAULTS } = request;
    const key = JSON.stringify(request);
    if (!forecasts.has(key))
      forecasts.set(key, forecastOf(experimentOf({ settings, system, own }), { elections: 500, seed: 1 }));
    return Promise.resolve(forecasts.get(key));
  };

  readonly simulateCell: LabApi['simulateCell'] = (sweep) =>
    Promise.try(() => summariseTrials(planCell(sweep, 0).experiment));

  /** Few tests have nine nodes, and the others are spared these simulations. */
  readonly rateCaveats: LabApi['rateCaveats'] = ({ settings, system, faults: own = NO_FAULTS }) =>
    Promise.resolve(settings.nodes === 9 ? rateCaveatsIn(experimentOf({ settings, system, own })) : {});

  stopMeasure(): Promise<void> {
    if (this.#measuring !== null) this.#finish(this.#measuring, 'stopped');
    return Promise.resolve();
  }

  runOutOfTime(): void {
    if (this.#measuring !== null) this.#finish(this.#measuring, 'done');
  }

  /** What is measured ends at once; without trials it leaves no run. */
  failMeasure(problem: string): void {
    if (this.#measuring !== null) Object.assign(this.#measuring, { state: 'failed', problem });
  }

  predict(request: PredictRequest): Promise<Prediction> {
    this.calls.push({ name: 'predict', argument: request });
    const prediction = this.#predict?.(request) ?? fakePrediction(request, this.simulate);
    const unknown = { rate: null, basis: ['Not known yet.'] };
    return Promise.resolve(
      this.cluster?.knowsHeartbeats !== false ? prediction : { ...prediction, spurious: unknown },
    );
  }

  readonly predictCurve: LabApi['predictCurve'] = (request) => {
    this.calls.push({ name: 'predictCurve', argument: request });
    const { settings, system } = request;
    const { electionTimeoutMinMs: ms, heartbeatMs } = settings;
    const line = [1.2, 1.4, 1.8, 2.4, 3.2, 4.2].map((times) => {
      const [minMs, maxMs] =
        system === undefined ? [ms, Math.round(times * ms)] : [times * ms, 2 * times * ms];
      const value = 0.4 / times ** 3;
      const splitVotes = { value, low: 0.9 * value, high: 1.1 * value };
      const p99Ms = maxMs / 2 + 2000 * value + 150;
      return {
        minMs,
        maxMs,
        heartbeatMs,
        crashes: 16_000,
        splitVotes,
        p50Ms: maxMs / 4 + 100,
        p99Ms,
        p99Interval: { low: p99Ms, high: p99Ms },
      };
    });
    return Promise.resolve(line);
  };

  advise(request: AdviceRequest): Promise<Advice | SystemAdvice> {
    this.calls.push({ name: 'advise', argument: request });
    return new Promise((resolve, reject) => {
      if (!this.adviceWaits) resolve(request.system === undefined ? fakeAdvice(request) : advise(request));
      this.#stopAdvice = () => {
        reject(new Error('The advice was cancelled.'));
      };
    });
  }

  adviseTradeOff(request: AdviceRequest) {
    return Promise.resolve(request.system === undefined ? fakeTradeOff(request) : adviseTradeOff(request));
  }

  configuredNodes({ system, present }) {
    return Promise.resolve(clusterSizeIn(system, present));
  }

  stopAdvising(): Promise<void> {
    this.#stopAdvice();
    return Promise.resolve();
  }

  readonly #catalog = new RunCatalog({
    heads: async () =>
      (await this.storedRuns()).map((run) => ({
        ...run,
        experiment: { ...run.experiment, cluster: { ...run.experiment.cluster } },
      })),
    infoOf: async (runId) => (await this.storedRuns()).find((run) => run.runId === runId) ?? null,
    async map(all, work) {
      const done = [];
      for (const one of all) done.push(await work(one));
      return done;
    },
  });
  listRuns: LabApi['listRuns'] = () => this.#catalog.list();
  findRuns: LabApi['findRuns'] = (search) => this.#catalog.find(search);
  describeRuns: LabApi['describeRuns'] = (runIds) => this.#catalog.describe(runIds);
  runsOfCluster: LabApi['runsOfCluster'] = (request) => this.#catalog.ofCluster(request);

  storedRuns(): Promise<readonly RunInfo[]> {
    const m = this.#measuring;
    const underWay: RunInfo[] =
      m?.state !== 'running'
        ? []
        : [
            {
              runId: m.runId,
              name: m.experiment.name,
              startedAt: '2026-11-21T12:00:00.000Z',
              experiment: m.experiment,
              summary: null,
              origin: HERE,
              tags: [],
              note: '',
              pinned: false,
              imported: null,
              damage: null,
            },
          ];
    return Promise.resolve([
      ...underWay,
      ...this.runs
        .toReversed()
        .map(({ runId, name, startedAt, experiment, summary, tags, note, pinned, imported, origin }) => ({
          runId,
          name,
          startedAt,
          experiment,
          summary,
          tags,
          note,
          pinned,
          imported,
          origin: origin ?? HERE,
          damage: null,
        })),
    ]);
  }

  async relabelRun({ runId, ...labels }: Relabel): Promise<RunInfo> {
    this.calls.push({ name: 'relabelRun', argument: { runId, ...labels } });
    const at = this.runs.findIndex((run) => run.runId === runId);
    this.runs[at] = { ...this.runs[at]!, ...(labels as Pick<RunInfo, 'tags'>) };
    const infos = await this.storedRuns();
    return infos.find((run) => run.runId === runId)!;
  }

  deleteRun(runId: string): Promise<{ undoToken: string }> {
    const [run] = this.runs.splice(
      this.runs.findIndex((one) => one.runId === runId),
      1,
    );
    this.#trash.set(runId, run!);
    return Promise.resolve({ undoToken: runId });
  }

  restoreRun(undoToken: string): Promise<void> {
    this.runs.push(this.#trash.get(undoToken)!);
    this.#trash.delete(undoToken);
    return Promise.resolve();
  }

  readTrash: LabApi['readTrash'] = () =>
    Promise.resolve({ runs: this.#trash.size, sweeps: 0, bytes: 2_900_000 * this.#trash.size, others: [] });

  listTrash: LabApi['listTrash'] = () =>
    Promise.resolve(
      [...this.#trash].map(([id, run]) => ({
        ...run,
        kind: 'run',
        id,
        undoToken: id,
        deletedAt: run.startedAt,
      })),
    );

  emptyTrash(): Promise<void> {
    this.#trash.clear();
    return Promise.resolve();
  }

  eraseResult({ id }): Promise<void> {
    this.runs.splice(
      this.runs.findIndex(({ runId }) => runId === id),
      1,
    );
    return Promise.resolve();
  }

  importRun(request: ImportRequest): Promise<RunInfo[]> {
    this.calls.push({ name: 'importRun', argument: request });
    return Promise.reject(new Error('Line 3, column trial: there is a trial 1 above.'));
  }

  safetyReport(): Promise<SafetyReport> {
    return Promise.resolve(structuredClone(this.safety.report));
  }

  async checkTrace(files: readonly TraceFile[]): Promise<TraceView> {
    const { viewTrace } = await import('../../src/tools/check/viewTrace');
    return viewTrace(files);
  }

  compareRuns(request: ComparisonRequest): Promise<Comparison> {
    this.calls.push({ name: 'compareRuns', argument: request });
    const infos = request.runIds.map((runId) => this.runs.find((run) => run.runId === runId)!);
    const runs = infos.map(({ runId, name, summary, spread, experiment, damage }, i) => {
      const at = (value: number | null) => ({ value, low: null, high: null });
      const { p50, p90, p95, p99 } = summary.downtimeMs;
      return {
        runId,
        runIds: request.pooled?.find(([first]) => first === runId) ?? [runId],
        name,
        label: comparedLabels(infos)[i]!,
        clean: summary.clean,
        kind: experiment.kind,
        experiment,
        damage,
        trials: summary.trials,
        capped: summary.capped,
        splitVoteRate: summary.splitVoteRate,
        firstTermSplitRate: summary.firstTermSplitRate,
        spurious: summary.spurious ?? null,
        downtimeMs: { p50: at(p50), p90: at(p90), p95: at(p95), p99: at(p99) },
        steps: spread.steps,
        winners: [],
        whoWins: null,
        bandHalfWidth: 0.1,
      };
    });
    const nothing = { value: null, low: null, high: null };
    return Promise.resolve({
      title: titleOfComparison(infos),
      shared: nameResults(infos).shared,
      baseline: request.baseline,
      ranges: null,
      differs: false,
      tests: 4,
      runs,
      settings: [{ name: 'election timeout', values: runs.map((_, i) => `150–${200 + 100 * i} ms`) }],
      differences: request.runIds
        .filter((runId) => runId !== request.baseline)
        .map((runId) => ({
          runId,
          medianMs: nothing,
          p99Ms: nothing,
          differsIn: [],
          splitVoteRate: nothing,
          spuriousRatio: nothing,
          ks: null,
          words: ['The medians cannot be told apart.'],
          ksWords: null,
        })),
    });
  }

  /** What `readSoFar` answers. */
  readSoFarShare: number | null = null;
  /** Loading waits for it. */
  loaded: Promise<void> = Promise.resolve();

  readSoFar(): Promise<number | null> {
    return Promise.resolve(this.readSoFarShare);
  }

  async loadRun(runId: string): Promise<RunData> {
    await this.loaded;
    const run = this.runs.find((candidate) => candidate.runId === runId);
    if (run === undefined) throw new Error(`There is no run ${runId}.`);
    return structuredClone(run);
  }

  traced: number[] = [];

  tracedTrials(): Promise<number[]> {
    return Promise.resolve(this.traced);
  }

  readonly splitVoteTrials: LabApi['splitVoteTrials'] = (of) => {
    return Promise.resolve(('runId' in of ? this.splitVotes.get(of.runId) : undefined) ?? []);
  };

  traceTrial(request: TraceRequest): Promise<TrialTrace> {
    this.calls.push({ name: 'traceTrial', argument: request });
    const trace = threeServers();
    return Promise.resolve({
      ...trace,
      runId: 'runId' in request ? request.runId : `cell-${request.cell}`,
      record: { ...trace.record, trial: request.trial },
    });
  }

  reproduceFigure16(request): Promise<ReproducedLine> {
    this.calls.push({ name: 'reproduceFigure16', argument: request });
    return REFERENCES.reproduceFigure16({ ...request, trials: 40 });
  }

  reproduceThesisWan(request): Promise<ThesisWanComparison> {
    this.calls.push({ name: 'reproduceThesisWan', argument: request });
    return REFERENCES.reproduceThesisWan({ ...request, trials: 40 });
  }

  /** Each asking finds it one line further. */
  #figure16: Figure16Measurement | null = null;

  async measureFigure16(request: MeasureFigure16Request): Promise<void> {
    this.calls.push({ name: 'measureFigure16', argument: request });
    this.#figure16 = { state: 'running', request, progress: null, lines: [], problem: null };
    return Promise.resolve();
  }

  async figure16Measurement(): Promise<Figure16Measurement | null> {
    const before = this.#figure16;
    if (before?.state !== 'running') return before;
    const { lines: wanted, trials, seed } = before.request;
    const line = wanted[before.lines.length];
    const published = line === undefined ? undefined : FIGURE_16_LINES[line];
    if (line === undefined || published === undefined) {
      this.#figure16 = { ...before, state: 'done' };
      return this.#figure16;
    }
    const { comparison, steps } = await REFERENCES.reproduceFigure16({ line, trials: 40, seed });
    const real: ReproducedLine = {
      steps,
      comparison: { ...comparison, engine: 'processes', clean: { trials: 39, differences: comparison } },
    };
    this.#figure16 = {
      ...before,
      lines: [...before.lines, real],
      progress: {
        line: published,
        finished: before.lines.length,
        lines: wanted.length,
        done: 7,
        total: trials,
        contaminated: 2,
        remainingMs: 61_000,
      },
    };
    return this.#figure16;
  }

  async stopMeasuringFigure16(): Promise<void> {
    this.calls.push({ name: 'stopMeasuringFigure16', argument: null });
    if (this.#figure16 !== null) this.#figure16 = { ...this.#figure16, state: 'stopped' };
    return Promise.resolve();
  }

  agreement(runId: string): Promise<RunAgreement | null> {
    this.calls.push({ name: 'agreement', argument: runId });
    const run = this.runs.find((candidate) => candidate.runId === runId);
    return run === undefined
      ? Promise.reject(new Error(`There is no run ${runId}.`))
      : agreementOfRun(run, ({ cluster, ...size }) => fakePrediction({ settings: cluster, ...size }, true));
  }

  exportComparison(request: ComparisonRequest): Promise<FileOffer> {
    this.calls.push({ name: 'exportComparison', argument: request });
    return this.exports.offer('comparison.html');
  }

  exportRun({ runId, kind }: ExportRequest): Promise<FileOffer> {
    this.calls.push({ name: 'exportRun', argument: { runId, kind } });
    const run = this.runs.find((candidate) => candidate.runId === runId);
    const isCsv = kind === 'trials' || kind === 'compact' || kind === 'terms';
    return this.exports.offer(`${kind}.${isCsv ? 'csv' : 'json'}`, isCsv ? (run?.summary.trials ?? 0) : null);
  }

  readonly loadPool: LabApi['loadPool'] = (parts) => {
    const ids = parts.map((of) => ('runId' in of ? of.runId : ''));
    const trials = this.runs.filter(({ runId }) => ids.includes(runId)).flatMap((run) => run.trials);
    const downtimes = trials.flatMap(({ downtimeMs }) => downtimeMs ?? []).sort((a, b) => a - b);
    return Promise.resolve({ summary: summaryOf(trials), spread: spreadOf(downtimes, trials.length) });
  };
  readonly exportPool: LabApi['exportPool'] = (argument) => {
    this.calls.push({ name: 'exportPool', argument });
    return this.exports.offer('pool.csv');
  };

  readonly startSweep: LabApi['startSweep'] = (sweep) => {
    this.calls.push({ name: 'startSweep', argument: sweep });
    return this.sweeps.startSweep(sweep);
  };
  readonly stopSweep: LabApi['stopSweep'] = () => this.sweeps.stopSweep();
  readonly resumeSweep: LabApi['resumeSweep'] = (sweepId) => this.sweeps.resumeSweep(sweepId);
  readonly queueSweepFirst: LabApi['queueSweepFirst'] = (sweepId) => this.sweeps.queueSweepFirst(sweepId);
  readonly unqueueSweep: LabApi['unqueueSweep'] = (sweepId) => this.sweeps.unqueueSweep(sweepId);
  readonly shareSweeps: LabApi['shareSweeps'] = (address) => this.sweeps.shareSweeps(address);
  readonly sweepQueueAddress: LabApi['sweepQueueAddress'] = () => this.sweeps.sweepQueueAddress();
  readonly listSweeps: LabApi['listSweeps'] = () => this.sweeps.listSweeps();
  readonly loadSweep: LabApi['loadSweep'] = (sweepId) => this.sweeps.loadSweep(sweepId);
  readonly countSweep: LabApi['countSweep'] = (sweepId) => this.sweeps.loadSweep(sweepId);
  readonly loadSweepCell: LabApi['loadSweepCell'] = (request) => this.sweeps.loadSweepCell(request);
  readonly relabelSweep: LabApi['relabelSweep'] = (change) => this.sweeps.relabelSweep(change);
  readonly deleteSweep: LabApi['deleteSweep'] = (sweepId) => this.sweeps.deleteSweep(sweepId);
  readonly restoreSweep: LabApi['restoreSweep'] = (undoToken) => this.sweeps.restoreSweep(undoToken);
  readonly exportSweep: LabApi['exportSweep'] = (request) => {
    this.calls.push({ name: 'exportSweep', argument: request });
    return this.exports.offer(request.kind === 'sweep' ? 'sweep.yaml' : `${request.kind}.csv`, 4);
  };
  readonly exportSweepCell: LabApi['exportSweepCell'] = (request) => {
    this.calls.push({ name: 'exportSweepCell', argument: request });
    return this.exports.offer(`cell-${request.cell}.csv`, 4);
  };

  #progress(): MeasurementProgress | null {
    const m = this.#measuring;
    if (m === null) return null;
    const elapsedMs = this.nowMs - m.startedMs;
    const done = m.trials.length;
    return {
      runId: m.runId,
      state: m.state,
      experiment: m.experiment,
      done,
      total: m.experiment.trials,
      elapsedMs,
      remainingMs:
        m.state === 'running' && done > 2 ? (elapsedMs / done) * (m.experiment.trials - done) : null,
      summary: { ...summaryOf(m.trials), ...(this.runSafety && { safety: this.runSafety }) },
      newTrials: m.fresh.splice(0),
      problem: m.problem,
    };
  }

  #finish(m: Measuring, state: 'done' | 'stopped'): void {
    m.state = state;
    this.cluster?.act({ type: 'restartAll' });
    this.cluster?.tell('measure', null, `measured: ${m.trials.length} leader crashes`, null);
    this.runs.push({
      runId: m.runId,
      name: m.experiment.name,
      startedAt: '2026-11-21T08:00:00.000Z',
      experiment: m.experiment,
      summary: { ...summaryOf(m.trials), ...(this.runSafety && { safety: this.runSafety }) },
      tags: [],
      note: '',
      pinned: false,
      imported: null,
      damage: null,
      ...chartsOf(m.trials),
      trials: [...m.trials],
    });
  }

  /** The leader-crash experiment on the fake cluster: crash, wait until stable, restart, wait, again. */
  #measure(): void {
    const { cluster } = this;
    const m = this.#measuring;
    if (m?.state !== 'running' || cluster === null) return;
    const leader = cluster.leader;
    if (m.crashed === null) {
      if (this.nowMs < m.nextCrashMs || leader === undefined || !cluster.stable) return;
      m.crashed = { id: leader.id, atMs: this.nowMs, term: cluster.term, split: 0 };
      cluster.crash(leader.id);
      return;
    }
    if (!cluster.stable || leader === undefined) return;
    const { id, atMs, term } = m.crashed;
    const terms = cluster.term - term;
    const trial = trialWith({
      runId: m.runId,
      trial: m.trials.length + 1,
      seed: m.experiment.seed,
      nodes: cluster.settings.nodes,
      alive: cluster.snapshot().nodes.filter((node) => node.process === 'running').length,
      electionTimeoutMinMs: cluster.settings.electionTimeoutMinMs,
      electionTimeoutMaxMs: cluster.settings.electionTimeoutMaxMs,
      heartbeatMs: cluster.settings.heartbeatMs,
      latency: formatDistribution(cluster.settings.latency),
      loss: cluster.settings.loss,
      preVote: cluster.settings.preVote,
      checkQuorum: cluster.settings.checkQuorum,
      crashMode: m.experiment.crash,
      scheduledCrashMs: atMs - m.startedMs,
      crashMs: atMs - m.startedMs,
      detectedMs: null,
      electedMs: null,
      recoveredMs: this.nowMs - m.startedMs,
      downtimeMs: this.nowMs - atMs,
      oldLeader: id,
      newLeader: leader.id,
      oldTerm: term,
      newTerm: cluster.term,
      termsUsed: terms,
      splitTerms: terms - 1,
      firstTermSplit: terms > 1,
      clean: m.trials.length % 37 !== 36,
    });
    m.trials.push(trial);
    m.fresh.push(trial);
    cluster.restart(id);
    m.crashed = null;
    const random = seededRandom(m.experiment.seed, m.trials.length);
    m.nextCrashMs = this.nowMs + 60 + random() * cluster.settings.heartbeatMs;
    if (m.trials.length >= m.experiment.trials) this.#finish(m, 'done');
  }
}

function chartsOf(trials: readonly TrialRecord[]): Pick<RunData, 'spread' | 'rates'> {
  const rates = new RateLine();
  for (const trial of trials) rates.add(trial.splitTerms > 0);
  const sorted = trials.flatMap((trial) => trial.downtimeMs ?? []).sort((a, b) => a - b);
  return { spread: spreadOf(sorted, trials.length), rates: rates.points };
}

const UNBOUNDED = { p50: { low: null, high: null }, p99: { low: null, high: null } };

export function summaryOf(trials: readonly TrialRecord[]): RunSummary {
  const clean = trials.filter((trial) => trial.clean);
  return {
    ...statisticsOf(trials),
    clean: clean.length,
    cleanOnly: statisticsOf(clean),
    downtimeIntervals: UNBOUNDED,
    runFolder: null,
  };
}

function statisticsOf(trials: readonly TrialRecord[]): TrialStatistics {
  const sorted = trials.flatMap((trial) => trial.downtimeMs ?? []).sort((a, b) => a - b);
  const split = trials.filter((trial) => trial.splitTerms > 0).length;
  const terms = trials.flatMap((trial) => trial.termsUsed ?? []);
  return {
    trials: trials.length,
    splitVoteRate: wilson(split, trials.length),
    firstTermSplitRate: wilson(split, trials.length),
    downtimeMs: quantilesOf(sorted),
    termsUsed: { mean: mean(terms), max: terms.length === 0 ? null : Math.max(...terms) },
    failedTerms: { split, preempted: 0, refused: 0, noQuorum: 0, lost: 0 },
    capped: 0,
  };
}

function quantilesOf(sorted: readonly number[]): TrialStatistics['downtimeMs'] {
  const at = (q: number) => sorted[Math.min(sorted.length - 1, Math.floor(q * sorted.length))] ?? null;
  return {
    min: sorted[0] ?? null,
    p50: at(0.5),
    p90: at(0.9),
    p95: at(0.95),
    p99: sorted.length < 100 ? null : at(0.99),
    max: sorted.at(-1) ?? null,
    mean: mean(sorted),
  };
}

function mean(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** Theory for the split rate; downtimes drawn from the first timeout among the living. */
export function fakePrediction(request: PredictRequest, simulate: boolean): Prediction {
  const { settings: s, elections, seed } = request;
  const alive = s.nodes - 1;
  const width = s.electionTimeoutMaxMs - s.electionTimeoutMinMs;
  const delay = medianOf(s.latency) || 0.05;
  const split = splitProbability({ servers: s.nodes, alive, latencyMs: delay, widthMs: width }) ?? 1;
  const random = seededRandom(seed, 7);
  const draw = (): number => {
    let first = 1;
    for (let node = 0; node < alive; node++) first = Math.min(first, random());
    const again = random() < split ? s.electionTimeoutMinMs + width * 0.4 : 0;
    return s.electionTimeoutMinMs + first * width + 3 * delay - random() * s.heartbeatMs + again;
  };
  const downtimesMs = [...new Float64Array(elections).map(draw).sort()];
  return {
    theory: {
      splitProbability: split,
      meanDowntimeMs:
        split > 0.3 ? null : s.electionTimeoutMinMs + width / s.nodes + 3 * delay - s.heartbeatMs / 2,
      floorMs: s.electionTimeoutMinMs - s.heartbeatMs + 3 * delay,
    },
    assumptions: ['equal logs', 'fixed latency', 'no loss', 'no disk time'],
    spurious: expectedSpurious(describeCluster(s), null),
    simulated:
      simulate && elections > 0
        ? {
            summary: {
              ...statisticsOf([]),
              trials: elections,
              splitVoteRate: wilson(Math.round(split * elections), elections),
              downtimeMs: quantilesOf(downtimesMs),
              clean: elections,
              cleanOnly: statisticsOf([]),
              downtimeIntervals: UNBOUNDED,
              runFolder: null,
            },
            downtimesMs,
          }
        : null,
  };
}
