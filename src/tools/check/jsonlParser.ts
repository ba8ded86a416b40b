import { crc32 } from 'node:zlib';
import { issuesInWords } from '../../shared/basics/issues';
import type { EntryMarks } from '../../shared/safety/raftEvent';
import { traceLineSchema, type TraceLine } from '../../shared/safety/traceFormat';
import type { TraceEvent } from '../../shared/safety/traceView';
import { quickClientEvent } from './clientLine';
import { parseJsonRecord, withExactIntegers } from './jsonRecord';
import { LineSplitter } from './lineSplitter';
import { BadLine, type ParserOutput, type TraceParser } from './traceParser';

/** Parses Raft Lab's own format: one JSON event on each line. */
export function jsonlParser(output: ParserOutput): TraceParser {
  const { file } = output;
  return new LineSplitter((text, line, isUnterminated) => {
    if (text.trim() === '') return;
    const written = parseJsonRecord(text, line, isUnterminated);
    output.event(quickClientEvent(written, file, line) ?? validatedEvent(written, text, file, line));
  });
}

function validatedEvent(written: unknown, text: string, file: string, line: number): TraceEvent {
  const exact = withExactIntegers(written, text, (digits) => `"${digits}"`);
  const { success, data, error } = traceLineSchema.safeParse(exact);
  if (!success) throw new BadLine(line, issuesInWords(error));
  return Object.assign(asEvent(data), { file, line });
}

function asEvent(told: TraceLine): TraceEvent {
  if (told.type === 'wrote') {
    const { entries, ...write } = told;
    return Object.assign(write, marksOf(entries));
  }
  if (told.type === 'started') {
    const { log, ...start } = told;
    return log === undefined
      ? start
      : { ...start, log: { afterIndex: log.afterIndex, ...marksOf(log.entries) } };
  }
  return told;
}

export function marksOf(entries: Extract<TraceLine, { type: 'wrote' }>['entries']): EntryMarks {
  return {
    terms: entries.map(({ term }) => term),
    digests: entries.map(({ command }) => (command === null ? 0 : crc32(command))),
  };
}
