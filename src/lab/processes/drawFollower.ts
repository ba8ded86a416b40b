import { seededRandom } from '../../node/random';
import type { NodeId } from '../../shared/basics/ids';
import { derivedSeed } from '../basics/seeds';
import type { TrialAttempt } from './trialAttempt';

/** Stream id for deriving, from the run's seed, which follower each trial singles out. */
const SINGLED_OUT = 3;

/** Picks a random follower among the nodes that take part in a trial. Without one, returns the leader. */
export function drawFollower({ nodes, leadership, experiment, trial }: TrialAttempt): NodeId {
  const followers = nodes.filter((node) => node !== leadership.leader);
  const random = seededRandom(derivedSeed(experiment.seed, SINGLED_OUT), trial);
  return followers[Math.floor(random() * followers.length)] ?? leadership.leader;
}
