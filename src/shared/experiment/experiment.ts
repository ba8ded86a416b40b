import { z } from 'zod';
import { conditionsSchema, DEFAULT_CONDITIONS } from './conditions';
import { environmentSchema, IDEAL, suitsProcesses } from './environment';
import { experimentKindSchema, KIND_TRAITS, kindsWith } from './experimentKinds';
import { asClause } from '../basics/format';
import { nodeLetter, type NodeId } from '../basics/ids';
import { possibleLeaders } from './participants';
import { precisionSchema, DEFAULT_MAX_TRIALS } from './precision';
import { clusterSettingsSchema, DEFAULT_SETTINGS, type CommonSettings } from '../cluster/settings';
import { measuredSystemSchema } from '../cluster/wantedCluster';
import { isNone } from '../delays/distribution';
import { SYSTEMS } from '../systems';
import { asSystemHasThem, systemSetting } from '../systems/measured';
import { whyNotDone, whyNotKind, whyNotSetAt } from '../systems/support';
import { MAX_TRIAL_MS, nodesNamed } from './faultSchedule';
import { SIMULATION_SEED } from './seed';
import { hasClients } from '../cluster/load';

/** This file defines an experiment: a cluster, its disturbance and the number of trials (docs/measuring.md). */

export const MAX_TRIALS = 1_000_000;
export const MAX_SEED = 0xffff_ffff;
export const seedSchema = z.int().min(0).max(MAX_SEED);

export const crashModeSchema = z.enum(['kill', 'pause']);
export type CrashMode = z.infer<typeof crashModeSchema>;

/** The crash mode recorded for a trial: `drop` in fast mode, otherwise the experiment's `crash`. */
export const recordedCrashSchema = z.enum([...crashModeSchema.options, 'drop']);
export type RecordedCrash = z.infer<typeof recordedCrashSchema>;

export function crashOf({ crash, fast }: Pick<Experiment, 'crash' | 'fast'>): RecordedCrash {
  return fast === true ? 'drop' : crash;
}

const concurrencySchema = z.union([z.literal('auto'), z.int().min(1).max(16)]);

export const engineSchema = z.enum(['processes', 'simulation']);
/** How an experiment runs: as real nodes on this machine (`processes`), or in virtual time (`simulation`). */
export type Engine = z.infer<typeof engineSchema>;

export const MAX_STRETCH = 8;

const DEFAULT_TRIALS = 100;
export const DEFAULT_OUTAGE_MS = 1000;
export const DEFAULT_OBSERVE_MS = 10_000;
export const DEFAULT_TRIAL_CAP_MS = 30_000;

const experimentFields = z.strictObject({
  kind: experimentKindSchema.default('leader-crash'),
  /** Display name, also used in the run folder's name. Defaults to the kind. */
  name: z.string().trim().min(1).max(80).optional(),
  engine: engineSchema.default('processes'),
  /** The third-party system to measure. Defaults to the built-in nodes. */
  system: z.optional(measuredSystemSchema),
  cluster: z._default(clusterSettingsSchema, DEFAULT_SETTINGS),
  environment: environmentSchema.default(IDEAL),
  conditions: conditionsSchema.default(DEFAULT_CONDITIONS),
  /** How a `leader-crash` trial stops the leader: by killing or pausing its process. */
  crash: crashModeSchema.default('kill'),
  /** Whether many clusters share one process per node, so that a crash only drops an instance. Defaults to false. */
  fast: z.boolean().optional(),
  /** How many times slower the clocks run in fast mode. Defaults to `auto` in a new run, and to 1 in a stored one. */
  stretch: z.union([z.literal('auto'), z.int().min(1).max(MAX_STRETCH)]).optional(),
  /** How long a cut, a pause or an isolation lasts, ms; null for kinds without one. */
  outageMs: z.number().min(1).max(MAX_TRIAL_MS).nullable().default(null),
  /** How long a trial observes the cluster, ms; null for kinds that end with recovery. */
  observeMs: z.number().min(100).max(MAX_TRIAL_MS).nullable().default(null),
  /** Number of trials, or the maximum if `precision` is set. Defaults to 100, or 20 000 with `precision`. */
  trials: z.int().min(1).max(MAX_TRIALS).optional(),
  /** The precision at which the run stops early. If null, precision does not end the run. */
  precision: precisionSchema.nullable().default(null),
  /**
   * Number of clusters to run in parallel; `auto` uses as many as the machine can run without late timers. In a
   * simulation this is the thread count, which does not affect the results.
   */
  concurrency: concurrencySchema.default('auto'),
  /** The random seed. If the user gives none, flags, files and the window use `defaultSeed` instead of this default. */
  seed: seedSchema.default(SIMULATION_SEED),
  /** Time limit for the cluster to recover, ms. Kinds that observe the cluster run for `observeMs` instead. */
  trialCapMs: z.number().min(100).max(MAX_TRIAL_MS).default(DEFAULT_TRIAL_CAP_MS),
});
type Fields = z.infer<typeof experimentFields>;

/**
 * An experiment's cluster, which lacks the ranges per node. `nodeTimeouts` never has a value: its type makes the compiler
 * refuse this cluster as `ClusterSettings`, which would drop the ranges, and the reverse.
 */
type ExperimentCluster = CommonSettings & {
  readonly nodeTimeouts?: 'in the conditions: convert with settingsOf or asExperimentFields';
};

/** Validates an experiment and fills in the defaults for its kind. Parsing is idempotent. */
export const experimentSchema = experimentFields
  .superRefine((fields, context) => {
    for (const { path, message } of contradictionsIn(fields)) {
      context.addIssue({ code: 'custom', path: [...path], message });
    }
  })
  .transform((fields) => {
    const { kind, system } = fields;
    const { outage, observes } = KIND_TRAITS[kind];
    const common: CommonSettings =
      system === undefined ? fields.cluster : asSystemHasThem(system, fields.cluster);
    const cluster: ExperimentCluster = common;
    return {
      ...fields,
      cluster,
      name: fields.name ?? fields.kind,
      trials: fields.trials ?? (fields.precision === null ? DEFAULT_TRIALS : DEFAULT_MAX_TRIALS),
      outageMs: outage ? (fields.outageMs ?? DEFAULT_OUTAGE_MS) : null,
      observeMs: observes ? (fields.observeMs ?? DEFAULT_OBSERVE_MS) : null,
    };
  });
export type Experiment = z.infer<typeof experimentSchema>;

interface Contradiction {
  readonly path: readonly (string | number)[];
  readonly message: string;
}

/** Yields errors for fields that are valid individually but contradict each other. */
function* contradictionsIn(fields: Fields): Generator<Contradiction> {
  const { engine, environment } = fields;
  if (engine !== 'simulation' && !suitsProcesses(environment)) {
    yield {
      path: ['environment'],
      message:
        'base latency, processing delay, timer noise and coarse or drifting clocks need engine: simulation; real nodes support only durable write time, loss bursts and unequal logs',
    };
  }
  const notFast = fields.fast === true ? whyNotFast(fields) : null;
  if (notFast !== null) yield { path: ['fast'], message: notFast };
  if (fields.stretch !== undefined && fields.fast !== true)
    yield { path: ['stretch'], message: 'applies only to fast mode' };
  yield* realLoadIn(fields);
  yield* impossibleLeaderIn(fields);
  yield* unsuitedToSystemIn(fields);
  yield* imprecisionIn(fields);
  yield* unequalLogsIn(fields);
  yield* foreignFieldsIn(fields);
  yield* unknownNodesIn(fields);
}

/** Returns a clause that explains why an experiment cannot run in fast mode, or null if it can. */
export function whyNotFast(
  experiment: Pick<Fields, 'engine' | 'system' | 'kind' | 'crash' | 'concurrency'>,
): string | null {
  const { engine, system, kind, crash, concurrency } = experiment;
  if (engine === 'simulation') return 'applies to real nodes only; a simulation is faster without it';
  if (system !== undefined)
    return `${SYSTEMS[system].name} cannot share a process between clusters, as the built-in nodes can`;
  if (kind !== 'leader-crash') return `supports only leader-crash; ${kind} needs a process per node`;
  if (crash === 'pause') return 'crashes a leader by dropping its instance, so the crash cannot be a pause';
  if (concurrency !== 'auto')
    return 'chooses the number of clusters by the delay that the machine adds, so concurrency must be auto';
  return null;
}

/** Yields errors for load settings that depend on CPU speed, which a simulation does not model. */
function* realLoadIn({ engine, cluster }: Fields): Generator<Contradiction> {
  if (engine !== 'simulation') return;
  for (const field of ['clients', 'valueBytes', 'reads', 'leaseReads', 'keySkew'] as const) {
    if (!cluster[field]) continue;
    yield {
      path: ['cluster', field],
      message:
        'this needs engine: processes, because commands use no CPU time in a simulation, which supports only clientLoadPerSecond and arrivals',
    };
  }
}

function* impossibleLeaderIn({ kind, cluster, conditions }: Fields): Generator<Contradiction> {
  const { leader } = conditions;
  if (leader === undefined || leader > cluster.nodes) return;
  const path = ['conditions', 'leader'];
  if (kind === 'cold-start') yield { path, message: 'there is no leader before a cold start' };
  else if (!possibleLeaders(cluster.nodes, conditions).includes(leader)) {
    yield {
      path,
      message: `node ${leader} is down or cut off from a majority, so it cannot be the leader: choose another node`,
    };
  }
}

/**
 * Yields errors for settings that the measured system does not support. Values that differ from its fixed timing are
 * accepted, because stored runs contain them.
 */
function* unsuitedToSystemIn(fields: Fields): Generator<Contradiction> {
  const { system, engine, kind, cluster, conditions, environment } = fields;
  if (system === undefined) return;
  if (engine === 'simulation') {
    yield {
      path: ['system'],
      message: `${SYSTEMS[system].name} cannot be simulated: remove engine: simulation`,
    };
  }
  const setting = systemSetting(system, cluster);
  if ('problem' in setting) yield { path: ['cluster'], message: asClause(setting.problem) };
  const isChosen = {
    'cluster.durability': cluster.durability !== 'fsync',
    'cluster.leaseReads': cluster.leaseReads === true,
    'conditions.candidateTimeout': conditions.candidateTimeout !== null,
    'conditions.leader': conditions.leader !== undefined,
    'conditions.nodeTimeouts': conditions.nodeTimeouts.length > 0,
    'conditions.slowDisks': conditions.slowDisks.length > 0,
    'conditions.crashOffset': conditions.crashOffset !== 'uniform',
    'conditions.synchronisedHeartbeat': !conditions.synchronisedHeartbeat,
    'environment.persist': !isNone(environment.persist),
    'environment.extraEntries': environment.extraEntries.length > 0,
  };
  const refusals = [
    { path: ['kind'], why: whyNotKind(kind, system) },
    ...Object.entries(isChosen).map(([path, chosen]) => ({
      path: path.split('.'),
      why: chosen ? whyNotSetAt(path, system) : null,
    })),
    ...conditions.timeline.map(({ action }, i) => ({
      path: ['conditions', 'timeline', i, 'action'],
      why: whyNotDone(action.type, system),
    })),
  ];
  for (const { path, why } of refusals) if (why !== null) yield { path, message: asClause(why) };
}

function* imprecisionIn({ kind, trials = DEFAULT_MAX_TRIALS, precision }: Fields): Generator<Contradiction> {
  if (precision === null) return;
  if (!KIND_TRAITS[kind].elects) {
    yield {
      path: ['precision'],
      message: `${kind} does not force an election, so it cannot stop at a precision: specify a number of trials`,
    };
  }
  if (precision.minTrials > trials) {
    yield {
      path: ['precision', 'minTrials'],
      message: `must not exceed the run’s ${trials} trials`,
    };
  }
}

function* unequalLogsIn(fields: Fields): Generator<Contradiction> {
  const { engine, kind, environment } = fields;
  const [leaders = 0, ...others] = environment.extraEntries;
  if (environment.extraEntries.length === 0) return;
  const path = ['environment', 'extraEntries'];
  if (!keepsUnequalLogs(fields)) {
    yield {
      path,
      message:
        'a working leader makes all logs equal: they can differ only in leader-crash without clients or a timeline, and in cold-start',
    };
  }
  if (engine === 'simulation') return;
  if (kind === 'cold-start') {
    yield {
      path,
      message: 'real nodes get these entries from their leader: use leader-crash, or engine: simulation',
    };
  }
  if (others.some((count) => count > leaders)) {
    yield {
      path,
      message: 'real nodes get these entries from their leader: the first number must be the largest',
    };
  }
}

/** Yields errors for fields that do not apply to the experiment's kind or conflict with its timing. */
function* foreignFieldsIn(fields: Fields): Generator<Contradiction> {
  const { kind, crash, cluster, conditions, outageMs, observeMs, trialCapMs } = fields;
  const { outage, observes, struck } = KIND_TRAITS[kind];
  if (crash === 'pause' && kind !== 'leader-crash') {
    yield {
      path: ['crash'],
      message: 'applies only to leader-crash; for a temporary pause, use kind: leader-pause',
    };
  }
  if (outageMs !== null && !outage) {
    yield {
      path: ['outageMs'],
      message: `${kind} has no outage: this applies only to ${kindsWith('outage')}`,
    };
  }
  if (outage && (outageMs ?? DEFAULT_OUTAGE_MS) >= trialCapMs) {
    yield {
      path: [outageMs === null ? 'trialCapMs' : 'outageMs'],
      message: 'the outage must end before the trial’s time cap: outageMs < trialCapMs',
    };
  }
  if (observeMs !== null && !observes) {
    yield {
      path: ['observeMs'],
      message: `a ${kind} trial ends with recovery: this applies only to ${kindsWith('observes')}`,
    };
  }
  if (!struck && !conditions.synchronisedHeartbeat) {
    yield {
      path: ['conditions', 'synchronisedHeartbeat'],
      message: `${kind} has no synchronised heartbeat: this applies only to ${kindsWith('struck')}`,
    };
  }
  if (struck && !conditions.synchronisedHeartbeat && conditions.crashOffset !== 'uniform') {
    yield {
      path: ['conditions', 'crashOffset'],
      message: 'the offset is measured from the synchronised heartbeat: without one, it must be uniform',
    };
  }
  if (!struck && conditions.crashOffset !== 'uniform') {
    yield {
      path: ['conditions', 'crashOffset'],
      message: `${kind} has no heartbeat offset: this applies only to ${kindsWith('struck')}`,
    };
  }
  if (kind === 'workload' && !hasClients(cluster) && whyNotKind(kind, fields.system) === null) {
    yield {
      path: ['cluster', 'clientLoadPerSecond'],
      message: 'a workload needs clients: set clientLoadPerSecond above 0, or a number of clients',
    };
  }
}

/** Yields errors for references to nonexistent nodes, and for faults scheduled after a trial ends. */
function* unknownNodesIn({ kind, cluster, conditions, observeMs }: Fields): Generator<Contradiction> {
  const message = `the cluster has nodes 1 to ${cluster.nodes}`;
  const { leader, nodeTimeouts, slowDisks, links, down, timeline } = conditions;
  const named: readonly (readonly [NodeId, ...(string | number)[]])[] = [
    ...(leader === undefined ? [] : [[leader, 'leader'] as const]),
    ...nodeTimeouts.map(({ node }, i) => [node, 'nodeTimeouts', i, 'node'] as const),
    ...slowDisks.map(({ node }, i) => [node, 'slowDisks', i, 'node'] as const),
    ...links.flatMap(({ from, to }, i) => [
      [from, 'links', i, 'from'] as const,
      [to, 'links', i, 'to'] as const,
    ]),
    ...down.map((node, i) => [node, 'down', i] as const),
  ];
  for (const [node, ...path] of named) {
    if (node > cluster.nodes)
      yield { path: ['conditions', ...path], message: `${message}, so there is no node ${nodeLetter(node)}` };
  }
  const endMs = KIND_TRAITS[kind].observes ? (observeMs ?? DEFAULT_OBSERVE_MS) : Infinity;
  for (const [i, { atMs, action }] of timeline.entries()) {
    const path = ['conditions', 'timeline', i];
    if (nodesNamed(action).some((node) => node > cluster.nodes)) yield { path: [...path, 'action'], message };
    if (atMs >= endMs) {
      yield { path: [...path, 'atMs'], message: `the trial ends after ${endMs} ms (observeMs)` };
    }
  }
}

/** Whether unequal logs stay unequal in this experiment. A working leader would make them equal. */
function keepsUnequalLogs({ kind, cluster, conditions }: Fields): boolean {
  if (kind === 'cold-start') return true;
  return kind === 'leader-crash' && !hasClients(cluster) && conditions.timeline.length === 0;
}
