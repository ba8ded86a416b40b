import { EXTENSION_MUTANTS } from './extensionMutants.mjs';

/**
 * Mistakes that a Raft implementation could have, each as a change of one line in src/node/raft. `npm run mutants` makes
 * them one by one, and the tests beside this file have to fail each time. `from` stands once in its file. With
 * `torture`, the torture test has to fail as well.
 *
 * @typedef {{ name: string, file: string, from: string, to: string, torture?: true }} Mutant
 * @type {readonly Mutant[]}
 */
export const MUTANTS = [
  {
    name: 'votes for two candidates in one term',
    file: 'election.ts',
    from: 'state.votedFor === null ||',
    to: 'state.votedFor !== undefined ||',
  },
  {
    name: 'votes for a candidate whose log is behind',
    file: 'election.ts',
    from: "? 'granted' : 'logBehind'",
    to: "? 'granted' : 'granted'",
  },
  {
    name: 'votes in a term that is over',
    file: 'election.ts',
    from: "if (message.term < state.currentTerm) return 'staleTerm';",
    to: '',
  },
  {
    name: 'counts the vote of an earlier term',
    file: 'election.ts',
    from: 'if (running && message.term === expected) {',
    to: 'if (running) {',
  },
  {
    name: 'counts one voter twice',
    file: 'election.ts',
    from: 'votesGranted.includes(voter) ||',
    to: '',
  },
  {
    name: 'leads with half of the votes',
    file: 'election.ts',
    from: 'if (areMajority(state, votesGranted)) {',
    to: 'if (votesGranted.length * 2 >= state.configuration.voters.length) {',
  },
  {
    name: 'keeps its old vote in a new term',
    file: 'state.ts',
    from: 'this.setTerm(term, null);',
    to: 'this.setTerm(term, this.votedFor);',
  },
  {
    name: 'forgets to write its term and vote',
    file: 'state.ts',
    from: 'this.effects.hardStateChanged = true;',
    to: '',
  },
  {
    name: 'answers for a vote before it is on disk',
    file: 'election.ts',
    from: "state.effects.sendOncePersisted.push({\n    type: 'RequestVoteReply',",
    to: "state.effects.sendNow.push({\n    type: 'RequestVoteReply',",
  },
  {
    name: 'compares logs by length alone',
    file: 'log.ts',
    from: 'lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.lastIndex)',
    to: 'lastIndex >= this.lastIndex',
  },
  {
    name: 'obeys the leader of a term that is over',
    file: 'follower.ts',
    from: 'if (message.term < state.currentTerm) {',
    to: 'if (message.term < 0) {',
  },
  {
    name: 'takes entries that do not follow on its log',
    file: 'follower.ts',
    from: 'if (!state.log.matches(prevLogIndex, prevLogTerm)) {',
    to: 'if (prevLogIndex > state.log.lastIndex) {',
  },
  {
    name: 'keeps entries that conflict with the leader',
    file: 'follower.ts',
    from: 'if (log.matches(index, entry.term)) continue;',
    to: 'continue;',
  },
  {
    name: 'cuts off entries that came after an old message',
    file: 'follower.ts',
    from: 'if (log.matches(index, entry.term)) continue;',
    to: '',
  },
  {
    name: "commits what the leader has committed beyond the message's entries",
    file: 'follower.ts',
    from: 'state.setCommitIndex(Math.min(leaderCommit, lastNewIndex));',
    to: 'state.setCommitIndex(Math.min(leaderCommit, state.log.lastIndex));',
  },
  {
    name: 'confirms entries before they are on disk',
    file: 'follower.ts',
    from: 'state.effects.sendOncePersisted.push({',
    to: 'state.effects.sendNow.push({',
  },
  {
    name: 'keeps early entries of an earlier leader',
    file: 'state.ts',
    from: 'if (this.earlyAppends.length > 0) this.earlyAppends = [];',
    to: '',
  },
  {
    name: 'commits entries of earlier terms by counting copies (Figure 8)',
    file: 'commit.ts',
    from: 'n > commitIndex && termAt(n) === currentTerm',
    to: 'n > commitIndex',
  },
  {
    name: 'commits what half of the servers have',
    file: 'quorum.ts',
    from: 'countAtLeast(values, value) > values.length / 2',
    to: 'countAtLeast(values, value) >= values.length / 2',
  },
  {
    name: 'counts its own entries before they are on disk',
    file: 'replication.ts',
    from: 'valuesOfVoters(state, state.durableIndex,',
    to: 'valuesOfVoters(state, state.log.lastIndex,',
  },
  {
    name: 'counts what a follower confirmed to an earlier leader',
    file: 'replication.ts',
    from: "if (state.role !== 'leader' || message.term < state.currentTerm) return;",
    to: "if (state.role !== 'leader') return;",
  },
  {
    name: 'never goes back for a follower whose log differs',
    file: 'replication.ts',
    from: 'follower.nextIndex = Math.max(follower.matchIndex, Math.min(lastShared, index - 1)) + 1;',
    to: '',
  },
  {
    name: 'never sends lost entries again',
    file: 'replication.ts',
    from: 'while (next <= to) next = sendBatch(state, follower, next, to);',
    to: '',
  },
  {
    name: 'leads without an entry of its own term',
    file: 'leadership.ts',
    from: 'appendToLog(state, { term: state.currentTerm, command: null });',
    to: '',
  },
  {
    name: 'keeps its log where a snapshot conflicts with it',
    file: 'snapshot.ts',
    from: 'if (!state.log.matches(snapshot.index, snapshot.term)) {',
    to: 'if (snapshot.index > state.log.lastIndex) {',
  },
  {
    name: 'installs a snapshot that has gaps',
    file: 'snapshot.ts',
    from: 'if (partial.received < message.size) {',
    to: 'if (message.offset + message.data.length < message.size) {',
  },
  {
    name: 'reads without asking whether it still leads',
    file: 'reads.ts',
    from: 'if (!isAnswered(state, round)) return;',
    to: '',
  },
  {
    name: 'answers the round of an older term',
    file: 'follower.ts',
    from: 'term < state.currentTerm ? 0 : round',
    to: 'round',
  },
  {
    name: 'reads before it knows what is committed',
    file: 'reads.ts',
    from: ' || !knowsCommitted(state)',
    to: '',
  },
  {
    name: 'never sends what a follower misses before entries that came early',
    file: 'replication.ts',
    from: 'message.index < follower.nextIndex)',
    to: 'message.index === follower.nextIndex - 1)',
  },
  {
    name: 'leads by its own vote before that is on disk',
    file: 'election.ts',
    from: 'else if (voter !== state.id) becomeLeader(state);',
    to: 'else becomeLeader(state);',
  },
  ...EXTENSION_MUTANTS,
];
