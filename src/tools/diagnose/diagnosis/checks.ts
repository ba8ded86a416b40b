import { rangeInWords } from '../../../shared/diagnosis/words';
import { howToGetPreVote, offersPreVote } from '../systemTraits';
import type { Cluster } from './episode';

/** What to check for each kind of fault, as sentences. */

export function diskRemedy(members: string, syncsMs: readonly number[]): string {
  return `Fix the disk of ${members}: writes wait for an fsync of ${rangeInWords(syncsMs)} at any timeout. Put the Raft log on a faster or dedicated disk, and look for backups and other heavy I/O.`;
}

export function pauseRemedy(members: string): string {
  return `Find out why ${members} stalled: look for CPU throttling, swapping, a paused or migrated VM, and blocked I/O.`;
}

export function unreachableRemedy(members: string, isRefused: boolean): string {
  return isRefused
    ? `Start ${members}, and find out from the end of the log why it stopped: nothing listens on the peer port.`
    : `Check that ${members} is running, and check the network to it: routes, DNS, TLS and firewalls.`;
}

/** A sentence after a space; empty where PreVote is known to be on, or cannot be had. */
export function preVoteCheck({ system, timing }: Cluster, atMs: number): string {
  if (!offersPreVote(system) || timing.at(atMs).preVote === true) return '';
  return ` PreVote keeps a returning follower from deposing the leader: ${howToGetPreVote(system)}.`;
}
