import { LabError } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import type { ExperimentKind } from '../../shared/experiment/experimentKinds';
import { whyNotFailureIn } from '../../shared/experiment/failureTrials';
import { majorityOf } from '../../shared/basics/ids';
import { participants, possibleLeaders, whyNoLeader } from '../../shared/experiment/participants';
import { whyCapIsTooShort } from '../../shared/experiment/trialCap';
import { whyOverloaded } from '../../shared/systems/support';

/** Error message parts for each experiment kind that takes one node out of the cluster. Null for the other kinds. */
const TAKEN: Readonly<Record<ExperimentKind, { readonly what: string; readonly why: string } | null>> = {
  'leader-crash': { what: 'Crashing the leader', why: 'to elect a new one' },
  'leader-pause': { what: 'Pausing the leader', why: 'to elect a new one' },
  'leader-removal': { what: 'Removing the leader', why: 'to elect a new one' },
  'leader-partition': { what: 'Isolating the leader', why: 'to elect a new one' },
  'rejoin-after-partition': { what: 'Isolating a follower', why: 'to keep their leader' },
  'cold-start': null,
  steady: null,
  workload: null,
};

/**
 * Checks that enough nodes take part for an experiment of this kind to keep a majority.
 *
 * @param servers total number of voters
 * @param running number of voters that take part
 * @throws LabError `bad-argument` if there are too few
 */
export function requireEnoughNodes(kind: ExperimentKind, servers: number, running: number): void {
  const taken = TAKEN[kind];
  const needed = neededNodes(kind, servers);
  if (running >= needed) return;
  if (taken === null) {
    throw new LabError(
      'bad-argument',
      `This needs ${needed} running nodes of ${servers}: without a majority, no leader can be elected.`,
    );
  }
  const nodes = servers < 3 ? 'at least 3 nodes' : `${needed} running nodes of ${servers}`;
  throw new LabError(
    'bad-argument',
    `${taken.what} needs ${nodes}: the others must have a majority ${taken.why}.`,
  );
}

function neededNodes(kind: ExperimentKind, servers: number): number {
  return majorityOf(servers) + (TAKEN[kind] === null ? 0 : 1);
}

/** Checks that an experiment on a new cluster leaves a majority running. @throws LabError `bad-argument` if not */
export function requireQuorum({ kind, cluster, conditions }: Experiment): void {
  const { nodes } = cluster;
  const leaders = possibleLeaders(nodes, conditions).length;
  const taking = participants(nodes, conditions).length;
  const needed = neededNodes(kind, nodes);
  // Trials wait only for the possible leaders, since another node may have no link to the leader that is elected.
  if (leaders < needed && taking >= needed) {
    throw new LabError(
      'bad-argument',
      `${taking} of ${nodes} nodes take part, but only ${leaders} can exchange messages with a majority. This measurement needs ${needed} that can: restore some of the cut links.`,
    );
  }
  requireEnoughNodes(kind, nodes, leaders);
}

/**
 * Checks that a leader can be elected and can keep up: enough nodes, deliverable messages, a bearable load, time
 * for an election and a possible failure. Runs require this check, but a sweep may include cells that fail it.
 * @throws LabError `bad-argument` if the check fails
 */
export function requireLeader(experiment: Experiment): void {
  requireQuorum(experiment);
  requireBearableLoad(experiment);
  const { kind, cluster, failure } = experiment;
  const why =
    whyNoLeader(kind, cluster) ??
    whyCapIsTooShort(experiment) ??
    (failure ? whyNotFailureIn(failure, experiment) : null);
  if (why !== null) throw new LabError('bad-argument', why);
}

/** @throws LabError `bad-argument` if the client load is too high for the external system under test */
export function requireBearableLoad({ system, cluster }: Experiment): void {
  const why = whyOverloaded(system, cluster);
  if (why !== null) throw new LabError('bad-argument', why);
}
