import type { Part } from './messages';
import type { WantedSweep } from './wantedSweeps';

export interface SharedWork {
  readonly job: string;
  readonly machine: string;
  readonly sweep: WantedSweep;
  readonly parts: readonly Part[];
  /** Aborted when the sweep is withdrawn or this worker shuts down. */
  readonly signal: AbortSignal;
  /** Sends an encoded result to the queue. Resolves once Redis has stored it. */
  readonly answer: (bytes: Buffer) => Promise<void>;
  /** Marks a cell as in progress in the worker's status. Returns a function that clears the mark. */
  readonly begin: (cell: number) => () => void;
}
