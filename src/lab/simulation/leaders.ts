import { possibleLeaders } from '../../shared/experiment/participants';
import { IDEAL } from '../../shared/experiment/environment';
import type { Experiment } from '../../shared/experiment/experiment';
import type { FinishedTrial } from '../trial/finishedTrial';
import { fastLeaderCrash, isSimpleLeaderCrash } from './fastLeaderCrash';
import { leaderCrashWithCores } from './kinds';
import { TrialSimulator, type Leaders } from './trialSimulator';

/**
 * Number of crashes simulated to sample initial leaders, times the cluster size. With three servers, the sampling error
 * of each server's share is at most about 0.05.
 */
const EARLIER_VOTES = 900;

export function leaderCrash(simulator: TrialSimulator, trial: number): FinishedTrial {
  return isSimpleLeaderCrash(simulator)
    ? fastLeaderCrash(simulator, trial)
    : leaderCrashWithCores(simulator, trial);
}

/**
 * Returns the sample from which each simulated trial's initial leader is drawn. With a named leader, a cold start, or
 * equal links and disks, the sample is a single server. Otherwise some servers win more elections, so the sample is the
 * winners of consecutive simulated crashes, as on real nodes, where a trial's leader won an earlier trial.
 *
 * @throws LabError `bad-argument` if no leader lasts until its crash
 */
export function leadersOf(experiment: Experiment): Leaders {
  const { kind, cluster, conditions } = experiment;
  const { leader, links, slowDisks } = conditions;
  const [first = 1] = possibleLeaders(cluster.nodes, conditions);
  if (leader !== undefined) return [leader];
  const areAlike = !cluster.places && links.length + slowDisks.length === 0;
  if (areAlike || kind === 'cold-start') return [first];
  const simulator = new TrialSimulator(
    {
      experiment: {
        ...experiment,
        kind: 'leader-crash',
        cluster: { ...cluster, clientLoadPerSecond: 0 },
        environment: { ...experiment.environment, extraEntries: IDEAL.extraEntries },
        conditions: { ...conditions, timeline: [] },
      },
    },
    [first],
  );
  const leaders: [number, ...number[]] = [first];
  for (let crash = 0; crash < EARLIER_VOTES / cluster.nodes; crash += 1) {
    simulator.begin(crash);
    simulator.leader = leaders[crash] ?? first;
    const { newLeader } = leaderCrash(simulator, crash).trial;
    leaders.push(newLeader ?? first);
  }
  return leaders;
}
