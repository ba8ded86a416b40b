import type { NodeId } from '../../shared/basics/ids';
import type { Role } from '../../shared/cluster/facts';
import type { LogReader, MessageReader, NodeLookup } from './adapter';
import { startsElection, translate, type Translation } from './translation';

/** Matches a `nats-server -D` log line: `[pid] date time [DBG]`, an optional `RAFT […]` prefix, and the message. */
const LINE =
  /^\[\d+\] (\d{4})\/(\d\d)\/(\d\d) (\d\d:\d\d:\d\d\.\d+) \[[A-Z]{3}\] (?:RAFT \[\w+ - _meta_\] )?(.*)$/;

interface MemberState {
  role: Role;
  term: number;
  /** The last vote request received, to which the next logged vote response belongs. */
  asked: { readonly candidate: NodeId; readonly term: number } | null;
  readonly nodeOf: NodeLookup;
}

/**
 * Creates a parser that turns one nats-server process's log lines into events of JetStream's metadata group.
 *
 * @param members node ids by the peer names used in the log
 */
export function natsLogReader(members: ReadonlyMap<string, NodeId>): LogReader {
  const read = natsMessageReader((peer) => members.get(peer) ?? null);
  return (text) => {
    const [, year, month, day, time, message = ''] = LINE.exec(text) ?? [];
    if (!/_meta_|metadata leader/.test(text)) return null;
    const wallMs = Date.parse(`${year ?? ''}-${month ?? ''}-${day ?? ''}T${time ?? ''}Z`);
    const report = Number.isNaN(wallMs) ? null : read(message);
    return report === null ? null : { wallMs, ...report };
  };
}

export function natsMessageReader(nodeOf: NodeLookup): MessageReader {
  const state: MemberState = { role: 'follower', term: 0, asked: null, nodeOf };
  return (message) => {
    if (message === 'JetStream cluster no metadata leader') return { facts: [], leaderLost: true };
    return translate(message, TRANSLATIONS, state);
  };
}

const TRANSLATIONS: readonly Translation<MemberState>[] = [
  [/^Sending out voteRequest \{term:(\d+)/, startsElection],
  [
    /^Received a voteRequest &\{term:(\d+) .*candidate:(\w+)/,
    ([asked, peer = ''], state) => {
      const term = Number(asked);
      const candidate = state.nodeOf(peer);
      state.asked = candidate === null ? null : { candidate, term };
      if (term <= state.term) return [];
      state.term = term;
      return state.role === 'follower' ? [{ type: 'termAdvanced', term }] : [];
    },
  ],
  [
    /^Sending a voteResponse &\{.*granted:(true|false)/,
    ([answer], state) => {
      if (state.asked === null) return [];
      const granted = answer === 'true';
      const reason = granted ? 'granted' : 'alreadyVoted';
      return [{ type: 'voteAnswered', ...state.asked, preVote: false, granted, reason }];
    },
  ],
  [
    /^Received a voteResponse &\{.*peer:(\w+) granted:(true|false)/,
    ([peer = '', answer], { nodeOf, term }) => {
      const voter = nodeOf(peer);
      if (voter === null) return [];
      return [{ type: 'voteCounted', voter, term, preVote: false, granted: answer === 'true' }];
    },
  ],
  [
    /^Switching to (leader|follower)$/,
    ([name], state) => {
      const role = name === 'leader' ? 'leader' : 'follower';
      if (role === state.role) return [];
      state.role = role;
      const reason = role === 'leader' ? 'electionWon' : 'leaderFound';
      return [{ type: 'roleChanged', role, term: state.term, reason }];
    },
  ],
  [
    // For a candidate, only this NATS log line names the new leader. "Switching to follower" is logged after it.
    /^Received append entry in candidate state from "(\w+)", converting to follower$/,
    ([peer = ''], state) => {
      const leader = state.nodeOf(peer);
      if (leader === null) return [];
      const { term } = state;
      state.role = 'follower';
      return [
        { type: 'roleChanged', role: 'follower', term, reason: 'leaderFound' },
        { type: 'leaderRecognised', leader, term },
      ];
    },
  ],
  [
    /^AppendEntry updating leader to "(\w+)"$/,
    ([peer = ''], { nodeOf, role, term }) => {
      const leader = nodeOf(peer);
      return leader === null || role === 'leader' ? [] : [{ type: 'leaderRecognised', leader, term }];
    },
  ],
];
