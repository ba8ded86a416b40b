import { ovsdbMessageReader } from '../../../lab/systems/ovsdbLog';
import { ifKnown, messagesOf, writerAs, type Dialect, type Rules, type Sign } from './dialect';
import { failureIn } from './errorWordings';

const REMOTE = String.raw`(?:tcp|ssl):\S+`;

const ERRORS: Rules = {
  [String.raw`(${REMOTE}): learned (?:server ID|remote address) (\S+)`]: ([connection = '', alias = '']) => [
    { type: 'aliases', aliases: [alias, connection] },
    { type: 'peerBack', peer: alias },
  ],
  [String.raw`(${REMOTE}): connection attempt failed \((.*)`]: peerLost,
  [`(${REMOTE}): no response to inactivity probe`]: peerLost,
};

const CAMPAIGNS: Rules = {
  [String.raw`term \d+: (?:(\d+) ms timeout expired, )?starting election`]: ([ms]) =>
    ifKnown(ms, (waited) => ({ type: 'waited', ms: Number(waited) })),
  [String.raw`(?:\S+ )?(?:<--|-->)\w{4} vote_re|ignoring vote request`]: null,
};

const OTHERS: Rules = {
  [String.raw`local server ID is (\w{4})`]: writerAs('id'),
  [String.raw`ovsdb-server \(Open vSwitch\) (\S+)`]: ([version = '']) => [{ type: 'version', version }],
  [String.raw`(?:starting to add server|adding) \w{4} \((\w{4}) at (${REMOTE})\)`]: ([
    id = '',
    address = '',
  ]) => [{ type: 'aliases', aliases: [id, address] }],
  [String.raw`terminating with signal (?:1|2|15)\b`]: 'stopping',
  [String.raw`terminating with signal \d`]: 'died',
  [String.raw`server (\w{4}) removed from configuration`]: ([peer = '']) => [{ type: 'removed', peer }],
  'Transferring leadership': 'handingOver',
  'received leadership transfer': 'handedOver',
  // Term 1 means a new cluster: it is created with one server, so its voter count is not yet the real one.
  [String.raw`term 1: elected leader by \S+ of \d+ servers`]: 'bootstrapping',
  [String.raw`term \d+: elected leader by \S+ of (\d+) servers`]: ([n]) => [
    { type: 'voters', count: Number(n) },
  ],
  [String.raw`server \w{4} is leader for term \d`]: null,
  [String.raw`Election timer changed from \d+ to (\d+)`]: ([ms]) => [
    { type: 'timing', timing: { electionTimeoutMs: Number(ms) } },
  ],
  [String.raw`Unreasonably long \S+ poll interval`]: 'stall',
  [String.raw`(?<=\|00001\|vlog\|INFO\|)(?!.*(?:northd|controller|vswitchd))`]: null,
};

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
      /\b(?:raft|raft_rpc|ovsdb_server)\||\bovsdb-server\b|ms timeout expired, |elected leader by |is leader for term |received leadership transfer from |leadership to write a snapshot/,
    ],
  ],
  messages: messagesOf(ERRORS, CAMPAIGNS, OTHERS, startIn),
  readerFor: (self, nodeOf) => () => ovsdbMessageReader(self, nodeOf),
};

/**
 * Reports a process start at message number 00001 of the vlog, raft or ovsdb_server module. Other
 * modules are ignored, because threads and clients also number their messages from 1. The startup banner cannot mark
 * the start, because it appears only after the first election.
 */
function startIn(line: string): Sign[] {
  return /\|00001\|(?:vlog|raft|ovsdb_server)\|/.test(line) ? [{ type: 'started' }] : [];
}

function peerLost([peer = '', error = '']: readonly (string | undefined)[]): Sign[] {
  return [{ type: 'peerLost', peer, how: failureIn(error) }];
}
