import { activeIn, ADDRESSES, ANY_HOST, IDENTITIES, valuesIn } from './identities';

/** This file finds what a server's configuration has only once. A text that repeats such a mark may hold several servers. */

/** Matches the options that a server sets once, but whose values servers may share. */
const SET_ONCE =
  /^(?:(?:\{| {2,4})"|)(data[-_]dir|ETCD_DATA_DIR|ETCD_INITIAL_CLUSTER|bootstrap_expect|log\.dirs|process\.roles|token|tls-san|etcd-arg|redpanda|cluster_formation\.peer_discovery_backend)"? *[=:]|^(\[(?:raftstore|storage)\]|storage "raft")|^[ \t]*(ExecStart=\S+)|(?<=^|[{,] ?"|^ {2,4}")(server(?="? *[=:] *true)|data_dir|bootstrap_expect)\b/gm;

/** Matches the start of Vault's storage block. A later block replaces it whole, so each is a configuration of its own. */
const STORAGE = /^storage "raft"|(?<!\w)"storage" ?: ?\{\s{0,40}"raft"/gm;

/** Matches a here-document. A script that installs one server may write several versions of a file. */
const WRITES_FILES = /<<-? ?["']?[A-Z]/;

export interface ServerMarks {
  /** The server's name. Undefined if the text gives none. */
  readonly name: string | undefined;
  /** The kinds of marks in the text. The files of like servers have one in common. */
  readonly kinds: readonly string[];
  /** The different names in the text, of the kind that has most. */
  readonly names: readonly string[];
  /** The most servers that the marks may stand for. */
  readonly count: number;
  /** The number of configurations in the text if it is that of one host. */
  readonly fewest: number;
}

export function serverMarks(text: string): ServerMarks {
  const active = activeIn(text);
  // A drop-in replaces the unit's command after an empty ExecStart=, and a template uses only one of its branches.
  const effective = active.replaceAll(/^ExecStart=\s+ExecStart=|\{%-? el(?:se|if)(?:[^{]|\{(?!%))*/gm, '');
  const repeats = Map.groupBy(effective.matchAll(SET_ONCE), (found) => found.slice(1).join(''));
  const identities = IDENTITIES.map((pattern) => valuesIn(active, pattern));
  const names = identities.reduce((most, values) => (values.length > most.length ? values : most));
  const marks = [...repeats.values()].reduce((most, { length }) => Math.max(most, length), names.length);
  const fewest = effective.match(STORAGE)?.length ?? 0;
  // A second address overrides the first if every other mark occurs once.
  const addresses = ADDRESSES.map((pattern) =>
    valuesIn(effective, pattern).filter((one) => !ANY_HOST.test(one)),
  );
  const most = marks === 1 ? 1 : Math.max(marks, ...addresses.map(({ length }) => length));
  return {
    name: identities.flat()[0],
    kinds: [
      ...identities.flatMap((values, at) => (values.length > 0 ? `identity ${at}` : [])),
      ...repeats.keys(),
    ],
    names,
    count: WRITES_FILES.test(active) ? names.length : Math.max(fewest, names.length === 1 ? 1 : most),
    fewest,
  };
}
