import type { LoggedStall } from '../../../shared/diagnosis/findings';
import { lengthsInWords } from '../../../shared/diagnosis/words';
import { refusedRemedy } from '../logs/statedCauses';
import { howToGetPreVote, offersPreVote } from '../systemTraits';
import type { Cluster } from './episode';

export const NO_MAJORITY = 'No timeout helps while a majority is missing.';

export function diskRemedy(members: string, syncsMs: readonly number[]): string {
  return `Fix the disk of ${members}: writes wait for an fsync of ${lengthsInWords(syncsMs)} at any timeout. Put the Raft log on a faster or dedicated disk, and look for backups and other heavy I/O.`;
}

export function pauseRemedy(members: string): string {
  return `Find out why ${members} stalled: look for CPU throttling, swapping, a paused or migrated VM, and blocked I/O.`;
}

/** Advises on the disk if any of the stalls is a slow fsync, and otherwise on pauses of the process. */
export function stallAdvice(members: string, stalls: readonly Pick<LoggedStall, 'kind' | 'ms'>[]): string {
  const syncsMs = stalls.flatMap(({ kind, ms }) => (kind === 'disk' ? ms : []));
  return syncsMs.length > 0 ? diskRemedy(members, syncsMs) : pauseRemedy(members);
}

export function crashRemedy(members: string): string {
  return `Find out why ${members} ended: check the end of the log, the service manager's log, the kernel log for the OOM killer (journalctl -k), and failed liveness probes.`;
}

/** Advises on peers that refused connections. @param isOver whether a later election shows a recovery */
export function downRemedy(peers: string, isOver: boolean): string {
  return isOver ? crashRemedy(peers) : refusedRemedy(peers);
}

export function awayRemedy(cluster: Cluster, member: string, atMs: number): string {
  return `Find out from the log of ${member} why it lost contact: a restart, a stall or the network.${preVoteCheck(cluster, atMs)}`;
}

/** Returns advice to enable PreVote, with a leading space; empty if PreVote is known to be on or is unsupported. */
export function preVoteCheck({ system, timing }: Cluster, atMs: number): string {
  if (!offersPreVote(system) || timing.at(atMs).preVote === true) return '';
  return ` PreVote keeps a returning follower from deposing the leader: ${howToGetPreVote(system)}.`;
}
