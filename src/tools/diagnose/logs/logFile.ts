import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { LabError, messageOf } from '../../../shared/basics/errors';
import {
  FILE_LIMITS,
  LimitError,
  MAX_LOG_EVENTS,
  MAX_LOG_STREAMS,
  MAX_TRACE_LINE,
  sizeInWords,
} from '../../../shared/basics/limits';
import { plainLine } from '../../../shared/basics/plainLine';
import { LineSplitter } from '../../check/lineSplitter';
import { textChunks } from '../../check/textChunks';
import { BadLine } from '../../check/traceParser';
import { TRAITS } from '../systemTraits';
import type { Dialect } from './dialect';
import { parseLine, sourceOf } from './lineFormats';
import { LogStream } from './logStream';

export interface LogSource {
  readonly name: string;
  /** Plain or compressed with gzip. */
  readonly chunks: AsyncIterable<Uint8Array>;
}

export interface LogFile {
  readonly name: string;
  /** Not counting empty ones. */
  readonly lines: number;
  /** Those of known systems. */
  readonly streams: readonly LogStream[];
  /** Of lines in a known format that do not show which program wrote them. */
  readonly lookalike: Dialect | undefined;
  /** Of a file without them, if it is text and not too long. */
  readonly text: string | null;
  /** Why its end was not read. */
  readonly damage: string | null;
}

/** What is left of the limits for all files together. */
export class Allowance {
  events = MAX_LOG_EVENTS;
  streams = MAX_LOG_STREAMS;
  otherText: number = FILE_LIMITS.besideLogs.bytes;
}

/** As `tail` writes it between files. */
const CAPTION = /^\s*==> (.+) <==$/;
const SYSTEMD =
  /\bsystemd\[1\]: (?:(Stopping) .*\b(?:etcd|k3s|rke2|Lightweight Kubernetes|consul|vault|nomad|nats|ovsdb)|(?:etcd|k3s|rke2|consul|vault|nomad|nats|ovn-ovsdb|ovsdb)[\w@.-]*: Main process exited, code=(?:killed, status=(?!15\/)|dumped|exited, status=[1-9]))/i;

/** @throws LabError `bad-file` past a limit */
export async function readLogFile({ name, chunks }: LogSource, allowance: Allowance): Promise<LogFile> {
  const streams = new Streams(name, allowance);
  const splitter = new LineSplitter((text, line) => {
    streams.add(text, line);
  });
  let text: string | null = '';
  let damage: string | null = null;
  try {
    for await (const chunk of textChunks(uncompressed(chunks))) {
      splitter.push(chunk);
      streams.checkLimit();
      if (text !== null)
        text =
          streams.isLog || chunk.includes('\0') || text.length > allowance.otherText ? null : text + chunk;
    }
    splitter.end();
  } catch (error) {
    if (error instanceof BadLine) damage = `line ${error.line} is longer than ${sizeInWords(MAX_TRACE_LINE)}`;
    else if (isGzipError(error)) damage = `its compressed data is damaged (${messageOf(error)})`;
    else throw error;
  }
  const known = streams.end();
  if (known.length > 0 || damage !== null) text = null;
  allowance.otherText -= text?.length ?? 0;
  return { name, lines: streams.lines, streams: known, lookalike: streams.lookalike, text, damage };
}

class Streams {
  readonly #file: string;
  readonly #allowance: Allowance;
  readonly #bySource = new Map<string, LogStream[]>();
  readonly #all: LogStream[] = [];
  #caption = '';
  #current: LogStream | null = null;
  lines = 0;

  constructor(file: string, allowance: Allowance) {
    this.#file = file;
    this.#allowance = allowance;
  }

  get isLog(): boolean {
    return this.#all.some(({ system }) => system !== null);
  }

  get lookalike(): Dialect | undefined {
    return this.#all.find(({ system, firstTime }) => system === null && firstTime !== null)?.dialect;
  }

  add(written: string, line: number): void {
    const text = written.trimEnd();
    if (text === '') return;
    this.lines += 1;
    const parsed = parseLine(text);
    if (parsed !== null) {
      this.#streamOf(parsed.source === '' ? this.#caption : parsed.source, parsed.dialect).add(parsed, line);
    } else if (text.endsWith('<==')) this.#caption = CAPTION.exec(text)?.[1] ?? this.#caption;
    else if (text.includes('systemd[1]: ')) this.#addSystemd(text, line);
  }

  checkLimit(): void {
    if (this.#events <= this.#allowance.events) return;
    throw new LimitError(
      `The logs have more than ${MAX_LOG_EVENTS.toLocaleString('en-US')} lines about elections and stalls, which is the limit. Use a shorter period.`,
    );
  }

  end(): LogStream[] {
    for (const stream of this.#all) stream.end();
    this.#allowance.events -= this.#events;
    // A few lines of a member may lack the marks that those of its peers have.
    const dialects = new Set(this.#all.flatMap(({ system, dialect }) => (system === null ? [] : [dialect])));
    return this.#all.filter(
      ({ system, dialect, kept }) => system !== null || (kept.length > 0 && dialects.has(dialect)),
    );
  }

  get #events(): number {
    return this.#all.reduce((sum, { kept }) => sum + kept.length, 0);
  }

  #streamOf(source: string, dialect: Dialect): LogStream {
    if (this.#current?.source === source && this.#current.dialect === dialect) return this.#current;
    const streams = this.#bySource.get(source) ?? [];
    let stream = streams.find((other) => other.dialect === dialect);
    if (stream === undefined) {
      this.#allowance.streams -= 1;
      if (this.#allowance.streams < 0) {
        throw new LabError(
          'bad-file',
          `The logs come from more than ${MAX_LOG_STREAMS} sources, which is the limit. The last is "${plainLine(source).slice(0, 60)}" in ${plainLine(this.#file)}. Remove the varying prefix from each line, or use fewer files.`,
        );
      }
      stream = new LogStream(this.#file, source, dialect);
      this.#bySource.set(source, [...streams, stream]);
      this.#all.push(stream);
    }
    this.#current = stream;
    return stream;
  }

  /** It is about the member on that host, unless the host runs several. */
  #addSystemd(text: string, line: number): void {
    const found = SYSTEMD.exec(text);
    if (found === null) return;
    const [stream, other] = this.#bySource.get(sourceOf(text, found.index)) ?? [];
    if (stream === undefined || other !== undefined) return;
    const system = stream.system ?? stream.dialect.system;
    const unit = TRAITS[system].unitPattern ?? system;
    if (new RegExp(unit, 'i').test(text.slice(found.index)))
      stream.addSign(text, line, { type: found[1] === undefined ? 'died' : 'stopping' });
  }
}

async function* uncompressed(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
  const iterator = chunks[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < 2) {
    const next = await iterator.next();
    if (next.done === true) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* whole(): AsyncGenerator<Uint8Array, void> {
    try {
      yield head;
      yield* { [Symbol.asyncIterator]: () => iterator };
    } finally {
      await iterator.return?.();
    }
  }
  if (head[0] !== 0x1f || head[1] !== 0x8b) yield* whole();
  // Errors reach the reader through the last stream.
  else yield* pipeline(Readable.from(whole()), createGunzip({ chunkSize: 1 << 16 }), () => undefined);
}

function isGzipError(error: unknown): boolean {
  return error instanceof Error && 'code' in error && String(error.code).startsWith('Z_');
}
