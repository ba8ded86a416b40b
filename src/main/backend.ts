import { inSlices } from '../lab/basics/inSlices';
import type { Cluster } from '../lab/cluster/cluster';
import { sendCommand } from '../lab/cluster/sendCommand';
import { pauseUnavailable } from '../lab/cluster/pauseGuard';
import { runOnLiveCluster } from '../lab/processes/runOnLiveCluster';
import { fillRun } from '../lab/processes/runOnNewClusters';
import { compareRuns } from '../lab/compare/compareRuns';
import { performForUser } from '../lab/faults/actions';
import { performFailureStep } from '../lab/faults/failureActions';
import type { Answers, Calculation, Inputs } from '../lab/predict/calculations';
import { calculate } from '../lab/predict/predict';
import { PendingPredictions } from '../lab/predict/pendingPredictions';
import { agreementOnDisk } from '../lab/predict/runAgreement';
import { NO_FAULTS, predictedExperimentOf } from '../shared/pools/setup';
import { runReportPage } from '../lab/report/runPage';
import { exportComparison } from '../lab/report/comparisonReport';
import { readRunReport } from '../lab/report/runReport';
import { readSweepReport, sweepReportPage } from '../lab/report/sweepReport';
import { exportRun, exportTogether, type MakeReport } from '../lab/runs/exportRun';
import { fewAtOnce } from '../lab/runs/fewAtOnce';
import { importRun } from '../lab/runs/importRun';
import { loadRun, relabelRun, runInfo } from '../lab/runs/library';
import { openRun } from '../lab/runs/openRun';
import { poolTrials } from '../lab/runs/pool';
import { RunRecorder } from '../lab/runs/recorder';
import { originOf, recordedHere } from '../lab/runs/runFiles';
import { TraceRecorder } from '../lab/runs/traces';
import { SIMULATOR_POOL } from '../lab/simulation/simulatorPool';
import type { Spawner } from '../lab/spawn/spawner';
import { exportSweepCell, openCell } from '../lab/sweep/exportCell';
import {
  countSweep,
  exportSweep,
  listSweeps,
  loadSweep,
  loadSweepCell,
  relabelSweep,
  type MakeSweepReport,
} from '../lab/sweep/library';
import { membersFor, systemSpawner } from '../lab/systems/systemSpawner';
import { sweepsFolderFor } from '../lab/sweep/sweepFiles';
import { planCell } from '../lab/sweep/plan';
import { SweepLog } from '../lab/sweep/sweepLog';
import { splitVoteTrials, tracedTrials, traceTrial } from '../lab/replay/trialTrace';
import type { MeasuredSystem } from '../shared/cluster/wantedCluster';
import { clusterQuestion } from '../shared/predict/adviceInputs';
import { describeCluster } from '../shared/predict/description';
import type { Experiment } from '../shared/experiment/experiment';
import type { Sweep } from '../shared/sweep/sweep';
import { requireSystemHas } from '../shared/systems/measured';
import type { TrialsOf } from '../shared/contract/calls';
import type { Hello } from '../shared/contract/contract';
import { FileOffers } from '../service/windows/fileOffers';
import type { LabBackend } from '../service/labService';
import { startScratchCluster } from '../service/cluster/scratchCluster';
import { systemSleepBlocker, type BlockSleep } from '../service/jobs/sleepBlocker';
import { SweepMachines } from '../service/jobs/sweepMachines';
import { requireProgram } from '../service/preferences/chosenPrograms';
import { programsFile, type ProgramStorage } from '../service/preferences/programsFile';
import { settingsFile } from '../service/preferences/settingsFile';
import { VERSION } from '../service/version';
import { alertOn, attendantOn, openComparison } from './openComparison';
import { storedResults } from './storedResults';
import { openQueue, usedPartOf } from './toolList';
import { withWarmHosts } from '../lab/spawn/warmHosts';

const caveats = (...inputs: Inputs['runCaveatsIn']): Promise<Answers['runCaveatsIn']> =>
  calculate('runCaveatsIn', inputs);

const makeReport: MakeReport = async (folder, runId) =>
  runReportPage(
    await readRunReport(folder, runId, (...inputs) => calculate('computePredictionInTurns', inputs), caveats),
  );

/** Renders the report of a sweep cell without a simulated comparison: cells do not record the machine's delays. */
const makeCellReport: MakeReport = async (folder, runId) =>
  runReportPage(
    await readRunReport(
      folder,
      runId,
      (question, running) => calculate('computePrediction', [{ ...question, elections: 0 }, running]),
      caveats,
    ),
  );

const makeSweepReport: MakeSweepReport = async (folder, { sweepId, arrangement }) =>
  sweepReportPage(await readSweepReport(folder, sweepId), arrangement);

export interface LabOptions {
  readonly host: Hello['host'];
  readonly spawner: Spawner;
  readonly runsFolder: string;
  /** The runs folder whose settings and own scenarios are used. Defaults to `runsFolder`. */
  readonly settingsFolder?: string;
  /** Prevents system sleep. Defaults to running the operating system's command for that. */
  readonly blockSleep?: BlockSleep;
  /** Storage for the paths of other systems' programs. Defaults to the user's own file. */
  readonly programs?: ProgramStorage;
}

export function labBackend({
  host,
  spawner: forking,
  runsFolder,
  settingsFolder = runsFolder,
  blockSleep = systemSleepBlocker(),
  programs = programsFile(),
}: LabOptions): LabBackend<Cluster> {
  const spawner = withWarmHosts(forking);
  const files = new FileOffers();
  /** Fraction loaded so far (0 to 1) of each run that is being read, by run ID. */
  const reading = new Map<string, number>();
  const sweepsFolder = sweepsFolderFor(runsFolder);
  const { deleteSweep, ...stored } = storedResults(runsFolder, sweepsFolder, files);
  const machines = new SweepMachines(openQueue);
  const predictions = new PendingPredictions();
  const predicted = <Name extends Calculation>(
    name: Name,
    ...inputs: Inputs[Name]
  ): Promise<Awaited<Answers[Name]>> => predictions.run((flag) => calculate(name, inputs, flag));
  const binaryOf = async (system: MeasuredSystem): Promise<string> =>
    (await requireProgram(system, (await programs.read())[system])).path;
  const membersOf = async (sweep: Sweep) =>
    membersFor(sweep, spawner, sweep.base.system && (await binaryOf(sweep.base.system)));
  /** Binary of the latest cluster of another system, kept because the user may choose another while it runs. */
  let liveBinary: string | undefined;
  const openSweep = (log: SweepLog) =>
    machines.open(log, async (signal) => {
      if (log.sweep.base.engine === 'processes') await predictions.untilQuiet(signal);
      return membersOf(log.sweep);
    });
  const openParts = (parts: readonly TrialsOf[]) =>
    inSlices(parts, (of) => ('runId' in of ? openRun(runsFolder, of.runId) : openCell(sweepsFolder, of)));
  const createRun = async (experiment: Experiment) => {
    const members = await membersFor(experiment, spawner, liveBinary);
    const by = { version: VERSION, system: members.systemVersion };
    const recorder = await RunRecorder.create(runsFolder, experiment, by);
    return { recorder, traces: await tracesBeside(recorder), spawner: members.spawner };
  };
  return {
    files,
    blockSleep,
    programs,
    preferences: settingsFile(settingsFolder, usedPartOf),
    hello: {
      version: VERSION,
      host,
      platform: process.platform,
      machine: originOf(recordedHere(VERSION)).machine,
      pauseUnavailable: pauseUnavailable(),
      runsFolder,
    },
    async prepareCluster({ system, ...settings }, roster) {
      if (system === undefined)
        return async () => {
          const started = await startScratchCluster(spawner, settings, { roster });
          started.cluster.guard.start();
          started.cluster.guard.expect(settings);
          return started;
        };
      const binary = await binaryOf(system);
      const members = await systemSpawner(system, binary, { slowDisks: true });
      const taken = requireSystemHas(system, settings);
      return () => {
        liveBinary = binary;
        return startScratchCluster(members, taken);
      };
    },
    act(cluster, action) {
      cluster.guard.resume();
      return performForUser(cluster, action);
    },
    performFailureStep(cluster, ...step) {
      cluster.guard.resume();
      return performFailureStep(cluster, ...step);
    },
    command(cluster, command) {
      cluster.guard.resume();
      return sendCommand(cluster, command);
    },
    async openRun(experiment) {
      const { recorder, traces } = await createRun(experiment);
      return {
        runId: recorder.runId,
        measure: async ({ cluster, signal, onProgress, onCluster, until }) => {
          recorder.held.attend(attendantOn(cluster, signal));
          await predictions.untilQuiet(signal);
          const run = { signal, onProgress, traces, until };
          if (experiment.fast !== true) return runOnLiveCluster(cluster, experiment, { ...run, recorder });
          return cluster.frozenDuring(() =>
            fillRun(recorder, { ...run, experiment, spawner, onEvent: alertOn(cluster), onCluster }),
          );
        },
      };
    },
    openComparison: (ranges, rule) =>
      openComparison(ranges, rule, {
        createRun,
        foldersOf: async (parts) => (await openParts(parts)).map(({ folder }) => folder),
        predictions,
      }),
    predict: (question, running) => predicted('computePrediction', question, running),
    cancelPredictions: predictions.cancel,
    sweeps: {
      create: async (sweep) => {
        const { systemVersion } = await membersOf(sweep);
        return openSweep(await SweepLog.create(sweepsFolder, sweep, VERSION, systemVersion));
      },
      open: async (sweepId) => openSweep(await SweepLog.resume(sweepsFolder, sweepId, VERSION)),
      load: (sweepId) => loadSweep(sweepsFolder, sweepId),
      delete: deleteSweep,
    },
    close: async () => {
      await Promise.all([spawner.close(), SIMULATOR_POOL.close()]);
    },
    features: {
      ...stored,
      loadRun: async (runId) => {
        try {
          return await loadRun(runsFolder, runId, (share) => reading.set(runId, share));
        } finally {
          reading.delete(runId);
        }
      },
      loadPool: async (parts) => poolTrials(await openParts(parts)),
      readSoFar: (runId) => Promise.resolve(reading.get(runId) ?? null),
      relabelRun: (change) => relabelRun(runsFolder, change),
      importRun: async (request) =>
        fewAtOnce(await importRun(runsFolder, request, { version: VERSION }), (runId) =>
          runInfo(runsFolder, runId),
        ),
      compareRuns: (request) => compareRuns(runsFolder, request),
      traceTrial: (request) => traceTrial({ runs: runsFolder, sweeps: sweepsFolder }, request),
      tracedTrials: (of) => tracedTrials({ runs: runsFolder, sweeps: sweepsFolder }, of),
      splitVoteTrials: (of) => splitVoteTrials({ runs: runsFolder, sweeps: sweepsFolder }, of),
      recommend: ({ settings, goals }) =>
        predicted('recommendRange', clusterQuestion(describeCluster(settings), goals)),
      whatHelps: ({ settings, goals }) =>
        predicted('whatHelps', clusterQuestion(describeCluster(settings), goals)),
      tradeOff: ({ settings, goals }) =>
        predicted('rangeTradeOff', clusterQuestion(describeCluster(settings), goals)),
      prefer: ({ settings, nodes }) => predicted('settingsPreferring', settings, nodes),
      simulateCell: (sweep) => predicted('summariseTrials', planCell(sweep, 0).experiment),
      stability: ({ cluster, goals }) => calculate('stabilityOf', [describeCluster(cluster), goals]),
      forecast: ({ settings, system, faults, goals }) =>
        predicted('forecastFor', describeCluster({ ...settings, ...faults, system }), goals),
      rateCaveats: ({ settings, system, faults: own = NO_FAULTS }) =>
        predicted('runCaveatsIn', predictedExperimentOf({ settings, system, own })),
      predictCurve: (request) => predicted('predictCurve', request),
      agreement: (runId) =>
        predictions.run((flag) =>
          agreementOnDisk(runsFolder, runId, (...inputs) =>
            calculate('computePredictionInTurns', inputs, flag),
          ),
        ),
      exportRun: async (request) =>
        files.offer(await exportRun(runsFolder, request, makeReport), [request.runId]),
      exportPool: async ({ parts, kind }) => {
        const sources = parts.map((of) => ('runId' in of ? of.runId : of.sweepId));
        return files.offer(await exportTogether(await openParts(parts), kind), sources);
      },
      exportComparison: async (request) => {
        const sources = [...request.runIds, ...(request.pooled?.flat() ?? [])];
        return files.offer(await exportComparison(runsFolder, request, VERSION), sources);
      },
      relabelSweep: (change) => relabelSweep(sweepsFolder, change),
      shareSweeps: (choice) => machines.choose(choice),
      sweepQueueAddress: () => Promise.resolve(machines.queue),
      listSweeps: () => listSweeps(sweepsFolder),
      countSweep: (sweepId) => countSweep(sweepsFolder, sweepId),
      loadSweepCell: (request) => loadSweepCell(sweepsFolder, request),
      exportSweepCell: async (request) =>
        files.offer(await exportSweepCell(sweepsFolder, request, makeCellReport), [request.sweepId]),
      exportSweep: async (request) =>
        files.offer(await exportSweep(sweepsFolder, request, makeSweepReport), [request.sweepId]),
    },
  };
}

/** Opens a run's trace recorder. On failure, discards the run, which would otherwise look unfinished forever. */
async function tracesBeside(recorder: RunRecorder): Promise<TraceRecorder> {
  try {
    return await TraceRecorder.open(recorder.folder, recorder.held);
  } catch (error) {
    await recorder.discard();
    throw error;
  }
}
