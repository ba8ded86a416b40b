import { Stretch } from '../../../shared/basics/stretch';
import type { LabFrame } from '../../../shared/contract/contract';

/** A drop in clock offset above this, ms, is treated as a different lab or a system sleep, not as a late frame. */
const JUMP_MS = 1000;
/** Fraction by which the clock offset moves towards that of a more delayed frame, so that an outlier fades. */
const FORGET = 0.01;

/** Returns a frame's time on the clock of the cluster that it shows, ms. */
export function shownNowMs({ nowMs, followed }: Pick<LabFrame, 'nowMs' | 'followed'>): number {
  return new Stretch(followed?.stretch ?? 1).clusterMs(nowMs);
}

/**
 * Estimates the clock of the cluster that is shown. Frames carry the lab's time but arrive after an unknown delay, so
 * the least delayed frame gives the best offset. All times are in ms.
 */
export class LabClock {
  #offsetMs: number | null = null;
  #stretch = new Stretch(1);
  /** The lab's wall-clock time minus its monotonic time, ms; null before the first frame. */
  #wallOffsetMs: number | null = null;
  /** Override that maps local time to lab time while the clock is frozen or replaying; null while it runs live. */
  #held: ((localMs: number) => number) | null = null;

  /** Updates the clock offsets from a frame that arrived at `localMs` (`performance.now()`). */
  heard({ nowMs, wallMs, followed }: Pick<LabFrame, 'nowMs' | 'wallMs' | 'followed'>, localMs: number): void {
    this.#stretch = new Stretch(followed?.stretch ?? 1);
    this.#wallOffsetMs = wallMs - nowMs;
    const offset = nowMs - localMs;
    const known = this.#offsetMs;
    if (known === null || offset > known || known - offset > JUMP_MS) this.#offsetMs = offset;
    else this.#offsetMs = known - (known - offset) * FORGET;
  }

  /** Returns the cluster's time at `localMs` (the frozen or replayed time if set), or null before the first frame. */
  at(localMs: number): number | null {
    if (this.#held !== null) return this.#held(localMs);
    return this.#offsetMs === null ? null : this.#stretch.clusterMs(localMs + this.#offsetMs);
  }

  /** Stops the clock at its value at `localMs`. Does nothing if it is already frozen or replaying. */
  freeze(localMs: number): void {
    const atMs = this.at(localMs);
    if (atMs !== null && this.#held === null) this.#held = () => atMs;
  }

  hold(atMs: number): void {
    this.#held = () => atMs;
  }

  /** Replays from lab time `fromMs`, starting at `localMs`, at `rate` lab ms per real ms. */
  play(fromMs: number, rate: number, localMs: number): void {
    this.#held = (nowMs) => fromMs + (nowMs - localMs) * rate;
  }

  thaw(): void {
    this.#held = null;
  }

  /** Converts a lab time to Unix time in ms on the lab's machine. Returns null before the first frame. */
  wallTime(labMs: number): number | null {
    return this.#wallOffsetMs === null ? null : labMs + this.#wallOffsetMs;
  }
}
