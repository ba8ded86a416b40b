import { availableParallelism } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Reporting } from '../../shared/cluster/control/toNode';
import type { LabEvent } from '../../shared/cluster/labEvent';
import { mostPerSecond } from '../../shared/cluster/load';
import type { ClusterSettings } from '../../shared/cluster/settings';
import type { Experiment } from '../../shared/experiment/experiment';
import { Cluster } from '../cluster/cluster';
import { memoryFolderWarning } from '../cluster/dataFolder';
import { NodeHosts } from '../spawn/nodeHosts';
import type { Spawner } from '../spawn/spawner';
import { AlarmClock, setPlainAlarm, type SetAlarm } from './alarmClock';
import { ConcurrencyGovernor, startingClusters, type Governor } from './concurrency';
import { DelayGovernor } from './delayGovernor';
import { hostingFor } from './hosting';

/** Nodes report quickly, as a trial ends with a report. No window shows their timers. */
const TRIAL_REPORTING: Reporting = { intervalMs: 4, deadlines: false };
/** Reports are much of a trial's cost, so hosted nodes report this rarely unless a trial waits for them. */
const HOSTED_REPORTING: Reporting = { intervalMs: 1000, deadlines: false };
/** A hosted cluster is replaced after this many trials, so that the lab's memory of it does not grow. */
const HOSTED_TRIALS = 50;

/** The least time between the starts of two hosted clusters, per node, ms. */
const START_GAP_MS = 5;

/** Something that the user should know while trials run. */
export type RunEvent = Pick<LabEvent, 'kind' | 'text'>;

export interface PlacementOptions {
  readonly spawner: Spawner;
  /** Aborting this signal ends the work. */
  readonly signal: AbortSignal;
  /** Has a folder for each cluster's logs. */
  readonly dataFolder: string;
  /** All whose trials there may be. They agree in `fast` and `concurrency`. */
  readonly experiments: readonly Experiment[];
  /** There is no work for more clusters than this. */
  readonly maxClusters: number;
  /** Reports what went wrong: trials that start over, nodes that died, a cluster that was given up. */
  readonly onEvent?: (event: RunEvent) => void;
  /** Called with each hosted cluster that has started. */
  readonly onCluster?: (cluster: Cluster) => void;
}

/** Where the nodes of a run's clusters live, and how many clusters there are. */
export interface Placement {
  readonly governor: Governor;
  readonly trialsPerWorker: number;
  readonly setAlarm: SetAlarm;
  start(settings: ClusterSettings, seed: number, dataFolder: string): Promise<Cluster>;
  /** Call when all clusters have stopped. */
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
      // Each trial that a suspension interrupts reports it.
      if (event.suspendedMs === undefined) onEvent?.(event);
    }),
    close: () => Promise.resolve(),
  };
}

function inHosts(options: PlacementOptions): Placement {
  const warn = onceEach(options);
  const hosts = new NodeHosts(options.spawner, hostingFor(options.experiments), options.signal, (text) => {
    options.onEvent?.({ kind: 'warning', text });
  });
  const governor = new DelayGovernor(options.experiments, hosts.hosting.absorbedMs);
  return {
    governor,
    trialsPerWorker: HOSTED_TRIALS,
    setAlarm: setPlainAlarm,
    // Retries and skipped faults would flood the terminal. The summary counts them.
    start: staggered(
      starter(options, { spawner: hosts, reporting: HOSTED_REPORTING }, ({ kind, text }) => {
        if (kind === 'warning') warn(text);
      }),
      options.signal,
    ),
    close: () => hosts.close(),
  };
}

/** Clusters that start together run their trials in step, and delay each other's timers. */
function staggered(start: Placement['start'], signal: AbortSignal): Placement['start'] {
  let turn: Promise<unknown> | null = null;
  return (settings, ...rest) => {
    const previous = turn;
    const started = Promise.resolve(previous).then(() => {
      signal.throwIfAborted();
      return start(settings, ...rest);
    });
    // The first cluster waits for the hosts, and a flush blocks them for an unknown time.
    const isAwaited = previous === null || settings.durability === 'fsync';
    turn = isAwaited
      ? started.catch(() => undefined)
      : previous.then(() => sleep(START_GAP_MS * settings.nodes));
    return started;
  };
}

function starter(
  options: PlacementOptions,
  nodes: { readonly spawner: Spawner; readonly reporting: Reporting },
  onProblem: (event: LabEvent) => void,
): Placement['start'] {
  const warn = onceEach(options);
  return async (settings, seed, dataFolder) => {
    const cluster = await Cluster.start({ ...nodes, settings, seed, dataFolder });
    cluster.events.onEvent((event) => {
      if (event.kind === 'measure' || event.kind === 'warning') onProblem(event);
    });
    if (cluster.hosting !== undefined) options.onCluster?.(cluster);
    const inMemory = await memoryFolderWarning(options.dataFolder, settings.durability);
    if (inMemory !== null) warn(inMemory);
    return cluster;
  };
}

/** Many clusters give the same warning. */
function onceEach({ onEvent }: PlacementOptions): (warning: string) => void {
  const told = new Set<string>();
  return (text) => {
    if (!told.has(text)) onEvent?.({ kind: 'warning', text });
    told.add(text);
  };
}
