import type { RoleReason, VoteReason } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import { becomeLeader } from './leadership';
import { promisedUntilMs } from './lease';
import { areMajority, rulesOutMajority } from './quorum';
import type { RaftState } from './state';
import type { RequestVote, RequestVoteReply, TimeoutNow } from './types';

/** The election timeout has fired, or the lab asks for an election. A leader ignores it, and a server without a vote. */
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
 * All followers' promises end at about the same moment, so a timeout that was put off is randomised again (§5.2). The
 * spread is that of the usual range, T to 2T, with the same maximum.
 */
function delayAfterLeaseMs({ random, timing }: RaftState, reason: RoleReason): number {
  return reason === 'electionTimeout' ? (random() * timing.electionTimeoutMaxMs) / 2 : 0;
}

/** Thesis §9.6: ask first; neither the term nor the vote changes. */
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
  // A candidate's vote for itself must be on disk first. A pre-vote promises nothing.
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

/** RequestVote RPC, receiver implementation (Figure 2), before and after the term rule (§5.1). */
export function handleRequestVote(state: RaftState, message: RequestVote): void {
  // A server that has not heard of its removal still obeys a late TimeoutNow.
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

/** Thesis §4.2.3: a server that hears its leader ignores those who would depose it. A lease binds it in later terms, too. */
function keepsLeader(state: RaftState, { term }: RequestVote): boolean {
  if (term > state.currentTerm && hearsLeader(state)) return true;
  return term >= state.currentTerm && state.nowMs < promisedUntilMs(state);
}

/** With CheckQuorum: has this server heard its leader (or is it the leader) within the minimum timeout? */
function hearsLeader(state: RaftState): boolean {
  if (!state.timing.checkQuorum || state.leader === null) return false;
  if (state.role === 'leader') return true;
  return state.nowMs - state.lastLeaderContactMs < state.timing.electionTimeoutMinMs;
}

/**
 * 1. "Reply false if term < currentTerm" (§5.1). 2. "If votedFor is null or candidateId, and candidate's log is at
 * least as up-to-date as receiver's log, grant vote" (§5.2, §5.4). A pre-vote for a later term binds nobody, so an
 * earlier vote does not stand against it.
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

/** A voter's answer. The caller has dealt with higher terms (a granted pre-vote carries the request's term). */
export function handleRequestVoteReply(state: RaftState, message: RequestVoteReply): void {
  const expected = message.preVote && message.voteGranted ? state.currentTerm + 1 : state.currentTerm;
  const running = state.role === (message.preVote ? 'preCandidate' : 'candidate');
  if (running && message.term === expected) {
    countVote(state, message.from, message.voteGranted, message.preVote);
  }
}

/**
 * "If votes received from majority of servers: become leader" (§5.2). Lost once the others are too few for one. A server
 * that is not in its latest configuration does not count itself.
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
    // Its own vote counts once it is on disk: after a crash it could vote for another in this term.
    else if (voter !== state.id) becomeLeader(state);
  } else if (rulesOutMajority(state, votesRefused)) {
    state.becomeFollower('electionLost', null);
  }
}

/** A candidate's vote for itself is on disk. The only voter needs no other. */
export function ownVoteDurable(state: RaftState): void {
  if (awaitsOwnVote(state)) becomeLeader(state);
}

/** It has won but for its disk. It begins no further term, or with a disk slower than its timeout it would never lead. */
function awaitsOwnVote(state: RaftState): boolean {
  return state.role === 'candidate' && areMajority(state, state.votesGranted);
}

/**
 * Thesis §3.10: the leader itself asks for this election; there is no need to ask first. The message may arrive after
 * the recipient has lost its vote.
 */
export function handleTimeoutNow(state: RaftState, message: TimeoutNow): void {
  if (state.role === 'follower' && state.isVoter && message.term === state.currentTerm) {
    becomeCandidate(state, 'leadershipTransfer', true);
  }
}
