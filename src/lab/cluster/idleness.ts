import type { LinkRule } from '../../shared/cluster/control/toNode';
import { mostPerSecond, type Load } from '../../shared/cluster/load';
import { type Timing } from '../../shared/cluster/settings';
import { longestDelayMs } from '../../shared/delays/delayTail';

/** A look at another window changes nothing, ms. */
const UNWATCHED_MS = 5_000;

/** Decides when a cluster saves power: while nobody watches it and nothing measures it. */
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

  /** Keeps timers exact and reports prompt. @returns a function that ends the claim */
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

/** A load up to this only gives the window something to show. A heavier one keeps running. */
const LIGHT_PER_SECOND = 20;

export function pausesWhenIdle(load: Load): boolean {
  const perSecond = mostPerSecond(load);
  return perSecond > 0 && perSecond <= LIGHT_PER_SECOND;
}

/** A plain timeout is up to this late, besides the tick of a coarse clock, ms. */
const LATE_MS = 2;
const SAFETY_FACTOR = 4;

/** Can heartbeats come from plain timeouts without making an election more likely? */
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
