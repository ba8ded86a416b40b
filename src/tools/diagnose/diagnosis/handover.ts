import type { Episode } from './episode';
import { is, isTimeout, type LogEvent } from './member';

export function handoverIn(episode: Episode): LogEvent | undefined {
  const { leader } = episode.won;
  const events = episode.campaign(leader);
  const explicit = events.findLast(is('handedOver'));
  if (explicit !== undefined) return explicit;
  // A hashicorp/raft winner's log shows a leadership transfer only as a candidacy without a preceding timeout.
  const last = events.findLast((event) => isTimeout(event) || isTransferCandidacy(event));
  return last !== undefined && !isTimeout(last) && leader.log?.isPartial === false ? last : undefined;
}

function isTransferCandidacy({ sign }: LogEvent): boolean {
  return (
    sign.type === 'fact' && sign.fact.type === 'roleChanged' && sign.fact.reason === 'leadershipTransfer'
  );
}
