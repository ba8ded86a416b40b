import { inSeries } from '../../../shared/basics/format';
import { downRemedy, preVoteCheck } from './checks';
import { NEARBY_MS, type Cluster } from './episode';
import { factIn, is, isAnswer, sinceLastLeader, sinceLastStart, type EventOf } from './events';
import type { LogEvent, Member } from './member';
import { byPeer, failuresInWords, isRefused, isRejected } from './unreachable';
import { ANY_FAULT, type Loss, type Trouble } from './verdict';

/** Number of refusals that shows a lasting state. One or two are usual in any election. */
const LASTING_REFUSALS = 3;
const LASTING_MS = 3000;
export const REJECTED = 'rejected vote requests';

const reasonIn = (event: LogEvent): string | undefined =>
  is('refusedVote')(event) ? event.sign.reason : factIn(event, 'voteAnswered')?.reason;

export const isRefusalForLeader = (event: LogEvent): boolean => reasonIn(event) === 'leaderAlive';

/** Whether a reported peer answered while elections went on failing. A later answer only shows its return. */
export function hasAnswered({ events, timeouts }: Trouble, reports: readonly EventOf<'peerLost'>[]): boolean {
  const last = reports.at(-1);
  const fromMs = Math.max(timeouts[0]?.atMs ?? 0, (last?.atMs ?? 0) - (isRefused(reports) ? 0 : NEARBY_MS));
  const answers = events.filter((event) => isAnswer(event) && event.peer === last?.peer);
  return answers.some(({ atMs }) => atMs > fromMs && atMs < (timeouts.at(-2)?.atMs ?? 0));
}

/** Whether a member has reached none of the peers that it called since it restarted with its data. */
export function isAloneSinceRestart({ events }: Trouble): boolean {
  const start = events.findLastIndex(is('started'));
  const since = start < 0 ? [] : events.slice(start);
  const reports = [...byPeer(since).values()];
  const isInTouch = reports.some(isRejected) || since.some(isAnswer);
  return reports.length > 0 && !isInTouch && !since.some(is('bootstrapping'));
}

/** Explains elections that failed although peers were running: they rejected the member, or it rejected them. */
export function byRejections(cluster: Cluster, trouble: Trouble, untilMs: number): Loss | null {
  const { member, timeouts, events } = trouble;
  const against = events.filter((event) => factIn(event, 'voteCounted')?.granted === false);
  const shown =
    against.length >= LASTING_REFUSALS ? against : events.filter((one) => reasonIn(one) === 'logBehind');
  const running = [...new Set(shown.flatMap(({ peer }) => peer?.name ?? []))];
  if (Math.min(shown.length, timeouts.length) < LASTING_REFUSALS || running.length === 0) return null;
  const names = inSeries(running);
  const down = [...byPeer(events)].filter(([peer, own]) => isRefused(own) && !running.includes(peer));
  const starts = down.map(([peer]) => downRemedy(peer, untilMs < Infinity));
  const [clause, step] =
    shown === against
      ? [
          `the vote requests of ${member.name} were rejected by ${names}`,
          `A rejection comes from a running member, usually because the candidate’s log is behind. The other logs give the reason, and show why no leader reached ${member.name}.${preVoteCheck(cluster, shown[0]?.atMs ?? 0)}`,
        ]
      : [
          `the member ${names} is running, but its log is behind and its vote requests were rejected`,
          `Read the log of ${names}, which is running, to find out why it does not vote for ${member.name}.`,
        ];
  const summary = down.length > 0 ? `${clause}; ${failuresInWords(down)}` : clause;
  const wouldDecide = [...starts, step].join(' ');
  return { summary, what: REJECTED, candidates: ANY_FAULT, wouldDecide, evidence: [shown[0]] };
}

/** Finds a member without a log that keeps campaigning against a live leader, and returns one voter's refusals of it. */
export function campaignSeenIn(members: readonly Member[], sinceMs: number): LogEvent[] {
  const campaigns = members.flatMap(({ log }) => {
    const events = sinceLastLeader(log?.events ?? []).filter(({ atMs }) => atMs >= sinceMs);
    const refusals = sinceLastStart(events).filter(isRefusalForLeader);
    return [...Map.groupBy(refusals, ({ peer }) => peer).values()];
  });
  const isLasting = ([first, ...later]: readonly LogEvent[]): boolean =>
    first?.peer?.log === null &&
    later.slice(LASTING_REFUSALS - 2).some(({ atMs }) => atMs >= first.atMs + LASTING_MS);
  return campaigns.find(isLasting) ?? [];
}
