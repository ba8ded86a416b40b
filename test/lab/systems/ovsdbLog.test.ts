import { expect, it } from 'vitest';
import { nodeOf, ovsdbLogReader, serverId } from '../../../src/lab/systems/ovsdbLog';

const at = '2026-12-23T13:28:21.181Z';
const factsIn = (id: number, lines: readonly string[]) => {
  const read = ovsdbLogReader(id);
  return lines.flatMap((line) => read(`${at}|${line}`)?.facts ?? []);
};

it('an election in OVSDB’s log yields the same facts as one among built-in nodes', () => {
  expect(
    factsIn(2, [
      'server c001 is leader for term 1',
      'term 2: 1026 ms timeout expired, starting election',
      'raft.c:1670 -->c003 vote_request: term=2 last_log_index=4 last_log_term=1',
      '<--c003 vote_reply: term=2 vote=c002',
      'term 2: elected leader by 2+ of 3 servers',
    ]),
  ).toEqual([
    { type: 'termAdvanced', term: 1 },
    { type: 'leaderRecognised', leader: 1, term: 1 },
    { type: 'timerFired', timer: 'election', deadlineMs: 0, lateMs: 0 },
    { type: 'roleChanged', role: 'candidate', term: 2, reason: 'electionTimeout' },
    { type: 'voteCounted', voter: 3, term: 2, preVote: false, granted: true },
    { type: 'roleChanged', role: 'leader', term: 2, reason: 'electionWon' },
  ]);
});

it('a voter follows the higher term, ignores requests too soon after a heartbeat, and votes once', () => {
  const answered = { type: 'voteAnswered', preVote: false };
  expect(
    factsIn(3, [
      'server c001 is leader for term 1',
      '<--c002 vote_request: term=2 last_log_index=4 last_log_term=1',
      'ignoring vote request received after only 940 ms (minimum election time is 1000 ms)',
      '<--c002 vote_request: term=3 last_log_index=4 last_log_term=1',
      'raft.c:1670 -->c002 vote_reply: term=3 vote=c002',
      'raft.c:1670 -->c001 vote_reply: term=3 vote=c002',
    ]).slice(2),
  ).toEqual([
    { ...answered, candidate: 2, term: 2, granted: false, reason: 'leaderAlive' },
    { type: 'termAdvanced', term: 3 },
    { ...answered, candidate: 2, term: 3, granted: true, reason: 'granted' },
    { ...answered, candidate: 1, term: 3, granted: false, reason: 'alreadyVoted' },
  ]);
});

it('the OVSDB log reader maps server ids to nodes and ignores unrelated lines', () => {
  expect([1, 25].map((id) => nodeOf(serverId(id)))).toEqual([1, 25]);
  expect(nodeOf('0000')).toBeNull();
  expect(ovsdbLogReader(1)('index 5 committed to 2 servers, applying')).toBeNull();
});
