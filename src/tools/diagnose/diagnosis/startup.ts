import { SLACK_MS, type Episode } from './episode';
import { is, isTimeout, isTransferCandidacy, leaderIn, namesLostLeader } from './events';
import type { LogEvent, Member } from './member';
import { unknown, type Verdict } from './verdict';

/**
 * Time for which a member's start counts as recent. Vault followers do not log a newly elected leader, so only a recent
 * start shows that they have none.
 */
const RECENT_MS = 60_000;
/** New members that start together elect their first leader in term 2, or in term 3 after a split vote. */
const LATEST_FIRST_TERM = 3;

export function startupVerdict(episode: Episode): Verdict | null {
  const { cluster, won, oldLeader } = episode;
  const logged = cluster.members.filter(
    (member) => episode.isLoggedToEnd(member) || won.sightings.has(member),
  );
  const starts = logged
    .flatMap((member) => startOf(episode, member) ?? [])
    .filter(({ atMs }) => atMs <= episode.atMs + SLACK_MS);
  const isWinnerRunning = logged.includes(won.leader) && startOf(episode, won.leader) === undefined;
  if (starts.length === 0 || isWinnerRunning) return null;
  const startup = (explanation: string): Verdict => ({
    cause: 'startup',
    member: null,
    explanation,
    evidence: starts,
  });
  const isMajority = starts.length >= episode.majority;
  const own = startOf(episode, won.leader);
  if (oldLeader !== null) {
    if (own !== undefined && isFirstStart(episode, own) && isMajority)
      return startup('The cluster was newly created and elected its first leader.');
    if (isInitializingVault(episode))
      return startup('Vault starts Raft a second time when it is initialised.');
    const wereStopped = [oldLeader, ...starts.map(({ member }) => member)].every((member) =>
      episode.before(member).some(is('stopping')),
    );
    // In a rolling restart, the others are back before the leader stops.
    const stopMs = episode.before(oldLeader).findLast(is('stopping'))?.atMs ?? Infinity;
    const wereDownTogether = starts.filter(({ atMs }) => atMs > stopMs).length >= episode.majority;
    return wereDownTogether && wereStopped
      ? startup('The cluster was stopped, and elected a leader when it started again.')
      : null;
  }
  // A new member may join an old cluster, whose winner restarts with its data.
  const isNew = (own === undefined ? starts : [own]).some((start) => isFirstStart(episode, start));
  if (isNew && own === undefined && (won.term ?? 0) > LATEST_FIRST_TERM) {
    return startup(
      `A new member started, and ${won.leader.name} was elected after earlier terms. Only the log of ${won.leader.name} shows whether the cluster was new or had been waiting for a quorum.`,
    );
  }
  if (isNew) return startup('The new cluster elected its first leader.');
  if (isMajority) return startup('A majority of the members had just started, and elected a leader.');
  if (starts.length < logged.length) return null;
  return unknown(
    ['startup', 'crash', 'shutdown'],
    'The logs begin with a restart, and do not show whether the other members were running or which one was the leader.',
    'The logs of the other members, and the log from before the restart, would settle this.',
    starts,
  );
}

/** Whether the member has known no leader since it started for the first time. */
export function isNewMember(episode: Episode, member: Member): boolean {
  const start = startOf(episode, member);
  return start !== undefined && isFirstStart(episode, start);
}

function isFirstStart(episode: Episode, { member, atMs }: LogEvent): boolean {
  return episode.before(member).some((event) => is('bootstrapping')(event) && event.atMs > atMs - SLACK_MS);
}

function isInitializingVault(episode: Episode): boolean {
  const { cluster, atMs, won } = episode;
  const voters = cluster.size.loggedAt(atMs);
  const isSameProcess = !episode.before(won.leader).some(({ line }) => line.text.startsWith('==>'));
  const isSoon = atMs - episode.sinceMs < RECENT_MS;
  return cluster.traits.startsSealed && voters === 1 && isSoon && isSameProcess;
}

/** Returns the member's last start event, or undefined if it has known a leader since then. */
function startOf(episode: Episode, member: Member): LogEvent | undefined {
  const events = episode.before(member);
  const place = events.findLastIndex(({ sign }) => sign.type === 'started' || sign.type === 'bootstrapping');
  const start = events[place];
  if (start === undefined || events.slice(place + 1).some(showsLeader)) return undefined;
  if (episode.cluster.traits.leaderLoggedBy !== 'winner') return start;
  const timeout = events.slice(place + 1).find(isTimeout);
  // In this system, followers do not log their leader. A follower that ran past its timeout must have had one.
  const firstPatienceMs = timeout === undefined ? RECENT_MS : Infinity;
  const patienceMs = isFirstStart(episode, start) ? firstPatienceMs : episode.patienceMs;
  return (timeout?.atMs ?? episode.atMs) - start.atMs > patienceMs ? undefined : start;
}

function showsLeader(event: LogEvent): boolean {
  return leaderIn(event) !== null || isTransferCandidacy(event) || namesLostLeader(event);
}
