import { isRefusalForLeader } from './answers';
import { awayRemedy, crashRemedy, NO_MAJORITY } from './checks';
import { NEARBY_MS, SLACK_MS, type Cluster } from './episode';
import { is, namesLostLeader } from './events';
import { eventsBetween } from './member';
import { isJump, jumpIn } from './termChurn';
import { ANY_FAULT, type Loss, type Trouble } from './verdict';

export const RESTART_INTO_CAMPAIGN = 'a long campaign while a member was down';

/**
 * Explains a candidate's message with a far newer term, or returns null if there is none. The term shows only that the
 * candidate found no majority. It was the one that was away only if the receiver had another leader until then.
 */
export function byJump(cluster: Cluster, troubles: readonly Trouble[]): Loss | null {
  const events = troubles.flatMap((trouble) => trouble.events);
  const jump = events.find(
    (event) => is('higherTerm')(event) && event.sign.isLeader !== true && isJump(event),
  );
  if (!jump?.peer) return null;
  const { member, peer, atMs } = jump;
  const shared = { candidates: ANY_FAULT, evidence: [jump] };
  const hadLeader =
    eventsBetween(member, atMs - NEARBY_MS, atMs).some(isRefusalForLeader) ||
    eventsBetween(member, atMs - SLACK_MS, atMs + SLACK_MS).some(
      (event) => namesLostLeader(event) && event.peer !== peer,
    );
  if (hadLeader) {
    return {
      ...shared,
      summary: `the member ${peer.name} returned with a term that was ${jumpIn(jump)} ahead, after it had campaigned on its own`,
      what: `the return of ${peer.name} with a far newer term`,
      wouldDecide: awayRemedy(cluster, peer.name, atMs),
    };
  }
  const campaign = `the member ${peer.name} was campaigning without a majority, ${jumpIn(jump)} terms ahead`;
  if (events.some((event) => event.member === member && is('started')(event) && event.atMs <= atMs)) {
    return {
      ...shared,
      summary: `${campaign}, when ${member.name} restarted`,
      what: RESTART_INTO_CAMPAIGN,
      wouldDecide: `${crashRemedy(member.name)} Earlier lines of ${peer.name} show which other members were down. ${NO_MAJORITY}`,
    };
  }
  return {
    ...shared,
    summary: `${campaign} of ${member.name}`,
    what: `a long campaign of ${peer.name} without a majority`,
    wouldDecide: `Check whether ${member.name} and the other members were running before that time. If they were, find out why ${peer.name} could not reach them.`,
  };
}
