import { changed, isMember, promoted } from './configuration';
import { transferLeadership } from './leadership';
import { followServers, isRemoved } from './membership';
import { isResponsive } from './progress';
import { hasResponsiveMajority } from './quorum';
import { appendToLog, replicate, sendHeartbeat } from './replication';
import type { RaftState } from './state';
import type { ChangeRefusal, Configuration, ServerChange } from './types';

/**
 * Membership changes. Servers are added and removed one at a time (thesis §4), so that any majorities before and after
 * a change overlap. A leader also waits until an entry of its own term is committed: otherwise uncommitted changes of
 * two leaders could have disjoint majorities (the 2015 correction to the thesis).
 */

/** Returns why a membership change must be refused, or null if it can be made now. */
export function whyNoChange(state: RaftState, { type, server }: ServerChange): ChangeRefusal | null {
  const why = whyFixed(state);
  if (why !== null) return why;
  const { configuration } = state;
  if (type === 'add') return isMember(configuration, server) ? 'known' : null;
  if (!isMember(configuration, server)) return 'unknown';
  if (configuration.learners.includes(server)) return null;
  const remaining = configuration.voters.filter((voter) => voter !== server);
  if (remaining.length === 0) return 'lastVoter';
  return hasResponsiveMajority(state, remaining) ? null : 'noMajority';
}

function whyFixed(state: RaftState): ChangeRefusal | null {
  const { role, transfer, log, commitIndex, currentTerm, isConfigurationCommitted } = state;
  if (role !== 'leader') return 'notLeader';
  if (transfer !== null) return 'transferring';
  if (log.termAt(commitIndex) !== currentTerm) return 'newLeader';
  return isConfigurationCommitted ? null : 'changing';
}

export function changeServers(state: RaftState, change: ServerChange): void {
  if (whyNoChange(state, change) === null) configure(state, changed(state.configuration, change));
}

/** Appends and replicates a configuration. It takes effect on the leader immediately, and on followers on arrival. */
function configure(state: RaftState, configuration: Configuration): void {
  appendToLog(state, { term: state.currentTerm, command: null, configuration });
  followServers(state);
  replicate(state);
}

/** Completes committed removals and promotes caught-up learners. The leader calls this after each step. */
export function manageServers(state: RaftState): void {
  const { progress } = state;
  if (state.isVoter && progress.every(({ isVoter }) => isVoter)) return;
  if (!state.isConfigurationCommitted) return;
  const removed = progress.filter(({ id }) => !isMember(state.configuration, id));
  // Send removed servers the commit index, so that they learn of their removal and stop campaigning.
  for (const follower of removed) sendHeartbeat(state, follower);
  if (removed.length > 0) followServers(state);
  if (isRemoved(state)) handOver(state);
  else promoteLearner(state);
}

/** Transfers leadership from a removed leader to the voter with the highest `matchIndex`. */
function handOver(state: RaftState): void {
  if (state.transfer !== null) return;
  const [next] = state.progress
    .filter(({ isVoter }) => isVoter)
    .toSorted((a, b) => b.matchIndex - a.matchIndex);
  if (next !== undefined) transferLeadership(state, next.id);
}

/**
 * Promotes a learner that has caught up (thesis §4.2.1). Each catch-up round replicates the entries appended during the
 * previous one. If a round takes at most an election timeout, the learner cannot delay commits for long and becomes a
 * voter. It must also be responsive, because a learner that is down completes an empty round too.
 */
function promoteLearner(state: RaftState): void {
  const { progress, nowMs, timing, log } = state;
  for (const learner of progress) {
    const { catchUp, matchIndex } = learner;
    if (catchUp === null || matchIndex < catchUp.endIndex) continue;
    if (nowMs - catchUp.sinceMs > timing.electionTimeoutMinMs) {
      learner.catchUp = { endIndex: log.lastIndex, sinceMs: nowMs };
    } else if (isResponsive(learner, nowMs) && whyFixed(state) === null) {
      configure(state, promoted(state.configuration, learner.id));
      return;
    }
  }
}
