import type { TraceEvent } from '../../shared/safety/traceView';

/** Streaming parser that turns the text of one file into events. Both methods throw `BadLine` on invalid input. */
export interface TraceParser {
  /** Parses the next chunk of text, which may end in the middle of a line or record. */
  push(chunk: string): void;
  end(): void;
}

export interface ParserOutput {
  readonly file: string;
  event(event: TraceEvent): void;
  /** Reports a warning, given as a complete sentence. */
  warn(warning: string): void;
}

/** Error for an unusable line, which ends the reading of its file. The message follows "FILE, line N: ". */
export class BadLine extends Error {
  constructor(
    readonly line: number,
    reason: string,
  ) {
    super(reason);
  }
}

/** Error for a file that ends in the middle of a record, as when its writer was killed. */
export class CutLine extends BadLine {
  constructor(
    line: number,
    readonly fragment = '',
    reason = 'the last line is truncated and was ignored',
  ) {
    super(line, reason);
  }
}

/** Error for a line that contradicts the history's assumed data model, which invalidates the earlier lines too. */
export class WrongModel extends BadLine {}
