import { z } from 'zod';
import type { NodeId } from '../../shared/basics/ids';
import type { Fact, Role, RoleReason, VoteReason } from '../../shared/cluster/facts';
import type { LogReader, MessageReader, NodeLookup } from './adapter';
import { translate, type Translation } from './translation';

/** A JSON log line that etcd writes with `--logger=zap`. */
const lineSchema = z.object({ ts: z.string(), msg: z.string() });

const ID = '([0-9a-f]+)';
const LOG = String.raw`\[logterm: (\d+), index: (\d+)(?:, vote: [0-9a-f]+)?\]`;

interface MemberState {
  role: Role;
  term: number;
  /** The leader most recently named in the member's log, or null if the member has since lost it. */
  leader: NodeId | null;
  /** True if the member has just logged that it is stepping down for lack of a quorum. */
  quorumLost: boolean;
  readonly nodeOf: NodeLookup;
}

/** Creates a parser for one etcd process's log. @param members node ids by the log's hexadecimal member ids */
export function etcdLogReader(members: ReadonlyMap<string, NodeId>): LogReader {
  const read = etcdMessageReader((id) => members.get(id) ?? null);
  return (text) => {
    if (!/raft\.node|MsgVote|MsgPreVote|became|new election|stepped down|higher term/.test(text)) return null;
    const line = lineOf(text);
    const report = line === null ? null : read(line.message);
    return line === null || report === null ? null : { wallMs: line.wallMs, ...report };
  };
}

export function etcdMessageReader(nodeOf: NodeLookup): MessageReader {
  const state: MemberState = { role: 'follower', term: 0, leader: null, quorumLost: false, nodeOf };
  return (message) => {
    if (/^raft\.node: \S+ lost leader /.test(message)) {
      state.leader = null;
      return { facts: [], leaderLost: true };
    }
    if (message.includes('stepped down to follower since quorum is not active')) {
      state.quorumLost = true;
      return null;
    }
    return translate(message, TRANSLATIONS, state);
  };
}

function lineOf(text: string): { wallMs: number; message: string } | null {
  try {
    const parsed = lineSchema.safeParse(JSON.parse(text));
    if (!parsed.success) return null;
    const wallMs = Date.parse(parsed.data.ts);
    return Number.isNaN(wallMs) ? null : { wallMs, message: parsed.data.msg };
  } catch {
    return null;
  }
}

/** The log patterns of etcd's Raft (raft.go and node.go, 3.4 to 3.6). */
const TRANSLATIONS: readonly Translation<MemberState>[] = [
  [
    / is starting a new election at term \d+/,
    // etcd's log gives neither the timer's deadline nor its lateness, so both are placeholders.
    () => [{ type: 'timerFired', timer: 'election', deadlineMs: 0, lateMs: 0 }],
  ],
  [
    / became (follower|pre-candidate|candidate|leader) at term (\d+)/,
    ([name = '', term], state) => changeRole(state, ROLES[name] ?? 'follower', Number(term)),
  ],
  [
    new RegExp(`^raft\\.node: \\S+ (?:elected leader|changed leader from ${ID} to) ${ID} at term (\\d+)`),
    ([, leader = '', term], state) => {
      state.leader = state.nodeOf(leader);
      if (state.leader === null || (state.role === 'leader' && state.term === Number(term))) return [];
      return [{ type: 'leaderRecognised', leader: state.leader, term: Number(term) }];
    },
  ],
  [
    // Detect that the same leader was re-elected without this member's vote: etcd logs a leader only on a change.
    new RegExp(` received a Msg(?:App|Heartbeat|Snap) message with higher term from ${ID} \\[term: (\\d+)`),
    ([sender = '', named], state) => {
      const { leader, nodeOf } = state;
      const term = Number(named);
      if (leader === null || leader !== nodeOf(sender)) return [];
      return [...changeRole(state, 'follower', term), { type: 'leaderRecognised', leader, term }];
    },
  ],
  [
    new RegExp(` ${LOG} cast Msg(Pre)?Vote for ${ID} ${LOG} at term (\\d+)`),
    ([, , pre, candidate = '', , , term], { nodeOf }) =>
      answer(nodeOf(candidate), Number(term), pre !== undefined, 'granted'),
  ],
  [
    new RegExp(` ${LOG} rejected Msg(Pre)?Vote from ${ID} ${LOG} at term (\\d+)`),
    ([ownTerm, ownIndex, pre, candidate = '', logTerm, index, term], { nodeOf }) => {
      const behind =
        Number(logTerm) < Number(ownTerm) ||
        (Number(logTerm) === Number(ownTerm) && Number(index) < Number(ownIndex));
      const reason = behind ? 'logBehind' : 'alreadyVoted';
      return answer(nodeOf(candidate), Number(term), pre !== undefined, reason);
    },
  ],
  [
    new RegExp(` ${LOG} ignored Msg(Pre)?Vote from ${ID} ${LOG} at term (\\d+): lease is not expired`),
    // The logged term is the voter's own. The candidate is asking for the next term.
    ([, , pre, candidate = '', , , term], { nodeOf }) =>
      answer(nodeOf(candidate), Number(term) + 1, pre !== undefined, 'leaderAlive'),
  ],
  [
    new RegExp(` received Msg(Pre)?VoteResp (rejection )?from ${ID} at term (\\d+)`),
    ([pre, refused, voter = '', term], { nodeOf }) => {
      const node = nodeOf(voter);
      if (node === null) return [];
      const granted = refused === undefined;
      return [{ type: 'voteCounted', voter: node, term: Number(term), preVote: pre !== undefined, granted }];
    },
  ],
];

const ROLES: Readonly<Record<string, Role>> = {
  follower: 'follower',
  'pre-candidate': 'preCandidate',
  candidate: 'candidate',
  leader: 'leader',
};

/** Updates a member's role and term and returns the events. Follower to follower gives at most a term change. */
function changeRole(state: MemberState, role: Role, term: number): readonly Fact[] {
  const before = { role: state.role, term: state.term };
  const reason = reasonOf(state, role, term);
  state.role = role;
  state.term = term;
  state.quorumLost = false;
  if (role === 'follower' && before.role === 'follower') {
    return term > before.term ? [{ type: 'termAdvanced', term }] : [];
  }
  return [{ type: 'roleChanged', role, term, reason }];
}

function reasonOf(state: MemberState, role: Role, term: number): RoleReason {
  if (role === 'leader') return 'electionWon';
  if (role === 'preCandidate') return 'electionTimeout';
  if (role === 'candidate') return state.role === 'preCandidate' ? 'preVoteWon' : 'electionTimeout';
  if (state.quorumLost) return 'quorumLost';
  return term > state.term ? 'higherTerm' : 'leaderFound';
}

function answer(
  candidate: NodeId | null,
  term: number,
  preVote: boolean,
  reason: VoteReason,
): readonly Fact[] {
  if (candidate === null) return [];
  return [{ type: 'voteAnswered', candidate, term, preVote, granted: reason === 'granted', reason }];
}
