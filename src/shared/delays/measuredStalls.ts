import { z } from 'zod';

/** A heartbeat that is less late than this shows no stall, ms. */
export const STALL_FROM_MS = 2;

/** The stalls of leaders, as the lateness of their heartbeat timers showed them. */
export const measuredStallsSchema = z.object({
  /** How long heartbeats were timed, the punctual ones included. */
  observedMs: z.number().positive(),
  /** `count` heartbeats were `lateMs` late, in whole ms, while one was due every `intervalMs`. */
  lateHeartbeats: z.array(
    z.object({ lateMs: z.int().positive(), intervalMs: z.number().positive(), count: z.int().positive() }),
  ),
});
export type MeasuredStalls = z.infer<typeof measuredStallsSchema>;

/** Adds up measured stalls. Equal ones share an entry, so the size hardly grows with time. */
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

  /** Undefined until a heartbeat has been timed. */
  get total(): MeasuredStalls | undefined {
    if (this.#observedMs === 0) return undefined;
    return { observedMs: this.#observedMs, lateHeartbeats: [...this.#late.values()] };
  }
}
