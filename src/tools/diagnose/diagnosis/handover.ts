import type { Episode } from './episode';
import { is, isTimeout, type LogEvent } from './member';

/** The winner's line that shows it was asked to take over. */
export function handoverIn(episode: Episode): LogEvent | undefined {
  const { leader } = episode.won;
  const events = episode.campaign(leader);
  const explicit = events.findLast(is('handedOver'));
  if (explicit !== undefined) return explicit;
  // hashicorp/raft shows a handover only by a candidacy without a timeout.
  const last = events.findLast((event) => isTimeout(event) || isTransferCandidacy(event));
  return last !== undefined && !isTimeout(last) && leader.log?.isPartial === false ? last : undefined;
}

function isTransferCandidacy({ sign }: LogEvent): boolean {
  return (
    sign.type === 'fact' && sign.fact.type === 'roleChanged' && sign.fact.reason === 'leadershipTransfer'
  );
}
