import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import { nodesDiffer } from '../../shared/results/wins';

/** Trials per chain. The number is even, so that two nodes that take turns lead equally often. */
const CHAIN_TRIALS = 100;

/** Whether a trial's leader is elected. Where all nodes are alike, the first can stand for any of them. */
export function electsLeaders(experiment: Experiment): boolean {
  const { kind, conditions } = experiment;
  return kind !== 'cold-start' && conditions.leader === undefined && nodesDiffer(experiment);
}

/**
 * Returns the number of consecutive trials in which the previous winner leads. As on a real cluster, such a chain
 * begins with a cold start. Chains are independent, so that threads can share a run.
 */
export function chainLength(experiment: Experiment): number {
  return electsLeaders(experiment) && KIND_TRAITS[experiment.kind].elects ? CHAIN_TRIALS : 1;
}
