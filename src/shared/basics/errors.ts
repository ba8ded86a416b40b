/** Codes of errors that the user can act on. The codes are stable, so scripts may match on them. */
export type LabErrorCode =
  | 'bad-argument'
  | 'bad-file'
  | 'not-running'
  | 'not-leader'
  | 'busy'
  | 'cancelled'
  | 'unsupported'
  | 'node-failed'
  | 'log-corrupt'
  | 'no-such-run'
  | 'io';

/** A user-facing error. Its message states what was wrong, what is allowed and what to do. */
export class LabError extends Error {
  override readonly name = 'LabError';

  constructor(
    readonly code: LabErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Makes the compiler check that a switch is exhaustive when called in its `default` case. */
export function unreachable(value: never): never {
  throw new Error(`unreachable: ${JSON.stringify(value)}`);
}
