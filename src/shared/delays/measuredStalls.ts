import { z } from 'zod';

/** Minimum lateness of a heartbeat timer that counts as a stall, ms. */
export const STALL_FROM_MS = 2;

export const measuredStallsSchema = z.object({
  /** Total time during which heartbeats were timed, including the punctual ones. */
  observedMs: z.number().positive(),
  /** Histogram of late heartbeats: `count` of them were `lateMs` late at a heartbeat interval of `intervalMs`. */
  lateHeartbeats: z.array(
    z.object({ lateMs: z.int().positive(), intervalMs: z.number().positive(), count: z.int().positive() }),
  ),
});
export type MeasuredStalls = z.infer<typeof measuredStallsSchema>;

/** Accumulates measured stalls. Equal stalls share an entry, so memory use barely grows over time. */
export class StallTally {
  #observedMs = 0;
  readonly #late = new Map<string, MeasuredStalls['lateHeartbeats'][number]>();

  add({ observedMs, lateHeartbeats }: MeasuredStalls): void {
    this.#observedMs += observedMs;
    for (const late of lateHeartbeats) {
      const key = `${late.lateMs} ${late.intervalMs}`;
      this.#late.set(key, { ...late, count: late.count + (this.#late.get(key)?.count ?? 0) });
    }
  }

  /** The accumulated stalls. Undefined until a heartbeat has been timed. */
  get total(): MeasuredStalls | undefined {
    if (this.#observedMs === 0) return undefined;
    return { observedMs: this.#observedMs, lateHeartbeats: [...this.#late.values()] };
  }
}
