import { withoutComments } from '../../../shared/systems/withoutComments';

/** This file finds what a server's configuration has only once. A text that repeats such a mark holds several servers. */

const assigned = (key: string): RegExp =>
  new RegExp(
    String.raw`(?:${key})["']?(?: {0,40}[=:]|(?<=-\w{1,10}) ) {0,40}["']?(\w[\w.:/-]*)(?![^\s"',;}])`,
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
].map(assigned);

/** Matches the options that a server sets once, but whose values servers may share. */
const SET_ONCE =
  /^(?:(?:\{| {2,4})"|)(data[-_]dir|ETCD_DATA_DIR|ETCD_INITIAL_CLUSTER|bootstrap_expect|log\.dirs|process\.roles|token|tls-san|etcd-arg|redpanda|cluster_formation\.peer_discovery_backend)"? *[=:]|^(\[(?:raftstore|storage)\]|storage "raft")|^[ \t]*(ExecStart=\S+)/gm;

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
}

export function serverMarks(text: string): ServerMarks {
  const active = withoutComments(text).replaceAll('\\\n', ' ').replaceAll(PATRONI, '');
  const identities = IDENTITIES.map((pattern) =>
    [...new Set(Array.from(active.matchAll(pattern), ([, value = '']) => value))].filter(
      (value) => value !== 'default',
    ),
  );
  const repeats = new Map<string, number>();
  // A drop-in replaces the unit's command after an empty ExecStart=, and a template uses only one of its branches.
  const effective = active.replaceAll(/^ExecStart=\s+ExecStart=|\{%-? el(?:se|if)(?:[^{]|\{(?!%))*/gm, '');
  for (const [, option, section, command] of effective.matchAll(SET_ONCE)) {
    const kind = option ?? section ?? command ?? '';
    repeats.set(kind, (repeats.get(kind) ?? 0) + 1);
  }
  const names = identities.reduce((most, values) => (values.length > most.length ? values : most));
  return {
    name: identities.flat()[0],
    kinds: [
      ...identities.flatMap((values, at) => (values.length > 0 ? `identity ${at}` : [])),
      ...repeats.keys(),
    ],
    names,
    count:
      names.length === 1 || WRITES_FILES.test(active)
        ? names.length
        : [...repeats.values()].reduce((a, b) => Math.max(a, b), names.length),
  };
}
