import { natsMessageReader } from '../../../lab/systems/natsLog';
import { FIRST_EPHEMERAL_PORT, ifKnown, messagesOf, writerAs, type Dialect, type Rules } from './dialect';

const CONNECTION = String.raw`(?:\S+ - )?[a-z]id:\d+ - (?:"[^"]*" - )*`;

const ERRORS: Rules = {
  [String.raw`Error trying to connect to route.* dial tcp (\S+): connect: connection refused`]: ([
    peer = '',
  ]) => [{ type: 'peerLost', peer, how: 'refused' }],
  [String.raw`${CONNECTION}Router connection closed: (?:(Stale Connection)|Client Closed|Read Error)(?: - Remote: (\S+))?`]:
    ([stale, remote]) =>
      ifKnown(remote, (peer) => ({ type: 'peerLost', peer, how: stale ? 'silent' : 'closed' })),
  [String.raw`(\S+:(\d+)) - rid:\d+ - Route connection created`]: ([peer = '', port]) =>
    Number(port) < FIRST_EPHEMERAL_PORT ? [{ type: 'peerBack', peer, isPortOnly: true }] : [],
};

const CAMPAIGNS: Rules = {
  'JetStream (?:cluster no metadata leader|has not established contact with a meta leader)': 'leaderLost',
  'Healthcheck failed: \\W*JetStream has not established contact with a meta leader': 'leaderLost',
  'Switching to follower': null,
  '(?:Sending out|Received a) voteRequest': null,
  '(?:Sending|Received) a voteResponse': null,
};

const OTHERS: Rules = {
  'Starting nats-server': 'started',
  [String.raw`Version: +(\d\S*)`]: ([version = '']) => [{ type: 'version', version }],
  [String.raw`Name: +(\S+)`]: writerAs('name'),
  [String.raw`Node: +(\S+)`]: writerAs('id'),
  [String.raw`Listening for route connections on (\S+)`]: writerAs('address'),
  'JetStream cluster bootstrapping': 'bootstrapping',
  'Trapped "(?:terminated|interrupt)"|Initiating Shutdown|Entering lame duck mode': 'stopping',
  'JetStream cluster new remote metadata leader': 'led',
  'Self is new JetStream cluster metadata leader': 'won',
  [String.raw`JetStream cluster new metadata leader: ([^\s/]+)`]: ([peer = '']) => [
    { type: 'aliases', aliases: [peer], name: peer },
    { type: 'follows', peer },
  ],
  "JetStream cluster new (?:stream|consumer) leader for '([^']+)'": ([group = '']) => [
    { type: 'leadsGroup', group },
  ],
  'Selected .* for new leader|Being asked to stepdown|JetStream initiating meta leader transfer':
    'handingOver',
  'Received transfer request': 'handedOver',
  [`(?:${CONNECTION})?Readloop processing time`]: 'stall',
  'Switching to leader': null,
};

/** Log dialect of NATS JetStream's metadata group. Only debug logs (`-D`) include terms and votes. */
export const nats: Dialect = {
  name: 'NATS JetStream',
  system: 'nats',
  headers: [
    String.raw`(?:\[\d+\] |(?<!\[\d+\] ))\d{4}/\d\d/\d\d \d\d:\d\d:\d\d\S* \[(?:INF|WRN|DBG|TRC|FTL|ERR(?=\] (?![a-z]+[.:])))\] +(?:RAFT \[\w+ - _meta_\] )?`,
  ],
  hint: String.raw`\[[A-Z]{3,5}\] `,
  marks: [['nats', /JetStream|nats-server|_meta_|Readloop processing|connect to route| - [rc]id:\d+ - /]],
  messages: messagesOf(ERRORS, CAMPAIGNS, OTHERS),
  readerFor: (_, nodeOf) => () => natsMessageReader(nodeOf),
};
