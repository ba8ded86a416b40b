import type { Sign } from '../logs/dialect';
import type { AliasGroup, Aliases } from './aliases';
import { DISORDER_MS, type ReadLine, type StreamLines } from './streamLines';

/** Lines of one stream that one member wrote. */
export interface Part extends StreamLines {
  /** Its ID, name or address; for a log that has none, the name of the stream. */
  readonly writer: string;
  /** The stream has lines of other members too. */
  readonly isShared: boolean;
  /** Lines that name no writer were left out, because members' lines alternate. */
  readonly isMixed: boolean;
}

type Self = Extract<Sign, { type: 'self' }>;

/** Tells apart the members in a stream, such as logs that were pasted one after another. */
export function partsOf(whole: StreamLines, aliases: Aliases): Part[] {
  const { stream, lines } = whole;
  const streamName = `\0${stream.source === '' ? stream.file : stream.source}`;
  if (!hasSeveralWriters(lines, aliases)) {
    const writer = joinWriters(lines, aliases) ?? streamName;
    // Rotated files and several excerpts of one pod may name their writer only once.
    if (stream.source !== '') aliases.join([writer, streamName]);
    return [{ ...whole, writer, isShared: false, isMixed: false }];
  }
  return runsOf(lines).flatMap((run, place, runs) => {
    const part = (own: readonly ReadLine[], writer: string, isMixed: boolean): Part => {
      const fromMs = own[0]?.atMs ?? 0;
      const toMs = own.at(-1)?.atMs ?? 0;
      const span = whole.span === null ? null : { fromMs, toMs };
      return { stream, lines: own, span, writer, isShared: true, isMixed };
    };
    if (hasSeveralWriters(run, aliases))
      return [...byWriter(run, aliases)].map(([group, own]) => part(own, group.aliases[0] ?? '', true));
    const writer = joinWriters(run, aliases);
    return [part(run, writer ?? `${streamName}, part ${place + 1} of ${runs.length}`, false)];
  });
}

function selvesIn({ signs }: ReadLine): Self[] {
  return signs.filter((sign) => sign.type === 'self');
}

function hasSeveralWriters(lines: readonly ReadLine[], aliases: Aliases): boolean {
  const byKind = new Map<Self['kind'], AliasGroup>();
  return lines.some((line) =>
    selvesIn(line).some(({ kind, alias }) => {
      const group = aliases.of(alias);
      const before = byKind.get(kind) ?? group;
      byKind.set(kind, group);
      return before !== group;
    }),
  );
}

function joinWriters(lines: readonly ReadLine[], aliases: Aliases): string | undefined {
  const selves = new Map(lines.flatMap(selvesIn).map((self) => [self.kind, self.alias]));
  return aliases.join([...selves.values()], selves.get('name'))?.aliases[0];
}

/** Cuts where time jumps back, and where a process starts. */
function runsOf(lines: readonly ReadLine[]): ReadLine[][] {
  const runs: ReadLine[][] = [];
  let run: ReadLine[] = [];
  let isStarting = false;
  for (const line of lines) {
    const isStart = line.signs.some(({ type }) => type === 'started');
    const jumpsBack = line.atMs < (run.at(-1)?.atMs ?? Infinity) - DISORDER_MS;
    if (jumpsBack || (isStart && !isStarting)) runs.push((run = []));
    // One start has several messages, and ends with the first about a role.
    isStarting = isStart || (isStarting && !/became|entering|leader/i.test(line.message));
    run.push(line);
  }
  return runs;
}

function byWriter(lines: readonly ReadLine[], aliases: Aliases): Map<AliasGroup, ReadLine[]> {
  const own = new Map<AliasGroup, ReadLine[]>();
  for (const line of lines) {
    const [self] = selvesIn(line);
    if (self === undefined) continue;
    const group = aliases.of(self.alias);
    const list = own.get(group) ?? [];
    own.set(group, list);
    list.push(line);
  }
  return own;
}
