import type { RoleReason, VoteReason } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import { becomeLeader } from './leadership';
import { promisedUntilMs } from './lease';
import { areMajority, rulesOutMajority } from './quorum';
import type { RaftState } from './state';
import type { RequestVote, RequestVoteReply, TimeoutNow } from './types';

/**
 * Starts an election or pre-vote, after a timeout or on request. Leaders and servers that may not lead start none, and
 * an active lease postpones it.
 */
export function campaign(state: RaftState, reason: RoleReason): void {
  if (state.role === 'leader') return;
  if (!state.mayLead || awaitsOwnVote(state)) {
    state.resetElectionTimer();
    return;
  }
  const freeMs = promisedUntilMs(state);
  if (state.nowMs < freeMs) state.electionDeadlineMs = freeMs + delayAfterLeaseMs(state, reason);
  else if (state.timing.preVote) becomePreCandidate(state, reason);
  else becomeCandidate(state, reason, false);
}

/**
 * Returns a random extra delay for an election timeout that a lease postponed, because the lease ends at about the same
 * moment on all followers (§5.2). The spread is half the maximum timeout, as in the usual range of T to 2T.
 */
function delayAfterLeaseMs({ random, timing }: RaftState, reason: RoleReason): number {
  return reason === 'electionTimeout' ? (random() * timing.electionTimeoutMaxMs) / 2 : 0;
}

/** Starts a pre-vote round, which changes neither the term nor the vote (thesis §9.6). */
function becomePreCandidate(state: RaftState, reason: RoleReason): void {
  state.leader = null;
  state.setRole('preCandidate', reason);
  state.resetElectionTimer();
  requestVotes(state, true, false);
}

/** "On conversion to candidate, start election" (Figure 2): new term, own vote, new timer, RequestVote to all. */
function becomeCandidate(state: RaftState, reason: RoleReason, leadershipTransfer: boolean): void {
  state.leader = null;
  state.setTerm(state.currentTerm + 1, state.id);
  state.setRole('candidate', reason);
  state.resetElectionTimer();
  requestVotes(state, false, leadershipTransfer);
}

function requestVotes(state: RaftState, preVote: boolean, leadershipTransfer: boolean): void {
  // Vote requests wait until the candidate's own vote is durable. Pre-votes change no state and are sent immediately.
  const { effects } = state;
  const outbox = preVote ? effects.sendNow : effects.sendOncePersisted;
  for (const server of state.configuration.voters) {
    if (server === state.id) continue;
    outbox.push({
      type: 'RequestVote',
      from: state.id,
      to: server,
      term: preVote ? state.currentTerm + 1 : state.currentTerm,
      lastLogIndex: state.log.lastIndex,
      lastLogTerm: state.log.lastTerm,
      preVote,
      leadershipTransfer,
    });
  }
  countVote(state, state.id, true, preVote);
}

/** RequestVote RPC, receiver implementation (Figure 2). Also applies the higher-term rule (§5.1). */
export function handleRequestVote(state: RaftState, message: RequestVote): void {
  // Honour the transfer flag only from a voter: a server unaware of its removal still obeys a late TimeoutNow.
  const isSuccessor = message.leadershipTransfer && state.configuration.voters.includes(message.from);
  if (!isSuccessor && keepsLeader(state, message)) {
    noteAnswer(state, message, 'leaderAlive');
    return;
  }
  if (message.term > state.currentTerm && !message.preVote) state.adoptTerm(message.term);

  const reason = judge(state, message);
  const granted = reason === 'granted';
  if (granted && !message.preVote) {
    if (state.votedFor !== message.from) state.setTerm(state.currentTerm, message.from);
    // Figure 2: granting a vote is, besides AppendEntries, what resets the election timer.
    state.resetElectionTimer();
  }
  noteAnswer(state, message, reason);
  state.effects.sendOncePersisted.push({
    type: 'RequestVoteReply',
    from: state.id,
    to: message.from,
    term: message.preVote && granted ? message.term : state.currentTerm,
    voteGranted: granted,
    preVote: message.preVote,
  });
}

/**
 * True if a vote request must be ignored because the current leader is alive (thesis §4.2.3) or because a lease is
 * active. A lease still binds the server after its term has advanced.
 */
function keepsLeader(state: RaftState, { term }: RequestVote): boolean {
  if (term > state.currentTerm && hearsLeader(state)) return true;
  return term >= state.currentTerm && state.nowMs < promisedUntilMs(state);
}

/** True if CheckQuorum is on and this server leads or has heard from its leader within the minimum election timeout. */
function hearsLeader(state: RaftState): boolean {
  if (!state.timing.checkQuorum || state.leader === null) return false;
  if (state.role === 'leader') return true;
  return state.nowMs - state.lastLeaderContactMs < state.timing.electionTimeoutMinMs;
}

/**
 * Decides a vote request. 1. "Reply false if term < currentTerm" (§5.1). 2. "If votedFor is null or candidateId, and
 * candidate's log is at least as up-to-date as receiver's log, grant vote" (§5.2, §5.4). A pre-vote for a later term is
 * not binding, so an earlier vote does not prevent it.
 */
function judge(state: RaftState, message: RequestVote): VoteReason {
  if (message.term < state.currentTerm) return 'staleTerm';
  const free =
    state.votedFor === null ||
    state.votedFor === message.from ||
    (message.preVote && message.term > state.currentTerm);
  if (!free) return 'alreadyVoted';
  return state.log.isUpToDate(message.lastLogIndex, message.lastLogTerm) ? 'granted' : 'logBehind';
}

function noteAnswer(state: RaftState, message: RequestVote, reason: VoteReason): void {
  const { from: candidate, term, preVote } = message;
  const granted = reason === 'granted';
  state.effects.facts.push({ type: 'voteAnswered', candidate, term, preVote, granted, reason });
}

/** Counts a vote or pre-vote. The caller has handled higher terms; a granted pre-vote has the request's term. */
export function handleRequestVoteReply(state: RaftState, message: RequestVoteReply): void {
  const expected = message.preVote && message.voteGranted ? state.currentTerm + 1 : state.currentTerm;
  const running = state.role === (message.preVote ? 'preCandidate' : 'candidate');
  if (running && message.term === expected) {
    countVote(state, message.from, message.voteGranted, message.preVote);
  }
}

/**
 * Records a vote: "If votes received from majority of servers: become leader" (§5.2). The election is lost once
 * refusals rule out a majority. A server that is not a voter in its latest configuration does not count itself.
 */
function countVote(state: RaftState, voter: NodeId, granted: boolean, preVote: boolean): void {
  const { votesGranted, votesRefused, currentTerm } = state;
  if (!state.configuration.voters.includes(voter)) return;
  if (votesGranted.includes(voter) || votesRefused.includes(voter)) return;
  (granted ? votesGranted : votesRefused).push(voter);
  const term = preVote ? currentTerm + 1 : currentTerm;
  state.effects.facts.push({ type: 'voteCounted', voter, term, preVote, granted });
  if (areMajority(state, votesGranted)) {
    if (preVote) becomeCandidate(state, 'preVoteWon', false);
    // A candidate's own vote counts only once it is durable: after a crash it could vote for another in this term.
    else if (voter !== state.id) becomeLeader(state);
  } else if (rulesOutMajority(state, votesRefused)) {
    state.becomeFollower('electionLost', null);
  }
}

/** Once a candidate's own vote is durable, makes it leader if it has a majority, as a sole voter does. */
export function ownVoteDurable(state: RaftState): void {
  if (awaitsOwnVote(state)) becomeLeader(state);
}

/**
 * True if the candidate has a majority and only waits for its own vote to be durable. It must not start a new term
 * meanwhile, or with a disk slower than its timeout it would never lead.
 */
function awaitsOwnVote(state: RaftState): boolean {
  return state.role === 'candidate' && areMajority(state, state.votesGranted);
}

/**
 * Starts an election at the leader's request, without a pre-vote (thesis §3.10). Ignored if the recipient is no longer
 * a voter when the message arrives.
 */
export function handleTimeoutNow(state: RaftState, message: TimeoutNow): void {
  if (state.role === 'follower' && state.isVoter && message.term === state.currentTerm) {
    becomeCandidate(state, 'leadershipTransfer', true);
  }
}
