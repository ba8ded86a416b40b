import { durationMs } from '../../../shared/basics/quantity';
import type { Fact, Role } from '../../../shared/cluster/facts';
import { LEASE_MS } from '../../../shared/systems/multiplier';
import type { MessageReader } from '../../../lab/systems/adapter';
import { fieldOf, ifKnown, messagesOf, writerAs, type Dialect, type Rules, type Sign } from './dialect';
import { failureIn } from './errorWordings';

const LEVEL = String.raw`\[(?:TRACE|DEBUG|INFO|WARN|ERR|ERROR)\] +`;
const MODULES = String.raw`(?:[a-z][\w./-]*(?::\d+)?: )*`;
/** Optional "Node at ADDRESS [State]" prefix of hashicorp/raft's role messages before structured logging. */
const NODE = String.raw`(?:Node at \S+ \[\w+\] )?`;
const ADDRESS = String.raw`[\w.:[\]-]+:\d+`;

// The rules cover hashicorp/raft, with and without structured logging, and then what the products log themselves.

const NEEDED = /needed"?[=:] ?(\d+)/i;
/** Captures a winner's votes. A candidate stops counting as soon as it has a majority. */
const TALLY = /tally"?[=:] ?(\d+)/i;

function majorityIn(line: string, count: RegExp): Sign[] {
  return ifKnown(count.exec(line)?.[1], (votes) => ({ type: 'majority', votes: Number(votes) }));
}
/** Time after which the transport gives up a call. A vote request can thus fail after the election is won. */
const CALL_TIMEOUT_MS = 10_000;

const ERRORS: Rules = {
  [String.raw`rejecting (?:pre-)?vote (?:request )?(?:from (\S+) )?since (we have a leader|our last)`]: (
    [from, why],
    line,
  ) => {
    const reason = why === 'our last' ? 'logBehind' : 'leaderAlive';
    return [{ type: 'refusedVote', peer: from ?? fieldOf(line, '(?:from|candidate)'), reason }];
  },
  [String.raw`failed to contact(?! quorum of nodes)(?: (\S+) in (\S+))?`]: ([server, time], line) => {
    const peer = server ?? fieldOf(line, 'server-id');
    const ms = durationMs(time ?? fieldOf(line, 'time') ?? '');
    // JSON logs give durations in nanoseconds.
    const scale = /"time":\d/.test(line) ? 1e-6 : 1;
    return peer && ms !== null ? [{ type: 'peerLost', peer, how: 'silent', forMs: ms * scale }] : [];
  },
  'failed to heartbeat ': failedCall,
  'failed to appendEntries ': failedCall,
  'failed to make requestVote ': (found, line) =>
    failedCall(found, line).map((sign) =>
      sign.type === 'peerLost' && sign.how === 'silent' ? { ...sign, lagMs: CALL_TIMEOUT_MS } : sign,
    ),
  'pipelining replication': (_, line) => ifKnown(peerIn(line), (peer) => ({ type: 'peerBack', peer })),
  // Replication messages are kept only because they link a peer's ID to its address.
  [String.raw`aborting pipeline replication|appendEntries |failed to (?:\w+ )?(?:snapshot|pipeline)`]: null,

  [String.raw`(?:adding|removing) (?:LAN )?server.*?[ "]([\w.-]+) \(Addr: (?:tcp/)?(${ADDRESS})\)`]: (
    [name = '', address],
    line,
  ) => serverCalled(/nomad/.test(line) ? withoutRegion(name) : name, address),
  '(?:adding|removing) server': (_, line) => nomadServer(line),
  // "EventMemberLeave (forced)" does not match: it removes an agent that has failed.
  [String.raw`(?:serf: )?EventMember(Leave|Join): (\S+) ([\da-f.:]+)`]: (
    [change = '', name = '', ip = ''],
    line,
  ) => [
    {
      type: 'gossip',
      hasLeft: /leave/i.test(change),
      name,
      ip,
      isServer: /\bserf\.wan\b|\bnomad(?:: serf|")/.test(line),
    },
  ],
  'refuting a (?:suspect|dead) message': 'missed',
  [String.raw`suspect (\S+) has failed`]: ([peer = '']) => [
    { type: 'peerLost', peer, how: 'silent', isGossip: true },
  ],
};

const CAMPAIGNS: Rules = {
  [`${NODE}entering candidate state`]: (_, line) => writer(line),
  [`${NODE}entering follower state`]: (_, line) => {
    const leader = fieldOf(line, 'leader(?:-address)?') ?? /\(Leader: "([^"]+)"/.exec(line)?.[1];
    return [...writer(line), ...ifKnown(leader, (peer) => ({ type: 'follows', peer }))];
  },
  'heartbeat timeout (?:from "([^"]+)" |from "" )?reached, starting election': ([from], line) => {
    const leader = from ?? fieldOf(line, 'last-leader(?:-addr)?');
    return ifKnown(leader, (peer) => ({ type: 'leaderLost', peer, timedOut: true }));
  },
  'election timeout reached': null,
  'pre-vote ': (_, line) => [{ type: 'timing', timing: { preVote: true } }, ...majorityIn(line, NEEDED)],
  '(?:calculated )?votes(?: needed|: needed|")': (_, line) => majorityIn(line, NEEDED),
  [String.raw`duplicate requestVote for same term.*?(?:term=|"term":|^|: )(\d+)(?![\d-])`]: ([term]) => [
    { type: 'rival', term: Number(term) },
  ],
};

const OTHERS: Rules = {
  'initial configuration': (_, line) => [
    { type: 'started' },
    ...(/index(?:=|":)0\b/.test(line) ? [{ type: 'bootstrapping' } as const] : []),
    // A joining server is promoted later without logging it, so the number of voters may be too low.
    ...configurationIn(line, line.includes('Nonvoter') ? 'voters' : null),
  ],
  [String.raw`updating configuration.*RemoveServer(?: \(([^,\s]+))?`]: ([id], line) => [
    ...configurationIn(line, 'listed'),
    ...ifKnown(fieldOf(line, 'server-id') ?? id, (peer) => ({ type: 'removed', peer })),
  ],
  'updating configuration': (_, line) => configurationIn(line, null),
  [`${NODE}entering leader state`]: (_, line) => [...writer(line), { type: 'won' }],
  'election won': (_, line) => majorityIn(line, TALLY),
  'not part of stable configuration': 'leaderLost',
  'failed to contact quorum of nodes': 'quorumLost',
  'peer (?:.{1,200} )?has newer term': (_, line) =>
    ifKnown(peerIn(line), (peer) => ({ type: 'higherTerm', peer })),

  '(?:==> )?Starting (?:Consul|Nomad) agent|==> Vault server configuration': 'started',
  "Node name: '([^']+)'": writerAs('name'),
  // Accept only "Node ID": Nomad's "Node Id" changes at each start.
  "Node ID: '?([0-9a-f-]{36})": (found, line) =>
    line.includes('Node ID') ? writerAs('id')(found, line) : [],
  [` *Advertise Addrs: .*?RPC: (${ADDRESS})`]: writerAs('address'),
  'bootstrap_expect > 0: expecting ([0-9]+) servers': ([count]) => [{ type: 'voters', count: Number(count) }],
  [String.raw` *Version: '?(?:Vault )?v?(\d+\.\d+\.\d+)`]: ([version = '']) => [{ type: 'version', version }],
  [String.raw`creating Raft.*LeaderLeaseTimeout:(\d+), LocalID:\\*"([^"\\]+)`]: ([leaseNs, id], line) => {
    const preVote = line.includes('PreVoteDisabled:') && { preVote: line.includes('PreVoteDisabled:false') };
    const timing = { multiplier: Number(leaseNs) / 1e6 / LEASE_MS, ...preVote };
    return [...writerAs('id')([id], line), { type: 'timing', timing }];
  },
  [`found expected number of peers.*?((?:${ADDRESS},)+${ADDRESS})`]: ([peers = '']) => [
    { type: 'voters', count: peers.split(',').length },
  ],
  [String.raw`new leader elected(?:: (?:payload=)?|".*"payload":")([\w.-]+)`]: ([peer = '']) => [
    { type: 'aliases', aliases: [peer], name: peer },
    { type: 'follows', peer, isNews: true },
  ],
  [String.raw`(?:==> )?caught\b.*(?:terminated|interrupt|"signal":(?:2|15)\b)`]: 'stopping',
  '==> Vault shutdown triggered|marked as sealed|server starting leave|shutting down server': 'stopping',
  'requesting shutdown|consul server down|shutdown complete|endpoints down|removed ourself': 'stopping',
  'stepping down from active operation|(?:successfully )?transferr(?:ing|ed) leadership': 'handingOver',
  'cluster leadership lost|leadership lost, stopping active': 'deposed',
};

export const hashicorp: Dialect = {
  name: 'Consul, Vault and Nomad (text and JSON)',
  system: 'hashicorp-raft',
  headers: [
    String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d\S* ${LEVEL}${MODULES}`,
    String.raw`\{(?:"@caller":"[^"]*",)?"@level": ?"\w+", ?"@message": ?"(?:memberlist: )?`,
    // Headers without a timestamp: startup banners and syslog lines.
    String.raw`(?===> (?:Starting|Vault|Consul|Nomad|Caught) |Node (?:name|I[Dd]): |(?<=  )(?:Version|Advertise Addrs): )`,
    String.raw`${LEVEL}(?=(?:agent|consul|nomad|core|storage|raft|serf)[.:])${MODULES}`,
    // Lines from log collectors that store the level in a separate field.
    String.raw`(?=(?:agent\.server|storage|nomad)\.raft: |(?<=(?:consul|nomad|vault)\[\d+\]: )[a-z][\w.]*: )${MODULES}`,
  ],
  hint: String.raw`\[[A-Z]{3,5}\] |\{"@|==> |Node [nI]|Version: |Addrs: |\.raft: |(?:consul|nomad|vault)\[`,
  marks: [
    ['vault', /\bstorage\.raft\b|==> Vault |\] +core: |"@module":"core"/],
    ['nomad', /(?:\] +|"@module":")nomad[.:"]|\bnomad\.raft\b|Starting Nomad agent|\bnomad\[\d+\]: /],
    ['consul', /\bagent\.server\b|\] +consul[.:]|Starting Consul agent|\bconsul\[\d+\]: /],
    [
      'hashicorp-raft',
      /\braft: |"@module":"[\w.]*raft"|contact(?: quorum|: server-id)|reached, (?:re)?starting election|entering \w+ state: /,
    ],
  ],
  messages: messagesOf(ERRORS, CAMPAIGNS, OTHERS, (line) => [...aliasesIn(line), ...rolesIn(line)]),
  readerFor(_self, _nodeOf, messages) {
    const terms = messages.flatMap((message) => CANDIDACY.exec(message)?.[1] ?? []);
    // Only a pre-vote leaves the term unchanged for the next candidacy.
    const hasPreVote =
      terms.some((term, at) => term === terms[at - 1]) ||
      messages.some((message) => /^pre-vote |PreVoteDisabled:false/.test(message));
    return () => roleReader(hasPreVote);
  },
};

function writer(line: string): readonly Sign[] {
  const alias = /Node at (\S+) \[/.exec(line)?.[1];
  return writerAs(/:\d+$/.test(alias ?? '') ? 'address' : 'id')([alias], line);
}

const withoutRegion = (name: string): string => name.replace(/\.[^.]+$/, '');

function serverCalled(name: string | undefined, address: string | undefined): Sign[] {
  return name && address ? [{ type: 'aliases', aliases: [name, address], name }] : [];
}

function nomadServer(line: string): Sign[] {
  const [, ip, port = ''] = /"addr":\{"IP":"([^"]+)","Port":(\d+)/.exec(line) ?? [];
  const address = ip === undefined ? fieldOf(line, 'addr') : `${ip.includes(':') ? `[${ip}]` : ip}:${port}`;
  return serverCalled(withoutRegion(fieldOf(line, 'name') ?? ''), address);
}

const SERVER = /\{(?:Suffrage:)?(Voter|Nonvoter|Staging) (?:ID:)?(\S+) (?:Address:)?([^\s}]+)\}/g;
const SUFFRAGE =
  /\{(?:Suffrage:|"Suffrage":)?(Voter|Nonvoter|Staging|(?<=:)\d)(?: (?:ID:)?|,"ID":")([^\s"]+)/g;
const PEER = new RegExp(String.raw`(?:"Address":"|"peer":"|peer=|\{\w+ \S+ |(?:to|peer) )(${ADDRESS})`);

/** Extracts pairs of server ID and address from the server lists and the leader or server fields of a message. */
function aliasesIn(line: string): Sign[] {
  return [
    ...[...line.matchAll(SERVER)].map((found) => found.slice(2)),
    /"ID":"([^"]+)","Address":"([^"]+)"/.exec(line)?.slice(1) ?? [],
    ...['leader', 'last-leader', 'server'].map((role) =>
      [`${role}-id`, `${role}(?:-addr(?:ess)?)?`].flatMap((name) => fieldOf(line, name) ?? []),
    ),
  ].flatMap((aliases) => (aliases.length === 2 ? { type: 'aliases', aliases } : []));
}

function rolesIn(line: string): Sign[] {
  return [...line.matchAll(SUFFRAGE)].map(([, role = '', alias = '']) => {
    const isLearner = !/^[V0]/.test(role);
    return { type: 'role', alias, isLearner, isHint: isLearner && !line.includes('}]') };
  });
}

/** Reads the voters and the addresses, except the `doubtful` ones, from a line with the whole Raft configuration. */
function configurationIn(line: string, doubtful: 'voters' | 'listed' | null): Sign[] {
  const servers = line.includes('}]') ? [...line.matchAll(SERVER)] : [];
  const count = servers.filter(([, suffrage]) => suffrage === 'Voter').length;
  const addresses = new Map(servers.map(([, , id = '', address = '']) => [id, address]));
  const signs: Sign[] = [
    { type: 'voters', count },
    { type: 'listed', addresses, isWhole: true },
  ];
  return signs.filter(({ type }) => count > 0 && type !== doubtful);
}

const peerIn = (line: string): string | undefined => PEER.exec(line)?.[1];

function failedCall(_: unknown, line: string): Sign[] {
  return ifKnown(peerIn(line), (peer) => ({ type: 'peerLost', peer, how: failureIn(line) }));
}

const ROLE = new RegExp(`^${NODE}entering (follower|candidate|leader) state`, 'i');
const CANDIDACY = /^entering candidate state.*\bterm(?:=|":)(\d+)/i;
const TIMEOUT = /^(?:heartbeat|election) timeout /i;

/**
 * Creates a reader that turns hashicorp/raft messages into timeout and role facts. With PreVote, "entering candidate
 * state" is logged at the pre-vote stage, with the prospective term.
 */
function roleReader(hasPreVote: boolean): MessageReader {
  let role: Role = 'follower';
  let term = 0;
  /** Whether a timeout preceded the next role change. Null at first, because the log may begin just after one. */
  let hasTimedOut: boolean | null = null;
  const become = (next: Role, reason: Extract<Fact, { type: 'roleChanged' }>['reason']): Fact[] => {
    role = next;
    return [{ type: 'roleChanged', role, term, reason }];
  };
  const factsOf = (message: string): Fact[] => {
    const named = Number(/\bterm(?:=|":| )(\d+)/.exec(message)?.[1] ?? NaN);
    if (TIMEOUT.test(message)) {
      hasTimedOut = true;
      return [{ type: 'timerFired', timer: 'election', deadlineMs: 0, lateMs: 0 }];
    }
    if (message.startsWith('pre-vote successful')) {
      term = named;
      return Number.isNaN(term) ? [] : become('candidate', 'preVoteWon');
    }
    const next = /^election won/i.test(message) ? 'leader' : ROLE.exec(message)?.[1]?.toLowerCase();
    if (next === undefined) {
      if (!/^(?:pre-vote|duplicate|rejecting|failed to make)/i.test(message) && role === 'follower')
        hasTimedOut ??= false;
      return [];
    }
    const isTransfer = hasTimedOut === false && role === 'follower';
    hasTimedOut = false;
    if (next === 'follower') return role === 'follower' ? [] : become('follower', 'higherTerm');
    const isStanding = role === 'candidate' || role === 'preCandidate';
    if (!Number.isNaN(named)) term = named;
    else if (next === 'candidate' || !isStanding) return [];
    if (next === 'leader') return become('leader', 'electionWon');
    if (isTransfer) return become('candidate', 'leadershipTransfer');
    return become(hasPreVote ? 'preCandidate' : 'candidate', 'electionTimeout');
  };
  return (message) => ({ facts: factsOf(message) });
}
