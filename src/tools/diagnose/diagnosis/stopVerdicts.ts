import { SLACK_MS, type Episode } from './episode';
import { handoverIn } from './handover';
import type { Exit } from './leaderExit';
import { is, type EventOf } from './events';
import { isCompleteSince, timeOf, type LogEvent, type Member } from './member';
import { ENDED, logOf, PLANNED, unknown, wholeLogOf, type Evidence, type Verdict } from './verdict';

/** Time within which a leader that transfers leadership in order to shut down closes its connections. */
const STOPPING_MS = 5000;

/** Returns the verdict if the old leader's log shows a leadership transfer, shutdown or crash, otherwise null. */
export function stopVerdict(episode: Episode, exit: Exit): Verdict | null {
  const { leader, event, handingOver } = exit;
  const handover = handoverIn(episode);
  if (event?.sign.type === 'stopping') return shutdown(episode, event, handingOver ?? handover);
  if (handover !== undefined || (handingOver && episode.timeouts(episode.won.leader).length === 0))
    return transfer(episode, exit, handover);
  if (event === undefined) return vanished(episode, leader);
  return event.sign.type === 'died' || event.sign.type === 'started'
    ? died(episode, event, exit.coversLoss)
    : null;
}

function shutdown(episode: Episode, signal: LogEvent, handover: LogEvent | undefined): Verdict {
  const { name } = signal.member;
  if (handover === undefined && signal.atMs > (episode.firstTimeout?.atMs ?? episode.atMs) + SLACK_MS) {
    return unknown(
      ['leader-stall', 'shutdown'],
      `The leader ${name} logged a stop signal, but only after the others had lost contact with it.`,
      `Either it hung before it was stopped, or its clock is ahead. Its service manager's log and the clocks would settle this.`,
      [signal, episode.firstTimeout],
    );
  }
  return plannedStop(signal, handover, handoverIn(episode), episode.firstTimeout);
}

/** @param takeover the winner's side of `handover` */
export function plannedStop(
  signal: LogEvent,
  handover: LogEvent | undefined,
  takeover: LogEvent | undefined,
  timeout?: LogEvent,
): Verdict {
  const { member } = signal;
  const deed = signal.line.text.includes('removed') ? 'removed from the cluster' : 'told to stop';
  const explanation = `The leader ${member.name} was ${deed}${handover === undefined ? '' : ', and transferred leadership first'}.`;
  const evidence = [signal, handover, takeover ?? timeout];
  return { cause: 'shutdown', member, explanation, evidence, lostAtMs: (takeover ?? signal).atMs };
}

function transfer(episode: Episode, { leader, event, handingOver }: Exit, handover?: LogEvent): Verdict {
  const evidence = [handingOver, handover];
  const startMs = (handingOver ?? handover)?.atMs ?? episode.atMs;
  if (event === undefined || !isCompleteSince(event, startMs - 1000))
    return handedOverUnseen(episode, evidence, wholeLogOf(leader));
  const reason = handingOver?.line.text.includes('snapshot') === true ? ' to write a snapshot' : '';
  const explanation = `The leader ${leader.name} transferred leadership to ${episode.won.leader.name}${reason}, and logged no stop signal.`;
  return { cause: 'transfer', member: leader, explanation, evidence, lostAtMs: handover?.atMs ?? startMs };
}

/** Returns the `unknown` verdict for a leadership transfer whose reason the old leader's log does not show. */
export function handedOverUnseen(episode: Episode, evidence: Evidence, wouldDecide: string): Verdict {
  const { oldLeader: leader } = episode;
  const lostAtMs = handoverIn(episode)?.atMs ?? episode.atMs;
  const reports =
    leader === null ? [] : episode.reportsOf(leader).filter(({ sign }) => sign.how !== 'silent');
  const gone = reports.find((report) => Math.abs((timeOf(report) ?? Infinity) - episode.atMs) < STOPPING_MS);
  const name = leader === null ? 'The leader' : `The leader ${leader.name}`;
  const rest = gone === undefined ? '' : ', and closed its connections within seconds, as in a shutdown';
  const explanation = `${name} transferred leadership to ${episode.won.leader.name}${rest}.`;
  return { ...unknown(PLANNED, explanation, wouldDecide, [...evidence, gone]), lostAtMs };
}

function died(episode: Episode, event: LogEvent, coversLoss: boolean): Verdict {
  const { member, sign } = event;
  const closed = episode.reportsOf(member).find((report) => report.sign.how !== 'silent');
  const evidence = [event, closed, episode.firstTimeout];
  const mayHideSignal = !coversLoss || member.log?.isPartial !== false || !episode.cluster.traits.logsSignals;
  if (sign.type === 'started' && mayHideSignal) {
    const explanation = `The leader ${member.name} was restarted, and its log does not say why.`;
    return unknown(ENDED, explanation, wholeLogOf(member), evidence);
  }
  if (sign.type === 'died' && event.atMs > (episode.firstTimeout?.atMs ?? episode.atMs) + SLACK_MS) {
    const explanation = `The leader ${member.name} was killed, but only after the others had lost contact with it.`;
    const wouldDecide = 'The kernel log of its host would show whether it ran out of memory first.';
    return unknown(['leader-stall', 'crash'], explanation, wouldDecide, evidence);
  }
  const wasBackInTime = episode.won.sightings.get(member)?.isPrompt === true;
  if (sign.type === 'started' && !wasBackInTime && !wasGoneInTime(episode, member))
    return silentEnd(member, evidence);
  return {
    cause: 'crash',
    member,
    explanation:
      sign.type === 'died'
        ? `The process of the leader ${member.name} died.`
        : `The log of the leader ${member.name} stops without a signal, and resumes with a restart.`,
    evidence,
    ...lossAt(episode, sign.type === 'died' && sign.isUndated !== true ? event : closed),
  };
}

/** Returns the peers' reports of connections that `member` may have closed or refused, in time order. */
function closingsOf(episode: Episode, member: Member): EventOf<'peerLost'>[] {
  return episode.followers
    .flatMap((follower) => episode.around(follower).filter(is('peerLost')))
    .filter(({ peer, sign }) => sign.how !== 'silent' && peer?.mayBe(member) === true)
    .sort((a, b) => a.atMs - b.atMs);
}

/** Whether the member's connections closed before the election, as in a crash. A hung process keeps them open. */
function wasGoneInTime(episode: Episode, member: Member): boolean {
  // Require a promptly logged win: a late sighting of the winner does not show when the election happened.
  const [closing] = closingsOf(episode, member);
  return episode.won.first.isPrompt && closing !== undefined && closing.atMs <= episode.atMs + SLACK_MS;
}

function silentEnd({ name }: Member, evidence: Evidence): Verdict {
  return unknown(
    ['crash', 'leader-stall'],
    `The log of the leader ${name} stops without a signal, and no peer logged that its connections closed then. Either it died or lost its host, or it hung and was killed later.`,
    `The kernel log of ${name}'s host (journalctl -k) and the events of its service or pod would show when and why it ended.`,
    evidence,
  );
}

/** Returns the verdict for a leader whose log ends during its term and that then refuses connections, or null. */
function vanished(episode: Episode, leader: Member): Verdict | null {
  const reports = closingsOf(episode, leader);
  const refused = reports.find(({ sign }) => sign.how === 'refused');
  const isAlive = (leader.log?.span?.toMs ?? 0) > (refused?.atMs ?? 0) + SLACK_MS;
  if (refused === undefined || isAlive || episode.won.leader === leader) return null;
  const closed = reports.find(({ sign }) => sign.how === 'closed');
  const evidence = [closed, refused, episode.firstTimeout];
  const explanation = `The log of the leader ${leader.name} ends without a signal, and connections to it are refused.`;
  if (leader.log?.isPartial !== false || !episode.cluster.traits.logsSignals)
    return unknown(ENDED, explanation, wholeLogOf(leader), evidence);
  // The log may be truncated before a stop signal, unless the system's usual transfer on shutdown did not happen.
  const mayBeCut =
    !episode.cluster.traits.transfersOnStop || episode.timeouts(episode.won.leader).length === 0;
  if (!wasGoneInTime(episode, leader)) {
    const verdict = silentEnd(leader, evidence);
    return mayBeCut ? { ...verdict, candidates: ['crash', 'shutdown', 'leader-stall'] } : verdict;
  }
  if (mayBeCut) {
    const wouldDecide = `If this is the real end of the log of ${leader.name}, it crashed: check the kernel log (journalctl -k). Otherwise the rest of its log would show a signal.`;
    return { ...unknown(ENDED, explanation, wouldDecide, evidence), ...lossAt(episode, closed) };
  }
  return { cause: 'crash', member: leader, explanation, evidence, ...lossAt(episode, closed) };
}

/** Returns the verdict if peers report refused connections to an old leader whose log is missing, otherwise null. */
export function goneVerdict(episode: Episode, leader: Member): Verdict | null {
  const reports = episode.reportsOf(leader);
  const refused = reports.find(({ sign }) => sign.how === 'refused');
  if (refused === undefined || !wasGoneInTime(episode, leader)) return null;
  const closed = reports.find(({ sign, atMs }) => sign.how === 'closed' && atMs <= episode.atMs);
  const evidence = [closed, refused, episode.firstTimeout];
  const { log } = episode.won.leader;
  const hasTimedOut = episode.timeouts(episode.won.leader).length > 0 && log?.isPartial === false;
  if (episode.cluster.traits.transfersOnStop && closed !== undefined && hasTimedOut) {
    const explanation = `The leader ${leader.name} closed its connections and refused new ones. It did not transfer leadership, as etcd does when it is told to stop.`;
    return { cause: 'crash', member: leader, explanation, evidence, ...lossAt(episode, closed) };
  }
  return unknown(
    closed === undefined ? ['crash', 'shutdown', 'partition'] : ['crash', 'shutdown'],
    `Connections to the leader ${leader.name} were refused.`,
    `${logOf(leader)} would show a signal. In Kubernetes, get it with kubectl logs --previous.`,
    evidence,
  );
}

function lossAt(episode: Episode, event: LogEvent | undefined): Pick<Verdict, 'lostAtMs'> {
  const isFirst = event !== undefined && event.atMs < (episode.firstTimeout?.atMs ?? episode.atMs);
  return isFirst && !event.line.text.includes('refused') ? { lostAtMs: event.atMs } : {};
}
