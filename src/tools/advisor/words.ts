import {
  ASSUMED_WRITES_PER_SECOND,
  GOAL_NAMES,
  meets,
  type Advice,
  type AdviceRequest,
  type AdviceGoal,
  type AdvicePoint,
  type Alternative,
  type GoalName,
  type GoalVerdict,
} from '../../shared/predict/advice';
import { inSeries, plural, threeDigits } from '../../shared/basics/format';
import { delayInWords } from '../../shared/delays/delayWords';
import { sourceOf, type InputName } from '../../shared/predict/evidence';
import type { ElectionRules } from '../../shared/systems/elections';
import type { RaftSystem } from '../../shared/systems/system';
import { NEW_TERMS_PER_DAY } from '../../lab/predict/stallModel';

/** The advice in sentences. */

/** A goal as people say it: "p99 downtime up to 500 ms". */
export function goalInWords(name: GoalName, goal: AdviceGoal): string {
  switch (name) {
    case 'p99DowntimeMs':
      return `p99 downtime up to ${threeDigits(goal.p99DowntimeMs)} ms`;
    case 'spuriousPerDay':
      return `up to ${threeDigits(goal.spuriousPerDay)} spurious elections per day`;
    case 'splitVotes':
      return `up to ${threeDigits(100 * goal.splitVotes)}% split votes`;
    case 'heartbeatsPerSecond':
      return `up to ${threeDigits(goal.heartbeatsPerSecond ?? Infinity)} heartbeats per second`;
  }
}

const BINDS: Readonly<Record<GoalName, string>> = {
  p99DowntimeMs:
    'Downtime is the constraint. The timeouts are as long as the p99 goal allows, with a 20% margin: longer timeouts make spurious elections rarer.',
  spuriousPerDay:
    'Spurious elections are the constraint: shorter timeouts, or fewer heartbeats, would depose a healthy leader too often.',
  splitVotes:
    'Split votes are the constraint: with a narrower range, too many candidates would compete for votes.',
  heartbeatsPerSecond: 'Heartbeats are the constraint: a higher rate would allow shorter timeouts.',
};

/** Why this point: the first sentence is the gist. */
export function whyFeasible(point: AdvicePoint, binds: GoalName, splitWindowMs: number): readonly string[] {
  const { minMs, maxMs, heartbeatMs } = point;
  return [
    BINDS[binds],
    `The minimum timeout spans ${threeDigits(Math.floor(minMs / heartbeatMs))} heartbeats, so ${Math.floor(minMs / heartbeatMs) - 1} in a row may be lost or late.`,
    `Two candidates within ${threeDigits(splitWindowMs)} ms of each other can split the vote (slow messages and writes included); the range is ${threeDigits((maxMs - minMs) / splitWindowMs)} times as wide.`,
  ];
}

/** Why no point meets all goals: which goals conflict, and which ones the nearest point misses. */
export function whyInfeasible(
  goal: AdviceGoal,
  { recommended, verified }: Pick<Advice, 'recommended' | 'verified'>,
  alternatives: readonly Alternative[],
  shortestMinMs: number,
): readonly string[] {
  const verdicts: Partial<Record<GoalName, GoalVerdict>> = verified.verdicts;
  const missed = GOAL_NAMES.filter(
    (name) => !meets(goal, name, recommended.outlook) || verdicts[name] === 'fails',
  );
  const helpful = alternatives.filter((alternative) => alternative.point !== null);
  return [
    `No setting meets all goals here. The nearest misses ${missed.length === 0 ? 'none of them in theory, but leaves no time to win a vote' : inSeries(missed.map((name) => goalInWords(name, goal)))}.`,
    ...(goal.p99DowntimeMs < shortestMinMs
      ? [
          `A slow vote round trip alone, including disk writes, needs timeouts of at least ${threeDigits(shortestMinMs)} ms.`,
        ]
      : []),
    helpful.length > 0
      ? `It is enough to allow ${inSeries(
          helpful.map(({ instead }) => instead),
          'or',
        )}.`
      : 'Relaxing a single goal is not enough: improve the environment, or relax several goals.',
  ];
}

/** Each input with its source. */
function inputsOf({ environment, evidence }: AdviceRequest): readonly string[] {
  const { nodes, latency, places, persist, loss, stalls } = environment;
  const source = (input: InputName): string => `(${sourceOf(evidence, input)})`;
  return [
    `One-way latency between ${nodes} nodes: ${places ? 'half the round trip between sites; within a site, ' : ''}${delayInWords(latency)} ${source('latency')}.`,
    `Loss: ${threeDigits(100 * loss)}% ${source('loss')}.`,
    `Durable write: ${delayInWords(persist)} ${source('persist')}.`,
    stalls.perDay === 0
      ? `Nodes never stall ${source('stallRate')}. Real ones do: garbage collection and slow disks are a common cause of elections.`
      : `Stalls: ${threeDigits(stalls.perDay)} per day per node ${source('stallRate')}; length: ${delayInWords(stalls.duration)} ${source('stalls')}.`,
  ];
}

const INDEPENDENT = 'Delays, losses and stalls are independent of each other: there are no bursts.';
const CRASHES =
  'The leader crashes at a random moment. Logs are equal. No client commands reset the followers’ timers.';

export function systemAssumptions(
  request: AdviceRequest,
  system: RaftSystem,
  { retransmits, keepsTimeout }: ElectionRules,
): readonly string[] {
  const { writesPerSecond = ASSUMED_WRITES_PER_SECOND } = request.environment;
  return [
    ...inputsOf(request),
    `Write rate: ${threeDigits(writesPerSecond)} syncs per second (${sourceOf(request.evidence, 'writeRate')}). ${system.slowDisk}`,
    ...(keepsTimeout
      ? [
          `Followers pick their timeouts once per term. Restarts and transfers are assumed to start ${plural(NEW_TERMS_PER_DAY, 'new term')} per day.`,
        ]
      : []),
    `${INDEPENDENT}${retransmits ? ' TCP retransmits a lost message after 200 ms, and later ones wait for it; real TCP often recovers sooner.' : ''}`,
    CRASHES,
  ];
}

/** What the figures of a range assume. */
export function assumptionsOf(request: AdviceRequest): readonly string[] {
  const { preVote, checkQuorum } = request.environment;
  return [
    ...inputsOf(request),
    INDEPENDENT,
    'Heartbeats do not wait for the disk. If they do in your implementation, enter slow syncs as stalls.',
    preVote && checkQuorum
      ? 'PreVote and CheckQuorum protect the leader: a single follower that stops hearing from it cannot depose it.'
      : 'The leader is unprotected: a single follower that misses heartbeats for one timeout deposes it. Enabling both PreVote and CheckQuorum would prevent that.',
    CRASHES,
    'Downtime and split votes come from simulated crashes of the built-in Raft core; spurious elections are calculated.',
  ];
}
