import { cut, fileHeading } from './captions';
import { byFolder } from './fragments';
import { activeIn, IDENTITIES, OWN_ADDRESS, tellingAddress, valuesIn, type Fragments } from './identities';

/** This file finds what a server's configuration has only once. A text that repeats such a mark holds several servers. */

/** Matches the options that a server sets once, but whose values servers may share. */
const SET_ONCE =
  /^(?:(?:\{| {2,4})"|)(data[-_]dir|ETCD_DATA_DIR|ETCD_INITIAL_CLUSTER|bootstrap_expect|log\.dirs|process\.roles|token|tls-san|etcd-arg|redpanda|cluster_formation\.peer_discovery_backend)"? *[=:]|^(\[(?:raftstore|storage)\]|storage "raft")|^[ \t]*(ExecStart=\S+)|(?<=^|[{,] ?"|^ {2,4}")(server(?="? *[=:] *true)|data_dir|bootstrap_expect)\b/gm;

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
  const files = byFolder(cut(text, fileHeading));
  const active = files.some(({ length }) => length > 1)
    ? files.map((fragments) => fragments.map((part) => activeIn(part.text)))
    : [[activeIn(text)]];
  // A drop-in replaces the unit's command after an empty ExecStart=, and a template uses only one of its branches.
  const effective = active.map((fragments) =>
    fragments.map((one) =>
      one.replaceAll(/^ExecStart=\s+ExecStart=|\{%-? el(?:se|if)(?:[^{]|\{(?!%))*/gm, ''),
    ),
  );
  const repeats = repeatsIn(effective);
  const mostRepeats = [...repeats.values()].reduce((a, b) => Math.max(a, b), 0);
  const named = IDENTITIES.map((pattern) => valuesIn(active, pattern));
  // A second address overrides the first if every other mark occurs once.
  const isOne = Math.max(mostRepeats, ...named.map(({ length }) => length)) === 1;
  const address = whole ? whole.address : isOne ? undefined : tellingAddress(effective, named);
  const identities = [address ? valuesIn(effective, address).slice(isOne ? -1 : 0) : [], ...named];
  const names = identities.reduce((most, values) => (values.length > most.length ? values : most));
  return {
    name: identities.flat()[0] ?? valuesIn(active, OWN_ADDRESS)[0],
    kinds: [
      ...identities.flatMap((values, at) => (values.length > 0 ? `identity ${at}` : [])),
      ...repeats.keys(),
    ],
    names,
    address,
    count:
      names.length === 1 || active.flat().some((one) => WRITES_FILES.test(one))
        ? names.length
        : Math.max(mostRepeats, names.length),
  };
}

/** Counts how often each option of `SET_ONCE` occurs, without the occurrences that a later fragment overrides. */
function repeatsIn(files: readonly Fragments[]): Map<string, number> {
  const repeats = new Map<string, number>();
  for (const fragments of files) {
    const counts = fragments.flatMap((text) => {
      const own = new Map<string, number>();
      for (const [, option, section, command, agentOption] of text.matchAll(SET_ONCE)) {
        const kind = option ?? section ?? command ?? agentOption ?? '';
        own.set(kind, (own.get(kind) ?? 0) + 1);
      }
      return [...own];
    });
    for (const [kind, count] of new Map(counts)) repeats.set(kind, (repeats.get(kind) ?? 0) + count);
  }
  return repeats;
}
