import { changed, isMember, promoted } from './configuration';
import { transferLeadership } from './leadership';
import { followServers, isRemoved } from './membership';
import { isResponsive } from './progress';
import { hasResponsiveMajority } from './quorum';
import { appendToLog, replicate, sendHeartbeat } from './replication';
import type { RaftState } from './state';
import type { ChangeRefusal, Configuration, ServerChange } from './types';

/**
 * Servers are added and removed one at a time (thesis §4), so that any majority before a change shares a server with any
 * majority after it. A leader also waits until an entry of its own term is committed: otherwise changes of two leaders,
 * neither of them committed, can have majorities without a common server (the correction of 2015).
 */

/** Null: the change can be made now. */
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

/** The configuration takes effect here at once, and elsewhere as its entry arrives. */
function configure(state: RaftState, configuration: Configuration): void {
  appendToLog(state, { term: state.currentTerm, command: null, configuration });
  followServers(state);
  replicate(state);
}

/** Leader, after each step: a removal may be committed, or a learner may have caught up. */
export function manageServers(state: RaftState): void {
  const { progress } = state;
  if (state.isVoter && progress.every(({ isVoter }) => isVoter)) return;
  if (!state.isConfigurationCommitted) return;
  const removed = progress.filter(({ id }) => !isMember(state.configuration, id));
  // Who knows that its removal is committed stands for election no more.
  for (const follower of removed) sendHeartbeat(state, follower);
  if (removed.length > 0) followServers(state);
  if (isRemoved(state)) handOver(state);
  else promoteLearner(state);
}

/** A leader that is removed lets the server take over that has the most of its log. */
function handOver(state: RaftState): void {
  if (state.transfer !== null) return;
  const [next] = state.progress
    .filter(({ isVoter }) => isVoter)
    .toSorted((a, b) => b.matchIndex - a.matchIndex);
  if (next !== undefined) transferLeadership(state, next.id);
}

/**
 * Thesis §4.2.1: a learner catches up in rounds, each with the entries that came during the one before. When a round takes
 * less than an election timeout, the learner gets its vote: it cannot hold up commits for long. A learner that is down
 * completes a round too when no entries came, so it must also be responsive.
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
