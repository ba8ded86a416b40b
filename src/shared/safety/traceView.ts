import { z } from 'zod';
import type { ClientEvent } from './clientEvent';
import type { RaftEvent } from './raftEvent';
import type { SafetyReport } from './safetyReport';

/** So many events of a trace are drawn. */
export const MAX_DRAWN_EVENTS = 20_000;

export const traceFileSchema = z.strictObject({ fileName: z.string().max(300), text: z.string() });
export type TraceFile = z.infer<typeof traceFileSchema>;

/** A checked trace, to look at. */
export interface TraceView {
  readonly fileName: string;
  readonly report: SafetyReport;
  /** The first ones. */
  readonly events: readonly (RaftEvent | ClientEvent)[];
  /** All there are. */
  readonly eventCount: number;
}
