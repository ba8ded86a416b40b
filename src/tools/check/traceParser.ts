import type { TraceEvent } from '../../shared/safety/traceView';

/** Turns the text of one file into events. Both methods throw `BadLine`. */
export interface TraceParser {
  /** A chunk may end anywhere. */
  push(chunk: string): void;
  end(): void;
}

export interface ParserOutput {
  /** The file's display name. */
  readonly file: string;
  event(event: TraceEvent): void;
  /** A sentence. */
  warn(warning: string): void;
}

/** Nothing from this line on can be used. The message is a clause that follows "FILE, line N: ". */
export class BadLine extends Error {
  constructor(
    readonly line: number,
    reason: string,
  ) {
    super(reason);
  }
}

/** The file ends in the middle of a record, as when its writer was killed. */
export class CutLine extends BadLine {
  constructor(
    line: number,
    readonly fragment = '',
    reason = 'the last line is truncated and was ignored',
  ) {
    super(line, reason);
  }
}

/** The line shows that the history tests something else than assumed, so the lines before it prove nothing either. */
export class WrongModel extends BadLine {}
