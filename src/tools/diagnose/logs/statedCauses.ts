import type { Harm, LoggedSystem } from '../../../shared/diagnosis/findings';
import {
  anyOf,
  BROKEN,
  ETCD_REJECTION,
  NO_NAME,
  NO_ROUTE,
  NO_SPACE,
  outside,
  OVSDB_ATTEMPT,
  PEER_TLS,
  RELAYED,
  STORAGE,
  TO_PEER,
  within,
} from './errorWordings';
import { MANUALS, memberList, rejoin, replaceMember } from './recovery';

export interface Parties {
  readonly system: LoggedSystem;
  /** The members that logged the fault, such as "m1 and m2". */
  readonly members: string;
  /** The remote peers named in the log lines, or a generic phrase if none is named. */
  readonly peers: string;
  /** The reporting members and their peers, as one formatted list. */
  readonly all: string;
}

/** A fault that a log reports explicitly and that no timeout change can fix, or a harmless symptom. */
export interface StatedCause {
  readonly id: string;
  /** Noun phrase that completes "m1 reports …" and "the election followed …". */
  readonly what: string;
  readonly harms: Harm;
  /** True if the message ends the process. The election analysis sees the death, so the cause explains no election. */
  readonly isFatal?: true;
  /** Pattern searched for in the message text of warnings and errors. */
  readonly words: RegExp;
  /**
   * Regular expression source, without groups, for the start of the message when logged at info level. `words` must
   * match too.
   */
  readonly notice?: string;
  /** Returns one or two sentences of advice, starting with the step to take. Omitted for harmless symptoms. */
  readonly remedy?: (parties: Parties) => string;
}

type Details = Omit<StatedCause, 'id' | 'what' | 'harms'>;
function entries(harms: Harm): (id: string, what: string, details: Details) => StatedCause {
  return (id, what, details) => ({ id, what, harms, ...details });
}
const [fault, serviceFault, symptom] = [entries('elections'), entries('service'), entries('none')];

/** k3s and a single Nomad server state this fault. Otherwise `moveIn` finds it. */
export const MOVED = fault('moved', 'an address that is not in the Raft configuration', {
  words: /not a member of the etcd cluster\. Found|failed to reconcile.{0,400}need at least one voter/,
  notice: 'this server is (?:a )?not a member',
  remedy: ({ system }) =>
    `Restore the old address or, while the others have a leader, ${system === 'etcd' ? 'run etcdctl member update' : 'remove the server and join it again'}. If no leader can be elected, ${MANUALS[system].recover}.`,
});

export const refusedRemedy = (peers: string): string =>
  `Start ${peers}, and read the end of the log there for the cause of the stop: nothing listens on the peer port. Where the process is running, check its listen address and the firewall.`;

/** Known faults and symptoms, recognized by their log messages. The first match wins. */
export const STATED_CAUSES: readonly StatedCause[] = [
  MOVED,
  fault('cluster-id', 'a cluster ID mismatch', {
    words: /cluster ID mismatch|RPC failed: wrong cluster /i,
    notice: String.raw`\S+ syntax `,
    remedy: ({ system, all }) =>
      `Compare the cluster IDs of ${all} to find the member that was bootstrapped as another cluster. ${replaceMember(system)}`,
  }),
  fault('member-id', 'another member at a member’s address', {
    words: /(?:streaming request; |request ignored \()ID mismatch|to mismatch member|misrouted message/,
    notice: String.raw`\S+ syntax `,
    remedy: ({ system, members }) =>
      `Compare the addresses in ${memberList(system)} with those of the running members. Messages reach ${members} that are meant for another member, whose address was reused or whose data was replaced.`,
  }),
  fault('cluster-name', 'a cluster name mismatch', {
    words: within(/rid:\d+ - /, /cluster name "[^"]{0,99}" does not match|cluster name from remote server/),
    remedy: ({ all }) => `Set the same cluster.name on ${all}, and restart the server that you changed.`,
  }),
  fault('version', 'incompatible versions', {
    words:
      /(?:server|request) version incompatib|member is not compatible|cannot be downgraded|invalid downgrade;/,
    remedy: ({ all }) =>
      `Compare the versions of ${all}, and run the cluster’s version on the member that differs. Upgrade one minor version at a time.`,
  }),
  fault('bootstrap', 'bootstrap settings that conflict with the cluster', {
    words:
      /already been bootstrapped|error validating peerURLs|conflicting expect value|(?:has|be in) bootstrap mode/,
    remedy: ({ system, members }) =>
      `Compare ${system === 'consul' || system === 'nomad' ? 'bootstrap_expect' : '--initial-cluster and --initial-cluster-state'} on ${members} with the other members and with ${memberList(system)}. A member that has lost its data must be removed and added again, while a majority remains.`,
  }),
  fault('unformed', 'an empty Raft configuration, with no known peers', {
    words: /no known peers/i,
    remedy: ({ system, members }) =>
      `No cluster was formed or joined by ${members}: ${MANUALS[system].form}. If a cluster existed before, check the data directory instead, and do not bootstrap a second one.`,
  }),
  fault('leaving', 'a member that is leaving the cluster', {
    words:
      /starting to leave cluster|leaving=true\)|while leaving cluster|server starting leave|failed to (?:leave raft|remove ourself)/,
    notice: String.raw`(?:\w+: )?starting to leave cluster|sending remove request|server starting leave`,
    remedy: ({ system, members }) =>
      `Find out what told ${members} to leave: ${system === 'ovsdb' ? 'ovs-appctl cluster/leave, often in a stop script' : 'a leave command, or a signal with leave_on_terminate'}. A member that leaves gives up its vote, so only stop the process for a restart.`,
  }),
  fault('removed-self', 'removal from the cluster', {
    words: anyOf(
      /permanently removed from the cluster|data-dir used by this member must be removed|removed ourself, /,
      /server was removed from the cluster|server has left the cluster|finished leaving cluster|does not belong to cluster/,
    ),
    notice: String.raw`removed ourself, |\w+: finished leaving cluster`,
    remedy: ({ system, members }) =>
      `Check with ${memberList(system)} on another member that the cluster no longer includes ${members}. Leave a removed member stopped or, if the others have a leader, ${rejoin(system)}.`,
  }),
  fault('removed', 'a member that is not in the configuration', {
    words: /node is not in configuration|(?:because|since) it was removed|message from removed member/,
    remedy: ({ system, peers }) =>
      `Check with ${memberList(system)} on the leader whether ${peers} should be in the cluster. Stop a removed member; to bring it back while the others have a leader, ${rejoin(system)}.`,
  }),
  fault('unlisted', 'a server that is not in its own Raft configuration', {
    words: /not part of stable configuration/,
    remedy: ({ system, members }) =>
      `Compare the ID and address of ${members} with the initial configuration in its log: one of them changed, or the server was removed. If no leader can be elected, ${MANUALS[system].recover}.`,
  }),
  fault('duplicate', 'two members with the same name, ID or address', {
    words:
      /Remote server has a duplicate name|found duplicate (?:ID|address) in configuration|minority in name conflict/,
    remedy: ({ system }) =>
      `Give each member its own ${system === 'nats' ? 'server_name' : 'name, node ID and address'}, and restart the one that you changed. Look for a copied configuration or data directory.`,
  }),
  fault('route-credentials', 'rejected route credentials', {
    words: /rid:\d+ - (?:authentication error|Route Error 'Authorization Violation)/,
    remedy: ({ all }) =>
      `Make the user and password in the route URLs match cluster.authorization on ${all}.`,
  }),
  fault('sealed', 'signs of a sealed server', {
    words:
      /failed to unseal core(?!.{0,200}none were found)|\{Voter [^}]{1,300}:8201\}.{0,99}tls: internal error/,
    remedy: ({ all }) =>
      `Run vault status on ${all}. Unseal a sealed server with vault operator unseal, or restore its access to the auto-unseal key.`,
  }),
  fault('certificate-expired', 'an expired peer certificate', {
    words: within(PEER_TLS, /certificate has expired|certificate expired|expired certificate/),
    remedy: ({ all }) =>
      `Check the dates of the peer and CA certificates of ${all} with openssl x509 -noout -dates, and renew those that have expired. If the dates are right, correct the clocks.`,
  }),
  fault('certificate-authority', 'a peer certificate from an unknown authority', {
    words: within(PEER_TLS, /signed by unknown authority|unknown certificate authority|alert unknown ca/),
    remedy: ({ system, all }) =>
      `${system === 'vault' ? `Check that ${all} were not initialized separately: Vault issues its own certificates for the cluster port` : `Check with openssl verify -CAfile that ${all} trust the CA that signed each other’s peer certificates`}.`,
  }),
  fault('certificate-name', 'a peer certificate for another name or address', {
    words: anyOf(
      within(PEER_TLS, /certificate is (?:not )?valid for|contain any IP SANs|legacy Common Name/),
      /does not match any of DNSNames/,
    ),
    notice: ETCD_REJECTION,
    remedy: ({ all }) =>
      `Compare the peer addresses of ${all} with openssl x509 -noout -ext subjectAltName, and reissue the certificate that lacks the name or address in the message.`,
  }),
  fault('certificate', 'a rejected peer certificate', {
    words: within(PEER_TLS, /x509: |(?:tls:|alert|error:) bad certificate|certificate verify failed/),
    remedy: ({ all }) =>
      `Check the peer certificates of ${all} with openssl verify -CAfile: their dates, CA and names, and that they allow both server and client use.`,
  }),
  fault('tls-mismatch', 'TLS on only one end of a peer connection', {
    words: within(
      TO_PEER,
      /HTTP response to HTTPS|not look like a TLS handshake|malformed HTTP response|wrong version number/,
    ),
    remedy: ({ system, peers }) =>
      `Enable TLS for peer traffic on all members or on none, and compare the peer addresses in ${memberList(system)} with the settings of ${peers}.`,
  }),
  fault('name-resolution', 'a peer’s name that does not resolve', {
    words: anyOf(within(TO_PEER, NO_NAME), /failed to resolve URL Host|failed resolving host/),
    remedy: ({ members, peers }) =>
      `Check first that nothing has stopped ${peers}: in Kubernetes, a pod’s name disappears while the pod is down. Otherwise look up the name from ${members}, and check DNS and the Service’s publishNotReadyAddresses.`,
  }),
  fault('refused', 'refused connections', {
    words: within(TO_PEER, /connection refused|actively refused/),
    notice: OVSDB_ATTEMPT,
    remedy: ({ peers }) => refusedRemedy(peers),
  }),
  fault('no-route', 'no route to a peer', {
    words: within(TO_PEER, NO_ROUTE),
    notice: OVSDB_ATTEMPT,
    remedy: ({ system, members, peers }) =>
      `Check whether a host is down (${peers}), or has another address than in ${memberList(system)}. Then check the routes and firewall rules from ${members}.`,
  }),
  fault('slow-route', 'a slow consumer on a route', {
    words: within(/rid:\d+ - /, /Slow Consumer (?!Recovered)/),
    notice: String.raw`\S+ - rid:\d+ - (?:Router connection closed: )?Slow Consumer`,
    remedy: ({ members, peers }) =>
      `Check the bandwidth from ${members} to ${peers}, and the CPU load at the receiving end. Raft messages share the routes with all other traffic.`,
  }),
  fault('disk-full', 'a lack of disk space', {
    words: anyOf(within(STORAGE, NO_SPACE), /JetStream out of (?:space|(?:File )?resources)/),
    remedy: ({ system, members }) =>
      `Free space on the data volume of ${members} or enlarge it${system === 'nats' ? ', check max_file_store' : ''}, and restart any member that has stopped. Delete nothing in the data directory.`,
  }),
  fault('disk-failure', 'storage that cannot be written', {
    words: within(STORAGE, /read-only file system|input\/output error|permission denied/),
    remedy: ({ members }) =>
      `Check the data volume of ${members}: its owner, its mount options, and dmesg for device errors. Repair or replace the volume, then restart the member.`,
  }),
  fault('corrupt', 'a damaged or lost Raft log or database', {
    words: anyOf(
      /Was the raft log corrupted|wal(?:pb)?: crc mismatch|cannot be repaired|found data inconsistency with peers/,
      /recover(?:ing| v3) backend from snapshot|failed to get all reachable pages|load any existing snapshots/,
      /error reading record \d+ from \S+ log/,
    ),
    remedy: ({ system, members }) =>
      `Back up the data of ${members}, and check that the volume is sound and survives restarts. ${replaceMember(system)}`,
  }),
  fault('open-files', 'too many open files', {
    words: within(
      anyOf(TO_PEER, STORAGE, /failed to accept RPC conn|Route Accept Error/),
      /too many open files/,
    ),
    remedy: ({ members }) =>
      `Raise the limit on open files of ${members} (LimitNOFILE under systemd), and look for a client that leaks connections.`,
  }),
  fault('address-in-use', 'a listen address that is not available', {
    words: within(
      /^listen tcp|peer listener failed|discovery failed|start RPC layer|Error (?:listening on|starting agent)|: listen failed/,
      /address already in use|cannot assign requested address/,
    ),
    remedy: ({ system, members }) =>
      `Check with ss -ltnp on ${members} whether another process holds the port, and with ip address that the host has the listen address. If the address has changed and no leader can be elected, ${MANUALS[system].recover}.`,
  }),
  fault('out-of-memory', 'an out-of-memory error', {
    words:
      /^(?:fatal error: |Memory cgroup )?(?:runtime: )?(?:out of memory|cannot allocate memory)|\.service: .{0,99}(?:OOM killer|oom-kill)/i,
    notice: String.raw`(?:Memory cgroup )?out of memory: Kill|\S+\.service: `,
    isFatal: true,
    remedy: ({ members }) =>
      `Compare the memory use of ${members} before the crash with the limit of its host or container. Raise the limit, or reduce the data and the large reads that fill it.`,
  }),
  fault('panic', 'a panic', {
    words: /^panic: |^fatal error: (?!fault|unexpected signal)/,
    isFatal: true,
    remedy: ({ members }) =>
      `Look up the panic of ${members}, with the top of its stack trace, in the issues and release notes for your version.`,
  }),
  fault('fatal-signal', 'a fatal signal', {
    words:
      /^(?:\[signal )?SIG(?:SEGV|BUS|ABRT|ILL|FPE)\b|^fatal error: |Main process exited, code=(?:killed|dumped)|^terminating with signal (?!(?:1|2|15)\b)/,
    notice: String.raw`(?:\[signal )?SIG[A-Z]+: |\S+\.service: `,
    isFatal: true,
    remedy: ({ members }) =>
      `Read the kernel log of ${members} (journalctl -k) at that time. SIGKILL usually comes from the OOM killer or a supervisor, SIGBUS from a damaged database file or disk, and other signals from a bug.`,
  }),
  serviceFault('unjoined', 'a Vault server that has not finished joining', {
    words:
      /ALPN.{0,150}raft_storage|waiting for unseal keys|failed to (?:get raft challenge|retry join raft)|unseal keys are supported, but none were found/,
    remedy: ({ members }) =>
      `Run vault status on ${members} if the message persists. A new server must join an initialized cluster and then be unsealed with that cluster’s keys.`,
  }),
  serviceFault('quota', 'an exhausted storage quota', {
    words:
      /^(?!alarm disarmed).{0,300}NOSPACE|database space exceeded|exceeded backend quota|etcdserver: no space|(?:resource|account) limits exceeded/,
    remedy: ({ system, members }) =>
      `${system === 'nats' ? `Raise max_file_store, max_memory_store or the account’s limits on ${members}, or limit the streams` : 'Run etcdctl compaction, then etcdctl defrag on one member at a time, or raise --quota-backend-bytes. Then run etcdctl alarm disarm'}.`,
  }),
  serviceFault('inconsistent', 'damaged or inconsistent data', {
    words:
      /^(?!alarm disarmed).{0,300}alarm.{0,20}CORRUPT|corrupt cluster|(?:found|compaction) hash mismatch|Corrupt WAL|Snapshot corrupt|CRC checksum failed/,
    remedy: ({ system }) =>
      `Take a backup, and find the member with the damaged data${system === 'etcd' ? ' with etcdctl endpoint hashkv --cluster' : ''}. Check its disk, and replace that member only while a healthy majority remains.`,
  }),
  serviceFault('clock', 'clocks that differ', {
    words: /high clock drift|clock difference against peer/,
    remedy: ({ all }) =>
      `Check time synchronization on ${all}, for example with chronyc tracking. If the clocks agree, the probe was delayed by the network or by load.`,
  }),
  serviceFault('gossip-key', 'a gossip key mismatch', {
    words: /no installed keys could decrypt|encryption is not configured|remote state is not encrypted/i,
    remedy: ({ system, all }) =>
      `Give ${all} the same gossip key; ${system === 'nomad' ? 'nomad operator gossip keyring list' : 'consul keyring -list'} shows the cluster’s keys. A keyring file in the data directory overrides the encrypt option.`,
  }),
  serviceFault('gossip-identity', 'agents with conflicting names, IDs or datacenters', {
    words:
      /Conflicting address for|Name conflict for|Node name conflicts|conflicting node ID|part of wrong datacenter/,
    remedy: () =>
      'Give each agent in the message its own name and node ID, and the datacenter of the cluster that it joins. Look for a cloned data directory.',
  }),
  serviceFault('slow-consumer', 'a slow client, leaf node or gateway', {
    words: within(/\b[cglw]id(?:_ws)?:\d+ - /, /Slow Consumer (?!Recovered)/),
    notice: String.raw`\S+ - [cglw]id(?:_ws)?:\d+ - .{0,200}Slow Consumer`,
    remedy: ({ members }) =>
      `Find the connection in /connz, /leafz or /gatewayz on ${members}, and make it read faster or subscribe to less.`,
  }),
  serviceFault('stalled-group', 'a stream or consumer without a quorum', {
    words: /has NO quorum/,
    remedy: () =>
      'Find the replicas that are offline or behind with nats stream info, and check the disks and routes of their servers.',
  }),
  serviceFault('other-tls', 'failed TLS handshakes', {
    words: /x509: |\btls: (?!internal error)|TLS connection attempted|SSL_accept: error/,
    notice: ETCD_REJECTION,
    remedy: ({ members }) =>
      `Identify the other end from its address in the log of ${members}: it may be a client, a scanner or a member. Unless it is a scanner, check the certificates and TLS settings at both ends.`,
  }),
  serviceFault('other-connection', 'failed connections to another service or agent', {
    words: outside(RELAYED, anyOf(/connection refused/, NO_ROUTE, NO_NAME)),
    remedy: ({ members }) =>
      `Check that the address in the message is right, and that ${members} can reach the service there.`,
  }),
  serviceFault('other-disk', 'a full disk', {
    words: outside(/inotify|cgroup/, NO_SPACE),
    remedy: ({ members }) =>
      `Check df -h and df -i on ${members}, and free space before the shortage reaches the Raft log.`,
  }),
  serviceFault('other-files', 'a lack of file descriptors', {
    words: /too many open files|file descriptor(?:s are| limit is) used/i,
    remedy: ({ members }) => `Raise the limit on open files of ${members} (LimitNOFILE under systemd).`,
  }),
  symptom('slow', 'slow requests and disk writes', {
    words: anyOf(
      /took too long|slow fdatasync|sync duration of|^request stats|send out heartbeat on time|likely overloaded/,
      /Unreasonably long|^(?:faults|context switches|disk): \d|Readloop processing time|A tick missed|falling behind/,
    ),
  }),
  symptom('no-leader', 'the loss of a leader', {
    words: anyOf(
      /(?:heartbeat|election) timeout (?:reached|from)|no (?:cluster |known )?leader|not the leader|leadership lost|stepp(?:ed|ing) down/,
      /(?:rejecting|ignoring) (?:pre-)?vote |aborting election|has newer term|contact with a meta leader|clearing leader adv/,
      /request timed out|leader changed|read ?index|sending read state|failed to publish local member|publish error|eval broker disabled/,
    ),
  }),
  symptom('lost-contact', 'lost contact with a peer', {
    words: anyOf(
      within(
        anyOf(TO_PEER, RELAYED, /computing next state/),
        anyOf(BROKEN, /connection refused/, NO_ROUTE, NO_NAME),
      ),
      /failed to contact|lost (?:the )?TCP streaming connection|unhealthy status(?!.{0,300}error)|buffer is full|failed to find (?:member|remote peer)/,
      /inactivity probe|connection dropped|(?:send|receive) error: |SSL_write: |Error flushing|retrieving server health|Refuting a/,
      /failed to (?:flush response|decode incoming command)|unable to get address for se|Waiting for routing|ALPN.{0,150}req_fw|forward request error/,
    ),
  }),
  symptom('routine', 'routine notices, as of health checks or of members that start, catch up or stop', {
    words: anyOf(
      /deprecat|not cryptographically signed|grpc server on single port|Plaintext passwords|NOT support TLSSkipVerify|bootstrap(?:_expect)? [=>] /,
      /listener is already started|already part of the cluster|get previous log|appendEntries rejected|clearing log suffix|application of old log/,
      /terminating with signal|received signal|Shutdown without a Leave|closed network connection|RPC layer closed|stopped publish/,
      /(?:established|closed|stopped) (?:an? (?:existing )?|the )?TCP streaming connection|alarm disarmed/,
      /^(?:HTTP )?Check (?:is now |missed |'|")|unable to (?:parse|read) link speed|error calling ethtool/,
      within(/rejected connection(?! from)|TLS handshake error/, /\bEOF\b/),
    ),
  }),
];
