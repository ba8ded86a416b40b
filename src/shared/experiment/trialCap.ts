import { flagHint } from '../basics/audience';
import { serverIds } from '../basics/ids';
import { medianOf } from '../delays/delayTail';
import { typicalLink } from '../delays/places';
import type { Experiment } from './experiment';
import { DEFAULT_TRIAL_CAP_MS } from './fields';
import { KIND_TRAITS } from './experimentKinds';
import { MAX_TRIAL_MS } from './faultSchedule';

/**
 * This file relates a trial's time cap to the time that an election takes. The schema does not, because stored
 * experiments must open with whatever cap they ran with.
 */

/** The usual default cap applies if it holds this many elections in a row. */
const ELECTIONS_IN_USUAL_CAP = 2;
/** Any other default cap holds this many. */
const ELECTIONS_IN_GROWN_CAP = 10;

/** Returns the latest time at which the first follower times out, ms. */
function firstTimeoutMs({ cluster, conditions }: Experiment): number {
  const [shortest = 0, second = shortest] = serverIds(cluster.nodes)
    .filter((id) => !conditions.down.includes(id))
    .map((id) => conditions.nodeTimeouts.find(({ node }) => node === id)?.range.maxMs)
    .map((ownMs) => ownMs ?? cluster.electionTimeoutMaxMs)
    .sort((a, b) => a - b);
  // The node with the shortest timeout may be the leader.
  return second;
}

/**
 * Returns the time until the followers know of a leader that wins the first term, at median delays, ms.
 *
 * @param timeoutMs the winner's election timeout
 */
export function electionMs(experiment: Experiment, timeoutMs = firstTimeoutMs(experiment)): number {
  const { kind, cluster, environment } = experiment;
  const messageMs = medianOf(typicalLink(cluster)) + medianOf(environment.ownLatency);
  // The old leader's last message, any pre-vote and its reply, the vote and its reply, and the new leader's heartbeat.
  const messages = cluster.preVote ? 6 : 4;
  // A leader that is removed transfers leadership, so no timer has to run out.
  const waitMs = kind === 'leader-removal' ? 0 : timeoutMs;
  return waitMs + messages * messageMs + 2 * medianOf(environment.persist);
}

/** Returns the cap of an experiment for which nobody entered one, ms. */
export function defaultCapMs(experiment: Experiment): number {
  if (KIND_TRAITS[experiment.kind].observes) return DEFAULT_TRIAL_CAP_MS;
  // After a split vote, the candidates' range decides when the next election starts.
  const timeoutMs = Math.max(firstTimeoutMs(experiment), experiment.conditions.candidateTimeout?.maxMs ?? 0);
  const timeFor = (elections: number): number =>
    (experiment.outageMs ?? 0) + elections * electionMs(experiment, timeoutMs);
  if (timeFor(ELECTIONS_IN_USUAL_CAP) <= DEFAULT_TRIAL_CAP_MS) return DEFAULT_TRIAL_CAP_MS;
  return Math.min(MAX_TRIAL_MS, 1000 * Math.ceil(timeFor(ELECTIONS_IN_GROWN_CAP) / 1000));
}

export function withDefaultCap(experiment: Experiment): Experiment {
  return { ...experiment, trialCapMs: defaultCapMs(experiment) };
}

/** Returns a message if the first election does not fit in the experiment's cap, otherwise null. */
export function whyCapIsTooShort(experiment: Experiment): string | null {
  const { kind, outageMs, trialCapMs } = experiment;
  const { observes, elects } = KIND_TRAITS[kind];
  // An isolated follower causes an election only when it returns.
  const leastMs = Math.ceil((elects ? 0 : (outageMs ?? 0)) + electionMs(experiment));
  if (observes || trialCapMs >= leastMs) return null;
  const remedy =
    leastMs > MAX_TRIAL_MS
      ? 'No cap is that long: shorten the outage or the timeouts.'
      : `Raise the cap${flagHint('--trial-cap, or trialCapMs in a file')}, for example to ${defaultCapMs(experiment)} ms.`;
  return `The time cap of ${trialCapMs} ms would cut off the first election, which can end after ${leastMs} ms. ${remedy}`;
}
