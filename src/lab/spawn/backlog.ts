/**
 * Measures the lab's load as the share of time in which a host's reports were waiting for the lab or being handled.
 *
 * Node's own measures do not serve: event loop utilisation is always zero in Electron's main process, CPU time omits
 * the wait for a processor, and timers on Windows are a tick late even at rest. All times are the machine's, in ms.
 */
export class Backlog {
  #sinceMs: number;
  #countedUntilMs: number;
  #busyMs = 0;

  constructor(nowMs: number) {
    this.#sinceMs = this.#countedUntilMs = nowMs;
  }

  /** Records a batch of reports that the lab has just handled. Time that several batches waited together counts once. */
  handled(sentMs: number, nowMs: number): void {
    this.#busyMs += Math.max(0, nowMs - Math.max(sentMs, this.#countedUntilMs));
    this.#countedUntilMs = nowMs;
  }

  /** Returns the busy share of the time since the previous call, 0 to 1. */
  takeShare(nowMs: number): number {
    const share = this.#busyMs === 0 ? 0 : Math.min(1, this.#busyMs / (nowMs - this.#sinceMs));
    this.#sinceMs = nowMs;
    this.#busyMs = 0;
    return share;
  }
}
