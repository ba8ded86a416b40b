import { LabError } from '../../../shared/basics/errors';
import { inSeries } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Findings, LoggedSystem, OtherFile } from '../../../shared/diagnosis/findings';
import { SYSTEMS } from '../../../shared/systems';
import { DIALECTS } from '../logs/lineFormats';
import { Allowance, readLogFile, type LogFile, type LogSource } from '../logs/logFile';
import type { LogStream } from '../logs/logStream';
import { findingsIn } from './findingsIn';

export type { LogSource };

export interface ReadOptions {
  /** The bytes read so far, as they are stored. */
  readonly onProgress?: (bytesRead: number) => void;
  readonly signal?: AbortSignal;
}

/**
 * Reads logs one after another, and finds their elections and the causes.
 *
 * @throws LabError `bad-file` if none is in a known format, or past a limit
 */
export async function readFindings(
  sources: Iterable<LogSource> | AsyncIterable<LogSource>,
  { onProgress, signal }: ReadOptions = {},
): Promise<{ findings: Findings; otherFiles: OtherFile[] }> {
  let bytesRead = 0;
  async function* counted(chunks: LogSource['chunks']): AsyncGenerator<Uint8Array, void> {
    for await (const chunk of chunks) {
      signal?.throwIfAborted();
      bytesRead += chunk.length;
      onProgress?.(bytesRead);
      yield chunk;
    }
  }
  const allowance = new Allowance();
  const files: LogFile[] = [];
  const uses = new Map<string, number>();
  for await (const { name, chunks } of sources) {
    const use = (uses.get(name) ?? 0) + 1;
    uses.set(name, use);
    files.push(
      await readLogFile({ name: use === 1 ? name : `${name} (${use})`, chunks: counted(chunks) }, allowance),
    );
  }

  const [chosen, ...others] = bySystem(files.flatMap(({ streams }) => streams));
  if (chosen === undefined) throw unknownFormat(files);
  const [system, streams] = chosen;
  const used = new Set(streams);
  const understoodIn = (file: LogFile): number =>
    file.streams.reduce((sum, stream) => sum + (used.has(stream) ? stream.understood : 0), 0);
  const logs = files.filter((file) => understoodIn(file) > 0);
  const findings = findingsIn(system, streams);
  const ignored = inSeries(others.map(([other]) => SYSTEMS[other].name));
  return {
    findings: {
      ...findings,
      files: logs.map((file) => ({ name: file.name, lines: file.lines, understood: understoodIn(file) })),
      notes: [
        ...files.flatMap(({ name, damage }) =>
          damage === null ? [] : [`${name} was only partly read: ${damage}.`],
        ),
        ...(ignored === '' ? [] : [`The lines of ${ignored} were skipped. Diagnose one system at a time.`]),
        ...findings.notes,
      ],
    },
    otherFiles: files.filter((file) => !logs.includes(file)).map(({ name, text }) => ({ name, text })),
  };
}

/** The system with the most lines about elections comes first. */
function bySystem(streams: readonly LogStream[]): [LoggedSystem, LogStream[]][] {
  const groups = new Map<LoggedSystem, LogStream[]>();
  for (const stream of streams) {
    const { dialect, system: own } = stream;
    // A member whose lines do not name the product belongs with those that do.
    const product = streams.find(
      (other) => other.dialect === dialect && (other.system ?? dialect.system) !== dialect.system,
    );
    const system = (own === dialect.system ? null : own) ?? product?.system ?? dialect.system;
    groups.set(system, [...(groups.get(system) ?? []), stream]);
  }
  const weight = (group: readonly LogStream[]): number =>
    group.reduce((sum, { kept }) => sum + kept.length, 0);
  return [...groups].sort(([, a], [, b]) => weight(b) - weight(a));
}

function unknownFormat(files: readonly LogFile[]): LabError {
  const [first] = files;
  const lines = files.reduce((sum, file) => sum + file.lines, 0);
  const subject = files.length === 1 && first !== undefined ? plainLine(first.name) : 'The input';
  const damage = files.find((file) => file.damage !== null);
  const lookalike = files.find((file) => file.lookalike !== undefined)?.lookalike;
  const isLease = files.some(({ text }) => text?.includes('leaderelection.go') === true);
  const sentences = [
    lines === 0 && damage === undefined ? `${subject} is empty.` : `${subject} has no log in a known format.`,
    ...(damage === undefined
      ? []
      : [`${plainLine(damage.name)} was only partly read: ${damage.damage ?? ''}.`]),
    ...(lookalike === undefined
      ? []
      : [
          `Some lines look like those of ${lookalike.name}, but other programs write similar lines: include more of the log, with its Raft lines.`,
        ]),
    ...(isLease
      ? [
          "Lines from leaderelection.go are about a Kubernetes lease, not a Raft election: provide etcd's logs for that time.",
        ]
      : []),
    `Supported logs: ${DIALECTS.map(({ name }) => name).join('; ')}.`,
  ];
  return new LabError('bad-file', sentences.join(' '));
}
