import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { LoggedSystem } from '../../../src/shared/diagnosis/findings';
import { parseLine } from '../../../src/tools/diagnose/logs/lineFormats';
import { STATED_CAUSES, type StatedCause } from '../../../src/tools/diagnose/logs/statedCauses';
import { TRAITS } from '../../../src/tools/diagnose/systemTraits';
import { INCIDENTS, linesOf } from './incidents';

const causeOf = (message: string): StatedCause | undefined =>
  STATED_CAUSES.find(({ words }) => words.test(message));
const isNotice = ({ notice }: StatedCause, message: string): boolean =>
  notice !== undefined && new RegExp(`^(?:${notice})`).test(message);

/** The cause of each warning and notice in the logs; undefined for a warning without an entry. */
function causesIn(logs: readonly string[]): (StatedCause | undefined)[] {
  return logs.flatMap(linesOf).flatMap((written) => {
    const line = parseLine(written);
    if (line === null) return [];
    const message = line.text.slice(line.messageStart);
    const cause = causeOf(message);
    const isWarning = /warn|err|fatal|panic|WRN|FTL| [WEC] \|/i.test(
      line.text.slice(line.start, line.messageStart),
    );
    return isWarning || (cause !== undefined && isNotice(cause, message)) ? [cause] : [];
  });
}

const ID = '8e9e05c52164694d';
const DIAL = 'dial tcp 192.0.2.2:2380';
const REFUSED = 'dial tcp 192.0.2.2:8300: connect: connection refused';
const ROUTE = '192.0.2.2:6222 - rid:7 - ';
const zap = (message: string, error: string): string => `${message}","error":${JSON.stringify(error)}}`;
const probe = (error: string): string =>
  zap(
    `prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"${ID}","rtt":"0s`,
    error,
  );
const rejected = (where: string, error: string): string =>
  zap(`rejected connection${where}","remote-addr":"192.0.2.2:40112","server-name":"`, error);
const heartbeat = (error: string): string =>
  `failed to heartbeat to: peer=192.0.2.2:8300 backoff time=10ms error="${error}"`;
const EXPIRED =
  'x509: certificate has expired or is not yet valid: current time 2025-05-06T09:14:02Z is after 2025-05-01T00:00:00Z';

/** By the id that they must match. The service entries hold the lookalikes of faults between members. */
const MESSAGES: Readonly<Record<string, readonly string[]>> = {
  moved: [
    'failed to reconcile: error="need at least one voter in configuration: {[]}"',
    'this server is a not a member of the etcd cluster. Found [m1=https://192.0.2.1:2380], expect: m1=https://192.0.2.9:2380',
  ],
  unformed: ['no known peers, aborting election'],
  unlisted: ['not part of stable configuration, aborting election'],
  'cluster-id': [`request cluster ID mismatch (got ${ID} want cdf818194e3a8c32)`],
  'member-id': [
    `streaming request ignored (ID mismatch got ${ID} want 91bc3c398fb3c146)`,
    `ignored streaming request; ID mismatch","local-member-id":"${ID}"}`,
    `rejected Raft message to mismatch member","local-member-id":"${ID}"}`,
  ],
  'cluster-name': [
    `${ROUTE}Rejecting connection, cluster name "west" does not match "east"`,
    `${ROUTE}cluster name from remote server conflicts`,
  ],
  version: [
    `request sent was ignored by peer ${ID} (server version incompatible)`,
    'request version incompatibility (remote version is too low)',
    'cluster version of remote member is not compatible; too high"}',
    'cluster cannot be downgraded (current version: 3.3.27 is lower than determined cluster version: 3.4).',
    'invalid downgrade; server version is lower than determined cluster version"}',
  ],
  bootstrap: [
    zap('discovery failed', `member ${ID} has already been bootstrapped`),
    'error validating peerURLs {ClusterID:cdf818194e3a8c32 Members:[]}: member count is unequal',
    'peer has a conflicting expect value. All nodes should expect the same number: member=m2.global',
    'peer has bootstrap mode. Expect disabled: member=m2.global',
    'skipping adding Raft peer because an existing peer is in bootstrap mode and only one server should be in bootstrap mode',
  ],
  'removed-self': [
    zap('server error', 'the member has been permanently removed from the cluster'),
    'the data-dir used by this member must be removed.',
    'JetStream being DISABLED, our server was removed from the cluster',
    'ovsdb error: error reading record 7 from OVN_Northbound log: record 7 indicates server has left the cluster',
    'ovsdb error: server does not belong to cluster',
  ],
  removed: [
    'rejecting pre-vote request since node is not in configuration: from=192.0.2.2:8300',
    `rejected the stream from peer ${ID} since it was removed`,
    `rejected stream from remote peer because it was removed","local-member-id":"${ID}"}`,
    `reject message from removed member ${ID}`,
  ],
  leaving: [
    'ovsdb error: cannot store a snapshot while leaving cluster',
    'failed to leave raft configuration gracefully, timeout',
    'failed to remove ourself as raft peer: error="leadership lost while committing log"',
  ],
  duplicate: [
    `${ROUTE}Remote server has a duplicate name: "m2"`,
    'failed to add raft peer: error="found duplicate address in configuration: 192.0.2.2:8300"',
    'minority in name conflict resolution, quiting [1 / 4]',
  ],
  'route-credentials': [`${ROUTE}authentication error`, `${ROUTE}Route Error 'Authorization Violation'`],
  sealed: [
    `failed to unseal core: error="fetching stored unseal keys failed: ${REFUSED}"`,
    'failed to appendEntries to: peer="{Voter m2 192.0.2.2:8201}" error="remote error: tls: internal error"',
  ],
  'certificate-expired': [
    probe(EXPIRED),
    rejected(' on peer endpoint', EXPIRED),
    heartbeat('remote error: tls: expired certificate'),
    'SSL_read: error:0A000415:SSL routines::sslv3 alert certificate expired',
  ],
  'certificate-authority': [
    `${ROUTE}TLS route handshake error: x509: certificate signed by unknown authority`,
    probe('remote error: tls: unknown certificate authority'),
    'SSL_read: error:0A000418:SSL routines::tlsv1 alert unknown ca',
  ],
  'certificate-name': [
    heartbeat('x509: certificate is valid for client.dc1.consul, localhost, not server.dc1.consul'),
    probe("x509: cannot validate certificate for 192.0.2.2 because it doesn't contain any IP SANs"),
    probe('x509: certificate relies on legacy Common Name field, use SANs instead'),
    rejected('', 'tls: "192.0.2.2" does not match any of DNSNames ["m2.example.net"]'),
  ],
  certificate: [
    probe('remote error: tls: bad certificate'),
    probe('x509: certificate specifies an incompatible key usage'),
    'SSL_connect: error:0A000086:SSL routines::certificate verify failed',
  ],
  'tls-mismatch': [
    probe('http: server gave HTTP response to HTTPS client'),
    probe('tls: first record does not look like a TLS handshake'),
    probe('net/http: HTTP/1.x transport connection broken: malformed HTTP response'),
    'SSL_connect: error:0A00010B:SSL routines::wrong version number',
  ],
  'name-resolution': [
    heartbeat('dial tcp: lookup m2.example.net: no such host'),
    probe(
      'dial tcp: lookup m2.example.net on 192.0.2.53:53: read udp 192.0.2.1:4711->192.0.2.53:53: read: connection refused',
    ),
    probe('dial tcp: lookup m2.example.net: i/o timeout'),
    'Error trying to connect to route (attempt 1): lookup for host "m2": lookup m2: Temporary failure in name resolution',
    'failed to resolve URL Host","url":"https://m2.example.net:2380"}',
    'failed resolving host m2.example.net:2380 (lookup m2.example.net: no such host); retrying in 1s',
  ],
  refused: [
    probe(`${DIAL}: connect: connection refused`),
    `health check for peer ${ID} could not connect: ${DIAL}: getsockopt: connection refused`,
    `failed to dial ${ID} on stream Message (${DIAL}: connect: connection refused)`,
    heartbeat(REFUSED),
    `Failed to make RequestVote RPC to {Voter m2 192.0.2.2:8300}: ${REFUSED}`,
    `failed to appendEntries to","@module":"nomad.raft","@timestamp":"2025-05-06T09:14:02.104511Z","error":"${REFUSED}"}`,
    'Error trying to connect to route (attempt 1): dial tcp 192.0.2.2:6222: connect: connection refused',
  ],
  'no-route': [
    heartbeat('dial tcp 192.0.2.2:8300: connect: no route to host'),
    probe(`${DIAL}: connect: network is unreachable`),
  ],
  'disk-full': [
    zap('failed to save Raft hard state and entries', 'no space left on device'),
    'failed to commit logs: error="write /data/raft/raft.db: no space left on device"',
    'Critical write error: write /data/jetstream/1.blk: disk quota exceeded',
    'OVN_Northbound: entering failure mode due to I/O error (I/O error: nb.db: write failed (No space left on device))',
    'JetStream out of File resources, will be DISABLED',
  ],
  'disk-failure': [
    'cannot commit tx (input/output error)',
    'failed to persist vote: error="write /data/raft/raft.db: read-only file system"',
    'cannot access data directory: open /data/.touch: permission denied',
  ],
  corrupt: [
    'tocommit(11) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?',
    zap('discovery failed', 'walpb: crc mismatch'),
    zap('failed to read WAL, cannot be repaired', 'proto: illegal wireType 6'),
    zap('failed to recover v3 backend from snapshot', 'failed to find database snapshot file'),
    zap('checkInitialHashKV failed', `${ID} found data inconsistency with peers`),
    'freepages: failed to get all reachable pages (page 17: multiple references)',
    'failed to start Raft: error="failed to load any existing snapshots"',
    'syntax error: error reading record 9 from OVN_Northbound log: nb.db: parse error at offset 4711',
  ],
  'open-files': [
    'failed to accept RPC conn: error="accept tcp 192.0.2.1:8300: accept4: too many open files"',
    heartbeat('dial tcp 192.0.2.2:8300: socket: too many open files'),
    zap('failed to purge wal file', 'open /data/member/wal: too many open files'),
  ],
  'address-in-use': [
    'listen tcp 192.0.2.1:2380: bind: cannot assign requested address',
    zap('creating peer listener failed', 'listen tcp 192.0.2.1:2380: bind: address already in use'),
    'Error listening on router port: 6222 - listen tcp 192.0.2.1:6222: bind: address already in use',
    'ptcp:6643:192.0.2.1: listen failed (Address already in use)',
  ],
  'out-of-memory': [
    'fatal error: runtime: out of memory',
    'Out of memory: Killed process 811 (etcd) total-vm:11214468kB',
    'Memory cgroup out of memory: Killed process 811 (consul)',
    "nomad.service: Failed with result 'oom-kill'.",
  ],
  panic: ['panic: runtime error: index out of range [3] with length 3', 'fatal error: concurrent map writes'],
  'fatal-signal': [
    'fatal error: fault',
    '[signal SIGBUS: bus error code=0x2 addr=0x7f3c90a02000 pc=0x1c44e10]',
    'etcd.service: Main process exited, code=dumped, status=11/SEGV',
    'terminating with signal 6 (Aborted)',
  ],
  unjoined: [
    'no TLS config found for ALPN: ALPN=["raft_storage_v1"]',
    'failed to retry join raft cluster: retry=2s err="waiting for unseal keys to be supplied"',
    'failed to unseal core: error="stored unseal keys are supported, but none were found"',
  ],
  quota: [
    `alarm NOSPACE raised by peer ${ID}`,
    'message exceeded backend quota; raising alarm"}',
    zap('apply request took too long","took":"120ms', 'etcdserver: no space'),
    'JetStream File resource limits exceeded for server',
  ],
  inconsistent: [
    `alarm raised","alarm":"CORRUPT","from":"${ID}"}`,
    'Detected compaction hash mismatch"}',
    'Corrupt WAL, will truncate',
    'CRC checksum failed: stored=1 computed=2',
  ],
  clock: [
    `prober found high clock drift","remote-peer-id":"${ID}","clock-drift":"4.2s"}`,
    `the clock difference against peer ${ID} is too high [4.2s > 1s]`,
  ],
  'gossip-key': [
    'failed to receive: No installed keys could decrypt the message from=192.0.2.9:40112',
    'failed to receive: Remote state is encrypted and encryption is not configured from=192.0.2.9:40112',
  ],
  'gossip-identity': [
    'Conflicting address for web. Mine: 192.0.2.8:8301 Theirs: 192.0.2.9:8301 Old state: 0',
    "Failed push/pull merge: Member 'web' has conflicting node ID '4f1c' with member 'db' from=192.0.2.9:40112",
    "ignoring alive message for 'web': Member 'web' part of wrong datacenter 'dc2'",
  ],
  'stalled-group': ["JetStream cluster stream '$G > parcels' has NO quorum, stalled."],
  'other-tls': [
    rejected('', EXPIRED),
    rejected(' on client endpoint', 'remote error: tls: bad certificate'),
    rejected(' on peer endpoint', 'tls: first record does not look like a TLS handshake'),
    `${ROUTE}TLS route handshake error: tls: client didn't provide a certificate`,
    `192.0.2.9:7422 - lid:9 - TLS leafnode handshake error: ${EXPIRED}`,
    'Non-TLS connection attempted with VerifyIncoming set: conn=from=192.0.2.9:40112',
    'SSL_accept: error:0A000086:SSL routines::certificate verify failed',
  ],
  'other-connection': [
    'Check socket connection failed: check=web error="dial tcp 192.0.2.9:80: connect: connection refused"',
    'error looking up Nomad servers in Consul: error="dial tcp 192.0.2.1:8500: connect: connection refused"',
    'Error trying to connect as leafnode to remote server "hub:7422" (attempt 1): lookup hub: no such host',
    'Error connecting to explicit gateway "west" (192.0.2.9:7222) at 192.0.2.9:7222 (attempt 1): connect: no route to host',
    'grpc: addrConn.createTransport failed to connect to {192.0.2.1:2379}: connect: connection refused',
    'tcp:192.0.2.9:6641: connection attempt failed (Connection refused)',
    'unix:/run/ovn/ovnnb_db.sock: connection attempt failed (Connection refused)',
  ],
  'other-disk': ['failed to audit request: error="write /var/log/audit.log: no space left on device"'],
  'other-files': [
    'http: Accept error: accept tcp 192.0.2.1:8500: accept4: too many open files; retrying in 1s',
    '80% of file descriptors are used","used":900,"limit":1024}',
  ],
  slow: [
    'apply request took too long","took":"120ms"}',
    'slow fdatasync","took":"1.2s"}',
    'Unreasonably long 1200ms poll interval (3ms user, 0ms system)',
  ],
  'no-leader': [
    'heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election',
    'Coordinate update error: error="No cluster leader"',
    zap('failed to revoke lease', 'etcdserver: request timed out'),
  ],
  'lost-contact': [
    probe(`${DIAL}: i/o timeout`),
    'failed to contact: server-id=m2 time=500ms',
    `failed to find member ${ID} in cluster cdf818194e3a8c32`,
    `failed to dequeue evaluation: error="rpc error: failed to get conn: ${REFUSED}"`,
    'Push/Pull with web failed: dial tcp 192.0.2.9:8301: connect: no route to host',
    'failed to appendEntries to: peer="{Nonvoter m2 192.0.2.2:8201}" error="remote error: tls: internal error"',
    'no TLS config found for ALPN: ALPN=["req_fw_sb-act_v1"]',
    'ssl:192.0.2.2:6643: receive error: Input/output error',
  ],
  routine: [
    'Check is now critical: check=service:web',
    "Check 'service:web' is now critical",
    'Check missed TTL, is now critical: check=service:web',
    'unable to parse link speed: path=/sys/class/net/lo/speed',
    'established TCP streaming connection with remote peer',
    'closed an existing TCP streaming connection with peer 8e9e05c52164694d (stream Message writer)',
    'alarm disarmed","alarm":"NOSPACE"}',
    "The 'ui' field is deprecated. Use the 'ui_config.enabled' field instead.",
    'bootstrap_expect > 0: expecting 3 servers',
    rejected(' on peer endpoint', 'EOF'),
  ],
};

/** Messages at level info. */
const NOTICES: Readonly<Record<string, readonly string[]>> = {
  'cluster-id': [
    'tcp:192.0.2.2:42278: syntax "{}": syntax error: Parsing raft hello_request RPC failed: wrong cluster 6936 (expected 7d41)',
  ],
  'member-id': [
    `tcp:192.0.2.2:42278: syntax "{}": syntax error: Parsing raft append_request RPC failed: misrouted message (addressed to 6e97 but we're 2cf3)`,
  ],
  'removed-self': ['removed ourself, shutting down', 'ea0c: finished leaving cluster a388'],
  leaving: [
    'ea0c: starting to leave cluster a388',
    'sending remove request (joining=false, leaving=true)',
    'server starting leave',
  ],
  'certificate-name': [
    'rejected connection from "192.0.2.2:40112" (error "tls: \\"192.0.2.2\\" does not match any of DNSNames", ServerName "")',
  ],
  refused: ['tcp:192.0.2.2:6643: connection attempt failed (Connection refused)'],
  'no-route': ['ssl:192.0.2.2:6644: connection attempt failed (No route to host)'],
  'slow-route': [
    `${ROUTE}Slow Consumer Detected: MaxPending of 67108864 Exceeded`,
    `${ROUTE}Router connection closed: Slow Consumer (Write Deadline)`,
  ],
  'slow-consumer': [
    '192.0.2.9:40112 - cid:12 - "v1.31.0:go" - Slow Consumer Detected: MaxPending of 67108864 Exceeded',
    '192.0.2.9:7222 - gid:9 - Slow Consumer Detected: WriteDeadline of 10s exceeded',
  ],
  'other-tls': [
    'rejected connection from "192.0.2.9:40112" (error "remote error: tls: bad certificate", ServerName "")',
  ],
};

const rowsOf = (table: typeof MESSAGES): [string, string][] =>
  Object.entries(table).flatMap(([id, messages]) =>
    messages.map((message): [string, string] => [id, message]),
  );

describe('the matcher for stated causes', () => {
  it.each(rowsOf(MESSAGES))('finds %s in %s', (id, message) => {
    expect(causeOf(message)?.id).toBe(id);
  });

  it.each(rowsOf(NOTICES))('finds %s at level info in %s', (id, message) => {
    const cause = causeOf(message)!;
    expect([cause.id, isNotice(cause, message)]).toEqual([id, true]);
  });

  it('has a sample message for every entry, and no duplicate id', () => {
    expect(STATED_CAUSES.map(({ id }) => id).toSorted()).toEqual(
      Object.keys({ ...MESSAGES, ...NOTICES }).toSorted(),
    );
  });

  it('explains no election by a fault that may concern a client or another service', () => {
    const ids = STATED_CAUSES.filter(({ harms }) => harms === 'elections').map(({ id }) => id);
    expect(ids.filter((id) => /^(?:other|gossip)-|slow-consumer|quota|clock|unjoined/.test(id))).toEqual([]);
  });

  it.each([
    `${ROUTE}Slow Consumer Recovered: Flush took 2.1s with 3 chunks of 90112 total bytes.`,
    '192.0.2.9:40112 - cid:12 - authentication error - User "app"',
    'inotify_add_watch /sys/fs/cgroup/memory: no space left on device',
    'RPC failed to server: method=Catalog.Register error="rpc error making call: Permission denied"',
    'failed to start task: error="listen tcp 192.0.2.1:80: bind: address already in use"',
    heartbeat('msgpack decode error'),
  ])('leaves this message unknown: %s', (message) => {
    expect(causeOf(message)?.id).toBeUndefined();
  });

  it.each([
    'remote-peer-id ',
    'tcp:',
    'rid:1 - ',
    'lookup ',
    'wal ',
    '{Voter ',
    'Push/Pull with connection refused ',
    'a',
  ])('searches 20 kB of "%s" without catastrophic backtracking', (part) => {
    const line = part.repeat(20_000 / part.length);
    // Processor time, because this test runs at a low priority and can wait for seconds.
    const start = process.cpuUsage();
    for (const { words } of STATED_CAUSES) words.test(line);
    expect(process.cpuUsage(start).user / 1000).toBeLessThan(3000);
  });
});

describe('the table of stated causes', () => {
  it('puts harmless messages last, and gives every other entry a remedy', () => {
    const harmless = STATED_CAUSES.map(({ harms }) => harms === 'none');
    expect(harmless.lastIndexOf(false) + 1).toBe(harmless.indexOf(true));
    expect(STATED_CAUSES.map(({ remedy }) => remedy === undefined)).toEqual(harmless);
  });

  it.each(Object.keys(TRAITS) as LoggedSystem[])(
    'gives %s short remedies that advise no timeout and keep a majority',
    (system) => {
      const remedies = STATED_CAUSES.flatMap(
        ({ remedy }) => remedy?.({ system, members: 'm1 and m2', peers: 'm3', all: 'm1, m2 and m3' }) ?? [],
      );
      expect(remedies.filter((text) => !/^[A-Z].*\.$/.test(text) || text.split('. ').length > 2)).toEqual([]);
      expect(remedies.filter((text) => /timeout|undefined/i.test(text))).toEqual([]);
      expect(
        remedies.filter(
          (text) => /remove it|data aside/.test(text) && !/majority|others have a leader/.test(text),
        ),
      ).toEqual([]);
    },
  );
});

describe('on recorded logs, the matcher for stated causes', () => {
  it.each(INCIDENTS)(
    'finds in $name only the errors caused by members stopping and joining',
    ({ name, logs }) => {
      const expected = ['refused'];
      if (name.includes('removed')) expected.push('removed', 'removed-self');
      if (name.startsWith('vault')) expected.push('unjoined');
      // Servers warn of having no peers until they are bootstrapped.
      if (/^(?:consul|nomad)/.test(name)) expected.push('unformed');
      // Nomad's servers try to join peers that have not started yet.
      if (name.startsWith('nomad')) expected.push('other-connection');
      const faults = causesIn(Object.values(logs)).filter((cause) => cause?.harms !== 'none');
      expect(faults.map((cause) => cause?.id ?? 'unknown').filter((id) => !expected.includes(id))).toEqual(
        [],
      );
    },
  );

  const root = join(import.meta.dirname, '../../fixtures/diagnose/stated-causes');
  /** The other end of the same fault, or its next stage. */
  const ALSO: Readonly<Record<string, string>> = {
    'removed-self': 'removed',
    leaving: 'removed-self',
    'certificate-expired': 'certificate',
    'certificate-authority': 'certificate',
  };

  it.each(readdirSync(root))(
    'finds the injected fault in %s, and no other fault that causes elections',
    (name) => {
      const read = (file: string): string => readFileSync(join(root, name, file), 'utf8');
      const { cause } = JSON.parse(read('truth.json')) as { cause: string };
      const found = causesIn(['m1.log', 'm2.log', 'm3.log'].map(read));
      const ids = found.flatMap((one) => (one?.id === cause || one?.harms === 'elections' ? [one.id] : []));
      expect(new Set(ids.filter((id) => id !== 'refused' && id !== ALSO[cause]))).toEqual(new Set([cause]));
    },
  );
});
