import { availableParallelism } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Hosting } from '../../shared/cluster/control/hosted';
import type { Reporting } from '../../shared/cluster/control/toNode';
import type { LabEvent } from '../../shared/cluster/labEvent';
import { mostPerSecond } from '../../shared/cluster/load';
import { durabilityOf } from '../../shared/experiment/chargedWrites';
import type { Experiment } from '../../shared/experiment/experiment';
import { settingsOf } from '../../shared/experiment/liveSettings';
import { stretchOf } from '../../shared/experiment/stretching';
import { Cluster } from '../cluster/cluster';
import { memoryFolderWarning } from '../cluster/dataFolder';
import { NodeHosts } from '../spawn/nodeHosts';
import type { Spawner } from '../spawn/spawner';
import { AlarmClock, setPlainAlarm, type SetAlarm } from './alarmClock';
import { ConcurrencyGovernor, startingClusters, type Governor } from './concurrency';
import { DelayGovernor } from './delayGovernor';
import { hostingFor } from './hosting';
import type { Rest } from './stabiliser';

/** Node report settings for trials: frequent, as a trial ends on a report, and without the UI's timer deadlines. */
const TRIAL_REPORTING: Reporting = { intervalMs: 4, deadlines: false };
/** Report settings for nodes in shared host processes: infrequent, as reports are much of a trial's cost. */
const HOSTED_REPORTING: Reporting = { intervalMs: 1000, deadlines: false };
/** Number of trials after which a hosted cluster is replaced, to bound the memory used for tracking it. */
const HOSTED_TRIALS = 50;

/** The least time between the starts of two hosted clusters, per node, ms. */
const START_GAP_MS = 5;
/** The same between two returns from a rest. Each must end its trial before many more are back, ms. */
const RETURN_GAP_MS = 25;

/** Every hosted cluster reports a suspension, and each with another length. */
const SUSPENDED = 'The lab was suspended. The trials that this interrupts are retried.';

export type RunEvent = Pick<LabEvent, 'kind' | 'text'>;

export interface PlacementOptions {
  readonly spawner: Spawner;
  readonly signal: AbortSignal;
  /** Parent folder of the clusters' log folders. */
  readonly dataFolder: string;
  /** All experiments whose trials may be run. They must have the same `fast` and `concurrency` settings. */
  readonly experiments: readonly Experiment[];
  /** Upper bound on the number of parallel clusters, given the amount of work available. */
  readonly maxClusters: number;
  readonly onEvent?: (event: RunEvent) => void;
  /** Called with each newly started cluster whose nodes run in shared host processes. */
  readonly onCluster?: (cluster: Cluster) => void;
}

/** Strategy for running a run's nodes, in dedicated or shared processes, and for choosing the number of clusters. */
export interface Placement {
  readonly governor: Governor;
  readonly trialsPerWorker: number;
  readonly setAlarm: SetAlarm;
  start(experiment: Experiment, seed: number, dataFolder: string): Promise<Cluster>;
  readonly rest: Rest;
  /** Releases any shared host processes. Call it after all clusters have stopped. */
  close(): Promise<void>;
}

export function placementOf(options: PlacementOptions): Placement {
  return options.experiments.some(({ fast }) => fast === true) ? inHosts(options) : inOwnProcesses(options);
}

function inOwnProcesses(options: PlacementOptions): Placement {
  const { spawner, experiments, maxClusters, onEvent } = options;
  const concurrency = experiments[0]?.concurrency ?? 'auto';
  const heaviest = {
    nodes: Math.max(...experiments.map(({ cluster }) => cluster.nodes)),
    clientLoadPerSecond: Math.max(...experiments.map(({ cluster }) => mostPerSecond(cluster))),
  };
  return {
    governor:
      concurrency === 'auto'
        ? new ConcurrencyGovernor(Math.min(maxClusters, startingClusters(availableParallelism(), heaviest)))
        : { clusters: concurrency, observe: () => null },
    trialsPerWorker: Infinity,
    setAlarm: new AlarmClock().set,
    start: starter(options, { spawner, reporting: TRIAL_REPORTING }, (event) => {
      // Skip suspension events: each trial that a suspension interrupts already reports it.
      if (event.suspendedMs === undefined) onEvent?.(event);
    }),
    rest: () => Promise.resolve(false),
    close: () => Promise.resolve(),
  };
}

function inHosts(options: PlacementOptions): Placement {
  const warn = onceEach(options);
  const hosts = new NodeHosts(options.spawner, hostingFor(options.experiments), options.signal, (text) => {
    options.onEvent?.({ kind: 'warning', text });
  });
  const governor = new DelayGovernor(options.experiments, hosts.hosting.absorbedMs, hosts.takeBusyShare);
  return {
    governor,
    trialsPerWorker: HOSTED_TRIALS,
    setAlarm: setPlainAlarm,
    // Forward only warnings: retries and skipped faults would flood the terminal, and the summary counts them.
    start: staggered(
      starter(options, { spawner: hosts, reporting: HOSTED_REPORTING }, ({ kind, text, suspendedMs }) => {
        if (kind === 'warning') warn(suspendedMs === undefined ? text : SUSPENDED);
      }),
      options.signal,
    ),
    rest: restInTurns(governor, options),
    close: () => hosts.close(),
  };
}

/**
 * Lets clusters that did not stabilise return one by one. Saturated hosts put all their clusters into election storms,
 * which keep them saturated and end no trial from which the governor could learn.
 */
function restInTurns(governor: DelayGovernor, { experiments, signal }: PlacementOptions): Rest {
  const gapMs = RETURN_GAP_MS * Math.max(...experiments.map(({ cluster }) => cluster.nodes));
  let turn = Promise.resolve();
  return async () => {
    governor.observeStuck();
    await (turn = turn.then(() => (signal.aborted ? undefined : sleep(gapMs))));
    // Until a trial has ended, the settings are the likelier cause.
    return governor.hasSeenTrials;
  };
}

/** Staggers cluster starts. Clusters started together run their trials in lockstep and delay each other's timers. */
function staggered(start: Placement['start'], signal: AbortSignal): Placement['start'] {
  let turn: Promise<unknown> | null = null;
  return (experiment, ...rest) => {
    const previous = turn;
    const started = Promise.resolve(previous).then(() => {
      signal.throwIfAborted();
      return start(experiment, ...rest);
    });
    // Await starts of unknown duration: the first cluster spawns the host processes, and fsync blocks them.
    const isAwaited = previous === null || durabilityOf(experiment) === 'fsync';
    turn = isAwaited
      ? started.catch(() => undefined)
      : previous.then(() => sleep(START_GAP_MS * experiment.cluster.nodes));
    return started;
  };
}

function starter(
  options: PlacementOptions,
  nodes: { readonly spawner: Spawner; readonly reporting: Reporting },
  onProblem: (event: LabEvent) => void,
): Placement['start'] {
  const warn = onceEach(options);
  const hostings = new Map<number, Hosting>();
  // A sweep retunes a cluster to any cell with the same stretch, so its tolerances must suit them all.
  const hostingAt = (stretch: number): Hosting => {
    const hosting =
      hostings.get(stretch) ??
      hostingFor(options.experiments.filter((one) => stretchOf(one).factor === stretch));
    hostings.set(stretch, hosting);
    return hosting;
  };
  return async (experiment, seed, dataFolder) => {
    const settings = settingsOf(experiment);
    const stretch = stretchOf(experiment).factor;
    const hosting = nodes.spawner.hosting && hostingAt(stretch);
    const cluster = await Cluster.start({
      ...nodes,
      settings,
      seed,
      dataFolder,
      stretch,
      ...(hosting && { hosting }),
    });
    cluster.events.onEvent((event) => {
      if (event.kind === 'measure' || event.kind === 'warning') onProblem(event);
    });
    if (cluster.hosting !== undefined) options.onCluster?.(cluster);
    const inMemory = await memoryFolderWarning(options.dataFolder, settings.durability);
    if (inMemory !== null) warn(inMemory);
    return cluster;
  };
}

/** Returns a function that emits each distinct warning only once, since many clusters raise the same warning. */
function onceEach({ onEvent }: PlacementOptions): (warning: string) => void {
  const told = new Set<string>();
  return (text) => {
    if (!told.has(text)) onEvent?.({ kind: 'warning', text });
    told.add(text);
  };
}
