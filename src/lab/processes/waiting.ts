import type { Cluster } from '../cluster/cluster';
import type { SetAlarm } from './alarmClock';

/**
 * Calls `find` immediately and after each node report, until it returns a non-null value.
 *
 * @param untilMs deadline on the cluster's clock, ms
 * @returns the value found, or null at the deadline
 * @throws the signal's reason if it aborts
 */
export function untilFound<T>(
  cluster: Cluster,
  find: () => T | null,
  untilMs: number,
  signal: AbortSignal,
): Promise<T | null> {
  return new Promise((resolve, reject) => {
    const end = (): void => {
      unsubscribe();
      clearTimeout(timeout);
      signal.removeEventListener('abort', aborted);
    };
    const attempt = (): void => {
      try {
        const found = find();
        if (found === null) return;
        end();
        resolve(found);
      } catch (error) {
        end();
        reject(toError(error));
      }
    };
    const aborted = (): void => {
      end();
      reject(toError(signal.reason));
    };
    const unsubscribe = cluster.events.onChange(attempt);
    const timeout = setTimeout(
      () => {
        end();
        resolve(null);
      },
      Math.max(0, cluster.clock.realMs(untilMs - cluster.clock.nowMs())),
    );
    signal.addEventListener('abort', aborted);
    if (signal.aborted) aborted();
    else attempt();
  });
}

/** Runs `action` at `atMs` on the clock of `setAlarm`. @throws the signal's reason if it aborts first */
export function runAt<T>(setAlarm: SetAlarm, atMs: number, action: () => T, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const cancel = setAlarm(atMs, () => {
      signal.removeEventListener('abort', aborted);
      try {
        resolve(action());
      } catch (error) {
        reject(toError(error));
      }
    });
    const aborted = (): void => {
      cancel();
      reject(toError(signal.reason));
    };
    signal.addEventListener('abort', aborted, { once: true });
    if (signal.aborted) aborted();
  });
}

/** Awaits `work`, or rejects with the signal's reason if it aborts first. The work itself is not cancelled. */
export function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const aborted = (): void => {
      reject(toError(signal.reason));
    };
    signal.addEventListener('abort', aborted);
    if (signal.aborted) aborted();
    void work.then(resolve, reject).finally(() => {
      signal.removeEventListener('abort', aborted);
    });
  });
}

function toError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error(String(reason));
}
