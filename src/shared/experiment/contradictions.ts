import { suitsProcesses } from './environment';
import { KIND_TRAITS, kindsWith } from './experimentKinds';
import { byAudience } from '../basics/audience';
import { asClause } from '../basics/format';
import { nodeLetter, type NodeId } from '../basics/ids';
import { possibleLeaders } from './participants';
import { DEFAULT_MAX_TRIALS } from './precision';
import { statedTraits } from '../cluster/traits';
import { isNone } from '../delays/distribution';
import { SYSTEMS } from '../systems';
import { systemSetting } from '../systems/measured';
import { whyNotDone, whyNotKind, whyNotSetAt } from '../systems/support';
import type { FailureName } from '../cluster/failures';
import { shortestObserveMs } from './failureTrials';
import { nodesNamed } from './faultSchedule';
import { hasClients } from '../cluster/load';
import { DEFAULT_OBSERVE_MS, DEFAULT_OUTAGE_MS, type Fields } from './fields';

interface Contradiction {
  readonly path: readonly (string | number)[];
  readonly message: string;
}

/** Yields errors for fields that are valid individually but contradict each other. */
export function* contradictionsIn(fields: Fields): Generator<Contradiction> {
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
  for (const field of ['stretch', 'flush'] as const)
    if (fields[field] !== undefined && fields.fast !== true)
      yield { path: [field], message: 'applies only to fast mode' };
  yield* realLoadIn(fields);
  yield* impossibleLeaderIn(fields);
  yield* unsuitedToSystemIn(fields);
  yield* imprecisionIn(fields);
  yield* unequalLogsIn(fields);
  yield* foreignFieldsIn(fields);
  yield* unsuitedToFailureIn(fields);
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
function* realLoadIn({ engine, cluster, failure }: Fields): Generator<Contradiction> {
  if (engine !== 'simulation') return;
  for (const field of ['clients', 'valueBytes', 'reads', 'leaseReads', 'keySkew'] as const) {
    // A lease also makes followers refuse votes, which decides the outcome of a failure.
    if (!cluster[field] || (field === 'leaseReads' && failure !== undefined)) continue;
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
  const { system, engine, kind, failure, cluster, conditions, environment } = fields;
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
    ...Object.fromEntries(Object.keys(statedTraits(cluster)).map((key) => [`cluster.${key}`, true])),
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
    failure === undefined
      ? { path: ['kind'], why: whyNotKind(kind, system) }
      : { path: ['failure'], why: whyNoClientFor(failure, system) },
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

function whyNoClientFor(failure: FailureName, system: Fields['system']): string | null {
  const why = whyNotKind('workload', system);
  return why && `${failure} needs a client: ${why}`;
}

function* unsuitedToFailureIn(fields: Fields): Generator<Contradiction> {
  const { failure, kind, conditions, observeMs } = fields;
  if (failure === undefined) return;
  if (kind !== 'workload')
    yield { path: ['kind'], message: `the failure ${failure} runs as a workload, so it cannot be ${kind}` };
  if (conditions.timeline.length > 0)
    yield { path: ['failure'], message: `${failure} takes the place of a fault schedule: use only one` };
  const leastMs = shortestObserveMs(failure, fields);
  if (observeMs !== null && observeMs < leastMs)
    yield {
      path: ['observeMs'],
      message: `the outcome of ${failure} shows only after ${leastMs} ms at these timeouts`,
    };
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
      message: `the outage must end before the trial’s time cap${byAudience({ terminal: ': outageMs < trialCapMs', window: '' })}`,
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
  const hasClient = hasClients(cluster) || fields.failure !== undefined;
  if (kind === 'workload' && !hasClient && whyNotKind(kind, fields.system) === null) {
    yield {
      path: ['cluster', 'clientLoadPerSecond'],
      message: `a workload needs clients: set ${byAudience({ terminal: 'clientLoadPerSecond', window: 'the client load' })} above 0, or a number of clients`,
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
