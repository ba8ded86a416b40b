import { withoutComments } from '../../../shared/systems/withoutComments';

/** This file finds what a server's configuration has only once. A text that repeats such a mark holds several servers. */

const assigned = (key: string, value = String.raw`\w[\w.:/-]*`): RegExp =>
  new RegExp(
    String.raw`(?:${key})["']?(?: {0,40}[=:]|(?<=-\w{1,10}) ) {0,40}["']?(${value})(?![^\s"',;}])`,
    'gm',
  );

/** Each pattern captures a value that no two servers share. The names come first. */
const IDENTITIES = [
  // The --name that follows `docker run` is the container's.
  String.raw`\bETCD_NAME|^(?:\{ ?"?| {0,2}")?name|--name(?<!(?:docker|podman) run(?:(?!--name).){0,500}--name)|etcdserver: name|starting an etcd server.{0,1000}?"name"`,
  String.raw`\bnode[-_]name|^server_name`,
  String.raw`\bnode[._]id|_NODE_ID`,
  'initial-advertise-peer-urls|INITIAL_ADVERTISE_PEER_URLS',
  String.raw`^(?:advertise[-_]addr|cluster_addr|node-ip)|network:\s+hostname`,
].map((key) => assigned(key));

/**
 * Each pattern captures an address of Consul, Nomad or Vault. Different values imply different servers, but an equal one
 * may be that of a load balancer.
 */
const ADDRESSES = [
  ...[
    'bind_addr',
    'advertise_addr',
    'advertise_addr_ipv4',
    'advertise_addr_ipv6',
    'advertise_addr_wan',
    'serf_lan',
    'serf_wan',
    'cluster_addr',
    'api_addr',
    'client_addr',
  ].map((key) => String.raw`\b${key}|(?:CONSUL|VAULT)_${key.toUpperCase()}`),
  ...['advertise', 'addresses'].flatMap((block) =>
    ['rpc', 'serf', 'http', 'https', 'grpc', 'dns'].map(
      (key) => String.raw`\b${block}"?[ =:]{0,40}\{[^}]{0,300}?\b${key}`,
    ),
  ),
].map((key) => assigned(key, String.raw`[\w[][\w.:/[\]-]*`));
/** Matches a default that another file of the same server may override. */
const ANY_HOST = /(?:^|\/)(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\[::1?\])(?::|$)/;

/** Matches the options that a server sets once, but whose values servers may share. */
const SET_ONCE =
  /^(?:(?:\{| {2,4})"|)(data[-_]dir|ETCD_DATA_DIR|ETCD_INITIAL_CLUSTER|bootstrap_expect|log\.dirs|process\.roles|token|tls-san|etcd-arg|redpanda|cluster_formation\.peer_discovery_backend)"? *[=:]|^(\[(?:raftstore|storage)\]|storage "raft")|^[ \t]*(ExecStart=\S+)|(?<=^|[{,] ?"|^ {2,4}")(server(?="? *[=:] *true)|data_dir|bootstrap_expect)\b/gm;

/** Matches the start of a Patroni file, which is often pasted with etcd's and names a database server. */
const PATRONI = /^(?:name(?:space)?:.*\n){0,2}scope:.*\n(?:name(?:space)?:.*\n){0,2}/gm;
/** Matches a here-document. A script that installs one server may write several versions of a file. */
const WRITES_FILES = /<<-? ?["']?[A-Z]/;

export interface ServerMarks {
  /** The server's name or address. Undefined if the text gives neither. */
  readonly name: string | undefined;
  /** The kinds of marks in the text. The files of like servers have one in common. */
  readonly kinds: readonly string[];
  /** The different names or addresses in the text, of the kind that has most. */
  readonly names: readonly string[];
  /** The number of servers that the marks imply. */
  readonly count: number;
  /** The pattern of the address that tells more servers apart than their names do, if any. */
  readonly address: RegExp | undefined;
}

/** @param whole the marks of the paste that the text is a part of */
export function serverMarks(text: string, whole?: ServerMarks): ServerMarks {
  const active = withUsualIndent(withoutComments(text)).replaceAll('\\\n', ' ').replaceAll(PATRONI, '');
  const repeats = new Map<string, number>();
  // A drop-in replaces the unit's command after an empty ExecStart=, and a template uses only one of its branches.
  const effective = active.replaceAll(/^ExecStart=\s+ExecStart=|\{%-? el(?:se|if)(?:[^{]|\{(?!%))*/gm, '');
  for (const [, option, section, command, agentOption] of effective.matchAll(SET_ONCE)) {
    const kind = option ?? section ?? command ?? agentOption ?? '';
    repeats.set(kind, (repeats.get(kind) ?? 0) + 1);
  }
  const named = IDENTITIES.map((pattern) => valuesIn(active, pattern));
  const address = whole ? whole.address : tellingAddress(effective, named);
  const identities = [address ? valuesIn(effective, address) : [], ...named];
  const names = identities.reduce((most, values) => (values.length > most.length ? values : most));
  return {
    name: identities.flat()[0],
    kinds: [
      ...identities.flatMap((values, at) => (values.length > 0 ? `identity ${at}` : [])),
      ...repeats.keys(),
    ],
    names,
    address,
    count:
      names.length === 1 || WRITES_FILES.test(active)
        ? names.length
        : [...repeats.values()].reduce((a, b) => Math.max(a, b), names.length),
  };
}

function valuesIn(text: string, pattern: RegExp): string[] {
  const values = new Set(Array.from(text.matchAll(pattern), ([, value = '']) => value));
  return [...values].filter((value) => value !== 'default');
}

function tellingAddress(text: string, named: readonly (readonly string[])[]): RegExp | undefined {
  const counts = ADDRESSES.map(
    (pattern) => valuesIn(text, pattern).filter((one) => !ANY_HOST.test(one)).length,
  );
  const most = Math.max(...counts);
  return most > 1 && named.every(({ length }) => length < most) ? ADDRESSES[counts.indexOf(most)] : undefined;
}

/** Indents JSON by two spaces, by which the patterns tell a server's own keys from nested ones. */
function withUsualIndent(text: string): string {
  const step = /^\{\n([ \t]+)"/m.exec(text)?.[1]?.length ?? 2;
  return text.replaceAll(/^[ \t]+(?=")/gm, ({ length }) => ' '.repeat((2 * length) / step));
}
