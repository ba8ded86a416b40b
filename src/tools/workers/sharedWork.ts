import type { Part } from './messages';
import type { WantedSweep } from './wantedSweeps';

/** A job of the queue, for who does it. */
export interface SharedWork {
  /** Its id. */
  readonly job: string;
  /** The name of this machine. */
  readonly machine: string;
  readonly sweep: WantedSweep;
  readonly parts: readonly Part[];
  /** Aborts when nobody wants the sweep any more, or when this worker ends. */
  readonly signal: AbortSignal;
  /** Resolves when the queue has it. */
  readonly answer: (bytes: Buffer) => Promise<void>;
  /** A cell is worked on, until the returned function is called. */
  readonly begin: (cell: number) => () => void;
}
