import type { Action } from '../cluster/action';
import { FAILURES, takesAction, type FailureName } from '../cluster/failures';
import { hasClients, MAX_CLIENT_LOAD, mostPerSecond } from '../cluster/load';
import { longestTimeoutMs, shortestRange } from '../cluster/nodeTimeouts';
import { longestDelayMs } from '../delays/delayTail';
import { linkDelays } from '../delays/places';
import { whyNotFailure } from '../systems/support';
import { suitsProcesses } from './environment';
import { SHORTEST_OBSERVE_MS, type Engine, type Fields } from './fields';
import { possibleLeaders } from './participants';

/** This file scales the trials of a named failure to a cluster's timeouts: their client, their length and their end. */

type FailureFields = Pick<
  Fields,
  'system' | 'cluster' | 'conditions' | 'environment' | 'failure' | 'observeMs'
>;

/** Default number of trials. Three are the fewest whose median overrules one that the machine disturbed. */
export const FAILURE_TRIALS: Readonly<Record<Engine, number>> = { simulation: 20, processes: 3 };

/** Why a load of 0 cannot be stated. In a stored experiment, it stands for the failure's own client. */
export const NEEDS_CLIENT = 'a failure is judged by its clients, so the load cannot be 0';

/** Length of a trial, in maximum timeouts. */
const OBSERVED_TIMEOUTS = 12;
/** The least time after a failure's last step in which an election can be told from none, in maximum timeouts. */
const DECIDING_TIMEOUTS = 3;
/** Writes of a failure's own client per minimum timeout: 50 per second at 150 ms. */
const WRITES_PER_TIMEOUT = 7.5;

/** Returns the lowest minimum and the highest maximum timeout of any node. */
export function timeoutSpanOf({ cluster, conditions }: FailureFields): { minMs: number; maxMs: number } {
  const ranges = { ...cluster, nodeTimeouts: conditions.nodeTimeouts };
  return { minMs: shortestRange(ranges).minMs, maxMs: longestTimeoutMs(ranges, conditions.candidateTimeout) };
}

function ownWritesPerSecond(fields: FailureFields): number {
  const perSecond = (1000 * WRITES_PER_TIMEOUT) / timeoutSpanOf(fields).minMs;
  return Math.min(MAX_CLIENT_LOAD, Number(perSecond.toPrecision(2)));
}

function ownObserveMs(fields: FailureFields): number {
  return Math.max(SHORTEST_OBSERVE_MS, Math.ceil(OBSERVED_TIMEOUTS * timeoutSpanOf(fields).maxMs));
}

/** Gives an experiment with a failure that failure's client and observation time, unless it states them. */
export function withFailureDefaults<T extends FailureFields>(fields: T): T {
  const { failure, cluster, observeMs } = fields;
  if (failure === undefined) return fields;
  return {
    ...fields,
    cluster: hasClients(cluster) ? cluster : { ...cluster, clientLoadPerSecond: ownWritesPerSecond(fields) },
    observeMs: observeMs ?? ownObserveMs(fields),
  };
}

/** Returns the time of a failure's last step since its start, ms. */
export function lastStepMs(name: FailureName, fields: FailureFields): number {
  const timeouts = Math.max(...FAILURES[name].steps.map(({ afterTimeouts }) => afterTimeouts));
  return timeouts * timeoutSpanOf(fields).maxMs;
}

/** Returns the shortest observation that shows a failure's outcome, ms. */
export function shortestObserveMs(name: FailureName, fields: FailureFields): number {
  return Math.ceil(lastStepMs(name, fields) + DECIDING_TIMEOUTS * timeoutSpanOf(fields).maxMs);
}

/** Returns a sentence on why an experiment's cluster cannot have a failure, or null if it can. */
export function whyNotFailureIn(name: FailureName, fields: FailureFields): string | null {
  const { system, cluster, conditions } = fields;
  const running = possibleLeaders(cluster.nodes, conditions).length;
  return whyNotFailure(name, { system, running, longestTimeoutMs: timeoutSpanOf(fields).maxMs });
}

/**
 * Whether a leader that has outlasted every node's timeout is certain to last, so that a trial can end. That does not
 * hold if chance can depose it, or if the writes are so few that a cut-off node can have an equal log. Nor does a trial
 * end early if the user chose its length.
 */
export function mayEndEarly(fields: FailureFields): boolean {
  const { cluster, conditions, environment, observeMs } = fields;
  const { links, slowDisks } = conditions;
  const isLossy =
    cluster.loss > 0 || environment.lossBursts !== null || links.some(({ loss = 0 }) => loss > 0);
  const linkMs = Math.max(
    ...[...linkDelays(cluster), ...links.flatMap(({ delay }) => delay ?? [])].map(longestDelayMs),
  );
  const writeMs = Math.max(
    ...[environment.persist, ...slowDisks.map(({ delay }) => delay)].map(longestDelayMs),
  );
  const longestSilenceMs = cluster.heartbeatMs + 2 * linkMs + writeMs;
  return (
    observeMs === ownObserveMs(fields) &&
    mostPerSecond(cluster) >= ownWritesPerSecond(fields) &&
    !isLossy &&
    suitsProcesses(environment) &&
    longestSilenceMs < timeoutSpanOf(fields).minMs
  );
}

/** Whether an experiment's failure or its fault schedule takes an action of this type. */
export function trialsTake(type: Action['type'], { failure, conditions }: FailureFields): boolean {
  const isScheduled = conditions.timeline.some(({ action }) => action.type === type);
  return isScheduled || (failure !== undefined && takesAction(failure, type));
}
