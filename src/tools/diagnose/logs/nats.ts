import { natsMessageReader } from '../../../lab/systems/natsLog';
import { ifKnown, KEPT_OF_CAMPAIGNS, KEPT_OF_ERRORS, type Dialect } from './dialect';

const CONNECTION = String.raw`(?:\S+ - )?[a-z]id:\d+ - (?:"[^"]*" - )*`;

/** Log dialect of NATS JetStream's metadata group. Only debug logs (`-D`) include terms and votes. */
export const nats: Dialect = {
  name: 'NATS JetStream',
  system: 'nats',
  headers: [
    String.raw`(?:\[\d+\] |(?<!\[\d+\] ))\d{4}/\d\d/\d\d \d\d:\d\d:\d\d\S* \[(?:INF|WRN|DBG|TRC|FTL|ERR(?=\] (?![a-z]+[.:])))\] +(?:RAFT \[\w+ - _meta_\] )?`,
  ],
  hint: String.raw`\[[A-Z]{3,5}\] `,
  marks: [['nats', /JetStream|nats-server|_meta_|Readloop processing|connect to route| - [rc]id:\d+ - /]],
  messages: [
    { words: 'Starting nats-server', read: () => [{ type: 'started' }] },
    { words: String.raw`Version: +(\d\S*)`, read: ([version = '']) => [{ type: 'version', version }] },
    { words: String.raw`Name: +(\S+)`, read: ([alias = '']) => [{ type: 'self', kind: 'name', alias }] },
    { words: String.raw`Node: +(\S+)`, read: ([alias = '']) => [{ type: 'self', kind: 'id', alias }] },
    {
      words: String.raw`Listening for route connections on (\S+)`,
      read: ([alias = '']) => [{ type: 'self', kind: 'address', alias }],
    },
    { words: 'JetStream cluster bootstrapping', read: () => [{ type: 'bootstrapping' }] },
    {
      words: 'Trapped "(?:terminated|interrupt)"|Initiating Shutdown|Entering lame duck mode',
      read: () => [{ type: 'stopping' }],
    },
    { words: 'Self is new JetStream cluster metadata leader', read: () => [{ type: 'won' }] },
    {
      words: String.raw`JetStream cluster new metadata leader: ([^\s/]+)`,
      read: ([peer = '']) => [
        { type: 'aliases', aliases: [peer], name: peer },
        { type: 'follows', peer },
      ],
    },
    {
      words: "JetStream cluster new (?:stream|consumer) leader for '([^']+)'",
      read: ([group = '']) => [{ type: 'leadsGroup', group }],
    },
    {
      words: 'JetStream (?:cluster no metadata leader|has not established contact with a meta leader)',
      kept: KEPT_OF_CAMPAIGNS,
      read: () => [{ type: 'leaderLost' }],
    },
    {
      words: 'Selected .* for new leader|Being asked to stepdown|JetStream initiating meta leader transfer',
      read: () => [{ type: 'handingOver' }],
    },
    { words: 'Received transfer request', read: () => [{ type: 'handedOver' }] },
    { words: `(?:${CONNECTION})?Readloop processing time`, read: () => [{ type: 'stall' }] },
    {
      words: String.raw`Error trying to connect to route.* dial tcp (\S+): connect: connection refused`,
      kept: KEPT_OF_ERRORS,
      read: ([peer = '']) => [{ type: 'peerLost', peer, how: 'refused' }],
    },
    {
      words: String.raw`${CONNECTION}Router connection closed: (Stale Connection|Client Closed|Read Error)(?: - Remote: (\S+))?`,
      kept: KEPT_OF_ERRORS,
      read: ([reason, remote]) =>
        ifKnown(remote, (peer) => ({
          type: 'peerLost',
          peer,
          how: reason === 'Stale Connection' ? 'silent' : 'closed',
        })),
    },
    { words: 'Switching to leader' },
    { words: 'Switching to follower', kept: KEPT_OF_CAMPAIGNS },
    { words: '(?:Sending out|Received a) voteRequest', kept: KEPT_OF_CAMPAIGNS },
    { words: '(?:Sending|Received) a voteResponse', kept: KEPT_OF_CAMPAIGNS },
  ],
  readerFor: (_, nodeOf) => () => natsMessageReader(nodeOf),
};
