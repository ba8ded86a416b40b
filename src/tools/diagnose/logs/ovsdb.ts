import { ovsdbMessageReader } from '../../../lab/systems/ovsdbLog';
import { failureIn, ifKnown, KEPT_OF_CAMPAIGNS, KEPT_OF_ERRORS, type Dialect, type Message } from './dialect';

const REMOTE = String.raw`(?:tcp|ssl):\S+`;

const MESSAGES: readonly Message[] = [
  {
    words: String.raw`local server ID is (\w{4})`,
    read: ([alias = '']) => [{ type: 'self', kind: 'id', alias }],
  },
  {
    words: String.raw`ovsdb-server \(Open vSwitch\) (\S+)`,
    read: ([version = '']) => [{ type: 'version', version }],
  },
  {
    words: String.raw`(?:starting to add server|adding) \w{4} \((\w{4}) at (${REMOTE})\)`,
    read: ([id = '', address = '']) => [{ type: 'aliases', aliases: [id, address] }],
  },
  {
    words: String.raw`(${REMOTE}): learned (?:server ID|remote address) (\S+)`,
    kept: KEPT_OF_ERRORS,
    read: ([connection = '', alias = '']) => [{ type: 'aliases', aliases: [alias, connection] }],
  },
  {
    words: String.raw`terminating with signal (\d+)`,
    read: ([signal = '']) => [{ type: ['1', '2', '15'].includes(signal) ? 'stopping' : 'died' }],
  },
  {
    words: String.raw`server (\w{4}) removed from configuration`,
    read: ([peer = '']) => [{ type: 'removed', peer }],
  },
  { words: 'Transferring leadership', read: () => [{ type: 'handingOver' }] },
  { words: 'received leadership transfer', read: () => [{ type: 'handedOver' }] },
  {
    words: String.raw`term (\d+): elected leader by \S+ of (\d+) servers`,
    read: ([term, count]) => [
      // Term 1 means a new cluster: it is created with one server, so its voter count is not yet the real one.
      term === '1' ? { type: 'bootstrapping' } : { type: 'voters', count: Number(count) },
    ],
  },
  { words: String.raw`server \w{4} is leader for term \d` },
  {
    words: String.raw`term \d+: (?:(\d+) ms timeout expired, )?starting election`,
    kept: KEPT_OF_CAMPAIGNS,
    read: ([ms]) => ifKnown(ms, (waited) => ({ type: 'waited', ms: Number(waited) })),
  },
  {
    words: String.raw`Election timer changed from \d+ to (\d+)`,
    read: ([ms]) => [{ type: 'timing', timing: { electionTimeoutMs: Number(ms) } }],
  },
  { words: String.raw`Unreasonably long \S+ poll interval`, read: () => [{ type: 'stall' }] },
  {
    words: String.raw`(${REMOTE}): connection attempt failed \((.*)`,
    kept: KEPT_OF_ERRORS,
    read: ([peer = '', error = '']) => [{ type: 'peerLost', peer, how: failureIn(error) }],
  },
  {
    words: `(${REMOTE}): no response to inactivity probe`,
    kept: KEPT_OF_ERRORS,
    read: ([peer = '']) => [{ type: 'peerLost', peer, how: 'silent' }],
  },
  { words: String.raw`(?:\S+ )?(?:<--|-->)\w{4} vote_re|ignoring vote request`, kept: KEPT_OF_CAMPAIGNS },
];

export const ovsdb: Dialect = {
  name: 'OVSDB (ovsdb-server, as in OVN)',
  system: 'ovsdb',
  headers: [
    String.raw`(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\S{0,10}|ovs)\|\d+\|[^|]+\|(?:DBG|INFO|WARN|ERR|EMER)\|`,
  ],
  hint: String.raw`\|\d+\|`,
  // OVN's other daemons use the same log format, so look for lines that only ovsdb-server writes.
  marks: [
    [
      'ovsdb',
      /\b(?:raft|raft_rpc|ovsdb_server)\||\bovsdb-server\b|ms timeout expired, |elected leader by |is leader for term /,
    ],
  ],
  messages: [
    ...MESSAGES,
    { words: String.raw`(?<=\|00001\|vlog\|INFO\|)(?!.*(?:northd|controller|vswitchd))` },
  ].map(withStart),
  readerFor: (self, nodeOf) => () => ovsdbMessageReader(self, nodeOf),
};

/**
 * Extends a rule to report a process start at message number 00001 of the vlog, raft or ovsdb_server module. Other
 * modules are ignored, because threads and clients also number their messages from 1. The startup banner cannot mark
 * the start, because it appears only after the first election.
 */
function withStart(message: Message): Message {
  return {
    ...message,
    read: (found, line) => [
      ...(/\|00001\|(?:vlog|raft|ovsdb_server)\|/.test(line) ? [{ type: 'started' } as const] : []),
      ...(message.read?.(found, line) ?? []),
    ],
  };
}
