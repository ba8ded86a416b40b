import { LabError } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import type { ExperimentKind } from '../../shared/experiment/experimentKinds';
import { majorityOf } from '../../shared/basics/ids';
import { participants, whyNoLeader } from '../../shared/experiment/participants';
import { whyOverloaded } from '../../shared/systems/support';

/** What a kind does to one node, and why the others need a majority. Null: all nodes stay. */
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
 * @param servers of the cluster
 * @param running how many servers take part
 * @throws LabError `bad-argument` when nobody could lead
 */
export function requireEnoughNodes(kind: ExperimentKind, servers: number, running: number): void {
  const taken = TAKEN[kind];
  const needed = majorityOf(servers) + (taken === null ? 0 : 1);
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

/** The same for an experiment on a new cluster. @throws LabError `bad-argument` when nobody could lead */
export function requireQuorum({ kind, cluster, conditions }: Experiment): void {
  requireEnoughNodes(kind, cluster.nodes, participants(cluster.nodes, conditions).length);
}

/**
 * As `requireQuorum`, and messages must be able to arrive. A run needs this; a sweep may have cells without it.
 * @throws LabError `bad-argument` when nobody could lead, or keep up
 */
export function requireLeader(experiment: Experiment): void {
  requireQuorum(experiment);
  requireBearableLoad(experiment);
  const why = whyNoLeader(experiment.kind, experiment.cluster);
  if (why !== null) throw new LabError('bad-argument', why);
}

/** @throws LabError `bad-argument` when another system's leader could not keep up with its clients */
export function requireBearableLoad({ system, cluster }: Experiment): void {
  const why = whyOverloaded(system, cluster);
  if (why !== null) throw new LabError('bad-argument', why);
}
