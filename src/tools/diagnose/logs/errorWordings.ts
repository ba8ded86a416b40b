export const anyOf = (...wordings: RegExp[]): RegExp =>
  new RegExp(wordings.map(({ source }) => source).join('|'), 'i');
/** Matches `message` followed by `error`. The gap is bounded to keep matching linear in the line length. */
export const within = (message: RegExp, error: RegExp): RegExp =>
  new RegExp(`(?:${message.source}).{0,500}?(?:${error.source})`, 'i');
export const outside = (message: RegExp, error: RegExp): RegExp =>
  new RegExp(`(?:${error.source})(?<!(?:${message.source}).{0,500})`, 'i');

/** Matches failures of a member's outgoing connection to a peer. Excludes OVSDB's client ports 6640 to 6642. */
export const TO_PEER = anyOf(
  /remote-(?:peer|member)-id|health check for peer|reach the peer ?URL|get the version of member|get cluster response/,
  /failed to (?:dial|read|write) [0-9a-f]{1,16} on |failed to (?:heartbeat|appendEntries|send snapshot) to/,
  /make requestVote RPC|pipeline (?:appendEntries|replication)|error getting server health|trying to connect to route/,
  /(?:tcp|ssl):\S{1,260}(?<!:664[0-2]): connection attempt failed|SSL_(?:connect|read): /,
);
/**
 * Matches peer connections that may fail on TLS. Use only with certificate errors, as scanners reach the peer port too.
 */
export const PEER_TLS = anyOf(TO_PEER, /rejected connection on peer endpoint|TLS route handshake error/);
/** Matches failures to write the Raft log, the vote or the database, after which a member stops or steps down. */
export const STORAGE = anyOf(
  /failed to (?:commit logs|append to logs|persist vote|save current term|start Raft|commit tx)|cannot commit tx/,
  /(?:save|sync) (?:Raft )?(?:hard state|state and entries)|(?:save|sync) Raft snapshot|\bwal\b|raft\.db|member\/snap/,
  /Critical write error|term and vote|entering failure mode|cannot access data directory/,
);
/** Matches failures of gossip and of requests forwarded to the leader, which are common while a member is down. */
export const RELAYED = anyOf(
  /failed to dequeue evaluation|forward(?:ed|ing)? (?:RPC )?request|RPC failed to server|rpc error (?:making call|getting client)/,
  /Push\/Pull with|fallback (?:TCP )?ping|failed to send (?:gossip|ack|(?:UDP |indirect ){0,2}ping)|failed to get conn/,
);
export const NO_ROUTE = /no route to host|network is unreachable|host is down/;
export const NO_NAME =
  /no such host|server misbehaving|failure in name resolution|lookup \S{1,260}(?: on |: i\/o timeout)/;
export const BROKEN =
  /timeout|timed out|deadline|\bEOF\b|reset by peer|broken pipe|cancel|closed|shutdown|find local node|(?:internal|protocol) error/;
/** Matches the errors with which a running peer ends a call: about a certificate or an identity. */
export const REJECTION = /x509: |\btls: |certificate|mismatch|Protocol error/;
export const NO_SPACE = /no space left on device|disk quota exceeded/;
export const OVSDB_ATTEMPT = String.raw`(?:tcp|ssl):\S+ connection attempt failed`;
export const ETCD_REJECTION = 'rejected connection from ';

/** Classifies a connection failure by its error text from Go or the C library. */
export function failureIn(error: string): 'closed' | 'refused' | 'silent' {
  if (/connection refused/i.test(error)) return 'refused';
  // A stopping etcd forgets its peers, and so fails to “find local node”.
  return /\bEOF\b|reset by peer|broken pipe|closed|find local node/i.test(error) ? 'closed' : 'silent';
}
