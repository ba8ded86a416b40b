import type { NodeId } from '../../shared/basics/ids';
import type { Fact, Role, VoteReason } from '../../shared/cluster/facts';
import type { LogReader, MessageReader, NodeLookup } from './adapter';
import { startsElection, translate, type Translation } from './translation';

/** Added to a node id to form the first four hex digits of its OVSDB server id, the part that appears in logs. */
const CALLED = 0xc000;

export function serverId(id: NodeId): string {
  return `${(CALLED + id).toString(16)}0000-0000-4000-8000-000000000000`;
}

/** Maps an OVSDB server id, or its four-digit prefix from a log, to a node id. Null if it is not a node's id. */
export function nodeOf(server: string): NodeId | null {
  const id = Number.parseInt(server.slice(0, 4), 16) - CALLED;
  return id > 0 && id < 0x1000 ? id : null;
}

interface MemberState {
  readonly id: NodeId;
  readonly lookup: NodeLookup;
  role: Role;
  term: number;
  /** The vote request most recently parsed from the log, or null. */
  asked: { readonly candidate: NodeId; readonly term: number } | null;
}

/** Creates a parser that turns an ovsdb-server's timestamped `raft` debug log lines into node events. */
export function ovsdbLogReader(id: NodeId): LogReader {
  const read = ovsdbMessageReader(id, nodeOf);
  return (line) => {
    const [, time = '', message = ''] = /^(\S+Z)\|(.*)$/.exec(line) ?? [];
    const report = read(message);
    return report === null ? null : { wallMs: Date.parse(time), ...report };
  };
}

export function ovsdbMessageReader(id: NodeId, lookup: NodeLookup): MessageReader {
  const state: MemberState = { id, role: 'follower', term: 0, asked: null, lookup };
  return (message) => translate(message, TRANSLATIONS, state);
}

const TRANSLATIONS: readonly Translation<MemberState>[] = [
  [/^term (\d+): .*starting election$/, startsElection],
  [
    /^term (\d+): elected leader/,
    ([term], state) => {
      state.role = 'leader';
      return [{ type: 'roleChanged', role: 'leader', term: Number(term), reason: 'electionWon' }];
    },
  ],
  [
    /^server (\w{4}) is leader for term (\d+)$/,
    ([server = '', named], state) => {
      const leader = state.lookup(server);
      const term = Number(named);
      if (leader === null) return [];
      return [...adopt(state, term), ...giveUp(state, term), { type: 'leaderRecognised', leader, term }];
    },
  ],
  [
    /<--(\w{4}) vote_request: term=(\d+)/,
    ([server = '', term], state) => {
      const candidate = state.lookup(server);
      state.asked = candidate === null ? null : { candidate, term: Number(term) };
      return [];
    },
  ],
  [
    /^ignoring vote request received/,
    (_, { asked }) => (asked === null ? [] : [answer(asked.candidate, asked.term, 'leaderAlive')]),
  ],
  [
    /-->(\w{4}) vote_reply: term=(\d+) vote=(\w{4})/,
    ([server = '', term, vote], state) => {
      const candidate = state.lookup(server);
      if (candidate === null) return [];
      const reason = vote === server ? 'granted' : 'alreadyVoted';
      return [...adopt(state, Number(term)), answer(candidate, Number(term), reason)];
    },
  ],
  [
    /<--(\w{4}) vote_reply: term=(\d+) vote=(\w{4})/,
    ([server = '', term, vote = ''], state) => {
      const voter = state.lookup(server);
      if (voter === null) return [];
      return [
        {
          type: 'voteCounted',
          voter,
          term: Number(term),
          preVote: false,
          granted: state.lookup(vote) === state.id,
        },
      ];
    },
  ],
];

function adopt(state: MemberState, term: number): readonly Fact[] {
  if (term <= state.term) return [];
  const { role } = state;
  state.role = 'follower';
  state.term = term;
  if (role === 'follower') return [{ type: 'termAdvanced', term }];
  return [{ type: 'roleChanged', role: 'follower', term, reason: 'higherTerm' }];
}

/** Turns a candidate into a follower when another server has won the candidate's term, and returns the event. */
function giveUp(state: MemberState, term: number): readonly Fact[] {
  if (state.role !== 'candidate' || term !== state.term) return [];
  state.role = 'follower';
  return [{ type: 'roleChanged', role: 'follower', term, reason: 'leaderFound' }];
}

function answer(candidate: NodeId, term: number, reason: VoteReason): Fact {
  return { type: 'voteAnswered', candidate, term, preVote: false, granted: reason === 'granted', reason };
}
