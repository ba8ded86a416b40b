import { monotonicMs, watchUntil } from '../../shared/basics/time';
import { setFineTimeout } from '../../node/fineTimeout';

/**
 * Runs an action at a time, and returns a function that cancels the action. The alarms of this file take monotonic ms;
 * `TrialRunner` wraps them so that a trial's alarms take cluster ms.
 */
export type SetAlarm = (atMs: number, action: () => void) => () => void;

interface Alarm {
  readonly atMs: number;
  readonly action: () => void;
}

/** Time spent busy-waiting before an alarm, ms. Node's timers have 1 ms resolution and fire up to 2 ms late. */
const WATCH_MS = 2.5;

/** Sets an alarm without busy-waiting, so it fires about 1 ms late. Used when many clusters run concurrently. */
export const setPlainAlarm: SetAlarm = (atMs, action) => {
  const ring = (): void => {
    const leftMs = atMs - monotonicMs();
    if (leftMs <= 0) action();
    else cancel = setFineTimeout(ring, Math.ceil(leftMs));
  };
  let cancel = setFineTimeout(ring, Math.ceil(atMs - monotonicMs()));
  return () => {
    cancel();
  };
};

/**
 * Alarms that are accurate to a few microseconds. The process busy-waits for the last few ms before each alarm, so use
 * them only for rare events. Parallel clusters share one clock, so that one busy-wait does not overrun another alarm.
 */
export class AlarmClock {
  readonly #alarms: Alarm[] = [];
  #cancelSleep: (() => void) | null = null;

  readonly set: SetAlarm = (atMs, action) => {
    const alarm = { atMs, action };
    const later = this.#alarms.findIndex((other) => other.atMs > atMs);
    this.#alarms.splice(later < 0 ? this.#alarms.length : later, 0, alarm);
    this.#sleep();
    return () => {
      const index = this.#alarms.indexOf(alarm);
      if (index >= 0) this.#alarms.splice(index, 1);
      this.#sleep();
    };
  };

  #sleep(): void {
    this.#cancelSleep?.();
    const first = this.#alarms[0];
    if (first === undefined) {
      this.#cancelSleep = null;
      return;
    }
    const waitMs = Math.floor(first.atMs - monotonicMs() - WATCH_MS);
    this.#cancelSleep = setFineTimeout(() => {
      this.#watch();
    }, waitMs);
  }

  #watch(): void {
    for (let next = this.#alarms[0]; next !== undefined; next = this.#alarms[0]) {
      if (next.atMs - monotonicMs() > 2 * WATCH_MS) break;
      watchUntil(next.atMs);
      this.#alarms.shift();
      next.action();
    }
    this.#sleep();
  }
}
