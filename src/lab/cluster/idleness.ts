import type { LinkRule } from '../../shared/cluster/control/toNode';
import { mostPerSecond, type Load } from '../../shared/cluster/load';
import { type Timing } from '../../shared/cluster/settings';
import { longestDelayMs } from '../../shared/delays/delayTail';

/** How long a cluster must be unwatched before it idles, so that a brief switch of windows has no effect, ms. */
const UNWATCHED_MS = 5_000;

/** Decides when a cluster idles to save power: while no window shows it and no measurement uses it. */
export class Idleness {
  readonly #onChange: () => void;
  readonly #claims = new Set<object>();
  #isWatched = true;
  #unwatched: NodeJS.Timeout | null = null;
  #isIdle = false;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get isIdle(): boolean {
    return this.#isIdle;
  }

  get isPrevented(): boolean {
    return this.#claims.size > 0;
  }

  setWatched(isWatched: boolean): void {
    if (isWatched) {
      this.stop();
      this.#isWatched = true;
      this.#update();
      return;
    }
    this.#unwatched ??= setTimeout(() => {
      this.#isWatched = false;
      this.#update();
    }, UNWATCHED_MS).unref();
  }

  stop(): void {
    if (this.#unwatched !== null) clearTimeout(this.#unwatched);
    this.#unwatched = null;
  }

  /** Keeps the cluster from idling, which would delay timers and reports. Returns a function that undoes this. */
  prevent(): () => void {
    const claim = {};
    this.#claims.add(claim);
    this.#update();
    return () => {
      this.#claims.delete(claim);
      this.#update();
    };
  }

  #update(): void {
    const isIdle = !this.#isWatched && this.#claims.size === 0;
    if (isIdle === this.#isIdle) return;
    this.#isIdle = isIdle;
    this.#onChange();
  }
}

/** Client loads up to this rate are only for display and pause while the cluster idles. Heavier loads keep running. */
const LIGHT_PER_SECOND = 20;

export function pausesWhenIdle(load: Load): boolean {
  const perSecond = mostPerSecond(load);
  return perSecond > 0 && perSecond <= LIGHT_PER_SECOND;
}

/** Maximum lateness of a plain `setTimeout`, not counting the tick of a coarse clock, ms. */
const LATE_MS = 2;
const SAFETY_FACTOR = 4;

/** True if the timeouts leave enough margin for heartbeats to use imprecise timers without risking an election. */
export function mayDelayHeartbeats(
  timings: readonly Timing[],
  links: readonly LinkRule[],
  tickMs: number,
): boolean {
  if (links.some(({ loss, lossBursts }) => loss > 0 || lossBursts !== null)) return false;
  const delayMs = Math.max(0, ...links.map(({ delay }) => longestDelayMs(delay)));
  return timings.every(
    ({ electionTimeoutMinMs, heartbeatMs }) =>
      electionTimeoutMinMs - heartbeatMs - delayMs >= SAFETY_FACTOR * (LATE_MS + tickMs),
  );
}
