import { goalsInForce, type AdviceRequest } from '../../shared/predict/adviceRequest';
import { DEFAULT_TIMEOUTS } from '../../shared/predict/timeouts';
import { describeAdvised } from '../../shared/predict/adviceEnvironment';
import { plural, rangeInWords, threeDigits } from '../../shared/basics/format';
import { usesWriteRate } from '../../shared/cluster/settings';
import { RETRANSMISSION_IN_WORDS } from '../../shared/delays/retransmission';
import { delayInWords } from '../../shared/delays/delayWords';
import { sourceOf, type InputName } from '../../shared/predict/evidence';
import { NO_DEADLINE, type WithoutTraits } from '../../shared/predict/unstatedTraits';
import { diskCanDepose, type ElectionRules } from '../../shared/systems/elections';
import type { RaftSystem } from '../../shared/systems/system';
import { NEW_TERMS_PER_DAY } from '../../lab/predict/spurious/stallModel';
import { linkAssumptions } from './linkWords';

const BUSY_AND_IDLE =
  'The downtime goal must hold for an idle leader, and for one whose writes reset the followers’ timers.';

const hasDowntimeGoal = (request: AdviceRequest): boolean => goalsInForce(request).p99DowntimeMs < Infinity;

/** Describes each environment input and its source, such as measured or assumed. */
function inputsOf(request: AdviceRequest): readonly string[] {
  const { environment, evidence } = request;
  const { persist, loss, stalls } = environment;
  const source = (input: InputName): string => `(${sourceOf(evidence, input)})`;
  return [
    ...linkAssumptions(request),
    `Loss: ${threeDigits(100 * loss)}% ${source('loss')}${environment.places && loss > 0 ? ', on every link' : ''}.`,
    `Durable write: ${delayInWords(persist)} ${source('persist')}.`,
    stalls.perDay === 0
      ? `Nodes never stall ${source('stallRate')}${sourceOf(evidence, 'stalls') === 'assumed' ? '' : ', so the stall length has no effect'}. Real ones do: garbage collection and slow disks are a common cause of elections.`
      : `Stalls: ${threeDigits(stalls.perDay)} per day per node ${source('stallRate')}; length: ${delayInWords(stalls.duration)} ${source('stalls')}.`,
  ];
}

function linksInWords(retransmits = false): string {
  return `Delays, losses and stalls are independent of each other: there are no bursts.${retransmits ? ` ${RETRANSMISSION_IN_WORDS}` : ''}`;
}

function failureInWords(noticesCrash = false, clientLoadPerSecond = 0): string {
  const commands =
    clientLoadPerSecond > 0
      ? `Client commands, ${threeDigits(clientLoadPerSecond)} per second,`
      : 'No client commands';
  return `The leader ${noticesCrash ? 'goes silent' : 'crashes'} at a random moment. Logs are equal. ${commands} reset the followers’ timers.`;
}

function writeRateAssumption({ environment, evidence }: AdviceRequest, hasEffect: boolean): string {
  return `Write rate: ${threeDigits(describeAdvised({ environment }).writesPerSecond)} syncs per second (${sourceOf(evidence, 'writeRate')})${hasEffect ? '' : ', which has no effect on the figures'}.`;
}

export function systemAssumptions(
  request: AdviceRequest,
  system: RaftSystem,
  rules: ElectionRules,
): readonly string[] {
  const { retransmits, keepsTimeout } = rules;
  return [
    ...inputsOf(request),
    `${writeRateAssumption(request, diskCanDepose(rules) || (hasDowntimeGoal(request) && !rules.hasFailureDetector))} ${system.slowDisk}`,
    ...(keepsTimeout
      ? [
          `Followers pick their timeouts once per term. Restarts and transfers are assumed to start ${plural(NEW_TERMS_PER_DAY, 'new term')} per day.`,
        ]
      : []),
    linksInWords(retransmits),
    failureInWords(system.noticesCrash),
    ...(hasDowntimeGoal(request) && !rules.hasFailureDetector ? [BUSY_AND_IDLE] : []),
  ];
}

export function assumptionsOf(
  request: AdviceRequest,
  withoutTraits: WithoutTraits | null,
): readonly string[] {
  const { preVote, checkQuorum, transport, blockingWrites } = request.environment;
  const { current = DEFAULT_TIMEOUTS, evidence } = request;
  return [
    `Current range: ${rangeInWords(current)} (${sourceOf(evidence, 'range')}). Current heartbeat interval: ${current.heartbeatMs} ms (${sourceOf(evidence, 'heartbeat')}).`,
    ...inputsOf(request),
    linksInWords(transport === 'tcp' || withoutTraits?.traits.includes('transport')),
    writeRateAssumption(request, usesWriteRate(describeAdvised(request)) || hasDowntimeGoal(request)),
    blockingWrites
      ? 'Every message waits for its sender’s earlier writes, heartbeats included.'
      : `A follower’s replies wait for its earlier writes. ${blockingWrites === false ? 'Heartbeats' : 'In the figures, heartbeats'} do not wait for the leader’s.`,
    NO_DEADLINE,
    preVote && checkQuorum
      ? 'PreVote and CheckQuorum protect the leader: a single follower that stops hearing from it cannot depose it.'
      : 'The leader is unprotected: a single follower that misses heartbeats for one timeout deposes it. Enabling both PreVote and CheckQuorum would prevent that.',
    ...(request.environment.leasesOnly
      ? ['Lease reads stand in for CheckQuorum, so no leader steps down for lack of replies.']
      : []),
    failureInWords(false, request.environment.clientLoadPerSecond),
    ...(hasDowntimeGoal(request) ? [BUSY_AND_IDLE] : []),
    'Downtime and split votes come from simulated crashes; spurious elections are calculated.',
  ];
}
