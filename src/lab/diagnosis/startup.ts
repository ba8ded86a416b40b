import type { Episode } from './episode';
import { is, type LogEvent, type Member } from './member';
import { unknown, type Verdict } from './verdict';

/** Vault's followers never name their leader, so only a recent start shows that one has none. */
const RECENT_MS = 60_000;

/** For an election among members that have just started; null for any other. */
export function startupVerdict(episode: Episode): Verdict | null {
  const { cluster, won, previous } = episode;
  const logged = cluster.members.filter((member) => episode.hasLogOf(member) || won.sightings.has(member));
  const starts = logged.flatMap((member) => startOf(episode, member) ?? []);
  const hadLeader = (member: Member): boolean =>
    episode.campaign(member).some(({ sign }) => sign.type === 'leaderLost' || sign.type === 'handedOver') &&
    startOf(episode, member) === undefined;
  if (starts.length === 0 || hadLeader(won.leader)) return null;
  const isNew = starts.some(({ member }) => episode.before(member).some(is('bootstrapping')));
  if (starts.length >= episode.majority || (previous === undefined && isNew && !logged.some(hadLeader))) {
    const explanation =
      previous === undefined || isNew
        ? 'The cluster elected its first leader after its members started.'
        : 'A majority of the members had just started, and elected a leader.';
    return { cause: 'startup', member: null, explanation, evidence: starts };
  }
  if (episode.oldLeader !== null || starts.length < logged.length) return null;
  return unknown(
    ['startup', 'crash', 'shutdown'],
    'The logs begin with a restart, and do not show whether the other members were running or who led before.',
    'The logs of the other members, and the log from before the restart, would decide.',
    starts,
  );
}

/** Its last start, if it has known no leader since. */
function startOf(episode: Episode, member: Member): LogEvent | undefined {
  const events = episode.before(member);
  const place = events.findLastIndex(is('started'));
  const start = events[place];
  if (start === undefined) return undefined;
  const since = events.slice(place + 1);
  const knewLeader = since.some(
    ({ sign, peer }) =>
      sign.type === 'follows' ||
      (sign.type === 'leaderLost' && peer !== null) ||
      (sign.type === 'fact' && sign.fact.type === 'leaderRecognised') ||
      (sign.type === 'fact' && sign.fact.type === 'roleChanged' && sign.fact.reason === 'leadershipTransfer'),
  );
  const isLate = start.atMs > episode.atMs;
  const isStale = episode.atMs - start.atMs > RECENT_MS && episode.timeouts(member).length === 0;
  return knewLeader || isLate || (isStale && episode.cluster.system === 'vault') ? undefined : start;
}
