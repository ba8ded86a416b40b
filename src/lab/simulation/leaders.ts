import { participants } from '../../shared/experiment/participants';
import { IDEAL } from '../../shared/experiment/environment';
import type { Experiment } from '../../shared/experiment/experiment';
import type { FinishedTrial } from '../trial/finishedTrial';
import { fastLeaderCrash, isSimpleLeaderCrash } from './fastLeaderCrash';
import { leaderCrashWithCores } from './kinds';
import { TrialSimulator, type Leaders } from './trialSimulator';

/** Earlier crashes times servers. Of three servers chance changes no share of the leaders by more than some 0.05. */
const EARLIER_VOTES = 900;

export function leaderCrash(simulator: TrialSimulator, trial: number): FinishedTrial {
  return isSimpleLeaderCrash(simulator)
    ? fastLeaderCrash(simulator, trial)
    : leaderCrashWithCores(simulator, trial);
}

/**
 * Who leads when a simulated trial begins. Where all links and disks are alike it does not matter: the first server that
 * takes part does. Otherwise some servers win more elections than others. As on real nodes, a trial's leader is whom an
 * earlier crash has left: leaders are crashed one after the other, and each that is elected is the next.
 *
 * @throws LabError `bad-argument` when no leader lasts until its crash
 */
export function leadersOf(experiment: Experiment): Leaders {
  const { kind, cluster, conditions } = experiment;
  const { leader, links, slowDisks } = conditions;
  const [first = 1] = participants(cluster.nodes, conditions);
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
