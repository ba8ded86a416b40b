import { ovsdbMessageReader } from '../systems/ovsdbLog';
import { failureIn, ifKnown, type Dialect } from './dialect';

const REMOTE = String.raw`(?:tcp|ssl):\S+`;

export const ovsdb: Dialect = {
  name: 'OVSDB (ovsdb-server, as in OVN)',
  system: 'ovsdb',
  headers: [
    String.raw`(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\S{0,10}|ovs)\|\d+\|[^|]+\|(?:DBG|INFO|WARN|ERR|EMER)\|`,
  ],
  // OVN's other daemons have the same format.
  marks: [['ovsdb', /\|(?:raft|raft_rpc|ovsdb_server)\||\bovsdb-server\b/]],
  messages: [
    {
      words: String.raw`local server ID is (\w{4})`,
      read: ([alias = '']) => [{ type: 'started' }, { type: 'self', kind: 'id', alias }],
    },
    {
      words: String.raw`ovsdb-server \(Open vSwitch\) (\S+)`,
      read: ([version = '']) => [{ type: 'started' }, { type: 'version', version }],
    },
    {
      words: String.raw`(?:starting to add server|adding) \w{4} \((\w{4}) at (${REMOTE})\)`,
      read: ([id = '', address = '']) => [{ type: 'aliases', aliases: [id, address] }],
    },
    {
      words: String.raw`terminating with signal (\d+)`,
      read: ([signal = '']) => [{ type: ['1', '2', '15'].includes(signal) ? 'stopping' : 'died' }],
    },
    { words: 'Transferring leadership', read: () => [{ type: 'handingOver' }] },
    { words: 'received leadership transfer', read: () => [{ type: 'handedOver' }] },
    {
      words: String.raw`term (\d+): elected leader by \S+ of (\d+) servers`,
      read: ([term, count]) => [
        { type: 'voters', count: Number(count) },
        ...(term === '1' ? [{ type: 'bootstrapping' } as const] : []),
      ],
    },
    { words: String.raw`server \w{4} is leader for term` },
    {
      words: String.raw`term \d+: (?:(\d+) ms timeout expired, )?starting election`,
      isFrequent: true,
      read: ([ms]) => ifKnown(ms, (waited) => ({ type: 'waited', ms: Number(waited) })),
    },
    {
      words: String.raw`Election timer changed from \d+ to (\d+)`,
      read: ([ms]) => [{ type: 'timing', timing: { electionTimeoutMs: Number(ms) } }],
    },
    { words: String.raw`Unreasonably long \S+ poll interval`, read: () => [{ type: 'stall' }] },
    {
      words: String.raw`(${REMOTE}): connection attempt failed \((.*)`,
      isFrequent: true,
      read: ([peer = '', error = '']) => [{ type: 'peerLost', peer, how: failureIn(error) }],
    },
    {
      words: `(${REMOTE}): no response to inactivity probe`,
      isFrequent: true,
      read: ([peer = '']) => [{ type: 'peerLost', peer, how: 'silent' }],
    },
    { words: String.raw`(?:\S+ )?(?:<--|-->)\w{4} vote_re|ignoring vote request`, isFrequent: true },
  ],
  readerFor: (self, nodeOf) => () => ovsdbMessageReader(self, nodeOf),
};
